import { expect, it } from 'vitest';
import { RoutePairs } from './route-pairs.ts';

const ROUTES = ['POST /orders', 'POST /refunds'];

it.each([
  [[], []],
  [[true], [ROUTES]],
  [[true, false, true], []],
])('names a pair only if the application of each race has lacked a route: %j', (lacks, unraced) => {
  const [pairs, workspace] = [new RoutePairs(), {}];
  for (const route of ROUTES) pairs.add(workspace, route, { reads: ['items'], writes: ['items'] });
  for (const lacksRoute of lacks) pairs.tried(ROUTES.toReversed(), lacksRoute);
  expect(pairs.unraced.map(({ routes }) => routes)).toEqual(unraced);
});
