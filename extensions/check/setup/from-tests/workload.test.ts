import { expect, it } from 'vitest';
import type { RecordedRequest } from '../../record/test-recording.ts';
import { draftsOf, workloadOf } from './workload.ts';

const SCHEMA =
  'CREATE UNIQUE INDEX names ON public.users USING btree (lower(user_name));\n  UNIQUE KEY `code` (`code`),';
const stateWith = (...rows: object[]) => ({
  db: { schema: SCHEMA, tables: { users: JSON.stringify(rows) } },
});
const encoded = (json: unknown): string => Buffer.from(JSON.stringify(json) ?? '').toString('base64');

interface Parts {
  readonly json?: unknown;
  readonly headers?: object;
  readonly status?: number;
  readonly returns?: unknown;
  readonly cookie?: string;
  readonly before?: object;
}

function recorded(line: string, parts: Parts = {}): RecordedRequest {
  const { json, headers, status = 200, returns, cookie, before = stateWith() } = parts;
  const [method, path] = line.split(' ');
  return {
    method,
    path,
    headers: {
      'user-agent': 'node',
      ...(json !== undefined && { 'content-type': 'application/json' }),
      ...headers,
    },
    body: encoded(json),
    response: {
      status,
      headers: cookie === undefined ? {} : { 'set-cookie': [cookie] },
      body: encoded(returns),
    },
    before,
    after: before,
  } as RecordedRequest;
}

function firstOf(all: RecordedRequest[]) {
  const found = draftsOf(all);
  return found && { workload: workloadOf(found.drafts[0]), state: found.state };
}

const requestsOf = (...all: RecordedRequest[]) => firstOf(all)?.workload.requests;

it('keeps one request of each route that has succeeded', () => {
  expect(
    requestsOf(
      recorded('GET /items/1'),
      recorded('GET /items/2?full'),
      recorded('GET /gone', { status: 404 }),
    ),
  ).toEqual([{ method: 'GET', url: '/items/1' }]);
  expect(firstOf([recorded('GET /gone', { status: 404 })])).toBeNull();
});

it('names a created row by a placeholder, even where the tests have inserted their own', () => {
  expect(
    requestsOf(
      recorded('POST /categories', { json: {}, returns: { data: { id: 1, slug: 'tea' } } }),
      recorded('POST /items', { json: { category_id: 1, ownerId: 1, count: 1 }, returns: { id: 1 } }),
      recorded('GET /categories/tea/items?categoryId=1&page=1'),
      recorded('DELETE /categories/7'),
    ),
  ).toEqual([
    { method: 'POST', url: '/categories', json: {}, as: 'categories' },
    { method: 'POST', url: '/items', json: { category_id: '{categories.data.id}', ownerId: 1, count: 1 } },
    { method: 'GET', url: '/categories/{categories.data.slug}/items?categoryId={categories.data.id}&page=1' },
    { method: 'DELETE', url: '/categories/{categories.data.id}' },
  ]);
});

it('takes the id that is named after its collection, and not that of another row', () => {
  const created = recorded('POST /orders', { returns: { order: { user_id: 1, order_id: 1 } } });
  expect(requestsOf(created, recorded('DELETE /orders/1'))?.[1]?.url).toBe('/orders/{orders.order.order_id}');
});

it('takes any value for an id if the tests have inserted a row with it', () => {
  const before = stateWith({ id: 'user-123', user_name: 'me' });
  const created = recorded('POST /users', { returns: { id: 'user-k7Qx' } });
  const reads = ['user-123', 'me'].map((name) => recorded(`GET /users/${name}`, { before }));
  expect(requestsOf(created, ...reads)?.map(({ url }) => url)).toEqual([
    '/users',
    '/users/{users.id}',
    '/users/me',
  ]);
});

it('makes new values of unique columns fresh, and keeps those that refer to a row', () => {
  const json = { userName: 'bob', mail: 'bob@a.example', code: 'tea', title: 'a' };
  const headers = { 'idempotency-key': 'k1' };
  expect(requestsOf(recorded('POST /users', { json, headers, before: stateWith({ code: 'tea' }) }))).toEqual([
    {
      method: 'POST',
      url: '/users',
      headers: { 'idempotency-key': '{unique}' },
      json: { userName: '{unique}', mail: '{unique}@a.example', code: 'tea', title: 'a' },
    },
  ]);
});

it('leaves out a logout, the deletion of a fixed row and a binary body, and says why', () => {
  const upload = { ...recorded('PUT /avatar'), body: Buffer.from([0xff]).toString('base64') };
  const all = [recorded('POST /notes'), recorded('POST /sign-out'), recorded('DELETE /me'), upload];
  expect(requestsOf(...all)).toEqual([{ method: 'POST', url: '/notes' }]);
  const obstacles = draftsOf(all)?.drafts[0].routes.map(({ obstacle }) => typeof obstacle);
  expect(obstacles).toEqual(['undefined', 'string', 'string', 'string']);
});

it('keeps a request of one route for each set of tables that it changes', () => {
  const call = (name: string, ...rows: object[]) => ({
    ...recorded('POST /rpc', { json: { name } }),
    after: stateWith(...rows),
  });
  const requests = requestsOf(call('list'), call('add', {}), call('add again', {}, {}));
  expect(requests?.map(({ json }) => json)).toEqual([{ name: 'list' }, { name: 'add' }]);
});

it('keeps the other requests to the path of the login', () => {
  const login = recorded('POST /sessions', { json: {}, cookie: 'sid=1' });
  const requests = requestsOf(login, login, recorded('PUT /sessions', { headers: { cookie: 'sid=1' } }));
  expect(requests).toEqual([{ method: 'PUT', url: '/sessions' }]);
});

it('sends JSON as text if it has braces', () => {
  expect(requestsOf(recorded('POST /graphql', { json: { query: '{users}' } }))).toEqual([
    {
      method: 'POST',
      url: '/graphql',
      headers: { 'content-type': 'application/json' },
      body: '{"query":"{users}"}',
    },
  ]);
});

const USER = { userName: 'ann', password: 'a' };
const WITH_USER = stateWith({ user_name: 'ann' });

it.each([
  [
    { returns: { key: 'token-of-ann' } },
    { 'x-api-key': 'token-of-ann' },
    { headers: { 'x-api-key': '{key}' } },
  ],
  [{ cookie: 'sid=1; HttpOnly' }, { cookie: 'theme=dark; sid=1' }, {}],
])(
  'logs in with the request that has returned %j, and not with a registration',
  (issued, headers, options) => {
    const before = stateWith({ user_name: 'ann' }, { user_name: 'a fixture' });
    const { workload, state } =
      firstOf([
        recorded('POST /register', { json: USER, ...issued }),
        recorded('POST /login', { json: USER, before: WITH_USER, ...issued }),
        recorded('POST /notes', { headers, before }),
      ]) ?? {};
    expect(workload?.client).toEqual({ login: { method: 'POST', url: '/login', json: USER }, ...options });
    expect(workload?.requests.map(({ url, headers: own }) => [url, own])).toEqual([
      ['/notes', undefined],
      ['/register', undefined],
    ]);
    expect(state).toBe(before);
  },
);

it("sends the tests' own credentials if no request can be repeated to get them", () => {
  const headers = { authorization: 'Bearer token-of-ann' };
  const { workload, state } =
    firstOf([
      recorded('POST /register', { json: USER, returns: { token: 'token-of-ann' } }),
      recorded('POST /notes', { headers, before: WITH_USER }),
    ]) ?? {};
  expect(workload?.client).toEqual({ headers });
  expect(state).toBe(WITH_USER);
});

it('logs in with an email address if no tables are recorded', () => {
  const json = { email: 'ann@a.example', password: 'a' };
  const { workload } =
    firstOf([
      recorded('POST /login', { json, cookie: 'sid=1', before: {} }),
      recorded('POST /notes', { headers: { cookie: 'sid=1' }, before: {} }),
    ]) ?? {};
  expect(workload?.client).toEqual({ login: { method: 'POST', url: '/login', json } });
});

it.each([
  [{ user: { email: 'ann@a.example' } }, '{register.user.email}'],
  [{}, '{lastUnique}@a.example'],
])('can link a value to the request that has created it and returned %j', (returns, linked) => {
  const json = { email: 'ann@a.example', password: 'a' };
  const found = draftsOf([
    recorded('POST /register', { json, returns, before: {} }),
    recorded('POST /login', { json, before: {} }),
  ]);
  expect(found?.drafts[0].routes[1]?.forms.map((form) => form.json)).toEqual(
    ['{unique}@a.example', linked, '{uniqueWord}@a.example', 'ann@a.example'].map((email) => ({
      ...json,
      email,
    })),
  );
});

it('names a created row by a unique column, although the tests have named a row of their own', () => {
  const before = stateWith({ user_name: 'ann' });
  expect(
    requestsOf(
      recorded('POST /users', { json: {}, returns: { user: { user_name: 'bob' } }, before }),
      recorded('DELETE /users/ann', { before }),
    )?.at(-1),
  ).toEqual({ method: 'DELETE', url: '/users/{users.user.user_name}' });
});
