import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { witnessSearch } from './witness-search.ts';
import type { EventMask } from './witness-search.ts';

/** Runs a search with the oracle `isSame`. Returns the witnesses and the number of rounds. */
function found(
  nodeCount: number,
  last: number,
  isSame: (veil: EventMask) => boolean,
): [readonly number[], number] {
  const search = witnessSearch(nodeCount, last);
  let round = search.next();
  let rounds = 0;
  for (; round.done !== true; rounds += 1) round = search.next(round.value.map(isSame));
  return [round.value, rounds];
}

it("finds, in few runs, each node's last event that a monitor must see to report the violation", async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 10, max: 100_000 }),
      fc.array(fc.option(fc.double({ min: 0, max: 1, noNaN: true }), { nil: null }), {
        minLength: 1,
        maxLength: 6,
      }),
      (last, places) => {
        const needed = places.map((place) => (place === null ? null : 1 + Math.floor(place * (last - 1))));
        const [witnesses, rounds] = found(needed.length, last, (veil) =>
          needed.every((event, node) => event === null || (veil.get(node) ?? Infinity) > event),
        );
        const expected = new Set(needed.filter((event) => event !== null));
        expect(witnesses).toEqual([...expected].sort((a, b) => a - b));
        expect(rounds).toBeLessThanOrEqual(8);
      },
    ),
    { seed: 7, numRuns: 200 },
  );
});

it('needs only one of two nodes that provide the same evidence', () => {
  const isSame = (veil: EventMask): boolean => (veil.get(0) ?? Infinity) > 4 || (veil.get(1) ?? Infinity) > 8;
  expect(found(3, 20, isSame)[0]).toEqual([8]);
});
