import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { RegisteredRoutes } from './agent/registered-routes.ts';
import { UntestedRoutes } from './untested-routes.ts';

/** A request is a method, a path, and the pattern that its router has matched, if any. */
function untested(application: object, requests: string[], registry = new RegisteredRoutes()) {
  const routes = new UntestedRoutes();
  for (const line of ['GET /', ...requests]) {
    const [method, path, pattern = null] = line.split(' ');
    routes.begin({ method, path });
    routes.end({ request: { method, path }, pattern, registered: registry.take(application) });
  }
  return routes.names;
}

const posts = (...paths: unknown[]) => paths.map((path) => ({ method: 'POST', path }));

it.each([
  ['another method', posts('/a'), ['GET /a /a'], ['POST /a']],
  ['a route that only reads', [{ method: 'GET', path: '/a' }], [], []],
  ['a request that a middleware has refused', posts('/a/:id', '/b'), ['POST /a/1?b'], ['POST /b']],
  ['a request that fits two routes', posts('/a/new', '/a/:id'), ['POST /a/new /a/new'], ['POST /a/:id']],
  ['an optional parameter', posts('/a{/:id}', '/b/{id?}'), ['POST /a /a'], ['POST /b/:id']],
  ['two paths of one handler', posts(['/a', '/b']), ['POST /b /b'], []],
  ['a wildcard', posts('/a/*', '/a/b', '/c{/*rest}'), ['POST /a/b /a/b'], ['POST /c/*rest']],
  ['a regular expression', posts(/^\/a\d$/, /b$/), ['POST /a1'], ['POST //b$/']],
  ['a route for all methods', [{ method: '*', path: '/a' }], [], ['ALL /a']],
  [
    'a middleware of Hono',
    [{ method: 'ALL', path: '/a', handler: (_context, next: () => void) => next() }],
    [],
    [],
  ],
])('accounts for %s', (_name, routes, requests, expected) => {
  expect(untested(routes, requests)).toEqual(expected);
});

it('names exactly the routes without a request, however their routers are nested', async () => {
  const route = fc.record({ depth: fc.nat(3), isCalled: fc.boolean(), isMatched: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(route), (routes) => {
      const registry = new RegisteredRoutes();
      const routers = [0, 1, 2, 3].map(() => ({ stack: [] }));
      for (const depth of [1, 2, 3]) registry.mount(routers[depth - 1], '/in/:key', routers[depth]);
      registry.mount(routers[3], '/loop', routers[0]);
      const all = routes.map(({ depth, ...rest }, at) => {
        routers[depth].stack.push({ route: { path: `/r.${at}`, methods: { put: true } } });
        return { ...rest, pattern: `${'/in/:key'.repeat(depth)}/r.${at}` };
      });
      const requests = all
        .filter(({ isCalled }) => isCalled)
        .map(
          ({ pattern, isMatched }) =>
            `PUT ${pattern.replaceAll(':key', '7')}${isMatched ? ` ${pattern}` : ''}`,
        );
      const expected = all.filter(({ isCalled }) => !isCalled).map(({ pattern }) => `PUT ${pattern}`);
      expect(untested(routers[0], requests, registry)).toEqual(expected.sort());
    }),
    { seed: 1 },
  );
});
