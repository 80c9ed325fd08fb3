import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { AgentProcess } from '../in-place/testing/agent-process.ts';
import type { Tools } from '../in-place/testing/agent-tools.ts';

/** No program connects to anything. Each only prints what it has been given. */
const PRINT = '#!/bin/sh\necho "$@" $URL $PGPORT';
const files = {
  ...Object.fromEntries(
    ['psql', 'mysql', 'dbmate', 'bun', 'pg_ctl', 'seed', 'migrate'].map((name) => [
      `programs/${name}`,
      PRINT,
    ]),
  ),
  ...Object.fromEntries(
    ['schema-engine', 'my-schema-engine'].map((name) => [
      `programs/${name}`,
      '#!/bin/sh\nread line; echo $line',
    ]),
  ),
  'node_modules/.bin/migrate': PRINT,
};
const [URL, COPY] = ['postgres://db.invalid:7/shop', 'postgres://127.0.0.1:HUB/shop'];

function start({ require }: Tools, method: string, line: string, variables: NodeJS.ProcessEnv = {}) {
  const [file, ...args] = line.split(' ');
  const options = { env: { PATH: process.env.PATH, HOME: process.env.HOME, ...variables } };
  const { execFile, execFileSync, execSync } = require('node:child_process');
  if (method === 'execSync') return String(execSync(line, options));
  if (method === 'execFileSync') return String(execFileSync(file, args, options));
  return new Promise((resolve) =>
    execFile(file, args, options, (_error, output) => resolve(output))
      .stdin.on('error', Object)
      .write(`${variables.URL}\n`),
  );
}

const outputOf = async (tests: AgentProcess, ...args: unknown[]): Promise<string> =>
  String(await tests.run(start, ...args))
    .trim()
    .replaceAll(tests.sinkPort, 'HUB');

describe('with copies', () => {
  const tests = new AgentProcess({ files });

  it.each([
    ['execFile', `seed ${URL}`, { URL }, `${COPY} ${COPY}`],
    ['execSync', `seed ${URL}`, { URL }, `${COPY} ${COPY}`],
    ['execFileSync', `programs/psql -h db.invalid -p7 ${URL}`, {}, `${COPY} HUB`],
    ['execFile', 'psql -h db.invalid -p7 shop', {}, 'shop HUB'],
    ['execFileSync', `programs/mysql -v ${URL}`, {}, `-v ${COPY}`],
    ['execFileSync', 'programs/mysql -v --version', {}, '-v --version'],
    ['execFileSync', 'programs/dbmate up', { URL }, `up ${COPY}`],
    ['execFileSync', 'programs/pg_ctl start', { PGPORT: '7' }, 'start 7'],
    ['execFile', 'programs/schema-engine', { URL }, COPY],
    ['execFile', 'programs/my-schema-engine', { URL }, URL],
  ])('%s of %s with %j gets %s', async (method, line, env, expected) => {
    expect(await outputOf(tests, method, line, env)).toEqual(expected);
    expect(tests.refusal).toBeNull();
  });

  it.each([
    ['bun test', 'run the tests with Node'],
    ['bun.exe --helpful a-V', 'run the tests with Node'],
    ['mysql shop', 'without a database URL'],
    [`mysql ${URL}?host=a`, 'in a parameter of its URL'],
    ['psql service=shop', 'use -h and -p'],
    [`psql -h db.invalid -p7 -X ${URL}?host=a`, 'use -h and -p'],
  ])('%s is refused', async (line, reason) => {
    expect(await outputOf(tests, 'execFileSync', `programs/${line}`, { URL })).toMatch(/^thrown/);
    expect(tests.refusal).toContain(reason);
  });

  it('any environment gets the agent and the shims, once', async () => {
    const [preload, shims] = [`--require ${tests.folder}/agent.cjs`, `${tests.folder}/bin`];
    const print = async (env: object) =>
      (
        await outputOf(
          tests,
          'execSync',
          'echo $NODE_OPTIONS $PATH $NYC_CONFIG $LOCKSTEP_IN_PLACE_WORKER',
          env,
        )
      ).replaceAll('"', '');
    expect(
      await print({ NODE_OPTIONS: '-a', PATH: `/a:${shims}`, NYC_CONFIG: '"produceSourceMap":false' }),
    ).toBe(`${preload} -a ${shims}:/a produceSourceMap:true`);
    expect(
      await print({ NODE_OPTIONS: await tests.run(() => process.env.NODE_OPTIONS), PATH: null }),
    ).toMatch(`${preload} ${shims}:/usr/local`);
    expect(readdirSync(shims)).toEqual(['bun', 'dbmate', 'mysql', 'node', 'pg_ctl', 'psql']);
    const inThread = ({ require }: Tools) =>
      require('node:events').once(
        new (require('node:worker_threads').Worker)(
          "require('node:worker_threads').parentPort.postMessage(process.env.NODE_OPTIONS)",
          { eval: true, env: {} },
        ),
        'message',
      );
    expect(await tests.run(inThread)).toEqual([expect.stringContaining('agent.cjs')]);
  });

  it('a copy starts no program, and during experiments the tests start only Node', async () => {
    expect(await tests.copy(start, 'execFile', 'seed')).toMatch(/^thrown: Lockstep blocks/);
    await tests.paused('neighbour', async () => {
      expect(await outputOf(tests, 'execSync', 'seed')).toMatch(/^thrown: Lockstep blocks/);
      expect(await outputOf(tests, 'execFileSync', `${process.execPath} --version`)).toBe(process.version);
    });
    expect(tests.reports).toEqual(['the start of seed', 'the start of sh']);
  });
});

describe('with disposable databases', () => {
  const tests = new AgentProcess({ files, isDisposable: true });

  it.each(['seed', 'bun', 'mysql'])('%s reaches its server directly', async (program) => {
    expect(await outputOf(tests, 'execFileSync', `programs/${program}`, { URL })).toBe(URL);
  });
});
