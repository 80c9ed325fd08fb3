import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { farFewerItems, fewerItems, lastItems, oneOrTwoItems } from './shrink-list.ts';
import { shrinkFully } from './testing/shrink-fully.ts';

const pass = fewerItems<readonly number[], string, number>({
  read: (list) => list,
  write: (_, list) => list,
});

const distinct = fc.uniqueArray(fc.nat(), { maxLength: 40 });

/**
 * Generates lists with an arbitrary failure predicate: each sublist fails or passes at random, and the whole
 * list fails.
 */
const lottery = fc.tuple(
  fc.uniqueArray(fc.nat({ max: 500 }), { minLength: 1, maxLength: 14 }),
  fc.nat(),
  fc.integer({ min: 2, max: 6 }),
);

function lot(list: readonly number[], salt: number, odds: number): boolean {
  let hash = salt;
  for (const item of list) hash = (Math.imul(hash ^ item, 0x01000193) >>> 0) ^ (hash >>> 7);
  return hash % odds === 0;
}

describe('a shrunk list', () => {
  it('has exactly the items that the failure needs, in the original order', async () => {
    await fc.assert(
      fc.property(distinct, fc.func(fc.boolean()), (list, isNeeded) => {
        const needed = list.filter(isNeeded);
        const fails = (left: readonly number[]): string | null =>
          needed.every((item) => left.includes(item)) ? 'it fails' : null;
        expect(shrinkFully(list, pass, fails).best).toEqual(needed);
      }),
      { seed: 1 },
    );
  });

  it('has no removable item, whatever the failure depends on', async () => {
    await fc.assert(
      fc.property(lottery, ([list, salt, odds]) => {
        const whole = JSON.stringify(list);
        const fails = (left: readonly number[]): string | null =>
          JSON.stringify(left) === whole || lot(left, salt, odds) ? 'it fails' : null;
        const { best } = shrinkFully(list, pass, fails);
        expect(fails(best)).not.toBeNull();
        for (const [at] of best.entries()) expect(fails(best.toSpliced(at, 1))).toBeNull();
      }),
      { seed: 1 },
    );
  });

  it('never fails in a different way', async () => {
    await fc.assert(
      fc.property(distinct, fc.func(fc.constantFrom('as before', 'otherwise', null)), (list, outcome) => {
        const told = (left: readonly number[]): string | null =>
          left === list ? 'as before' : outcome(left);
        const same = (left: readonly number[]): string | null =>
          told(left) === 'as before' ? 'as before' : null;
        expect(told(shrinkFully(list, pass, same).best)).toBe('as before');
      }),
      { seed: 1 },
    );
  });

  it('takes the same attempts each time, without repetition, and at most about n log n of them', async () => {
    await fc.assert(
      fc.property(distinct, fc.func(fc.boolean()), (list, isNeeded) => {
        const needed = list.filter(isNeeded);
        const fails = (left: readonly number[]): string | null =>
          needed.every((item) => left.includes(item)) ? 'it fails' : null;
        const { tried } = shrinkFully(list, pass, fails);
        expect(shrinkFully(list, pass, fails).tried).toEqual(tried);
        expect(new Set(tried.map((each) => JSON.stringify(each))).size).toBe(tried.length);
        expect(tried.length).toBeLessThanOrEqual(
          2 + 4 * list.length + list.length * Math.log2(list.length + 1),
        );
      }),
      { seed: 1 },
    );
  });
});

it('lastItems reduces a list to its last items in a few attempts if they suffice', () => {
  const last = lastItems<readonly number[], string, number>({
    read: (list) => list,
    write: (_, list) => list,
  });
  const list = Array.from({ length: 40 }, (_, at) => at);
  const needing = (count: number): [readonly number[], number] => {
    const { best, tried } = shrinkFully(list, last, (left) => (left.length >= count ? 'it fails' : null));
    return [best, tried.length];
  };
  expect(needing(4)).toEqual([[35, 36, 37, 38, 39], 4]);
  // Suffixes of half the list or more are left to other passes.
  expect(needing(14)).toEqual([list, 6]);
});

it.each([
  [fewerItems, 'abcde', ',ab,cde,abc,ade,bcde,abcd,abce,abde,acde'],
  [farFewerItems, 'aaaaaaaaaaa', ',aaaaa,aaaaaa,aaaaaaaa,aaaaaaaaa,aaaaaaaaaa'],
  [lastItems, 'abcdefghij', 'j,ij,hij'],
  [oneOrTwoItems, 'ab', ''],
  [oneOrTwoItems, 'abcdef', 'f,e,d,c,b,ef,df,cf,bf,de,ce,be,cd,bd,bc'],
])('tries sublists in the documented order (%#)', (pass, whole, sublists) => {
  const letters = {
    read: (text: string) => text.split(''),
    write: (_text: string, items: readonly string[]) => items.join(''),
  };
  expect(shrinkFully(whole, pass(letters), (text) => text === whole || null).tried.join()).toBe(sublists);
});
