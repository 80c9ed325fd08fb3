import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { editDistance, closestMatch } from './closest-match.ts';

const WORDS = ['isolate', 'partition', 'crash', 'join'];

describe('closestMatch', () => {
  it.each([
    ['isolat', 'isolate'],
    ['isolaet', 'isolate'],
    ['Partition', 'partition'],
    ['crahs', 'crash'],
    ['jon', 'join'],
    ['xyz', null],
    ['', null],
  ])('corrects %j to %j', (written, nearest) => {
    expect(closestMatch(written, WORDS)).toBe(nearest);
  });

  it('returns the first of two equally close words', () => {
    expect(closestMatch('ab', ['aa', 'bb'])).toBe('aa');
  });

  it('returns the word itself if it is correct', async () => {
    await fc.assert(
      fc.property(fc.array(fc.stringMatching(/^[a-z]{1,9}$/), { minLength: 1 }), fc.nat(), (words, n) => {
        const word = words[n % words.length] ?? '';
        expect(closestMatch(word, words)).toBe(word);
      }),
      { seed: 1 },
    );
  });
});

describe('the edit distance', () => {
  it.each([
    ['', '', 0],
    ['', 'abc', 3],
    ['abc', 'abd', 1],
    ['abc', 'acb', 1],
    ['kitten', 'sitting', 3],
  ])('from %j to %j is %i', (a, b, distance) => {
    expect(editDistance(a, b)).toBe(distance);
  });

  it('is symmetric, 0 only between equal words, and at most the longer word', async () => {
    await fc.assert(
      fc.property(fc.string({ maxLength: 8 }), fc.string({ maxLength: 8 }), (a, b) => {
        const distance = editDistance(a, b);
        expect(distance).toBe(editDistance(b, a));
        expect(distance === 0).toBe(a === b);
        expect(distance).toBeLessThanOrEqual(Math.max(a.length, b.length));
      }),
      { seed: 1 },
    );
  });
});
