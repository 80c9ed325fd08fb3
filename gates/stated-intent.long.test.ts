import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { always, defineSystem, inTheEnd, runSystem, simulate } from '../exports/index.ts';
import { programWith } from '../programs/testing/observed-run.ts';
import { writeTree } from '../programs/testing/temporary-project.ts';
import { createBackend } from '../runner/create-backend.ts';
import type { ScriptWorld } from '../exports/index.ts';

/*
 * Whatever a definition asks for takes effect, or the result says that it has not. Each case has a mistake, and the
 * same system without it, which must pass without that message.
 */

let sandbox: Sandbox;
let logged: string[];
beforeEach(() => {
  sandbox = new Sandbox();
  logged = [];
  vi.spyOn(console, 'warn').mockImplementation((line: string) => logged.push(line));
});
afterEach(() => {
  sandbox.remove();
  vi.restoreAllMocks();
});

const PRELUDE = `import * as lockstep from 'lockstep';
  const { SECOND, always, answersInTheEnd, defineSystem, httpClient, httpService, inTheEnd } = lockstep;
  const { migration, noLeaks, oneOwner, postgres, program, redis } = lockstep;
  const counter = {
    timers: [],
    start: () => ({ count: 0 }),
    step: ({ count }, input, _now, out) => (input.kind === 'request' && out.respond(input.id, count), { count: count + 1 }),
  };
  const fine = always('it is fine', ({ now }) => now >= 0);
  const get = { url: 'http://app/' };
  const machines = { nodes: { a: counter, b: counter }, requests: { a: ['add'] }, properties: [fine] };
  const serviceOf = (app, others) => ({
    nodes: { app, ann: httpClient(), ...others }, requests: { ann: [get] }, faults: [], duration: '5s', properties: [fine],
  });
  const service = serviceOf(program('./app.mjs'));`;

const server = (handler: string, before = '') => `import { createServer } from 'node:http';
  import * as fs from 'node:fs';
  import { owning, sometimes } from 'lockstep/assert';
  let count = 0; ${before}
  createServer(async (request, response) => { count += 1; let status = 200; ${handler}; response.writeHead(status).end('{"token":"t"}'); }).listen(80);`;

/** After a restart, it responds with this status for good. */
const forgetful = (status: number) =>
  server(
    `if (isRestarted) status = ${status}`,
    "const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');",
  );

const KILL = `faults: ['kill'], generate: () => ({ faults: [{ at: 3 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }] })`;

interface Document {
  readonly outcome?: string;
  readonly error?: object;
  readonly undecided?: readonly string[];
  readonly remarks?: readonly { readonly text: string; readonly remedy?: string }[];
}

interface Case {
  /** The parts of the definition, with the mistake and without it. */
  readonly wrong: string;
  readonly right?: string;
  readonly files?: Record<string, string | object>;
  /** The keys of a scenario file, with the mistake and without it. */
  readonly scenario?: readonly [string, string];
  readonly seeds?: number;
  readonly says: string;
}

async function campaignOf(
  parts: string,
  { files, seeds = 2 }: Partial<Case>,
  scenario?: string,
  ...more: string[]
) {
  writeTree(sandbox.directory, {
    'app.mjs': server(''),
    ...files,
    'system.ts': `${PRELUDE}\nexport default defineSystem({ ${parts} });`,
    'own.yaml': `name: own\nsummary: own\nsystem: ./system.ts\n${scenario}`,
  });
  const subject = scenario === undefined ? ['--system', './system.ts'] : ['--scenario', './own.yaml'];
  const campaign = ['--seeds', `1..${seeds}`, '--jobs', '1', '--no-shrink', '--json', ...more];
  await sandbox.run(createBackend(sandbox.host()), ...subject, ...campaign);
  const { outcome, undecided = [], remarks = [], error } = JSON.parse(sandbox.stdout) as Document;
  const warnings = remarks.map(({ text, remedy = '' }) => `${text} ${remedy}`).join('\n');
  return { outcome: outcome ?? error, undecided: undecided.join('\n'), warnings };
}

const INCOMPLETE: Record<string, Case> = {
  'a kind of fault that cannot occur': {
    wrong: "...machines, faults: ['restart']",
    right: "...machines, faults: ['crash', 'restart']",
    seeds: 8,
    says: "'restart', because it cannot occur",
  },
  'a kind of fault that the fault model forbids': {
    wrong: "...machines, faults: ['crash'], atMost: { crashes: 0 }",
    right: "...machines, faults: ['crash'], atMost: { crashes: 1 }",
    seeds: 8,
    says: "'crash', because no run has injected it",
  },
  'a pattern of faults without a target': {
    wrong: "...service, faults: ['longOutage']",
    says: "'longOutage', because no run has injected it",
  },
  'a request that is never sent': {
    wrong: '...machines, requests: { a: Array.from({ length: 90 }, (_, n) => n) }',
    right: '...machines',
    says: 'because no run has sent it',
  },
  'a scenario that sends no request': {
    wrong: '...machines',
    scenario: ['faults: [{ at: 1s, crash: a, for: 1s }]', 'requests: []'],
    says: 'the scenario sends none of them',
  },
  'an outage that the restart cuts short': {
    wrong: '...service',
    scenario: [
      'generate: [requests]\nduration: 9s\nfaults: [{ at: 1s, crash: app, signal: SIGKILL, for: 5s }]',
      'generate: [requests]\nduration: 9s\nfaults: [{ at: 1s, crash: app, signal: SIGKILL, for: 5s, stays: down }]',
    ],
    says: 'the outage of app for 5 s',
  },
  'a field that no response has': {
    wrong:
      "...service, properties: [always('p', ({ responses }) => responses.every(({ response }) => response.json?.n !== 1))]",
    right:
      "...service, properties: [always('p', ({ responses }) => responses.every(({ response }) => response.error === undefined))]",
    says: 'reads response.json, which cannot exist',
  },
  'a record that no property reads': {
    wrong: '...service',
    right: '...service, properties: [oneOwner()]',
    files: { 'app.mjs': server("owning('lock').end()") },
    says: 'the calls of owning()',
  },
  'a listed property with nothing to inspect': {
    wrong: '...service, properties: [fine, noLeaks()]',
    says: 'no-leaks, because it has found nothing to inspect',
  },
  'a forbidden request that succeeds': {
    wrong: '...service, requests: { ann: [{ ...get, expectedStatus: 403 }] }',
    files: { 'app.mjs': server('if (count % 2 === 0) status = 403') },
    says: '(expecting 403), because it got 200',
  },
  'last responses that isServed rejects': {
    wrong: `...service, ${KILL}, properties: [answersInTheEnd()], isServed: ({ status }) => status === 200`,
    right: `...service, ${KILL}, properties: [answersInTheEnd()]`,
    files: { 'app.mjs': forgetful(409) },
    says: 'not served according to isServed',
  },
  'a duration in milliseconds': {
    wrong: '...service, duration: 60_000',
    right: '...service',
    says: 'duration is only 60ms',
  },
  'a migration without a new file': {
    wrong:
      "...serviceOf(program('./app.mjs'), { db: postgres({ schema: './a.sql' }), m: migration('./a.sql', { env: { DATABASE_URL: 'postgres://a@db/a' } }) })",
    right:
      "...serviceOf(program('./app.mjs'), { db: postgres(), m: migration('./a.sql', { env: { DATABASE_URL: 'postgres://a@db/a' } }) })",
    files: { 'a.sql': 'create table a (id int);' },
    says: 'the migration m, because',
  },
};

const WARNINGS: Record<string, Case> = {
  'a misspelt field of a state': {
    wrong: "...machines, properties: [always('p', (world) => world.state('a')?.cuont !== -1)]",
    right: "...machines, properties: [always('p', (world) => world.state('a')?.count !== -1)]",
    says: 'Did you mean state.count instead of state.cuont?',
  },
  'an error that only restart accepts': {
    wrong: "...serviceOf(program('./app.mjs', { restart: '1s' }))",
    right: "...serviceOf(program('./app.mjs', { restartAfter: '1s', tolerate: ['null'] }))",
    files: { 'app.mjs': server('if (count === 4) null.field') },
    says: 'replace it with restartAfter and tolerate',
  },
  'a server error beside a property of its own': {
    wrong: '...service',
    right: '...service, defaultProperties: false',
    files: { 'app.mjs': server('if (count === 2) status = 500') },
    says: 'the default property no-server-errors would fail',
  },
  'long outages that the duration shortens': {
    wrong: "...serviceOf(program('./app.mjs'), { db: redis() }), faults: {}, properties: [answersInTheEnd()]",
    right:
      "...serviceOf(program('./app.mjs'), { db: redis() }), faults: { also: ['longOutage'] }, properties: [answersInTheEnd()]",
    says: 'the long outages are shortened',
  },
  'a recovery that the final checks exceed': {
    wrong: "...service, recovery: '20s', properties: [answersInTheEnd()]",
    right: "...service, recovery: '2m', properties: [answersInTheEnd()]",
    says: 'the option recovery sets no limit',
  },
  'a goal that is never reached': {
    wrong: '...service',
    files: { 'app.mjs': server("sometimes('late', count < 0)") },
    says: "sometimes('late') was never true",
  },
  'a status 404 that follows a fault for good': {
    wrong: `...service, ${KILL}, properties: [answersInTheEnd()]`,
    files: { 'app.mjs': forgetful(404) },
    says: 'the status 404 of GET http://app/ first came after a fault',
  },
  'a latency that errors meet': {
    wrong: "...service, objectives: { p99: '1s' }",
    right: "...service, objectives: { p99: '1s', served: '1 %' }",
    files: { 'app.mjs': server('if (count > 1) status = 503') },
    says: 'met mostly by requests that were not served',
  },
  'a timeout in microseconds': {
    wrong: '...service, requests: { ann: [{ ...get, timeout: 5 * SECOND }] }',
    right: "...service, requests: { ann: [{ ...get, timeout: '5s' }] }",
    says: "Did you mean '5s'?",
  },
  'an objective in milliseconds': {
    wrong: '...machines, faults: [], objectives: { p99: 2000 }',
    right: "...machines, faults: [], objectives: { p99: '2ms' }",
    says: "Did you mean '2s'?",
  },
  'headers that replace the token': {
    wrong:
      "...service, requests: { ann: [get, { url: 'http://app/login' }] }, nodes: { ...service.nodes, ann: httpClient({ login: { url: 'http://app/login' }, headers: { accept: 'a/b' } }) }",
    right: "...service, nodes: { ...service.nodes, ann: httpClient({ login: { url: 'http://app/login' } }) }",
    files: {
      'app.mjs': server(
        "if (request.url === '/' && count % 2 === 1 && !request.headers.authorization) status = 401",
      ),
    },
    says: "has replaced the login's token",
  },
  'webhooks without a URL': {
    wrong:
      "...serviceOf(httpService({ faults: [], routes: { 'GET /': ({ webhook }) => (webhook({}), { status: 200 }) } }))",
    says: 'the webhooks of app are dropped',
  },
  'a replicated Redis that syncs every second': {
    wrong:
      "...serviceOf(program('./app.mjs'), { db: redis({ appendOnly: 'everysec' }), copy: redis({ replicaOf: 'db' }) })",
    says: 'the Redis db loses no unsynced data',
  },
  "a scenario's network that drops the system's order": {
    wrong: "...machines, network: { order: 'fifo' }",
    scenario: [
      'generate: [requests]\nnetwork: { latency: 5ms }',
      'generate: [requests]\nnetwork: { order: fifo }',
    ],
    says: 'drops its order',
  },
  'the older set of generated faults': {
    wrong: '...service',
    scenario: ['generate: [faults, requests]\nduration: 5s', 'generate: [all]'],
    says: 'write generate: [all]',
  },
  'an invariant that ignores its argument': {
    wrong: "...machines, properties: [always('p', () => true)]",
    right: '...machines',
    says: 'reads nothing from its argument',
  },
  'an invariant on a node that does nothing': {
    wrong: "...machines, properties: [always('p', (world) => world.state('b')?.count !== -1)]",
    right: "...machines, properties: [always('p', (world) => world.state('a')?.count !== -1)]",
    says: 'which no step has changed',
  },
  'timers in milliseconds': {
    wrong:
      "...machines, nodes: { a: { ...counter, timers: ['t'], start: (...all) => (all[4].setTimer('t', 150, 3000), { count: 0 }) } }",
    right:
      "...machines, nodes: { a: { ...counter, timers: ['t'], start: (...all) => (all[4].setTimer('t', '150ms', '3s'), { count: 0 }) } }",
    says: "Did you mean '3s'?",
  },
  'a long run of state machines': {
    wrong: "...machines, duration: '1h'",
    right: '...machines',
    says: 'has no more faults and requests',
  },
};

describe.each([
  ['is incomplete', INCOMPLETE, 'incomplete', 'undecided'],
  ['passes with a warning', WARNINGS, 'passed', 'warnings'],
] as const)('a campaign %s', (_title, cases, outcome, field) => {
  it.each(Object.entries(cases))('for %s', async (_name, each) => {
    const result = await campaignOf(each.wrong, each, each.scenario?.[0]);
    expect(result).toMatchObject({ outcome, [field]: expect.stringContaining(each.says) as string });
  });

  const corrected = Object.entries(cases).filter(
    ([, { right, scenario }]) => (right ?? scenario) !== undefined,
  );
  it.each(corrected)('only for %s', async (_name, each) => {
    const result = await campaignOf(each.right ?? each.wrong, each, each.scenario?.[1]);
    expect(result).toMatchObject({
      outcome: 'passed',
      [field]: expect.not.stringContaining(each.says) as string,
    });
  });
});

it.each([
  ["...serviceOf(program('./app.mjs', { restartAfter: '1s' }))", 'if (count === 4) null.field'],
  ['...service, defaultProperties: true', 'if (count === 2) status = 500'],
])('fails with the spelling that a warning suggests: %s', async (parts, handler) => {
  const { outcome } = await campaignOf(parts, { files: { 'app.mjs': server(handler) } });
  expect(outcome).toBe('violated');
});

it.each([
  ["'none'", 'passed'],
  ['[]', 'violated'],
])('with faults: %s, a check that mocks never fail is %s', async (faults, expected) => {
  const mock = "httpService({ routes: { 'GET /': () => ({ status: 200 }) } })";
  const check = "always('p', ({ responses }) => responses.every(({ response }) => response.status === 200))";
  const { outcome } = await campaignOf(`...serviceOf(${mock}), faults: ${faults}, properties: [${check}]`, {
    seeds: 6,
  });
  expect(outcome).toBe(expected);
});

it('imposes nothing on a kept scenario', async () => {
  const kept = 'seed: 1\nduration: 1s\nshrunkWith: { simulator: 0123456789abcdef, property: p }';
  const check = "always('p', (world) => world.state('a')?.cuont !== -1)";
  const result = await campaignOf(`...machines, faults: ['restart'], properties: [${check}]`, {}, kept);
  expect(result).toEqual({ outcome: 'passed', undecided: '', warnings: '' });
});

it.each([
  [-60, 'incomplete'],
  [60, 'passed'],
])('a skipped build whose output is %i s newer than its source is %s', async (seconds, expected) => {
  const manifest = { scripts: { start: 'tsc && node built/app.mjs' } };
  const text = "(await import('node:http')).createServer((_, response) => response.end()).listen(80);";
  writeTree(sandbox.directory, { 'package.json': manifest, 'src/app.mts': text, 'built/app.mjs': text });
  const time = Date.now() / 1000 + seconds;
  utimesSync(join(sandbox.directory, 'built/app.mjs'), time, time);
  expect(await campaignOf("...serviceOf(program('npm start'))", {})).toMatchObject({
    outcome: expected,
    warnings: '',
  });
});

it.each([
  [[], 'incomplete'],
  [['--properties', 'it-is-fine'], 'passed'],
])('a search that skips a property, with the options %j, is %s', async (options, expected) => {
  const parts = "...machines, properties: [fine, inTheEnd('it ends', () => false)]";
  writeTree(sandbox.directory, { 'system.ts': `${PRELUDE}\nexport default defineSystem({ ${parts} });` });
  const search = ['explore', '--system', './system.ts', '--jobs', '1', '--json', ...options];
  await sandbox.run(createBackend(sandbox.host()), ...search);
  expect(JSON.parse(sandbox.stdout)).toMatchObject({ verdict: 'complete', outcome: expected });
});

it('a scenario that generates everything has the runs of its system', async () => {
  const parts = "...machines, duration: '5s', recovery: '2s'";
  const hashOf = async (scenario?: string) => {
    await campaignOf(parts, {}, scenario);
    return (JSON.parse(sandbox.stdout) as { readonly hash: string }).hash;
  };
  const alone = await hashOf();
  expect(alone).toHaveLength(16);
  expect(await hashOf('generate: [all]')).toBe(alone);
});

it("a search obeys the system's duplicates, and says that it ignores its order", async () => {
  const check = "always('p', (world) => world.state('a')?.count !== 1)";
  const parts = `...machines, network: { duplicate: 0, order: 'fifo' }, properties: [${check}]`;
  writeTree(sandbox.directory, { 'system.ts': `${PRELUDE}\nexport default defineSystem({ ${parts} });` });
  await sandbox.run(createBackend(sandbox.host()), 'explore', '--system', './system.ts', '--jobs', '1');
  expect(sandbox.stdout).toMatch(/bounds .*(?:0|no) duplicates[^]*network +a search reorders messages/);
});

describe('simulate', () => {
  const script = (world: ScriptWorld) => world.sleep('1m');

  it('makes the final checks when the script ends', async () => {
    const properties = [inTheEnd('it ends well', () => false)];
    await expect(simulate(1, script, { properties })).rejects.toThrow('it-ends-well');
  });

  it.each([
    [{ property: [] }, "no option 'property'"],
    [{ properties: [always('p', () => null)] }, 'p was never exercised'],
  ])('logs that it is incomplete, and rejects if that is required (%#)', async (options, message) => {
    expect(await simulate(1, script, options)).toMatchObject({ verdict: 'passed', complete: false });
    expect(logged.join()).toContain(message);
    await expect(simulate(1, script, { ...options, requireComplete: true })).rejects.toThrow(message);
  });

  it('takes every duration as text, and then logs nothing', async () => {
    const { virtualMicros, complete } = await simulate(
      1,
      async (world) => {
        await world.start('app', programWith('setInterval(() => {}, 60_000);'));
        await world.inject({ kind: 'slow', target: 'app', latency: ['1ms', '1s'], for: '1m' });
        await world.sleep('0s');
        await world.sleep('1h');
      },
      { timeout: '1h30m' },
    );
    expect({ minutes: Math.floor(virtualMicros / 60e6), complete, logged }).toEqual({
      minutes: 60,
      complete: true,
      logged: [],
    });
  });

  it('warns of a sleep in microseconds', async () => {
    await simulate(1, (world) => world.sleep(500_000));
    expect(logged.join()).toContain("Did you mean '500ms'?");
  });
});

describe('runSystem', () => {
  const fine = always('it is fine', ({ now }) => now >= 0);

  it('says that a program never started', async () => {
    const app = programWith("throw new Error('no settings');", { tolerate: ['settings'] });
    const result = await runSystem(defineSystem({ nodes: { app }, properties: [fine], faults: [] }), 1);
    expect(result).toMatchObject({ verdict: 'passed', complete: false });
    expect(result.undecided.join()).toContain('app');
  });

  it('refuses a process that mutates its state', async () => {
    const a = {
      timers: [],
      start: () => ({ n: 0 }),
      step: (state: object) => Object.assign(state, { n: 1 }),
    };
    const system = defineSystem({ nodes: { a }, requests: { a: ['add'] }, properties: [fine], faults: [] });
    await expect(runSystem(system, 1)).rejects.toThrow('changes a value in place');
  });
});
