import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript6';
import { expect, it, onTestFinished } from 'vitest';
import { readAcceptFile } from './accept-file.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import type { Survey } from './experiments/probes/survey.ts';
import { writeTree } from '../../platform/testing/temporary-project.ts';
import { plainPaint } from '../../reports/index.ts';
import { NO_METER, NO_PROGRESS } from '../../runner/host/progress.ts';
import type { WorkPlan } from '../../runner/host/progress.ts';
import { checkVerdict } from './check-verdict.ts';
import type { ProvenFinding } from './check-report.ts';
import { USUAL_SYSTEM, check } from './check.ts';
import type { CheckRequest } from './check.ts';
import { recordingPathOf, writeTestRecording } from './record/recording-file.ts';
import { checkSummary } from './report/check-summary.ts';
import { loadChecked, localWorker } from './search/check-threads.ts';
import { stepOf } from './search/testing/scripted-search.ts';

/** `PUT /limit` adds where it should set. Each response counts the requests since the start of the process. */
const SERVICE = `
  const db = new (require('node:sqlite').DatabaseSync)('/tmp/app.db');
  db.exec('create table if not exists limits (id integer primary key, daily int); insert or ignore into limits values (1, 0)');
  if (process.env.NODE_ENV === 'test') process.exit(3);
  let served = 0;
  require('node:http').createServer((request, response) => {
    if (request.url === '/limit') db.prepare('update limits set daily = daily + 50').run();
    response.writeHead(Number(process.env.STATUS ?? 200)).end(request.url === '/count' ? String(++served) : '');
  }).listen(8080);`;
const FLOW = `export const flow = (send) => send('PUT', '/limit');`;
const REQUEST: CheckRequest = {
  system: null,
  tests: [],
  forMs: Infinity,
  maxExperiments: null,
  jobs: null,
  shard: null,
  out: 'out',
  accepts: false,
  keeps: false,
  inPlace: null,
};

function project({ app = `program('../app.cjs')`, requests = '', flow = '', files = {} } = {}) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const pathOf = (file: string): string => join(sandbox.directory, file);
  writeTree(sandbox.directory, {
    'app.cjs': SERVICE,
    'summary.md': '',
    ...files,
    [USUAL_SYSTEM]: `import { always, defineSystem, httpClient, httpService, program } from 'lockstep';
      export default defineSystem({
        nodes: { app: ${app}, client: httpClient() }, ${requests}
        properties: [always('nothing', () => true)],
      }); ${flow}`,
  });
  sandbox.environment['GITHUB_STEP_SUMMARY'] = pathOf('summary.md');
  sandbox.startThreads = () => expect.unreachable('one processor needs no threads');
  const plans: WorkPlan[] = [];
  const host = {
    ...sandbox.host(),
    progress: { ...NO_PROGRESS, work: (plan: WorkPlan) => (plans.push(plan), NO_METER) },
  };
  return { sandbox, host, plans, pathOf, read: (file: string) => readFileSync(pathOf(file), 'utf8') };
}

it('proves the finding of a flow, and writes its files', async () => {
  const { host, plans, read } = project({ flow: FLOW });
  const report = await check(REQUEST, host);
  expect(report).toMatchObject({
    source: 'flow',
    requests: 1,
    findings: [{ id: 'repeat PUT /limit' }],
    checkedRoutes: ['PUT /limit'],
    partlyChecked: [],
    unproven: [],
    uncompared: [],
    shard: null,
    isInterrupted: false,
  });
  expect(report.experiments).toBeGreaterThan(3);
  expect(
    read((report.findings[0] as ProvenFinding).files.trace ?? '')
      .split('\n')
      .at(-2),
  ).toContain('"verdict":"violated"');
  expect(read('summary.md')).toContain('FAILED');
  expect(plans).toEqual([{ total: null, forMs: null, what: 'experiments', atMost: false }]);
});

it("accepts the finding of a system's own request", async () => {
  const { host, plans, read } = project({
    requests: `requests: { client: [{ method: 'PUT', url: 'http://app:8080/limit' }] },`,
  });
  const shard = { number: 1, of: 1 };
  expect(await check({ ...REQUEST, accepts: true, maxExperiments: 99, shard }, host)).toMatchObject({
    source: 'requests',
    findings: [],
    accepted: ['repeat PUT /limit'],
    shard: { ...shard, probesElsewhere: 0 },
  });
  expect(read('lockstep/check.yaml')).toBe('accept:\n  - repeat in PUT /limit (limits)\n');
  expect(read('summary.md')).toBe('');
  expect(plans).toMatchObject([{ total: 99, atMost: true }]);
});

it("runs a recording without data as a flow, with the tests' variables except NODE_ENV", async () => {
  const { host, pathOf } = project();
  const response = { status: 200, headers: {}, body: '' };
  writeTestRecording(recordingPathOf(pathOf(USUAL_SYSTEM)), {
    command: ['npm test'],
    exitCode: 0,
    startedService: false,
    notes: [],
    cutShort: 'they hung',
    variables: { STATUS: '418', NODE_ENV: 'test' },
    requests: [
      {
        ...stepOf('PUT /other').request,
        time: 1e12,
        response,
        before: {},
        after: {},
        overlaps: false,
        inTransaction: false,
      },
    ],
  });
  expect(await check({ ...REQUEST, accepts: true }, host)).toMatchObject({
    source: 'recording',
    cutShort: 'they hung',
    unchecked: [{ route: 'PUT /other', reason: 'none of its requests succeeded (418)' }],
  });
  expect(existsSync(pathOf('lockstep/check.yaml'))).toBe(false);
});

it('does not pass with a recording of tests that have not exited', async () => {
  const { host, pathOf } = project();
  const response = { status: 200, headers: {}, body: '' };
  const states = { before: {}, after: {}, overlaps: false, inTransaction: false };
  writeTestRecording(recordingPathOf(pathOf(USUAL_SYSTEM)), {
    command: ['npm test'],
    exitCode: null,
    startedService: false,
    notes: [],
    requests: [{ ...stepOf('PUT /other').request, time: 1e12, response, ...states }],
  });
  expect((await check(REQUEST, host)).cutShort).toContain('--forceExit');
});

it('refuses a system that is missing, or has no service or no requests', async () => {
  await expect(check({ ...REQUEST, system: './missing.ts' }, project().host)).rejects.toMatchObject({
    position: { file: './missing.ts' },
  });
  await expect(check(REQUEST, project({ app: 'httpClient()' }).host)).rejects.toThrow(
    'check needs a service',
  );
  await expect(check(REQUEST, project().host)).rejects.toThrow('check has no requests');
});

it('fails only the task of a worker whose service does not start', async () => {
  const { host } = project();
  const worker = localWorker(await loadChecked(USUAL_SYSTEM, host), host);
  onTestFinished(() => worker.close());
  const task = { kind: 'flow', requests: [], startsAt: 0, forMs: Infinity } as const;

  expect((await worker.run({ ...task, variables: { NODE_ENV: 'test' } })).failure?.message).toContain(
    'does not start',
  );
  expect((await worker.run({ ...task, variables: {} })).failure).toBeNull();
});

it('keeps the service of a worker alive between tasks, within the limits of each task', async () => {
  const { host } = project();
  const worker = localWorker(await loadChecked(USUAL_SYSTEM, host), host);
  onTestFinished(() => worker.close());
  const common = { startsAt: 0, variables: {}, forMs: Infinity };
  const flow = await worker.run({ ...common, kind: 'flow', requests: [stepOf('GET /count').request] });
  const survey = {
    ...common,
    kind: 'survey',
    step: flow.done?.result.steps[0] ?? expect.unreachable(),
    ignore: [],
  } as const;
  const served = async (changes = {}) => (await worker.run({ ...survey, ...changes })).done?.result.body;
  const series = async (changes = {}) => {
    const { done } = await worker.run({
      ...common,
      kind: 'series',
      tasks: [survey, survey, survey],
      maxExperiments: 2,
      ...changes,
    });
    return done?.result.map((response) => (response.done?.result as Survey | undefined)?.body);
  };
  expect({ firstTask: await served(), secondTask: await served() }).toEqual({
    firstTask: '1',
    secondTask: '2',
  });
  expect(await series()).toEqual(['1', '2']);
  expect(await served({ startsAt: 1000 })).toBe('1');
  expect(await series({ forMs: 0 })).toEqual([]);
  worker.stop();
  expect(await series()).toEqual([]);
});

it('names a host that the simulation lacks, with a node that makes the check possible', async () => {
  const calling =
    "fetch('http://accounts.test:8084/me').then(() => handle(...args), () => args[1].writeHead(500).end())";
  const service = SERVICE.replace(
    /require\('node:http'\)\.createServer\(([^]*)\)\.listen/,
    (_all, handle) =>
      `const handle = ${handle}; require('node:http').createServer((...args) => ${calling}).listen`,
  );
  const files = { 'app.cjs': service };
  const report = await check(REQUEST, project({ flow: FLOW, files }).host);
  const node = checkSummary(report, plainPaint, false).find((line) => line.includes('httpService('));
  const app = `program('../app.cjs'), ${node?.replace(/,$/, '')}`;

  expect(report.missingHosts).toEqual([{ host: 'accounts.test', port: 8084 }]);
  expect(await check(REQUEST, project({ flow: FLOW, files, app }).host)).toMatchObject({
    missingHosts: [],
    findings: [{ id: 'repeat PUT /limit' }],
  });
});

it.each([
  [1000, []],
  [
    3000,
    [
      {
        id: 'unchecked late writes to limits',
        text: expect.stringMatching(/^PUT .limit writes limits after/) as string,
      },
    ],
  ],
])('is complete only if it has waited for a write %i ms after the response', async (delay, omissions) => {
  const service = SERVICE.replace(
    "db.prepare('update limits set daily = daily + 50').run();",
    `{ db.exec('insert or replace into limits values (2, 5)'); setTimeout(() => db.exec('update limits set daily = 5'), ${delay}); }`,
  );
  // A kill between the two writes leaves the request half done.
  const files = { 'app.cjs': service, 'lockstep/check.yaml': 'accept: [half-done PUT /limit]\n' };
  const report = await check(REQUEST, project({ flow: FLOW, files }).host);
  expect(report).toMatchObject({ omissions, findings: [] });
  expect(checkVerdict(report).isComplete).toBe(omissions.length === 0);
});

it("gives no call the line of a compiler's helper, and marks that of a lazy query as approximate", async () => {
  const source = `const db = new (require('node:sqlite').DatabaseSync)('/tmp/app.db');
    db.exec('create table if not exists limits (daily int); create table if not exists names (daily int)');
    const { eager, lazy } = require('orm');
    require('node:http').createServer(async (request, response) => {
      await eager(db, 'insert into limits values (1)');
      await lazy(db, 'insert into names values (1)');
      response.end();
    }).listen(8080);`;
  const compilerOptions = { target: 'es2016', inlineSourceMap: true };
  const files = {
    'app.cjs': ts.transpileModule(source, { fileName: 'app.ts', compilerOptions }).outputText,
    'node_modules/orm/index.js': `exports.eager = (db, text) => new Promise(setImmediate).then(() => db.exec(text));
      exports.lazy = (db, text) => ({ then: (resolve) => exports.eager(db, text).then(resolve) });`,
  };
  const { findings } = await check(REQUEST, project({ flow: FLOW, files }).host);
  const [eager, lazy] = findings.find(({ kind }) => kind === 'repeat')?.calls ?? [];

  expect(eager.source).toBe('app.ts:5');
  expect(eager.isApproximate).toBeUndefined();
  expect(lazy.isApproximate).toBe(true);
});

it('shows and accepts the result of the last check without running the service', async () => {
  const { sandbox } = project({ flow: FLOW });
  const run = async (...options: string[]) => [
    await sandbox.run(createBackend(sandbox.host()), 'check', ...options),
    sandbox.stdout,
  ];
  expect((await run('--last'))[0]).toBe(2);
  const first = await run('--jobs', '1', '--verbose');
  writeTree(sandbox.directory, { 'app.cjs': 'process.exit(3);' });

  expect(first).toEqual([1, expect.stringContaining('NOT IDEMPOTENT')]);
  const [code, stored] = await run('--last', '--verbose');
  const [, label, rest] = /^(.*)\n([^]*)/.exec(String(stored)) ?? [];
  expect(label).toMatch(/^Stored result of the check of lockstep.system.ts at \d{4}-/);
  expect({ code, rest }).toEqual({ code: first[0], rest: first[1] });
  expect(JSON.parse(String((await run('--last', '--json'))[1]))).toHaveProperty('storedAt');
  expect((await run('--last', '--system', `./${USUAL_SYSTEM}`))[0]).toBe(1);
  expect((await run('--last', '--system', 'lockstep/other.ts'))[0]).toBe(2);
  expect((await run('--last', '--shard', '1/2'))[0]).toBe(2);
  const accepted = await run('--last', '--accept');
  const entry = /added: (.*)/.exec(String(accepted[1]))?.[1];
  expect(await run('--last', '--accept')).toEqual([0, accepted[1]]);
  expect(readAcceptFile('lockstep/check.yaml', sandbox.directory).accept).toEqual([entry]);
  // Without its entry, the finding fails the check again.
  writeTree(sandbox.directory, { 'lockstep/check.yaml': 'accept: []' });
  expect((await run('--last'))[0]).toBe(2);
  writeTree(sandbox.directory, { 'reports/out/check/last.json': '{"shown":{"summary":[]}}' });
  expect((await run('--last'))[0]).toBe(2);
});
