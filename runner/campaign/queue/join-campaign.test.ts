import { expect, it } from 'vitest';
import { joinCampaign } from './join-campaign.ts';
import { onVirtualClock } from './testing/virtual-timers.ts';
import { pause } from './until-pressed.ts';

class WaitingError extends Error {}

it.each([
  [500, { job: 'failed', worker: 'failed', endedAt: 1000 }],
  [5500, { job: 'waits', worker: 'left', endedAt: 5000 }],
])('ends a campaign of 5 s, if its thread exits after %i ms, with %j', (exitsAt, expected) =>
  onVirtualClock(async (clock) => {
    const done = (): Promise<void> => Promise.resolve();
    const call = (action: () => unknown): unknown => action();
    let job: Promise<unknown> = done();
    const server = {
      WaitingError,
      queue: done,
      release: done,
      withRetries: call,
      worker(_name: string, _jobs: number, process: (job: object) => Promise<unknown>) {
        job = process({ data: { from: 1, to: 1 }, moveToWait: done }).catch((error: unknown) =>
          error instanceof WaitingError ? 'waits' : 'failed',
        );
        return { close: done };
      },
    };
    const pool = {
      stop: done,
      close: done,
      part: () => pause(exitsAt).then(() => Promise.reject(new Error('it exited'))),
    };
    const context = {
      server,
      pool,
      host: { clock },
      interrupt: { onPress: done },
      untilInterrupt: call,
      log: done,
      isWanted: () => clock() < 5000,
    };
    const worker = await joinCampaign({} as never, context as never).then(
      () => 'left',
      () => 'failed',
    );
    expect({ worker, endedAt: clock(), job: await job }).toEqual(expected);
  }),
);
