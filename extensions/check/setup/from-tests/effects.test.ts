import { expect, it } from 'vitest';
import { effectiveIn, tablesMissedBy } from './effects.ts';
import { Trial } from './trial.ts';

const routeOf = (request: object, more = {}) => ({
  forms: [request],
  asOtherUser: [],
  writesTo: [],
  tables: [],
  ...more,
});
const success = (request: object) => ({ route: routeOf(request), request, commits: [] });
const commit = (verb: string, table: string) => ({
  node: 'db',
  pattern: `${verb} ${table}`,
  tables: [table],
});

it('takes credentials that the service accepts for an effect, but not an id that a read merely names', () => {
  const successes = [
    success({ method: 'POST', url: '/users', as: 'users' }),
    success({ method: 'POST', url: '/login', json: { name: '{users.name}' }, as: 'login' }),
    success({ method: 'POST', url: '/notes', headers: { authorization: '{login.token}' }, as: 'notes' }),
    success({ method: 'GET', url: '/comments?note={notes.id}' }),
  ];
  expect(effectiveIn(successes).map(({ forms }) => forms[0].url)).toEqual(['/login', '/users']);
});

it.each([
  [[commit('insert', 'audit')], ['orders']],
  [[commit('insert', 'audit'), commit('insert', 'orders')], []],
  [[commit('delete', 'audit')], []],
])('a request that commits %j misses the tables %j', (commits, missed) => {
  const route = routeOf({ method: 'POST', url: '/orders' }, { tables: ['audit', 'orders'] });
  expect(tablesMissedBy(route, [{ route, commits }])).toEqual(missed);
});

it("does not credit the first request with the writes of the client's login", () => {
  const route = routeOf({ method: 'POST', url: '/notes' }, { writesTo: ['db'] });
  const trial = new Trial({ client: { login: { method: 'POST', url: '/login' } }, routes: [route] });
  const calls = trial.calls();
  for (let next = calls.next(); !next.done; next = calls.next({ status: 200 }))
    trial.commits.push(commit('insert', 'sessions'));
  expect(trial.isIdle(route)).toBe(true);
});
