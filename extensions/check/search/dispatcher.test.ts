import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Host } from '../../../runner/host/host.ts';
import type { Progress } from '../../../runner/host/progress.ts';
import { Dispatcher } from './dispatcher.ts';
import type { CheckTask, CheckWorkers } from './tasks.ts';

/** Returns the items that are answered within the budget, each with its position in its world. */
async function answered(size: number, delays: readonly number[]): Promise<readonly unknown[]> {
  let started = 0;
  const run = async ({ tasks }: CheckTask<'series'>): Promise<unknown> => {
    for (let turns = delays[(started += 1) % delays.length] ?? 0; turns > 0; turns -= 1)
      await Promise.resolve();
    return {
      done: { result: tasks.map((_task, at) => ({ experiments: 3, startMs: 0, done: { result: at } })) },
    };
  };
  const dispatcher = new Dispatcher(
    {
      workers: { size, run } as Partial<CheckWorkers> as CheckWorkers,
      host: { clock: () => 0 } as Host,
      progress: { update() {} } as Partial<Progress> as Progress,
      forMs: Infinity,
      maxExperiments: 100,
      isStopped: () => false,
    },
    () => 0,
  );
  const taken: unknown[] = [];
  await dispatcher.runEach('background', [...Array(60).keys()], {
    given: () => ({ state: {} }),
    take: (item, { done }) => void taken.push([item, done?.result]),
  });
  return taken;
}

it('responses the same tasks in the same worlds, however many workers there are and whichever is slow', async () => {
  const expected = await answered(1, [0]);
  expect(expected).toHaveLength(34);
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 6 }),
      fc.array(fc.nat(50), { minLength: 1 }),
      async (size, delays) => {
        expect(await answered(size, delays)).toEqual(expected);
      },
    ),
    { seed: 1, numRuns: 50 },
  );
});
