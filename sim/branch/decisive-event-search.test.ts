import { expect, it } from 'vitest';
import { streams } from '../random/streams.ts';
import { DecisiveEventSearch } from './decisive-event-search.ts';

/** Simulates continuations that fail with a given probability for each branch point. */
function searched(last: number, likelihood: (after: number) => number, most = Infinity): DecisiveEventSearch {
  const search = new DecisiveEventSearch(last);
  const chance = streams(1).stream('continuations');
  let runs = 0;
  for (let after = search.next; after !== null && runs < most; after = search.next) {
    search.tell(chance.chance(likelihood(after)));
    runs += 1;
  }
  return search;
}

it.each([1, 2, 57, 999, 1_000])(
  'finds event %i, among 1,000, as the one that makes a failure likely',
  (at) => {
    const { rise, isCertain } = searched(1_000, (after) => (after < at ? 0.1 : 0.8));
    const [before, after] = rise;
    expect(isCertain).toBe(false);
    expect([before.after, after.after]).toEqual([at - 1, at]);
    expect(before.failed / before.runs).toBeLessThan(0.3);
    // No continuation starts after the violation itself.
    if (at < 1_000) expect(after.failed / after.runs).toBeGreaterThan(0.6);
  },
);

it('the search for the decisive event reports a range of candidates if it is stopped early', () => {
  const [before, after] = searched(1_000, (n) => (n < 57 ? 0 : 1), 100).rise;
  expect(before.after).toBeLessThan(57);
  expect(after.after).toBeGreaterThanOrEqual(57);
  expect(after.after - before.after).toBeGreaterThan(1);
});

it('the search reports no decisive event if every continuation of the run fails', () => {
  const search = searched(1_000, () => 1);
  expect(search.isCertain).toBe(true);
  expect(search.curve).toEqual([{ after: 0, runs: 30, failed: 30 }]);
});
