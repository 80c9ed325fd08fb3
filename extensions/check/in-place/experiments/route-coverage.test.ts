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
  expect(gaps.map(({ route }) => route)).toEqual(['POST /nowhere']);
  expect(notes).toEqual([]);
});

it('counts a refusal before the router for the route that fits its path', () => {
  const { gaps } = coverageOf(
    ['/items/a', 403, '/items/:name'],
    ['/items/b', 201, '/items/:name'],
    ['/items/c', 403, '/items/:name'],
    ['/items/d', 401],
    ['/items/d/photo', 401],
    ['/users/d', 401],
  );
  expect(gaps.map(({ route }) => route)).toEqual(['POST /items/d/photo', 'POST /users/d']);
});

it('forgets a gap once another request of the same kind is watched or replayed', () => {
  const coverage = coverageOf(['/graphql addItem', 200], ['/items/a', 200, '/items/:name']);
  for (const route of ['POST /graphql', 'POST /graph']) coverage.miss(route, 'missed');
  coverage.replayed('a');
  for (const reason of ['first', 'second'])
    for (const route of ['a', 'b']) coverage.obstruct(route, { route, reason });
  expect(coverage.gaps).toEqual([
    { route: 'POST /graph', reason: 'missed' },
    { route: 'b', reason: 'first' },
  ]);
  expect(['a', 'b', 'c'].filter((label) => coverage.isObstructed(label))).toEqual(['b']);
  expect(coverage.namesOf('POST /items/:name')).toEqual(['POST /items/:name', 'POST /items/a']);
});
