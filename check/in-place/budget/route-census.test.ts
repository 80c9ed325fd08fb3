import { expect, it } from 'vitest';
import { firstRaceCost } from './costs.ts';
import { RouteCensus } from './route-census.ts';

it('expects the requests of the busiest pass, and the cheapest request of the dearest kind', () => {
  const census = new RouteCensus();
  for (const pass of ['aab', 'aaa', 'a']) {
    census.beginPass();
    for (const route of pass) census.countRequest(route);
  }
  census.addKind('a', 'cheap', 1);
  for (const calls of [3, 2, 4]) census.addKind('a', 'dear', calls);
  expect(census.routes).toEqual([{ name: 'a', requests: 3, kinds: 2, firstCost: firstRaceCost(2) }]);
});
