import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import {
  FAILURES,
  KILLED_EARLY,
  NOTE_SERVER,
  READS,
  brokenNotes,
  interrupting,
  put,
  failingAfterRestart,
  killedAt,
} from '../dev/reasons/testing/unearned-passes.ts';
import { createBackend } from '../runner/create-backend.ts';
import { KILL, accepting, campaignIn, forgetful, server, testCases } from './testing/small-campaigns.ts';

/* Each system would pass although its runs have shown nothing. Its correct neighbour passes. */

describe('a campaign fails', () => testCases(FAILURES, 'violated', 'observed'));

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

it.each([
  ['gets 409', KILLED_EARLY, 'status = 409'],
  ['is not served by isServed', `${KILLED_EARLY}, isServed: ({ status }) => status < 400`, 'status = 409'],
  ['times out', KILLED_EARLY, 'return'],
  [
    'is generated, and gets 503',
    `...service, ${KILL.replace('3 * SECOND', 'SECOND / 100')}, requests: { ann: [get, { url: 'http://app/notes' }] }, properties: [answersInTheEnd()]`,
    'status = 503',
  ],
])('a campaign fails if a request %s from a fault on, before any success', async (_name, parts, code) => {
  expect((await campaignOf(parts, brokenNotes(code))).outcome).toBe('violated');
});

it.each([403, 409])('a request that gets %i without faults too is only a gap', async (status) => {
  expect(
    await campaignOf(KILLED_EARLY, server(`if (request.url === '/notes') status = ${status}`)),
  ).toMatchObject({
    outcome: 'incomplete',
    acceptable: ['unchecked GET http://app/notes, which never succeeded'],
  });
});

it('a listed request that gets 503 from a fault on fails, although it has never succeeded', async () => {
  const parts =
    "...service, requests: { ann: [get, { url: 'http://app/notes' }] }, properties: [answersInTheEnd()]";
  const scenario = `duration: 30s\nfaults: [{ at: 1s, crash: app, signal: SIGKILL, for: 1s }]
requests: [{ at: 5s, node: ann, body: { url: 'http://app/' } }, { at: 9s, node: ann, body: { url: 'http://app/notes' } }]`;
  expect((await campaignOf(parts, brokenNotes('status = 503'), scenario)).acceptable).toEqual([
    'observed the outage of GET http://app/notes after a fault',
  ]);
});

describe('after an interrupted request', () => {
  const parts = '...service, properties: [answersInTheEnd()]';
  const undecided = {
    observed: '',
    undecided: expect.stringContaining('may be due to a write') as string,
  };

  it.each(['', ', isServed: ({ status }) => status < 400'])('a resource may stay missing%s', async (more) => {
    const scenario = interrupting(put('a'), put('b'), ...READS);
    expect(await campaignOf(parts + more, NOTE_SERVER, scenario)).toMatchObject(undecided);
  });

  it.each([
    ['a read', "{ url: 'http://app/' }", READS[0]],
    ['a write of the same route', put('a'), put('a')],
  ])('a refusal fails if that is %s', async (_name, lost, later) => {
    const scenario = interrupting(lost, later, later, later);
    expect((await campaignOf(parts, forgetful(401), scenario)).observed).toContain('the status 401');
  });

  const violated = { observed: expect.stringContaining('the outage of get') as string };
  it.each([
    ["throw new Error('not found')", undecided],
    ['return false', undecided],
    ["throw new Error('connect ECONNREFUSED')", violated],
  ])('a function that lacks its write may %s only on purpose', async (code, expected) => {
    const app = `let exists; setInterval(() => {}, 1e6);
      export function create() { exists = true; return true; }
      export function get() { if (!exists) ${code}; return true; }`;
    const calls = `...store, requests: { app: [{ call: 'create' }, { call: 'get' }] }, properties: [answersInTheEnd()]`;
    const scenario = interrupting('{ call: create }', '{ call: get }').replaceAll('ann', 'app');
    expect(await campaignOf(calls, app, scenario)).toMatchObject(expected);
  });
});

it('an observed failure violates its property in the JSON of a run, and leaves it decided once accepted', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const files = { 'app.mjs': forgetful(401) };
  const property = () =>
    (JSON.parse(sandbox.stdout) as { properties: { id: string }[] }).properties.find(
      ({ id }) => id === 'answers-in-the-end',
    );
  const { acceptable } = await campaignIn(sandbox, killedAt('3'), { files });
  await sandbox.run(createBackend(sandbox.host()), '--system', './system.ts', '--seed', '1', '--json');
  expect(property()).toMatchObject({ status: 'violated' });

  const other = new Sandbox();
  onTestFinished(() => other.remove());
  await campaignIn(other, `${killedAt('3')}, ${accepting(acceptable)}`, { files });
  expect(JSON.parse(other.stdout)).toMatchObject({ complete: true });
  expect(other.stdout).not.toContain('undecidedRuns');
});

it('a summary counts the runs with observed failures, marks their property, and has all entries and a command', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const parts = killedAt('8', "['a', 'b', 'c', 'd']");
  await campaignIn(sandbox, parts, { files: { 'app.mjs': forgetful(401) } });
  expect((JSON.parse(sandbox.stdout) as { properties: unknown }).properties).toContainEqual(
    expect.objectContaining({ id: 'answers-in-the-end', status: 'violated' }),
  );
  await sandbox.run(
    createBackend(sandbox.host()),
    '--system',
    './system.ts',
    '--seeds',
    '1..2',
    '--jobs',
    '1',
  );
  expect(sandbox.stdout).toMatch(/2 runs .*, 2 failures,/);
  expect(sandbox.stdout).toMatch(/✗ answers-in-the-end .* 2 runs/);
  expect(sandbox.stdout.match(/accept: /g)).toHaveLength(4);

  const [, options = ''] = /^ {2}run +.* (--seed .*)$/m.exec(sandbox.stdout) ?? [];
  expect(await sandbox.run(createBackend(sandbox.host()), ...options.split(' '))).toBe(1);
  expect(sandbox.stdout).toContain('✗ answers-in-the-end');
});

it.each([
  ['one function', '(function total() { null.total; })()', 1],
  [
    'two functions',
    "request.url === '/a' ? (function a() { null.total; })() : (function b() { null.total; })()",
    2,
  ],
  ['an anonymous handler', 'null.total', 2],
])(
  'an error of faulty code in %s that breaks two routes has its own entries',
  async (_name, code, entries) => {
    const app = failingAfterRestart(code).replace('count === 1', 'count < 3');
    expect((await campaignOf(killedAt('3', "['a', 'b']"), app)).acceptable).toHaveLength(entries);
  },
);

it('the entry for one error of faulty code does not accept another in the same file', async () => {
  const { acceptable } = await campaignOf(killedAt('3'), failingAfterRestart('null.total'));
  const parts = `${killedAt('3')}, ${accepting(acceptable)}`;
  expect(await campaignOf(parts, failingAfterRestart('null.price'))).toMatchObject({
    outcome: 'violated',
    acceptable: [expect.stringMatching(/^observed the server errors from .*app\.mjs \(.*'price'/)],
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
      .map(({ undecided }) => /find the command git before (\S+ \S+)/.exec(undecided)?.[1])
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
