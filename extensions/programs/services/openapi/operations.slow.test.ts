import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readPlainData } from '../../../../sim/format/yaml/plain-data.ts';
import type { ProgramError } from '../../../../platform/programs/program-error.ts';
import { httpService } from '../http-service.ts';
import { routeCaller } from '../testing/call-routes.ts';
import { post, withService } from '../testing/with-service.ts';
import { loadOpenApi } from './operations.ts';

const URL = 'https://us.parcels.example/v2/parcels';
const TEXT = readFileSync(join(import.meta.dirname, '../testing/parcels.yaml'), 'utf8');

const folder = mkdtempSync(join(tmpdir(), 'lockstep-openapi-'));
afterAll(() => rmSync(folder, { recursive: true }));

function written(content: string | Buffer, name = 'api.yaml'): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

it('responds with examples adapted to the request, and records the calls that it has executed', async () => {
  await withService(httpService({ openapi: '../testing/parcels.yaml', faults: [] }), async (ask, world) => {
    const first = post({ to: 'ann' }, { 'X-Idempotency-Key': 'k' });
    for (let times = 0; times < 2; times += 1)
      expect(await ask(URL, first)).toMatchObject({
        status: 201,
        body: { id: 'par_001', to: 'ann', state: 'booked' },
      });
    expect((await ask(URL, post({}))).body).toEqual({ id: 'par_002', to: 'Zoë', state: 'booked' });
    expect(await ask(`${URL}/par_001`, { method: 'DELETE' })).toMatchObject({ status: 204 });
    await world.call('api', 'mishap', 'rateLimit');
    expect(await ask(URL, post({}))).toMatchObject({ status: 429, body: { code: 'slow_down' } });
    expect(world.state('api')).toEqual({
      calls: [
        { operation: 'sendParcel', path: '/v2/parcels', body: { to: 'ann' } },
        { operation: 'sendParcel', path: '/v2/parcels', body: {} },
        { operation: 'DELETE /parcels/{parcel}', path: '/v2/parcels/par_001', body: '' },
      ],
    });
  });
});

it('responds from the schema if there is no example, and from a route if there is one', async () => {
  const json = JSON.stringify((readPlainData(TEXT) as { value: unknown }).value);
  const routes = { 'POST /v2/parcels': () => ({ status: 402 }) };
  await withService(httpService({ openapi: written(json, 'api.json'), routes, faults: [] }), async (ask) => {
    expect((await ask(`${URL}/p7`)).body).toEqual({
      id: 'p7',
      made: '2026-01-01T12:00:00Z',
      state: 'booked',
      grams: 101,
      parts: [],
      stops: ['Ulm'],
    });
    expect((await ask(URL, post({}))).status).toBe(402);
  });
});

it.each([
  ['UTF-16', Buffer.from(`\ufeff${TEXT.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
])('reads an OpenAPI file that is encoded as %s', (_, bytes) => {
  expect(loadOpenApi(written(bytes)).digest).toBe(loadOpenApi(written(TEXT)).digest);
});

it.each([
  ["schemas/Thing'", "schemas/Thng'", 43, 'there is nothing at #/components/schemas/Thng'],
  ["'#/components/schemas/Thing'", 'https://example.com/a.yaml', 43, 'is not fetched'],
  ["'#/components/schemas/Thing'", './none.yaml', 43, 'there is no such file'],
  ['type: integer, min', 'type: int, min', 46, 'type must be one of object,'],
  ['minimum: 100', 'minimum: n/a', 46, 'minimum must be a number, and is "n/a"'],
  ['    delete:', '    remove:', 31, "a path has no 'remove'"],
  ["'204'", 'gone', 33, "a response is named by its status, and not 'gone'"],
  ['  /parcels:', '  parcels:', 7, 'a path starts with a slash'],
  ['      operationId', '\toperationId', 9, 'invalid YAML or JSON'],
  ['openapi: 3.0.3', "swagger: '2.0'", 1, 'this is Swagger 2'],
  ['{ default: v2 }', '{}', 4, 'the variable version has no default'],
])(
  'reports the line of the mistake when %s in an OpenAPI file is replaced with %s',
  (right, wrong, line, message) => {
    const file = written(TEXT.replace(right, wrong));
    let found: ProgramError | undefined;
    try {
      loadOpenApi(file);
    } catch (error) {
      found = error as ProgramError;
    }
    expect(found?.message).toContain(message);
    expect(found?.position).toMatchObject({ file, line });
  },
);

it('follows a reference into another file, and locates an error there', () => {
  const other = written('Thing:\n  type: thing\n', 'things.yaml');
  const file = written(TEXT.replace('#/components/schemas/Thing', 'things.yaml#/Thing'));
  expect(() => loadOpenApi(file)).toThrow(
    expect.objectContaining({ position: { file: other, line: 2, column: 3 } }),
  );
});

const load = (document: object) =>
  loadOpenApi(written(JSON.stringify({ openapi: '3.2.0', ...document }), 'small.json'));

/** Calls the mock of a document that has the given fields. */
function respond(line: string, document: object) {
  return routeCaller(load(document).routes, { calls: [] }).call(line);
}

const returning = (media: object, headers = {}) => ({
  responses: { 200: { headers, content: { 'application/json': media } } },
});

it.each([
  ['no responses', 'GET /a', { paths: { '/a': { get: {} } } }, ''],
  ['a relative server', 'GET /v1/a', { servers: [{ url: './v1/' }], paths: { '/a': { get: {} } } }, ''],
  ['a server at the document', 'GET /a', { servers: [{ url: '.' }], paths: { '/a': { get: {} } } }, ''],
  [
    'a server with a placeholder for its host',
    'GET /v1/a',
    {
      servers: [{ url: 'https://{host}/v1', variables: { host: { default: '<yours>' } } }],
      paths: { '/a': { get: {} } },
    },
    '',
  ],
  ['the method QUERY', 'QUERY /a', { paths: { '/a': { query: returning({ example: [1] }) } } }, [1]],
  ['another method', 'PURGE /a', { paths: { '/a': { additionalOperations: { PURGE: {} } } } }, ''],
  [
    'a dataValue',
    'GET /a',
    { paths: { '/a': { get: returning({ examples: { e: { dataValue: [2] } } }) } } },
    [2],
  ],
  [
    'an $anchor',
    'GET /a',
    {
      paths: { '/a': { get: returning({ $ref: '#/components/mediaTypes/M' }) } },
      components: {
        mediaTypes: { M: { schema: { $ref: '#inner' } } },
        schemas: { Outer: { allOf: [{ $anchor: 'inner', const: [3] }] } },
      },
    },
    [3],
  ],
])('serves a document with %s', (_, line, document, body) => {
  expect(respond(line, document)).toMatchObject({ status: 200, body });
});

it.each([
  [
    { data: [1], has_more: true, live: true },
    { data: [1], has_more: false, live: true },
  ],
  [
    { items: [1], nextPageToken: 't' },
    { items: [1], nextPageToken: null },
  ],
  [
    { content: [1], last: false },
    { content: [1], last: true },
  ],
  [
    { _embedded: { a: [1] }, _links: { next: {} } },
    { _embedded: { a: [1] }, _links: { next: null } },
  ],
  [
    { id: 1, next: 'week' },
    { id: 1, next: 'week' },
  ],
])('turns the example list %j into a last page, so that clients stop paginating', (example, body) => {
  const link = { example: '</a?page=2>; rel="next", </a?page=1>; rel="first"' };
  const response = respond('GET /a', { paths: { '/a': { get: returning({ example }, { Link: link }) } } });
  expect(response.body).toEqual(body);
  expect(response.headers['link']).toBe('</a?page=1>; rel="first"');
});

const schemas = {
  Thing: { type: 'object', properties: { id: { type: 'string' }, size: { type: 'integer' } } },
  Name: { type: 'string', minLength: 6, maxLength: 20 },
  Colour: { type: 'string', example: 'red' },
  Secret: { type: 'string', writeOnly: true },
};
const to = (name: keyof typeof schemas) => ({ $ref: `#/components/schemas/${name}` });
const WEIGHED = { ...to('Thing'), required: ['id', 'weight'], properties: { id: {}, weight: { const: 7 } } };

it.each([
  ['3.1.0', WEIGHED, { id: 'text', size: 1, weight: 7 }],
  ['3.0.3', WEIGHED, { id: 'text', size: 1 }],
  [
    '3.1.0',
    { properties: { a: { ...to('Name'), minLength: 8 }, b: { ...to('Name'), minLength: 1 } } },
    { a: 'texttttt', b: 'texttt' },
  ],
  ['3.1.0', { properties: { a: { ...to('Colour'), const: 'blue' }, b: to('Secret') } }, { a: 'blue' }],
  ['3.1.0', { prefixItems: [to('Colour'), { type: 'integer' }] }, ['red', 1]],
])('applies the keywords beside a reference as OpenAPI %s does: %j', (openapi, schema, body) => {
  const paths = { '/a': { get: returning({ schema }) } };
  expect(respond('GET /a', { openapi, paths, components: { schemas } }).body).toEqual(body);
});

it('keeps the operations beside the reference of a path item', () => {
  const components = { pathItems: { a: { get: returning({ example: { by: 'get' } }) } } };
  const paths = { '/a': { $ref: '#/components/pathItems/a', put: returning({ example: { by: 'put' } }) } };
  const bodies = ['GET /a', 'PUT /a'].map((line) => respond(line, { paths, components }).body);
  expect(bodies).toEqual([{ by: 'get' }, { by: 'put' }]);
});

const ONE_PATH = { paths: { '/a': { get: {} } } };
const withServer = (url: string) => ({
  ...ONE_PATH,
  servers: [{ url, variables: { name: { default: 'own' }, open: { default: '<yours>' } } }],
});

it.each([
  ['https://api.test:8443/v1//', ['api.test:8443'], '/v1'],
  ['//{name}-eu.api.test/{name}', ['*-eu.api.test'], '/own'],
  ['https://{name}', ['own'], ''],
  ['https://{open}', [], ''],
  ['https:///v1', [], '/v1'],
  ['v1.2/api.json', [], '/v1.2/api.json'],
  ['v1.beta2', [], '/v1.beta2'],
])('reads the server %s', (url, hosts, base) => {
  const api = load(withServer(url));
  expect(api.hosts).toEqual(hosts);
  expect(Object.keys(api.routes)).toEqual([`GET ${base}/a`]);
});

it('takes the servers of an operation, or else those of its path, or else those of the file', () => {
  const item = { servers: [{ url: '/path' }], get: {}, put: { servers: [{ url: '/own' }] }, 'x-note': 1 };
  const { routes } = load({
    servers: [{ url: '/file' }],
    paths: { ...ONE_PATH.paths, '/b': item, 'x-note': 1 },
  });
  expect(Object.keys(routes)).toEqual(['GET /file/a', 'GET /path/b', 'PUT /own/b']);
});

it.each<[object, string]>([
  ...['api.test/v1', 'localhost:80', 'https://a b', 'https://<yours>', 'https://a:0'].map(
    (url): [object, string] => [withServer(url), 'url must be an address'],
  ),
  ...['4.3', '30'].map((openapi): [object, string] => [{ openapi }, 'must be a version from 3.0 on']),
  ...['2000', '1200'].map((status): [object, string] => [
    { paths: { '/a': { get: { responses: { [status]: {} } } } } },
    `and not '${status}'`,
  ]),
  [{ openapi: undefined }, 'this is not an OpenAPI file'],
  [{ openapi: 3 }, 'the file has no operation'],
  [{ paths: { '/a': { additionalOperations: { 'A B': {} } } } }, "'A B' is not an HTTP method"],
])('rejects the document %j', (document, message) => {
  expect(() => load(document)).toThrow(message);
});

/** An operation whose responses have their own names as bodies. */
const withStatuses = (statuses: readonly string[], suffix = '') => ({
  responses: Object.fromEntries(
    statuses.map((name) => [name, { content: { 'text/plain': { example: name + suffix } } }]),
  ),
});

it.each([
  [['102', '302', '2XX', 'x-note'], 200, '2XX'],
  [['103', '3xx', 'default'], 300, '3xx'],
  [['404', 'default'], 200, 'default'],
  [['404'], 404, '404'],
])('picks the most successful of the responses %j', (statuses, status, body) => {
  expect(respond('GET /a', { paths: { '/a': { get: withStatuses(statuses) } } })).toMatchObject({
    status,
    body,
  });
});

it.each([
  [
    ['404', '429', '503', '5xx', 'default'],
    [undefined, '429', '5xx', '503'],
  ],
  [['default'], [undefined, undefined, 'default', 'default']],
])('takes its errors from the first operation with the responses %j', (statuses, bodies) => {
  const { refusal } = load({
    paths: { '/a': { get: withStatuses(statuses), put: withStatuses(statuses, ' again') } },
  });
  expect([404, 429, 500, 503].map((status) => refusal(status)?.body)).toEqual(bodies);
});

it('finds an idempotency key only among the header parameters', () => {
  const parameters = [
    { in: 'query', name: 'idempotency' },
    { in: 'header', name: 'Trace' },
  ];
  const { keyHeader } = load({
    paths: {
      '/a': { parameters, put: {}, post: { parameters: [{ in: 'header', name: 'Idempotency-Key' }] } },
    },
  });
  expect(['POST', 'PUT', 'GET'].map((method) => keyHeader(method, '/a'))).toEqual([
    'idempotency-key',
    null,
    null,
  ]);
});

it('sends the scalar examples of headers, except those of the transport', () => {
  const next = '</b>; rel="next"';
  const kept = { 'x-link': next, links: next, 'x-connection': 'a', connections: 'b' };
  const examples = {
    ...kept,
    Link: next,
    Connection: 'close',
    text: ' a ',
    number: 1,
    flag: false,
    list: [1],
  };
  const headers = Object.fromEntries(Object.entries(examples).map(([name, example]) => [name, { example }]));
  expect(
    respond('GET /a', { paths: { '/a': { get: { responses: { 200: { headers } } } } } }).headers,
  ).toEqual({ ...kept, text: 'a', number: '1', flag: 'false' });
});

it.each([
  ['*/*', '{"a":[],"next":1}', 'application/json', { a: [], next: null }],
  ['application/hal+json', '12', 'application/hal+json', '12'],
  ['application/json', 'text', 'application/json', 'text'],
  ['text/html', 'text', 'text/csv', 'first'],
])('prefers %s with the example %s only if it is JSON', (type, example, sentType, body) => {
  const content = { 'text/csv': { example: 'first' }, [type]: { example } };
  expect(respond('GET /a', { paths: { '/a': { get: { responses: { 200: { content } } } } } })).toEqual({
    status: 200,
    headers: { 'content-type': sentType },
    body,
  });
});

const UUID = '123e4567-e89b-42d3-a456-42661417400f';

it.each<[string, object, unknown, object]>([
  ['POST /a', { id: 70, size: 3 }, null, { id: 1, size: 3 }],
  ['POST /a', { id: UUID }, {}, { id: '123e4567-e89b-42d3-a456-000000000001' }],
  ['POST /a', { id: `x${UUID}` }, {}, { id: `x${UUID}1` }],
  ['POST /a', { id: `${UUID}x` }, {}, { id: `${UUID}x1` }],
  ['POST /a', { id: null }, {}, { id: null }],
  ['POST /a', { id: 'a' }, { id: '5' }, { id: '5' }],
  ['POST /a', { a: 1, b: 1, c: 1, d: 1 }, { a: '25', b: '2x', c: 'x2', d: [2] }, { a: 25, b: 1, c: 1, d: 1 }],
  ['POST /a/5', { id: 70 }, { id: 6 }, { id: 5 }],
  ['GET /a/5/b', { id: 70, key: 'a' }, {}, { id: 70, key: '5' }],
])('fits the response to %s with the example %j to the body %j', (line, example, body, expected) => {
  const item = { get: returning({ example }), post: returning({ example }) };
  const { call, state } = routeCaller(
    load({ paths: { '/a': item, '/a/{key}': item, '/a/{key}/b': item } }).routes,
    { calls: [] },
  );
  expect(call(line, JSON.stringify(body), { 'content-type': 'application/json' }).body).toEqual(expected);
  expect(state.calls).toHaveLength(line.startsWith('GET') ? 0 : 1);
});

const OWN = { $ref: '#/components/schemas/Own' };

it.each<[string, object, object, unknown]>([
  ['3.1.0', { maxLength: 3 }, { type: 'string', maxLength: 2 }, 'te'],
  ['3.1.0', { maxLength: 1 }, { type: 'string', maxLength: 2 }, 't'],
  ['3.1.0', { multipleOf: 6 }, { type: 'integer', multipleOf: 3 }, 6],
  ['3.1.0', { title: 'a' }, { enum: ['b'] }, 'b'],
  ['3.1.0', { required: ['a'] }, { properties: { a: {}, b: {} } }, { a: null }],
  ['3.1.0', { properties: { a: { const: 1 } } }, { properties: { a: { const: 2 } } }, { a: 1 }],
  ['3.1.0', {}, { items: OWN }, []],
  ['3.1.0', {}, { items: { allOf: [OWN] } }, []],
  ['3.1.0', {}, { items: { oneOf: [OWN] } }, []],
  ['3.1.0', {}, { items: {} }, [null]],
  ['3.0.0', { example: 1 }, { example: 2 }, 1],
  ['3', { const: 1 }, { example: 2 }, 2],
])('combines in OpenAPI %s the keywords %j with a reference to %j', (openapi, keywords, Own, value) => {
  const paths = { '/a': { get: returning({ schema: { prefixItems: [{ ...OWN, ...keywords }] } }) } };
  expect(respond('GET /a', { openapi, paths, components: { schemas: { Own } } }).body).toEqual([value]);
});
