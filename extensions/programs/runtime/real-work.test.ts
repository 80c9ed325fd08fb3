import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { hasPendingRealWork, onRealWorkDone, runRealWork } from './real-work.ts';
import { beat, heartbeat } from '../../../platform/watchdog/heartbeat.ts';

it('suspends a step and its watchdog until the last of its real operations has ended', async () => {
  beat(true);
  onTestFinished(() => beat(false));
  const ends: (() => void)[] = [() => {}];
  for (let count = 0; count < 2; count += 1)
    void runRealWork(() => new Promise<void>((end) => ends.push(end)));
  const resume = vi.fn();
  onRealWorkDone(resume);
  const seen = [];
  for (const end of ends) {
    end();
    await setImmediate().then(setImmediate);
    seen.push([hasPendingRealWork(), heartbeat[0] === 0, resume.mock.calls.length]);
  }
  expect(seen).toEqual([
    [true, true, 0],
    [true, true, 0],
    [false, false, 1],
  ]);
});
