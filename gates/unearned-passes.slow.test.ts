import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { FAILURES, KILLED_EARLY, brokenNotes, killedAt } from '../dev/reasons/testing/unearned-passes.ts';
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
  ['violated', 'isRestarted'],
  ['passed', "(fs.appendFileSync('used', 'x'), fs.statSync('used').size > 8)"],
])('a campaign is %s if only one of two clients is refused for good when %s', async (outcome, condition) => {
  const parts = `${killedAt('3').replace("node: 'ann', body: {", "node: ['ann', 'bob'][n % 2], body: { headers: { id: String(n % 2) },")},
    nodes: { ...service.nodes, bob: httpClient() }`;
  const app = server(
    `if (request.headers.id === '1' && ${condition}) status = 403`,
    "const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');",
  );
  expect((await campaignOf(parts, app)).outcome).toBe(outcome);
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
  const isServed = ', isServed: ({ status }) => status < 400';
  /** Kills the service at this time, beside requests at 2 s, 6 s and so on. */
  const killing = (ms: number, ...bodies: string[]): string =>
    `duration: 30s\nfaults: [{ at: ${ms}ms, crash: app, signal: SIGKILL }]
requests: [${bodies.map((body, n) => `{ at: ${2 + 4 * n}s, node: ann, body: ${body} }`).join()}]`;
  const send = (method: string, path: string, id = 'a'): string =>
    `{ url: 'http://app/${path}', method: ${method}, headers: { id: '${id}' } }`;
  const thrice = (body: string): string[] => [body, body, body];
  const READS = thrice(send('GET', 'note'));

  /** A write of the id `a` creates the note, and holds a lock meanwhile. */
  const notes = (whileLocked = 200): string =>
    server(`if (request.url === '/' && request.headers.id === 'a') {
        fs.writeFileSync('lock', ''); await new Promise((done) => setTimeout(done, 200)); fs.renameSync('lock', 'note');
      } else status = !fs.existsSync('lock') || ${whileLocked} === 200 ? (fs.existsSync('note') ? 200 : 404) : ${whileLocked}`);

  it.each([
    ['a write of another kind', '', [send('PUT', ''), ...READS]],
    ['such a write, with isServed', isServed, [send('PUT', ''), ...READS]],
    ['a write of the same kind', '', [send('PUT', ''), ...thrice(send('PUT', '', 'b'))]],
    ['a GET that writes', '', [send('GET', ''), ...READS]],
  ])('a resource may stay missing if that is %s', async (_name, more, bodies) => {
    const result = await campaignOf(parts + more, notes(), killing(2100, ...bodies));
    expect(result.observed).toBe('');
    expect(result.undecided).not.toContain('after a fault');
  });

  it('a resource may stay missing although an earlier one with a unique name exists', async () => {
    const app = server(
      "if (request.method === 'PUT') fs.writeFileSync(`.${request.url}`, ''); else if (!fs.existsSync(`.${request.url}`)) status = 404",
    );
    const [write, read] = [send('PUT', '{unique}'), send('GET', '{lastUnique}')];
    const scenario = killing(9990, write, read, write, ...thrice(read));
    expect((await campaignOf(parts, app, scenario)).outcome).toBe('passed');
  });

  it.each([
    [409, 'the status 409 of GET http://app/note'],
    [503, 'the outage of GET http://app/note after a fault'],
  ])('a lock that it leaves behind fails with the status %i', async (status, subject) => {
    const requests = ", requests: { ann: [{ url: 'http://app/note' }] }";
    const scenario = killing(2100, send('PUT', ''), ...READS, send('PUT', 'other', 'b'));
    const { acceptable } = await campaignOf(parts + requests, notes(status), scenario);
    expect(acceptable).toContain(`observed ${subject}`);
  });

  it('a resource may stay deleted if the response to that is lost, and the next write never arrives', async () => {
    const app = server(`if (request.method === 'PUT') fs.writeFileSync('note', '');
      else if (request.method === 'DELETE') { fs.rmSync('note'); await new Promise((done) => setTimeout(done, 200)); }
      else if (!fs.existsSync('note')) status = 404`);
    const [write, remove] = [send('PUT', 'note'), send('DELETE', 'note')];
    const scenario = killing(6100, write, remove, write, ...READS).replace('10s, node', '6500ms, node');
    const result = await campaignOf(parts, app, scenario);
    expect(result.observed + result.undecided).not.toContain('the status 404');
  });

  it('a denial of all later requests fails', async () => {
    const scenario = killing(1990, send('PUT', ''), ...READS);
    expect((await campaignOf(parts, forgetful(401), scenario)).observed).toContain('the status 401');
  });

  it.each([
    ["throw new Error('not found')", ''],
    ['return false', ''],
    ["throw new Error(isRestarted ? 'the pool is closed' : 'not found')", 'the outage of get()'],
  ])('judges a function that lacks its write, and runs: %s', async (code, observed) => {
    const app = `import * as fs from 'node:fs'; let exists; setInterval(() => {}, 1e6);
      const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');
      export function create() { exists = true; return true; }
      export function get() { if (!exists) ${code}; return true; }`;
    const calls = `...store, requests: { app: [{ call: 'create' }, { call: 'get' }] }, properties: [answersInTheEnd()]`;
    const scenario = killing(1990, '{ call: create }', '{ call: get }').replaceAll('ann', 'app');
    const result = await campaignOf(calls, app, scenario);
    expect(result.observed.replace(/ after a fault.*/, '')).toBe(observed);
    expect(result.undecided).not.toContain('after a fault');
  });
});

it.each([
  ['', 'passed'],
  [", properties: [answersInTheEnd({ recoversWithin: '1m' })]", 'violated'],
  [", recovery: '2m'", 'violated'],
])('judges a refusal that ends after five minutes%s', async (deadline, outcome) => {
  const app = brokenNotes('if (Date.now() < began + 5 * 60_000) status = 409');
  expect((await campaignOf(killedAt('3', "['notes']") + deadline, app)).outcome).toBe(outcome);
});

it("a campaign fails if a mock's fault causes a refusal for good", async () => {
  const api = "httpService({ host: 'api', faults: ['error'], routes: { 'GET /': () => ({}) } })";
  const parts = `...serviceOf(program('./app.mjs'), { api: ${api} }), duration: '20s', properties: [answersInTheEnd()]`;
  const app = server("if ((isLocked ||= !(await fetch('http://api/')).ok)) status = 409", 'let isLocked;');
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  expect(await campaignIn(sandbox, parts, { files: { 'app.mjs': app }, seeds: 8 })).toMatchObject({
    observed: expect.stringContaining('the status 409') as string,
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

describe('an error that is logged soon after a fault', () => {
  const failing = (code: string): string =>
    server(
      `try { if (isRestarted && count < 3) { ${code} } } catch (error) { console.error(error); status = 500; }`,
      "const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');",
    );
  const parts = killedAt('3', "['a', 'b']");
  /** Returns the signature of the first failure. */
  async function failureOf(code: string, ...accepted: string[]): Promise<string | undefined> {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    await campaignIn(sandbox, `${parts}, ${accepting(accepted)}`, {
      files: { 'app.mjs': failing(code) },
      seeds: 1,
    });
    return (JSON.parse(sandbox.stdout) as { distinct?: { signature: string }[] }).distinct?.[0]?.signature;
  }

  it('is no failure if it is thrown on purpose', async () => {
    expect(await failureOf("throw new Error('not connected yet')")).toBeUndefined();
  });

  it.each([
    ['one function', '(function total() { null.total; })()', false],
    [
      'two functions',
      "request.url === '/a' ? (function a() { null.total; })() : (function b() { null.total; })()",
      true,
    ],
    ['an anonymous handler', 'null.total', true],
    ['two properties', "(function sum() { null[request.url === '/a' ? 'total' : 'price']; })()", true],
  ])(
    'fails if faulty code in %s breaks two routes, with an entry for each cause',
    async (_name, code, hasTwo) => {
      const first = await failureOf(code);
      expect(first).toMatch(/^no-server-errors .* from faulty code.* app\.mjs/);
      expect((await failureOf(code, first ?? '')) !== undefined).toBe(hasTwo);
    },
  );
});

describe.each([
  ['answers-in-the-end', 'status = 503'],
  ['no-crash', "process.nextTick(() => { throw new Error('no version'); })"],
  ['no-crash', ';', "spawnSync('git', ['describe']).stdout.toString();"],
  ['the status 401', 'status = 401'],
])('%s after a command that the simulation lacks', (subject, code, atStart = '') => {
  const parts = killedAt('3');
  const app = server(
    `if (isRestarted && spawnSync('git', ['describe']).error) ${code}`,
    `import { spawnSync } from 'node:child_process'; const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', ''); ${atStart}`,
  );

  it('is not blamed on the program', async () => {
    const { outcome, undecided } = await campaignOf(parts, app);
    expect(outcome).toMatch(/incomplete|vacuous/);
    expect(undecided).toMatch(new RegExp(`${subject}.* something that is not simulated`));
  });

  it('fails once the program tolerates that', async () => {
    const nodes =
      "nodes: { app: program('./app.mjs', { tolerate: ['the command git'] }), ann: httpClient() }";
    expect((await campaignOf(`${parts}, ${nodes}`, app)).outcome).toBe('violated');
  });
});

describe('beside a missing command that the program has handled', () => {
  const GIT =
    "import { spawnSync } from 'node:child_process'; import { always as holds } from 'lockstep/assert'; spawnSync('git', ['describe']);";

  it.each([
    ['a false assertion', '...service', "holds('it is paid once', count < 2)"],
    ['a later crash', '...service', 'setTimeout(() => null.total, 100)'],
    [
      'a granted request that must be denied',
      '...service, requests: { ann: [{ ...get, expectedStatus: 403 }] }',
      '',
    ],
  ])('%s fails', async (_name, parts, code) => {
    expect((await campaignOf(parts, server(code, GIT))).outcome).toBe('violated');
  });

  it('a lasting refusal fails', async () => {
    expect((await campaignOf(killedAt('3'), GIT + forgetful(401))).outcome).toBe('violated');
  });

  it('a start fails that finds the lock of an earlier one', async () => {
    const app = server('', `${GIT} fs.writeFileSync('lock', '', { flag: 'wx' });`);
    expect((await campaignOf(killedAt('3'), app)).outcome).toBe('violated');
  });

  it('a start that always needs the command is never blamed', async () => {
    const app = server('', `${GIT} spawnSync('git', ['describe']).stdout.trim();`);
    expect((await campaignOf(killedAt('3'), app)).outcome).toBe('vacuous');
  });

  it("the entry for a crash in the same step accepts no other function's, and that of the crash itself still matches", async () => {
    const crashIn = (name: string, git = "spawnSync('git', ['describe']);") =>
      server(`if (count === 2) setTimeout(() => (function ${name}() { ${git} null.total; })())`, GIT);
    const { acceptable } = await campaignOf('...service', crashIn('first'));
    const ofCrash = acceptable.filter((id) => id.includes('no-crash'));
    const other = await campaignOf(`...service, ${accepting(ofCrash)}`, crashIn('second'));
    expect(other.undecided).toMatch(/no-crash, .*second/);

    const signature = ofCrash[0].replace(/^.*?simulated: /, '');
    const accepted = await campaignOf(`...service, ${accepting([signature])}`, crashIn('first'));
    expect(accepted.undecided).not.toContain('no-crash');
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
    undecided: expect.stringContaining('after something that is not simulated') as string,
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
    [first, second].map(({ undecided }) => /The request is (\S+ \S+)\./.exec(undecided)?.[1]).sort(),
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
