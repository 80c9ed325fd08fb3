import { expect, it } from 'vitest';
import {
  MILLISECOND,
  SECOND,
  always,
  defineSystem,
  httpClient,
  httpService,
  oneOwner,
  postgres,
  program,
  redis,
} from '../../../../exports/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';

const properties = [always('true', () => true)];

it('the first even seeds kill a program in each gap between the writes of a timer', async () => {
  const app = programWith(`import { connect } from 'node:net';
    import { once } from 'node:events';
    setTimeout(async () => {
      const socket = connect(6379, 'cache');
      for (const command of ['SET a:' + process.pid + ' 1', 'GET a', 'SET b 1', 'SET c 1']) {
        socket.write(command + '\\r\\n');
        await once(socket, 'data');
      }
    }, 25_000);`);
  const system = defineSystem({
    nodes: { cache: redis({ state: { keys: 'DBSIZE' } }), app },
    duration: 26 * SECOND,
    properties: [
      always<{ keys: number }>(
        'all or nothing',
        (world) => world.now < 30 * SECOND || { seen: `${world.state('cache')?.keys} keys` },
      ),
    ],
  });
  const seen = [];
  for (const seed of [2, 4]) seen.push((await observedRun(system, { seed })).violation?.seen);
  expect(seen).toEqual(['2 keys', '1 keys']);
  expect(JSON.stringify(system.generate(2, undefined, {}, true))).not.toContain('set b');
});

it('a cancel request ends a slow statement and aborts its transaction, but misses one that takes no time', async () => {
  const base = defineSystem({
    nodes: { db: postgres(), app: program('./testing/canceling.mjs') },
    faults: [],
    duration: 3 * SECOND,
    properties,
  });
  const requests = [{ at: SECOND, node: 'app', body: { call: 'cancelEach' } }];
  const statementLatency = [0, 100 * MILLISECOND] as const;
  const slow = {
    ...base,
    build: (input, quick) => base.build({ ...input, profile: { ...input.profile, statementLatency } }, quick),
  } satisfies typeof base;
  expect((await observedRun(base, { requests })).responses).toEqual([
    { result: ['extended ok ok', 'simple ok ok'] },
  ]);
  expect((await observedRun(slow, { requests })).responses).toEqual([
    { result: ['extended 57014 25P02', 'extended ok ok', 'simple 57014 25P02', 'simple ok ok'] },
  ]);
});

it.each([
  [3, ['pause'], true],
  [3, [], false],
  [4, ['pause'], false],
] as const)('with seed %i and the faults %j, some handlers are slow: %s', async (seed, faults, isSlow) => {
  const system = defineSystem({
    nodes: { app: programWith('export const ask = () => 1;'), ann: httpClient() },
    faults,
    properties: [
      always('it is quick', ({ responses }) => responses.every((each) => each.answeredAt === each.askedAt)),
    ],
  });
  const requests = Array.from({ length: 150 }, (_, at) => ({
    at: SECOND + at * 100_000,
    node: 'app',
    body: { call: 'ask' },
  }));
  expect((await observedRun(system, { seed, faults: [], requests })).violation !== null).toBe(isSlow);
});

it.each([
  ['polls', 'for (;;) await new Promise((go) => setTimeout(go, 10));', true],
  ['waits idly', 'await new Promise(() => {});', false],
])(
  'a ready-made workload skips calls to a lock only if they cost events: it %s',
  async (_name, code, skips) => {
    const nodes = { app: programWith(`export async function work() { ${code} }`) };
    const system = defineSystem({
      nodes,
      faults: [],
      duration: 15 * SECOND,
      recovery: 0,
      properties: [oneOwner({ ask: 'work' })],
    });
    const requests = Array.from({ length: 14 }, (_, at) => ({
      at: at * SECOND,
      node: 'app',
      body: { call: 'work', whenLoaded: true },
    }));
    expect((await observedRun(system, { requests })).responses).toHaveLength(skips ? 7 : 0);
  },
);

it.each([
  ['stays open after a failed trial', 'if (hasTried) return; hasTried = true;', 'answers-in-the-end'],
  ['tries again', '', undefined],
])('the outage of a mock outlasts the minute of a circuit breaker that %s', async (_name, bug, property) => {
  const app = programWith(`import { createServer, get } from 'node:http';
    let isOpen = false, hasTried = false;
    function open() {
      if (isOpen) return;
      isOpen = true;
      ${bug}
      setTimeout(() => (isOpen = false), 60_000);
    }
    createServer((_, response) => {
      if (isOpen) return void response.writeHead(503).end();
      get('http://rates/', { agent: false }, (rates) => (rates.resume(), (hasTried = false), response.end()))
        .on('error', ({ code }) => (code === 'ECONNREFUSED' && open(), response.headersSent || response.writeHead(502).end()));
    }).listen(80);`);
  const rates = httpService({ routes: { 'GET /': () => ({ status: 200 }) }, faults: [] });
  const system = defineSystem({
    nodes: { rates, app, ann: httpClient() },
    requests: { ann: [{ url: 'http://app/' }] },
  });
  const run = await observedRun(system, { seed: 2 });
  expect(run.violation?.property).toBe(property);
  expect(run.properties.filter(({ undecided }) => undecided !== undefined)).toEqual([]);
});
