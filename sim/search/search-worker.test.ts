import { expect, it } from 'vitest';
import { SearchWorker } from './search-worker.ts';
import { NO_DUPLICATES, subjectOf } from './testing/small-space.ts';
import type { NodeParts } from './testing/small-space.ts';

const assumptions = { needs: [], unlike: [] };
const workerOf = (node: NodeParts, cacheBytes = Infinity) =>
  new SearchWorker(subjectOf([node]), {
    bounds: NO_DUPLICATES,
    seed: 1,
    reduces: true,
    cacheBytes,
    memory: { log: new Int32Array(), table: new Int32Array() },
  });
const WALKS = { kind: 'walks', from: 2, to: 5, assumptions } as const;

it.each([
  [1e6, 1],
  [100, 2],
])('with a cache of %i bytes, executes a repeated step %i times', (bytes, times) => {
  for (const task of [WALKS, { kind: 'first', assumptions } as const]) {
    let starts = 0;
    const worker = workerOf({ start: () => (starts += 1) }, bytes);
    worker.answer(task);
    worker.answer(task);
    expect(starts).toBe(times);
  }
});

it('counts the steps of its walks', () => {
  expect(workerOf({ autostart: false }).answer(WALKS)).toMatchObject({ moves: 3, order: null });
});

it('notices a read of the clock that the process hides, and keeps the symmetry', () => {
  const worker = workerOf({
    start(_self, _disk, _incarnation, now) {
      try {
        return now + 1;
      } catch {
        return 0;
      }
    },
  });
  expect(worker.answer(WALKS)).toEqual({ corrected: { needs: ['now'], unlike: [] } });
});
