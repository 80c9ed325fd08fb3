import { expect, it } from 'vitest';
import { streams } from '../../primitives/random/streams.ts';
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
    expect(before.after).toBe(at - 1);
    expect(after.after).toEqual(at);
    expect(before.failed / before.runs).toBeLessThan(0.3);
    // No continuation starts after the violation itself.
    if (at < 1_000) expect(after.failed / after.runs).toBeGreaterThan(0.6);
  },
);

it('the search for the decisive event reports a range of candidates if it is stopped early', () => {
  const [before, after] = searched(1_000, (n) => (n < 57 ? 0 : 1), 50).rise;
  expect(before.after).toBeLessThan(57);
  expect(after.after).toBeGreaterThanOrEqual(57);
  expect(after.after - before.after).toBeGreaterThan(1);
});

it('the search reports no decisive event if every continuation of the run fails', () => {
  const search = searched(1_000, () => 1);
  expect(search.isCertain).toBe(true);
  expect(search.curve).toEqual([{ after: 0, runs: 30, failed: 30 }]);
});

it('spends few runs on a clear bisection, and on a rate of 0 or 100 %', () => {
  const search = searched(8, (after) => Number(after >= 3));
  expect(search.curve.map(({ after, runs, failed }) => `${after}: ${failed}/${runs}`)).toEqual([
    '0: 0/10',
    '2: 0/26',
    '3: 26/26',
    '4: 6/6',
  ]);
  expect(() => search.tell(true)).toThrow('already complete');
  expect(searched(8, () => 1, 29)).toMatchObject({ isCertain: false, runsAfterNext: 29 });
});

it('spends 100 runs on a reported rate of 50 %', () => {
  let runs = 0;
  expect(searched(1, () => (runs += 1) % 2).curve).toEqual([{ after: 0, runs: 100, failed: 50 }]);
});

it.each([
  [[27], null],
  [[26], 4],
  [[15, 23], 2],
  [[15, 22], 6],
])('after %j failures in 30 runs each, continues at %s', (counts, next) => {
  const search = new DecisiveEventSearch(8);
  for (const failed of counts) for (let run = 0; run < 30; run += 1) search.tell((run * 7) % 30 < failed);
  expect(search.next).toBe(next);
});
