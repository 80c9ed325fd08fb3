import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { CommandError, messageOf } from '../../host/command-error.ts';
import { runSeeds } from './run-seeds.ts';
import type { CompletedRun, WorkerPool } from './worker-pool.ts';

/** Runs the seeds 1 to 1,100 one by one in two workers. Seed 5 lasts until the other worker has stopped. */
async function withSlowSeed({ enough = Infinity, faulty = Infinity, wantsMore = true }) {
  const seen = {
    started: 0,
    startedMeanwhile: 0,
    taken: 0,
    isStopped: false,
    error: null as string | null,
  };
  const pool = {
    size: 2,
    stop: () => void (seen.isStopped = true),
    async runs({ from, to }) {
      seen.started += to - from + 1;
      if (from === 5) seen.startedMeanwhile = await turn().then(() => seen.started);
      if (from === faulty) return { runs: [], fault: new CommandError('internal', 'a bug') };
      return { runs: [{ seed: from, realMs: 60_000 } as CompletedRun], fault: null };
    },
  } as Pick<WorkerPool, 'size' | 'stop' | 'runs'> as WorkerPool;
  await runSeeds(
    pool,
    { from: 1, to: 1100 },
    {
      more: () => wantsMore,
      take: ({ seed }) => {
        if (seed === seen.taken + 1) seen.taken = seed;
        return Promise.resolve();
      },
      enough: () => seen.taken >= enough,
    },
  ).catch((error: unknown) => (seen.error = messageOf(error)));
  return seen;
}

it.each([
  [
    'runs at most 1,024 seeds ahead of a slow one',
    {},
    { startedMeanwhile: 1029, taken: 1100, isStopped: false },
  ],
  [
    'discards the runs that are ahead once there are enough',
    { enough: 5 },
    { started: 1029, taken: 5, isStopped: true },
  ],
  [
    'ends a waiting worker if the slow seed has no verdict',
    { faulty: 5 },
    { taken: 4, error: 'a bug', isStopped: true },
  ],
  ['starts nothing after a seed without a verdict', { faulty: 9 }, { started: 9, taken: 8, error: 'a bug' }],
  ['runs the first seed even if there is no time', { wantsMore: false }, { started: 1, taken: 1 }],
])('%s', async (_name, options, expected) => {
  expect(await withSlowSeed(options)).toMatchObject({ error: null, ...expected });
});
