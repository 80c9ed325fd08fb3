import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SeedRange } from './worker-pool.ts';
import { SeedChunks } from './seed-chunks.ts';

/** Takes all chunks, with each run lasting the given time. */
function allOf(chunks: SeedChunks, msOf: (seed: number) => number): SeedRange[] {
  const taken: SeedRange[] = [];
  for (let chunk = chunks.take(); chunk !== null; chunk = chunks.take()) {
    taken.push(chunk);
    for (let seed = chunk.from; seed <= chunk.to; seed++) chunks.recordDuration(1, msOf(seed));
  }
  return taken;
}

const sizes = (taken: readonly SeedRange[]): number[] => taken.map(({ from, to }) => to - from + 1);

const NINE_SINGLES = [1, 1, 1, 1, 1, 1, 1, 1, 1];

describe('the seeds of a campaign', () => {
  it('are handed out in order and once each, however long the runs take', async () => {
    await fc.assert(
      fc.property(
        fc.nat(1000),
        fc.integer({ min: 1, max: 1000 }),
        fc.integer({ min: 1, max: 70 }),
        fc.array(fc.double({ min: 0, max: 1e5, noNaN: true }), { minLength: 1, maxLength: 9 }),
        (from, count, workers, times) => {
          const taken = allOf(
            new SeedChunks({ from, to: from + count - 1 }, workers),
            (seed) => times[seed % times.length] ?? 0,
          );
          const seeds = taken.flatMap((chunk) =>
            Array.from({ length: chunk.to - chunk.from + 1 }, (_, at) => chunk.from + at),
          );
          expect(seeds).toEqual(Array.from({ length: count }, (_, at) => from + at));
        },
      ),
      { seed: 1 },
    );
  });

  it('are handed out singly if runs are slow or there is only one worker', () => {
    expect(sizes(allOf(new SeedChunks({ from: 1, to: 9 }, 2), () => 300))).toEqual(NINE_SINGLES);
    expect(sizes(allOf(new SeedChunks({ from: 1, to: 9 }, 1), () => 0.1))).toEqual(NINE_SINGLES);
  });

  it('are handed out in large chunks if runs are fast, and in smaller ones towards the end', () => {
    expect(sizes(allOf(new SeedChunks({ from: 1, to: 100 }, 2), () => 10))).toEqual([
      1, 13, 11, 10, 9, 7, 7, 6, 5, 4, 4, 3, 3, 3, 2, 2, 2, 1, 1, 1, 1, 1, 1, 1, 1,
    ]);
    expect(Math.max(...sizes(allOf(new SeedChunks({ from: 1, to: 9_999 }, 2), () => 0)))).toBe(256);
  });

  it('stop at the seed given to endAt', () => {
    const chunks = new SeedChunks({ from: 1, to: 9 }, 2);
    expect(chunks.take()).toEqual({ from: 1, to: 1 });
    chunks.endAt(2);
    chunks.endAt(5);
    expect({ last: chunks.take(), afterEnd: chunks.take() }).toEqual({
      last: { from: 2, to: 2 },
      afterEnd: null,
    });
  });
});
