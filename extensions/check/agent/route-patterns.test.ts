import type { IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { contexts, newContext } from './context.ts';
import { patternOf, watchExpress } from './route-patterns.ts';

interface Router {
  (request: object, response: object, done: () => void): void;
  use(path: string, router: Router): Router;
  post(path: string, handler: () => void): Router;
}
const express = createRequire(import.meta.url)('express') as { Router(): Router };

it.each([
  ['/2/shelves/Lamp?a=/b', '/2/shelves/:kind', '/2/shelves/:kind'],
  ['/api/users/7/', '/users/:id(\\d+)', '/api/users/:id'],
  ['/users/7', '/users/{id}/{tab?}', '/users/:id'],
  ['/users/7', '/users{/:id}', '/users/:id'],
  ['/users/7', '/users/:id{[0-9]+}', '/users/:id'],
  ['/people/7', ['/users/:id', '/people/:id'], '/people/:id'],
  ['/v1/key/Qp7w$xK2!mZr9TbL4nVd/users/7', '/users/:user', '/v1/key/:id/users/:user'],
  ['/key/3f2b8c1e-aaaa-4bbb-8ccc-000000000000/users', '/users', '/key/:id/users'],
  ['/2/oauth2-authorization-server/users', '/users', '/2/oauth2-authorization-server/users'],
  ['/orders', '/:shop/orders', null],
  ['/users', '/users/:id?', '/users'],
  ['/users', '/users{/:id}', '/users'],
  ['/orders', '/:rest*', null],
  ['/orders', '/*', null],
  ['/orders', /orders/, null],
  ['/orders', '/rewritten', null],
])('names %s, which has matched %s', (url, path, expected) => {
  expect(patternOf(url, { path })).toBe(expected);
});

it('keeps the number of segments, whatever the path of the route is', async () => {
  const paths = fc.string({ unit: fc.constantFrom(...'//::a?{}()*%') });
  await fc.assert(
    fc.property(paths, (path) => {
      expect((patternOf('/a/%/a', { path }) ?? '///').split('/')).toHaveLength(4);
    }),
    { seed: 1 },
  );
});

it('recovers the whole pattern from nested routers of Express', async () => {
  const segment = fc.option(fc.constantFrom('7', 'Lamp', 'a%20b'), { freq: 2 });
  const routers = fc.array(fc.array(segment, { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(routers, (levels) => {
      const paths = levels.map((values, depth) =>
        values.map((value, at) => (value === null ? '/fixed' : `/:p${depth}${at}`)).join(''),
      );
      const url = levels
        .flat()
        .map((value) => `/${value ?? 'fixed'}`)
        .join('');
      const innermost = express.Router().post(paths.at(-1) ?? '', () => undefined);
      const root = paths
        .slice(0, -1)
        .reduceRight((inner, path) => express.Router().use(path, inner), innermost);
      const [context, request] = [newContext(1, false), { method: 'POST', url } as IncomingMessage];
      contexts.run(context, () => watchExpress(request));
      root(request, {}, () => undefined);
      expect(context.routers.map((match) => patternOf(url, match()))).toEqual([paths.join('')]);
    }),
    { seed: 1 },
  );
});
