import { expect, it } from 'vitest';
import { Router } from './routes.ts';

const NAMES = ['GET /{everything+}', 'GET /a/{id}', 'GET /a/b.c', 'PUT /{one}/{two}.json', 'M-SEARCH /'];
const routes = Object.fromEntries(NAMES.map((name) => [name, () => ({})]));

it.each([
  ['GET', '/', 0, { everything: '' }],
  ['GET', '/a/b/c', 0, { everything: 'a/b/c' }],
  ['GET', '/x/a/b', 0, { everything: 'x/a/b' }],
  ['GET', '/a/b-c', 1, { id: 'b-c' }],
  ['GET', '/a/b.c', 2, {}],
  ['PUT', '/a%20b/c.json', 3, { one: 'a b', two: 'c' }],
])('routes %s %s to the most literal match', (method, path, at, params) => {
  expect(new Router(routes).find(method, path)).toEqual({ route: Object.values(routes)[at], params });
});

it.each(['get /', 'a GET /', 'GET a', 'GET /\n'])('rejects the route name %j', (name) => {
  expect(() => new Router({ [name]: () => ({}) })).toThrow('a route is named as');
});

it('rejects a route that is not a function', () => {
  expect(() => new Router({ 'GET /': {} as never })).toThrow("the route 'GET /' must be a function");
});
