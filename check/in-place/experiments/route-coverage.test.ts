import { expect, it } from 'vitest';
import { RouteCoverage } from './route-coverage.ts';

function coverageOf(...requests: readonly [path: string, status: number, pattern?: string][]): RouteCoverage {
  const coverage = new RouteCoverage();
  for (const [index, [path, status, pattern]] of requests.entries())
    coverage.watched({
      index,
      status,
      route: `POST ${path}`,
      declaredRoute: pattern && `POST ${pattern}`,
      request: { method: 'POST', path, headers: {}, body: '' },
      before: {},
      changed: [],
    });
  return coverage;
}

it('names a path that the router lacks, but does not count it as a route', () => {
  const { gaps, notes } = coverageOf(
    ['/nowhere', 404],
    ['/items/rug', 404, '/items/:name'],
    ['/own', 404],
    ['/own', 403],
  );
  expect(gaps.map(({ route }) => route)).toEqual(['POST /items/:name', 'POST /own']);
  expect(notes).toEqual([expect.stringMatching(/^1 path .* POST \/nowhere$/)]);
});

it('counts every 404 if the router is unknown', () => {
  const { gaps, notes } = coverageOf(['/orders', 201], ['/nowhere', 404]);
  expect([gaps.map(({ route }) => route), notes]).toEqual([['POST /nowhere'], []]);
});
