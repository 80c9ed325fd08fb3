import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { plainPaint } from '../../../reports/index.ts';
import type { CheckReport, ConfirmedFinding } from '../check-report.ts';
import type { Call } from '../experiments/lab/actor.ts';
import { selectReportedCalls } from '../experiments/verdict/calls/reported-calls.ts';
import { call, subject } from '../experiments/verdict/testing/outcomes.ts';
import { findingOf } from '../search/testing/scripted-search.ts';
import { checkAnnotations } from './check-annotations.ts';
import { findingLines } from './finding-lines.ts';

/** A race about the key `likes:7`, in which all reads are stale. */
function raceWith(calls: readonly Call[]): ConfirmedFinding {
  const line = { label: 'concurrently', responses: '200, 200', state: "objects.value of 'likes:7' is 1" };
  const remarks = new Map(
    calls.filter(({ writes }) => writes.length === 0).map((each) => [each, 'is stale']),
  );
  return {
    id: 'race',
    kind: 'race',
    title: 'POST /likes/:id',
    harm: 1,
    trigger: null,
    defect: { mechanism: 'race', tables: [], calls: [] },
    origin: { name: '', file: '', location: null },
    causeIds: ['race'],
    repeat: 'check',
    expected: [line, line],
    seen: [line],
    subjects: [subject('POST /likes')],
    calls: selectReportedCalls(calls, () => true, { remarks, state: line.state }),
  };
}

const read = (key: string, ...stack: string[]): Call =>
  call('A', `select value from objects where key = '${key}'`, { stack });
const write = (by: Call['by'], key: string, ...stack: string[]): Call =>
  call(by, `update objects set value = 1 where key = '${key}'`, { stack });

it('shows the calls about the wrong data on 24 lines, among any number of others', async () => {
  const noise = fc.array(
    fc
      .nat(90)
      .map((number) =>
        number < 30 ? read(`user:${number}`) : write(number < 60 ? 'A' : 'B', `user:${number}`),
      ),
    { maxLength: 60, size: 'max' },
  );
  await fc.assert(
    fc.property(noise, noise, (early, late) => {
      const calls = [...early, read('likes:7'), write('B', 'likes:7'), ...late, write('A', 'likes:7')];
      const finding = raceWith(calls);
      const lines = findingLines(finding, plainPaint);
      expect(lines.length).toBeLessThanOrEqual(24);
      expect(lines.filter((line) => line.includes("key = 'likes:7'"))).toHaveLength(3);
      expect(findingLines(finding, plainPaint, true).filter((line) => line.includes('key ='))).toHaveLength(
        calls.length,
      );
    }),
    { seed: 1, numRuns: 20 },
  );
});

it.each([
  ['a handler with its own SQL', '/a/sell.js:4 /a/app.js:1', '/a/sell.js:6 /a/app.js:1', [null, null]],
  ['a wrapper', '/a/db.js:1 /a/sell.js:4 /a/app.js:1', '/a/db.js:1 /a/sell.js:6 /a/app.js:1', [null, null]],
  [
    'a helper of any name',
    '/a/kv.js:1 /a/sell.js:4',
    '/a/kv.js:2 /a/sell.js:6',
    ['/a/sell.js:4', '/a/sell.js:6'],
  ],
  [
    'layers of adapters',
    '/a/db/pg/get.js:1 /a/DatabaseController.js:1 /a/sell.js:4',
    '/a/db/pg/set.js:1 /a/sell.js:6',
    ['/a/sell.js:4', '/a/sell.js:6'],
  ],
])("finds the handler's lines behind %s", (_name, ofRead, ofWrite, expected) => {
  const { calls } = raceWith([read('a', ...ofRead.split(' ')), write('A', 'a', ...ofWrite.split(' '))]);
  expect(calls.map(({ handler }) => handler)).toEqual(expected);
});

it("annotates the handler's line of the stale read, relative to the repository, and only on GitHub", () => {
  const finding = raceWith([write('B', '5%', 'kv.js:2', 'a,b.js:6'), read('5%', 'kv.js:1', 'a,b.js:4')]);
  const report = { findings: [finding] } as Partial<CheckReport> as CheckReport;
  const environment = { GITHUB_ACTIONS: 'true', GITHUB_WORKSPACE: '/repo' };
  const [annotation = ''] = checkAnnotations(report, { environment, directory: '/repo/api' });
  const [, head, message = ''] = /^::(.*?)::(.*)$/.exec(annotation) ?? [];
  expect(head).toBe('error file=api/a%2Cb.js,line=4,title=RACE  POST /likes/%3Aid');
  expect(decodeURIComponent(message).split('\n')).toEqual(findingLines(finding, plainPaint).slice(1, -1));
  expect(checkAnnotations(report, { environment: {}, directory: '/repo/api' })).toEqual([]);
});

it.each([
  ['PUT /a as ann', '', 'the same request'],
  ['PUT /a', '', 'the same request'],
  ['PUT /a as bob', '', 'the same request, with other credentials'],
  ['PUT /b', '', 'PUT /b'],
  ['PUT /a', '{"n":1}', 'PUT /a {"n":1}'],
  ['PUT /a', 'PNG\0', 'PUT /a (4 bytes)'],
  [
    'POST /graphql',
    JSON.stringify({ query: 'mutation {\npay(id: "7") }' }),
    'POST /graphql mutation { pay(id: "7") }',
  ],
  [`PUT /${'x'.repeat(69)}`, '', `PUT /${'x'.repeat(69)}`],
  [`PUT /${'x'.repeat(70)}`, '', `PUT /${'x'.repeat(69)}…`],
])('describes the second request, %s %j', (line, body, text) => {
  const { route, request } = subject(line);
  const subjects = [subject('PUT /a as ann'), { route, request: { ...request, body } }];
  expect(findingLines({ ...raceWith([]), subjects }, plainPaint)).toContain(`  B  ${text}`);
});

it('names the headers in which two otherwise equal requests differ', () => {
  const { route, request } = subject('PUT /a as ann');
  const subjects = ['1', '2'].map((key) => ({
    route,
    request: { ...request, headers: { ...request.headers, accept: '*/*', 'idempotency-key': key } },
  }));
  expect(findingLines({ ...raceWith([]), subjects }, plainPaint)).toContain(
    '  B  the same request, with another idempotency-key',
  );
});

it('shows the connection and the transaction of each call, and a write that bypasses its transaction', () => {
  const [client, pool] = [{}, {}];
  const calls = [
    call('A', 'begin', { connection: client, isInTransaction: true }),
    call('A', 'delete from orders', { connection: client, isInTransaction: true }),
    call('A', 'delete from notices', { connection: pool }),
    call('B', 'delete from carts', { connection: pool }),
    call('A', 'commit', { connection: client }),
    call('A', 'delete from items', { connection: client }),
    call('A', 'begin', { connection: client, isInTransaction: true }),
    call('A', 'commit', { connection: client, fault: 'break-before' }),
  ];
  const finding = { ...raceWith([]), calls: selectReportedCalls(calls, ({ writes }) => writes.length > 0) };
  expect(findingLines(finding, plainPaint).filter((line) => /conn|↳/.test(line))).toEqual([
    '  A  conn 1 tx 1  delete from orders',
    '  A  conn 2       delete from notices',
    '     ↳ commits at once, outside the transaction that its request has open',
    '  B  conn 2       delete from carts',
    '  A  conn 1 tx 1  commit',
    '  A  conn 1       delete from items',
    '  A  conn 1 tx 2  commit',
    '     ↳ the connection breaks before this',
  ]);
});

it('shows one request for a fault, and only the files that were written', () => {
  const race = { ...findingOf('race', 0), title: 'POST /likes/:id', subjects: [subject('POST /likes')] };
  const linesWith = (files: object): string[] =>
    findingLines(
      {
        ...race,

        trigger: { fault: {} as never },
        files: { ...files, experiment: 'x.mjs' },
      },
      plainPaint,
    );
  expect(linesWith({})).toEqual([
    'minor RACE  POST /likes/:id',
    '  A  POST /likes',
    '',
    '  cause  another request can come between two calls',
    '  id     race',
    '  test   x.mjs',
    '',
  ]);
  expect(linesWith({ trace: 'x.jsonl', page: 'x.html' }).join('\n')).toMatch(
    /replay x\.jsonl\n +html +x\.html/,
  );
});

it('names the other causes that have the same id', () => {
  const finding = { ...raceWith([]), causeIds: ['race in close (rooms)', 'race in cancel (rooms)'] };
  expect(findingLines(finding, plainPaint).join('\n')).toMatch(/other cause +race in cancel \(rooms\)\n/);
});

it('shows the writes to each table that differs, however well other calls match', () => {
  const [tables, state] = [['stock', 'ledger', 'orders'], "the value of key 'k' in objects differs"];
  const calls = (['A', 'B'] as const).flatMap((by) => [
    ...Array.from({ length: 12 }, (_, at) => write(by, `k' or key = 'k${at}`)),
    ...tables.map((table) => call(by, `delete from ${table}`)),
  ]);
  const differences = tables.map((table) => ({ table, data: 'sql' }));
  const shown = selectReportedCalls(calls, () => true, { state, differences }).filter(({ isKey }) => isKey);

  expect(shown.filter(({ text }) => text.startsWith('delete'))).toHaveLength(6);
});

it('shows the line that has created a lazy query, and marks an inherited one', () => {
  const calls = [['/a/sell.js:9'], null].map((createdAt, at) => ({
    ...write('A', `k${at}`, '/a/app.js:1'),
    createdAt,
  }));

  expect(findingLines(raceWith(calls), plainPaint).join('\n')).toMatch(
    /'k0' +\/a\/sell.js:9\n.*'k1' +near \/a\/app.js:1\n/,
  );
});
