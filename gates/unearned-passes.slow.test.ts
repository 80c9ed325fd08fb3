import { createRequire } from 'node:module';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { createBackend } from '../runner/create-backend.ts';
import { KILL, accepting, campaignIn, forgetful, server, testCases } from './testing/small-campaigns.ts';
import type { Case } from './testing/small-campaigns.ts';

/* Each system would pass although its runs have shown nothing. Its correct neighbour passes. */

/** Sends a request each second, to these paths in turn, and kills the service at one of these times. */
const killedAt = (seconds: string, paths = "['']") =>
  `...service, faults: ['kill'], duration: '30s', properties: [answersInTheEnd()], generate: () => ({
    faults: [{ at: ${seconds} * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }],
    requests: Array.from({ length: 29 }, (_, n) => ({ at: (n + 0.5) * SECOND, node: 'ann', body: { url: 'http://app/' + ${paths}[n % ${paths}.length] } })),
  })`;

const SOLD = "fs.appendFileSync('sold', 'x'); if (fs.statSync('sold').size > 12) status = 409";
const IS_RESTARTED = "const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');";

const REFUSALS: Record<string, Case> = {
  ...Object.fromEntries(
    [400, 409, 422].map((status) => [
      `a status ${status} that begins with a fault, unlike that of a shop that sells out`,
      {
        wrong: killedAt('3'),
        files: { 'app.mjs': forgetful(status) },
        rightFiles: { 'app.mjs': server(SOLD.replace('409', String(status))) },
        says: `the status ${status} of GET http://app/, which first came after a fault`,
      },
    ]),
  ),
  'a failure in the body that outlasts a fault, unlike one that ends': {
    wrong: killedAt('3'),
    files: { 'app.mjs': server('if (isRestarted) return response.end(\'{"ok":false}\')', IS_RESTARTED) },
    rightFiles: {
      'app.mjs': server('if (isRestarted && count < 9) return response.end(\'{"ok":false}\')', IS_RESTARTED),
    },
    says: 'the failure in the body of GET http://app/, which first came after a fault',
  },
  'a refusal that begins with a fault, unless it is declared': {
    wrong: killedAt('3'),
    right: `${killedAt('3')}, isServed: ({ status }) => status < 500`,
    files: { 'app.mjs': forgetful(409) },
    says: 'lasted to the end of the run',
  },
  'one resource that stays locked, unlike one that is often locked': {
    wrong: killedAt('3', "['job1', 'job2']"),
    files: { 'app.mjs': server("if (isRestarted && request.url === '/job1') status = 409", IS_RESTARTED) },
    rightFiles: { 'app.mjs': server('if (count % 5 !== 1) status = 409') },
    says: 'the status 409 of GET http://app/{',
  },
};

const listing = (order: string) =>
  `...machines, nodes: { a: { ...counter, start: () => ({ orders: [] }), step: (state, input, _now, out) => (out.respond(input.id, 'ok'), ${order}) } },
  properties: [always('p', (world) => world.state('a')?.orders.every((n) => n > 0) ?? true)]`;

const withView = (view: string) => ({
  'schema.sql': `create table sales (n int); create table others (n int); create view debts as ${view};`,
});
const inserting = (table: string) =>
  server(
    `const client = new pg.Client('postgres://shop@db/shop'); await client.connect();
    await client.query('insert into ${table} values (1)'); await client.end()`,
    `import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};`,
  );
const shop = (invariant: string) =>
  `...serviceOf(program('./app.mjs'), { db: postgres({ schema: './schema.sql', invariants: { solvent: '${invariant}' } }) })`;

const INVARIANTS: Record<string, Case> = {
  'an invariant that ignores its argument, unlike a plain placeholder': {
    wrong: "...machines, properties: [always('p', () => counter.timers.length === 0)]",
    right: "...machines, properties: [always('p', () => true)]",
    says: 'because it reads nothing from its argument',
  },
  'an invariant on a node that does nothing': {
    wrong: "...machines, properties: [always('p', (world) => world.state('b')?.count !== -1)]",
    right: "...machines, properties: [always('p', (world) => world.state('a')?.count !== -1)]",
    says: 'which has taken no step',
  },
  'an invariant on the elements of a list that stays empty': {
    wrong: listing('state'),
    right: listing('{ orders: [1] }'),
    says: 'searches only empty lists',
  },
  'a whole view of a table without rows': {
    wrong: shop('select * from debts'),
    files: { 'app.mjs': inserting('others'), ...withView('select * from sales where n < 0') },
    rightFiles: { 'app.mjs': inserting('sales') },
    says: 'solvent, because sales never had a row',
  },
  'a part of such a view, which itself need not have rows': {
    wrong: shop('select * from debts where n < -5'),
    files: { 'app.mjs': inserting('others'), ...withView('select * from sales where n < 0') },
    rightFiles: { 'app.mjs': inserting('sales') },
    says: 'solvent, because sales never had a row',
  },
};

/** The node `a` passes each request on to `b`, and saves. */
const FORWARDING = `nodes: { b: counter, a: { ...counter, step: (state, input, now, out) => {
  if (input.kind === 'request') { out.save(state.count); out.send(0, { kind: 'add' }); }
  return counter.step(state, input, now, out);
} } }`;

/** After a restart, it responds with 503 until a lease of the given length has expired. */
const leased = (minutes: number) =>
  server(
    `if (isRestarted && Date.now() < began + ${minutes} * 60_000) status = 503`,
    `${IS_RESTARTED} const began = Date.now();`,
  );

const failingAfterRestart = (code: string) =>
  server(
    `try { if (isRestarted && count === 1) { ${code} } } catch (error) { console.error(error); status = 500; }`,
    IS_RESTARTED,
  );

const FAILS_ONCE = server('', `${IS_RESTARTED} if (!isRestarted) process.exit(1);`);

const OMISSIONS: Record<string, Case> = {
  'a recovery that takes hours, unlike one that waits for a lease': {
    wrong: `...service, ${KILL}, properties: [answersInTheEnd()]`,
    files: { 'app.mjs': leased(720) },
    rightFiles: { 'app.mjs': leased(12) },
    says: 'because it came only after all clocks were moved ahead by',
  },
  'a start that fails for no known reason, unless that is declared': {
    wrong: '...service',
    right: "...serviceOf(program('./app.mjs', { tolerate: ['exit code 1'] }))",
    files: { 'app.mjs': FAILS_ONCE },
    says: 'the starts of app, because one failed although there was no fault',
  },
  'a public service that has no mock': {
    wrong: '...service',
    right:
      "...serviceOf(program('./app.mjs'), { api: httpService({ host: 'metrics.example', faults: [], routes: { 'GET /': () => ({}) } }) })",
    files: { 'app.mjs': server("await fetch('https://metrics.example/').catch(() => {})") },
    says: 'the connection from app to metrics.example, because no node has that name',
  },
  ...Object.fromEntries(
    ['partition', 'isolate', 'cut', 'flap', 'clog', 'lossy', 'slow', 'duplicate', 'diskSlow', 'diskFull'].map(
      (kind) => [
        `the fault ${kind} among nodes that neither send nor save`,
        {
          wrong: `...machines, faults: ['${kind}']`,
          right: `...machines, faults: ['${kind}'], ${FORWARDING}`,
          seeds: 6,
          says: `the effect of the fault '${kind}', because it never met`,
        },
      ],
    ),
  ),
  ...Object.fromEntries(
    ['diskFull: { node: app }', 'diskSlow: { node: app, latency: 1s }'].map((fault) => [
      `the fault ${fault} of a program without files`,
      {
        wrong: '...service',
        scenario: Array(2).fill(`generate: [requests]\nduration: 5s\nfaults: [{ at: 1s, ${fault} }]`),
        rightFiles: { 'app.mjs': server("try { fs.writeFileSync('a', 'b', { flush: true }); } catch {}") },
        says: 'because it never met a program that',
      },
    ]),
  ),
};

/** The service is killed after the first of three requests, and the run is not prolonged. */
const LISTED = `duration: 30s
requests: [${[2, 15, 25].map((at) => `{ at: ${at}s, node: ann, body: { url: 'http://app/' } }`).join()}]
faults: [{ at: 5s, crash: app, signal: SIGKILL, for: 1s }]`;

const FAILURES: Record<string, Case> = {
  ...REFUSALS,
  'a denial that begins with a fault, unlike that of a quota that runs out': {
    wrong: killedAt('3'),
    files: { 'app.mjs': forgetful(401) },
    rightFiles: { 'app.mjs': server(SOLD.replace('409', '401')) },
    says: 'but never came when that run was repeated without faults',
  },
  'listed requests that fail for good, unlike those that wait for a lease': {
    wrong: '...service, properties: [answersInTheEnd()]',
    scenario: [LISTED, LISTED],
    files: { 'app.mjs': forgetful(503) },
    rightFiles: { 'app.mjs': leased(2) },
    says: 'the outage of GET http://app/',
  },
  'a server error from faulty code soon after a fault, unlike one that the fault explains': {
    wrong: `...service, ${KILL}, duration: '10s'`,
    files: { 'app.mjs': failingAfterRestart('null.total') },
    rightFiles: { 'app.mjs': failingAfterRestart("throw new Error('not connected yet')") },
    says: 'because faulty code has logged this',
  },
};

describe('a campaign fails', () => testCases(FAILURES, 'violated', 'observed'));

describe('a campaign is incomplete', () =>
  testCases({ ...INVARIANTS, ...OMISSIONS }, 'incomplete', 'undecided'));

function campaignOf(parts: string, app: string, scenario?: string, ...more: string[]) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return campaignIn(sandbox, parts, { files: { 'app.mjs': app } }, scenario, ...more);
}

it('the entry for one lasting refusal does not accept another status', async () => {
  const { acceptable } = await campaignOf(killedAt('3'), forgetful(401));
  expect(await campaignOf(`${killedAt('3')}, ${accepting(acceptable)}`, forgetful(403))).toMatchObject({
    outcome: 'violated',
    acceptable: ['observed the status 403 of GET http://app/'],
  });
});

it('the entry for one error of faulty code does not accept another in the same file', async () => {
  const { acceptable } = await campaignOf(killedAt('3'), failingAfterRestart('null.total'));
  const parts = `${killedAt('3')}, ${accepting(acceptable)}`;
  expect(await campaignOf(parts, failingAfterRestart('null.price'))).toMatchObject({
    outcome: 'violated',
    acceptable: [expect.stringMatching(/^observed .* of GET http:\/\/app\/ from .*app\.mjs \(.*'price'/)],
  });
});

it('a TypeError after a command that the simulation lacks is no failure', async () => {
  const app = server(
    "try { if (count === 2) spawnSync('git', ['describe']).stdout.toString(); } catch (error) { console.error(error); status = 500; }",
    "import { spawnSync } from 'node:child_process';",
  );
  expect(await campaignOf('...service', app)).toMatchObject({
    // No run has decided `no-server-errors`, which is required.
    outcome: 'vacuous',
    observed: '',
    undecided: expect.stringContaining('which followed something that is not simulated') as string,
  });
});

it.each([
  ['a token', '{ login: get }', 'expectedStatus: 401', 'incomplete'],
  ['a cookie', '{}', 'expectedStatus: 401', 'incomplete'],
  ['nothing', '{ cookies: false }', 'expectedStatus: 401', 'violated'],
  [
    'a token that it replaces',
    '{ login: get, cookies: false }',
    "expectedStatus: 401, headers: { Authorization: 'x' }",
    'violated',
  ],
  ['a token without the right', '{ login: get }', 'expectedStatus: 403', 'violated'],
])('judges a granted request to which its client adds %s', async (_name, options, fields, outcome) => {
  const parts = `...serviceOf(program('./app.mjs'), { ann: httpClient(${options}) }), requests: { ann: [get, { url: 'http://app/me', ${fields} }] }`;
  const result = await campaignOf(parts, server("response.setHeader('set-cookie', 'sid=1')"));
  expect(result.outcome).toBe(outcome);
  expect(result.undecided.includes('the credentials that its client adds')).toBe(outcome === 'incomplete');
});

it('a shard fails if it has confirmed a lasting refusal', async () => {
  expect(await campaignOf(killedAt('3'), forgetful(401), undefined, '--shard', '1/2')).toMatchObject({
    outcome: 'violated',
    acceptable: ['observed the status 401 of GET http://app/'],
  });
});

it('the entry for one undecided check does not accept another of the same property', async () => {
  const parts =
    "...service, requests: { ann: [get, { url: 'http://app/version' }, { url: 'http://app/tag' }] }";
  const app = server(
    "try { if (request.url !== '/') execSync('git describe'); } catch { status = count < 12 ? 500 : 200; }",
    "import { execSync } from 'node:child_process';",
  );
  const first = await campaignOf(parts, app);
  const second = await campaignOf(`${parts}, ${accepting(first.acceptable)}`, app);

  expect(
    [first, second]
      .map(({ undecided }) => /find the command git during (\S+ \S+)/.exec(undecided)?.[1])
      .sort(),
  ).toEqual(['GET http://app/tag', 'GET http://app/version']);
});

it('connections that a pool opens while its others await responses are no leak', async () => {
  const requests = [1, 2.2, 3.4, 4.6, 5.8].map(
    (at) => `{ at: ${at}s, node: ann, body: { url: 'http://app/', timeout: 10s } }`,
  );
  const app = `import { createServer } from 'node:http';
    createServer({ keepAliveTimeout: 72_000 }, (_, response) => setTimeout(() => response.end(), 6000)).listen(80);`;
  const { undecided } = await campaignOf(
    '...service',
    app,
    `duration: 50s\nrecovery: 0s\nrequests: [${requests.join()}]`,
  );
  expect(undecided).toBe('');
});

it('a campaign is incomplete if its time ends before its last seed, but not if it has none', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  await campaignIn(sandbox, '...machines', {});
  const exitCodeOf = (seeds: string) =>
    sandbox.run(
      createBackend(sandbox.host()),
      '--system',
      './system.ts',
      '--seeds',
      seeds,
      '--for',
      '200ms',
      '--jobs',
      '1',
      '--require-complete',
    );
  expect(await exitCodeOf('5..1000000')).toBe(4);
  expect(await exitCodeOf('5..')).toBe(0);
});

it('a blackhole that silences nothing is not counted', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  await campaignIn(sandbox, '...service', {}, 'duration: 5s\nfaults: [{ at: 1s, blackhole: app }]');
  await sandbox.run(createBackend(sandbox.host()), '--scenario', './own.yaml', '--seed', '1');
  expect(sandbox.stdout).toMatch(/injected .* no faults/);
});
