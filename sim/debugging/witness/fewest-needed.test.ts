import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fewestNeeded } from './fewest-needed.ts';

function found(count: number, isEnough: (items: readonly number[]) => boolean): [readonly number[], number] {
  const search = fewestNeeded(Array.from({ length: count }, (_, item) => item));
  let round = search.next();
  let rounds = 0;
  for (; round.done !== true; rounds += 1) round = search.next(isEnough(round.value));
  return [round.value, rounds];
}

it('finds the needed items among many others in few rounds', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.nat(999), { maxLength: 8 }), (needed) => {
      const [left, rounds] = found(1_000, (items) => needed.every((item) => items.includes(item)));
      expect(left).toEqual(needed.toSorted((a, b) => a - b));
      expect(rounds).toBeLessThan(250);
    }),
    { seed: 5, numRuns: 100 },
  );
});

it('removes items that only unneeded items depend on', () => {
  // Each item but the last needs the one before it.
  const isWhole = (items: readonly number[]): boolean =>
    items.includes(9) && items.every((item) => item === 9 || item === 0 || items.includes(item - 1));
  expect(found(10, isWhole)[0]).toEqual([9]);
});
