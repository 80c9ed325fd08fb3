import { expect, it } from 'vitest';
import type { HttpRequest } from '../../../programs/api/simulation.ts';
import { Trial } from './trial.ts';
import type { Draft, Route } from './workload.ts';

const request = (url: string): HttpRequest => ({ method: 'POST', url });

/** Tries routes, each given as the paths of its forms. Returns the path or the status of each, and the lock-out. */
function tried(paths: string[][], statusOf: (path: string) => number, client: Draft['client'] = {}) {
  const routes = paths.map(([first = '', ...others]): Route => ({
    forms: [request(first), ...others.map(request)],
    asOtherUser: [],
    before: null,
    writesTo: [],
  }));
  const trial = new Trial({ client, routes });
  const calls = trial.calls();
  for (let next = calls.next(); !next.done && trial.lockOut === null;)
    next = calls.next({ status: statusOf(next.value.request.url) });
  const results = routes
    .map((route) => trial.resultOf(route))
    .map((result) => ('form' in result ? result.form.url : result.rejection.status));
  return { results, lockOut: trial.lockOut?.route.forms[0].url };
}

it('gives up a request that is rejected, and keeps one that may show a bug or meets a rate limit', () => {
  const paths = [['403'], ['404', '200'], ['400', '500'], ['429']];
  expect(tried(paths, Number).results).toEqual([403, '200', '500', '429']);
});

it('prefers a form that succeeds twice to one that succeeds once', () => {
  const seen = new Set<string>();
  const statusOf = (path: string): number =>
    path === 'fresh' || seen.size < seen.add(path).size ? 201 : 409;
  expect(
    tried(
      [
        ['fixed', 'fresh'],
        ['once', 'also once'],
      ],
      statusOf,
    ).results,
  ).toEqual(['fresh', 'once']);
});

it('keeps a form whose repetition gets a server error, although another form works', () => {
  const seen = new Set<string>();
  const statusOf = (path: string): number =>
    path === 'fresh' || seen.size < seen.add(path).size ? 201 : 500;
  expect(tried([['fixed', 'fresh']], statusOf).results).toEqual(['fixed']);
});

it('keeps the form during which the trial has ended, although an earlier one was rejected', () => {
  const route: Route = {
    forms: [request('missing'), request('endless')],
    asOtherUser: [],
    before: null,
  };
  const trial = new Trial({ client: {}, routes: [route] });
  const calls = trial.calls();
  calls.next();
  calls.next({ status: 404 });
  expect(trial.resultOf(route)).toEqual({ form: request('endless') });
});

it('finds the order in which requests succeed', () => {
  const needs: Record<string, string> = { cancel: 'create', ship: 'pay', pay: 'create' };
  let last = '';
  const statusOf = (path: string): number => {
    if (path !== 'create' && needs[path] !== last) return 409;
    last = path;
    return 200;
  };
  const paths = ['create', 'cancel', 'ship', 'pay'];
  expect(
    tried(
      paths.map((path) => [path]),
      statusOf,
    ).results,
  ).toEqual(paths);
});

it.each([
  [{ login: request('login') }, 'login', 400, 'revoke'],
  [{ login: request('login') }, 'login', 429, undefined],
  [{ login: request('login') }, 'login', 500, undefined],
  [{ headers: { 'x-api-key': 'k' } }, 'note', 401, 'revoke'],
  [{ headers: { 'x-api-key': 'k' } }, 'note', 409, undefined],
])('with the client %j, takes %s with %i for a lock-out by %s', (client, witness, status, lockOut) => {
  let isRevoked = false;
  const statusOf = (path: string): number => {
    isRevoked ||= path === 'revoke';
    return isRevoked && path === witness ? status : 200;
  };
  expect(tried([['note'], ['revoke']], statusOf, client).lockOut).toBe(lockOut);
});

it.each([
  ['403', '201', '201'],
  ['403', '500', 403],
  ['500', '201', '500'],
  ['200', '201', '200'],
])('if the client gets %s and the user of the tests %s, ends with %j', (own, other, result) => {
  const route: Route = { forms: [request(own)], asOtherUser: [request(other)], before: null, writesTo: [] };
  const trial = new Trial({ client: {}, routes: [route] });
  const calls = trial.calls();
  for (let next = calls.next(); !next.done;) next = calls.next({ status: Number(next.value.request.url) });
  expect(trial.resultOf(route)).toEqual(
    typeof result === 'number' ? { rejection: { status: result } } : { form: request(result) },
  );
});

it('recreates a deleted row and its parent for a request that needs them', () => {
  const rows = new Set<string>();
  const statusOf = (path: string): number => {
    const [verb, name = '', parent] = path.split(' ');
    if (verb === 'delete') return rows.delete(name) ? 204 : 404;
    if (parent !== undefined && !rows.has(parent)) return 404;
    rows.add(name);
    return 201;
  };
  const paths = ['add album artist', 'delete album', 'add artist', 'delete artist', 'add song album'];
  const routes = paths.map((path) => [path]);
  expect(tried(routes, statusOf).results).toEqual(paths);
});
