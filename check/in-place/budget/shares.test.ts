import { expect, it } from 'vitest';
import { probeCost } from './costs.ts';
import { RouteCensus } from './route-census.ts';
import { Shares } from './shares.ts';

it.each([
  ['essential', 400, [], 370],
  ['essential', 20, [], 5],
  ['essential', 20, ['optional'], 15],
  ['essential', 400, ['first'], 380],
  ['essential', 400, ['optional'], 370],
  ['optional', 400, [], 180],
  ['optional', 400, ['optional'], 190],
  ['optional', 48, [], 8],
])(
  'limits %s work in a total of %i, after a later route has had %j, to %i',
  (tier, total, charged, limit) => {
    // The essential work of these routes costs 10 and 30.
    const shares = new Shares([
      { name: 'own', requests: 1, kinds: 1, firstCost: 4 },
      { name: 'later', requests: 1, kinds: 2, firstCost: 6 },
    ]);
    for (const each of charged) shares.charge({ route: 'later', tier: each, cost: 10 });
    const fits = (cost: number): boolean => shares.fits({ route: 'own', tier, cost: cost - 1 }, 1, total);
    expect(fits(limit)).toBe(true);
    expect(fits(limit + 1)).toBe(false);
    for (const route of ['own', 'later']) shares.countRequest(route);
    expect(fits(total)).toBe(true);
    expect(fits(total + 1)).toBe(false);
  },
);

it('expects the most requests of any pass, and the cheapest request of the dearest kind', () => {
  const census = new RouteCensus();
  for (const pass of ['aaab', 'aa']) {
    census.beginPass();
    for (const route of pass) census.countRequest(route);
  }
  for (const [label, calls] of [
    ['x', 1],
    ['y', 5],
    ['y', 9],
  ])
    census.addKind('a', label, calls);
  expect(census.routes).toEqual([{ name: 'a', requests: 3, kinds: 2, firstCost: 8 }]);
});

it.each([
  ['race', 1, 'best', 12, 14],
  ['race', 1, 'best', 13, 8],
  ['race', 2, 'best', 3, 10],
  ['race', 2, 'rest', 10, 18],
  ['break', 1, 'rest', 3, 12],
])(
  'estimates a %s of %i requests (%s part) with %i calls at %i experiments',
  (kind, count, part, calls, cost) => {
    expect(probeCost({ kind, part, subjects: Array.from({ length: count }, () => ({})) }, calls)).toBe(cost);
  },
);
