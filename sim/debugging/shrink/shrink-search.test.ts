import { describe, expect, it } from 'vitest';
import { firstOf, inTurn, redrawn, repeated } from './shrink-search.ts';
import type { Pass } from './shrink-search.ts';
import { Shrinker } from './shrinker.ts';
import { shrinkFully } from './testing/shrink-fully.ts';

interface Run {
  readonly size: number;
  readonly seed: number;
}

/** Proposes the number minus one, and then minus two. */
const smaller: Pass<Run, string> = (from) => {
  const { size, seed } = from.candidate;
  return firstOf(
    from,
    [1, 2].filter((step) => step <= size).map((step) => ({ size: size - step, seed })),
  );
};

const otherSeeds = ({ size }: Run): Run[] => [1, 2, 3].map((seed) => ({ size, seed }));

describe('a shrink search', () => {
  it('continues from each failing candidate', () => {
    const fails = ({ size }: Run): string | null => (size >= 3 ? 'it fails' : null);
    expect(shrinkFully({ size: 9, seed: 0 }, repeated(smaller), fails).best).toEqual({ size: 3, seed: 0 });
  });

  it('starts each pass from the previous result, and can be bounded', () => {
    const always = (): string => 'it fails';
    expect(shrinkFully({ size: 9, seed: 0 }, inTurn(smaller, smaller), always).best.size).toBe(7);
    expect(shrinkFully({ size: 9, seed: 0 }, repeated(smaller, 4), always).best.size).toBe(5);
  });

  it('retries a passing candidate with other random draws before discarding it, and continues with a variant that fails', () => {
    const fails = ({ size, seed }: Run): string | null =>
      size === 4 || (size === 3 && seed === 2) || (size === 2 && seed === 2) ? 'it fails' : null;
    const { best, tried } = shrinkFully({ size: 4, seed: 0 }, repeated(redrawn(smaller, otherSeeds)), fails);
    expect(best).toEqual({ size: 2, seed: 2 });
    expect(tried.slice(0, 4)).toEqual([
      { size: 3, seed: 0 },
      { size: 3, seed: 1 },
      { size: 3, seed: 2 },
      { size: 2, seed: 2 },
    ]);
  });

  it('can be stopped after any candidate, and keeps the best so far', () => {
    const start = { candidate: { size: 9, seed: 0 }, failure: 'it fails' };
    const shrinker = new Shrinker(start, repeated(smaller), (run) => JSON.stringify(run));
    expect(shrinker.best).toEqual(start);
    expect(shrinker.attempts).toBe(0);
    expect(shrinker.next).toEqual({ size: 8, seed: 0 });
    shrinker.tell('it fails too');
    expect(shrinker.next).toEqual({ size: 7, seed: 0 });
    shrinker.tell(null);
    expect(shrinker.best).toEqual({ candidate: { size: 8, seed: 0 }, failure: 'it fails too' });
    expect(shrinker.attempts).toBe(2);
  });

  it('never tries the same candidate twice', () => {
    const round: Pass<Run, string> = (from) =>
      firstOf(from, [{ size: (from.candidate.size + 1) % 5, seed: 0 }]);
    const { tried } = shrinkFully({ size: 0, seed: 0 }, repeated(round), () => 'it fails');
    expect(tried.map(({ size }) => size)).toEqual([1, 2, 3, 4]);
  });
});
