import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RollingHash, continuedDigest, digestOfText } from './rolling-hash.ts';

function hashOf(words: readonly number[]): string {
  const hash = new RollingHash();
  for (const word of words) hash.mix(word);
  return hash.digest();
}

const word = fc.integer({ min: -(2 ** 31), max: 2 ** 31 - 1 });

describe('the rolling hash', () => {
  it('differs for sequences that differ in a value, in order or in length', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.array(word, { maxLength: 5 }), { selector: String, minLength: 2 }),
        (sequences) => {
          expect(new Set(sequences.map(hashOf)).size).toBe(sequences.length);
        },
      ),
      { seed: 1 },
    );
  });

  it('flips about half of its bits when any input bit changes', () => {
    const bits = (text: string): string => BigInt(`0x${text}`).toString(2).padStart(64, '0');
    let changed = 0;
    for (let at = 0; at < 32; at += 1) {
      const [a, b] = [bits(hashOf([5, 1 << at, 7, 7])), bits(hashOf([5, 0, 7, 7]))];
      changed += [...a].filter((bit, i) => bit !== b[i]).length;
    }
    expect(Math.abs(changed / 32 - 32)).toBeLessThan(4);
  });

  it('gives the same result for mixThree as for three calls of mix', async () => {
    await fc.assert(
      fc.property(word, fc.tuple(word, word, word), (first, three) => {
        const hash = new RollingHash();
        hash.mix(first);
        hash.mixThree(...three);
        expect(hash.digest()).toBe(hashOf([first, ...three]));
      }),
      { seed: 1 },
    );
  });

  it('of a text depends on each of its characters', () => {
    const texts = ['', 'a', 'b', 'ab', 'ba', 'aa', '→', 'ä'];
    expect(new Set(texts.map(digestOfText)).size).toBe(texts.length);
  });

  it('of a text can be computed incrementally from its parts', async () => {
    const isSame = (a: string, b: string): boolean =>
      continuedDigest(digestOfText(a), b) === digestOfText(a + b);
    await fc.assert(fc.property(fc.string(), fc.string(), isSame), { seed: 1 });
  });
});
