import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { NO_HELPERS } from '../backend/shrink-search.ts';
import type { Host, ThreadOptions } from '../host/host.ts';
import { CAMPAIGN } from '../testing/scripted-campaign.ts';
import { serveTasks } from '../threads/thread-pool.ts';
import { SHRINK_JOB, ShrinkThreads } from './shrink-threads.ts';

type Yield = () => Promise<void>;

/** Threads that run in this one. A candidate is a function, whose result is that of its run. */
function helping({
  jobs = 2,
  digest = 'same',
  exits = false,
}: { jobs?: number | null; digest?: string; exits?: boolean } = {}) {
  const seen = {
    now: 1000,
    started: [] as ThreadOptions[],
    lines: [] as string[],
    searches: 0,
    isDestroyed: false,
  };
  const scenario = {
    digest,
    shrink: () => (
      (seen.searches += 1),
      { run: (candidate: (yieldNow: Yield) => unknown, yieldNow: Yield) => candidate(yieldNow) }
    ),
  };
  const backend = { backendFor: () => Promise.resolve({ open: () => scenario }) } as never;
  const host = {
    processors: 64,
    clock: () => seen.now,
    progress: { status: (line) => void seen.lines.push(line) },
    startThreads(options) {
      seen.started.push(options);
      const run = exits
        ? () => Promise.reject(new Error('out of memory'))
        : serveTasks(options.data as never, [SHRINK_JOB], { host, backend });
      return Promise.resolve({ run, destroy: () => Promise.resolve(void (seen.isDestroyed = true)) });
    },
  } as Host;
  const threads = new ShrinkThreads({ ...CAMPAIGN, jobs }, { digest: 'same' }, host);
  const helpers = threads.helpersFor({ seed: 1 } as never);
  const hasCapacityAfter = async (ms: number): Promise<boolean> => {
    seen.now += ms;
    helpers.hasCapacity();
    await turn();
    return helpers.hasCapacity();
  };
  return { seen, threads, helpers, hasCapacityAfter };
}

it.each([
  [3, 2],
  [null, 7],
])('for %s jobs, starts %i threads after 300 ms, with three tasks each', async (jobs, size) => {
  const { seen, threads, helpers, hasCapacityAfter } = helping({ jobs });
  expect({ at299Ms: await hasCapacityAfter(299), at300Ms: await hasCapacityAfter(1) }).toEqual({
    at299Ms: false,
    at300Ms: true,
  });
  const results = [...Array(30).keys()].flatMap((at) => (helpers.hasCapacity() ? helpers.run(() => at) : []));
  expect(await Promise.all(results)).toEqual([...Array(3 * size).keys()]);
  await threads.close();
  expect(seen).toMatchObject({
    started: [{ size, keepsEventLoop: true }],
    lines: [],
    searches: 1,
    isDestroyed: true,
  });
  expect(helpers.hasCapacity()).toBe(false);
});

it('starts no thread for one job', () => {
  expect(helping({ jobs: 1 }).helpers).toBe(NO_HELPERS);
});

it('cancels the running and the waiting candidates, but not later ones', async () => {
  const { helpers, hasCapacityAfter } = helping();
  await hasCapacityAfter(300);
  const running = helpers.run((yieldNow: Yield) => (helpers.cancel(), yieldNow()));
  expect(await Promise.all([running, helpers.run(() => 'waiting')])).toEqual([null, null]);
  expect(await helpers.run((yieldNow: Yield) => yieldNow().then(() => 'later'))).toBe('later');
});

it.each([
  [{ digest: 'other' }, 'chaos has changed'],
  [{ exits: true }, 'a thread exited during shrinking: out of memory'],
])('says once that threads with %j cannot help', async (options, reason) => {
  const { seen, hasCapacityAfter } = helping({ jobs: 3, ...options });
  expect(await hasCapacityAfter(300)).toBe(false);
  expect(seen.lines).toEqual([expect.stringContaining(reason)]);
});
