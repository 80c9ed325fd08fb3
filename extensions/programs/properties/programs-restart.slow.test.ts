import { describe, expect, it } from 'vitest';
import { SECOND, defineSystem } from '../../../sim/index.ts';
import type { Fault, TimedFault } from '../../../sim/index.ts';
import { httpClient } from '../runtime/program.ts';
import type { ProgramOptions } from '../runtime/program-options.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { noServerErrors } from './ready-made/no-server-errors.ts';

const LISTEN = `(await import('node:http')).createServer((_, response) => response.end()).listen(80);`;
const KILL: TimedFault[] = [{ at: 3 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }];
const span = { chaos: 4 * SECOND, recovery: 2 * SECOND };

function service(text: string, options?: ProgramOptions) {
  return defineSystem({
    nodes: { app: programWith(text, options), ann: httpClient() },
    requests: { ann: [{ url: 'http://app/' }] },
    faults: [],
    properties: [noServerErrors()],
  });
}

/** A service that refuses to start while its lock file is younger than the given age. */
const locking = (staleMs: number, code = 1): string => `
  import { existsSync, readFileSync, writeFileSync } from 'node:fs';
  if (existsSync('lock') && Date.now() - readFileSync('lock', 'utf8') < ${staleMs}) {
    console.log('already running');
    process.exit(${code});
  }
  writeFileSync('lock', String(Date.now()));
  ${LISTEN}`;

describe('a service that has started successfully before', () => {
  it('violates programs-restart if it can never start again, and its last log line is shown', async () => {
    const { violation } = await observedRun(service(locking(1e9)), { faults: KILL, span });
    expect(violation).toMatchObject({
      property: 'programs-restart',
      node: 'app',
      since: expect.any(Number) as number,
      clues: [{ label: 'last log', lines: ['app: already running'] }],
    });
  });

  it('gets time beyond the end of the run for a lock to become stale', async () => {
    const { violation, virtualMicros } = await observedRun(service(locking(30_000)), { faults: KILL, span });
    expect(violation).toBeNull();
    expect(virtualMicros).toBeGreaterThan(30 * SECOND);
    // The run ends soon after the start has succeeded, and not at the deadline of 64 s.
    expect(virtualMicros).toBeLessThan(45 * SECOND);
  });

  it.each([
    ['restart: false', locking(1e9), { restart: false }],
    ['a clean exit', locking(1e9, 0), {}],
  ] as const)(
    'that can never start again violates no property in the case of %s',
    async (_, text, options) => {
      const run = await observedRun(service(text, options), { faults: KILL, span });
      expect(run).toMatchObject({ violation: null, virtualMicros: 6 * SECOND });
    },
  );
});

describe('an uncaught error before a server listens', () => {
  const CONNECT = `await (await import('node:events')).once((await import('node:net')).connect(80, 'store'), 'connect');`;
  const WAIT = 'await new Promise((done) => setTimeout(done, 10));';
  const outage = (at: number, fault: Fault = { kind: 'crash', node: 'store', signal: 'SIGKILL' }) => ({
    at,
    fault,
  });
  const runOf = (text: string, faults: readonly TimedFault[], url = 'http://app/') => {
    const nodes = { store: programWith(LISTEN), app: programWith(`${WAIT} ${text}`), ann: httpClient() };
    const system = defineSystem({ nodes, requests: { ann: [{ url }] }, properties: [noServerErrors()] });
    return observedRun(system, { faults, span });
  };

  it.each([
    ['its first start', [outage(0)], 'http://app/'],
    [
      'a DNS outage',
      [outage(0, { kind: 'isolate', node: 'app', only: 'dns', for: SECOND / 2 })],
      'http://app/',
    ],
    ['a restart, although no request names it', [...KILL, outage(3.5 * SECOND)], 'http://store/'],
  ])('counts as a failed start rather than a crash when it happens during %s', async (_, faults, url) => {
    const { violation, findings = [], programs } = await runOf(`${CONNECT} ${LISTEN}`, faults, url);
    expect(violation).toBeNull();
    expect(programs?.find(({ node }) => node === 'app')?.lastError?.message).toMatch(
      /ECONNREFUSED|EAI_AGAIN/,
    );
    expect(findings.map(({ kind }) => kind)).not.toContain('program-ended');
  });

  it.each([
    ['without a fault', `${CONNECT} throw new Error('wrong');`, [], 'http://app/'],
    ['without a connection', `throw new Error('wrong');`, [outage(0)], 'http://app/'],
    ['in a program that is no server', CONNECT, [outage(0)], 'http://store/'],
    ['once it listens', `${LISTEN} ${CONNECT}`, [outage(0)], 'http://app/'],
  ])('counts as a crash and violates no-crash when it happens %s', async (_, text, faults, url) => {
    expect((await runOf(text, faults, url)).violation?.property).toBe('no-crash');
  });

  it('violates programs-restart if it recurs at every later start', async () => {
    const once = `const fs = await import('node:fs'); fs.writeFileSync('lock', '', { flag: 'wx' });`;
    const { violation } = await runOf(`${CONNECT} ${once} ${LISTEN}`, KILL);
    expect(violation).toMatchObject({
      property: 'programs-restart',
      seen: expect.stringContaining('EEXIST') as string,
    });
  });
});

describe('a service that has never started successfully', () => {
  it('ends the run early if every start fails', async () => {
    const run = await observedRun(service(`console.log('PORT is missing'); process.exit(1);`));
    expect(run).toMatchObject({ violation: null, neverStarted: 'app' });
    expect(run.virtualMicros).toBeLessThan(5 * SECOND);
    expect(run.programs?.[0]).toMatchObject({ starts: 5, neverStarted: { log: ['PORT is missing'] } });
  });

  it.each([
    ['exits', `process.stdout.write('migration is locked\\n'); process.exit(3);`],
    ['sets an exit code', `console.info('migration is locked'); process.exitCode = 1;`],
  ])('does not pass if it %s at every start after a kill during its migration', async (_, refusal) => {
    const text = `
      import { existsSync, mkdirSync, rmdirSync } from 'node:fs';
      if (existsSync('migrating')) { ${refusal} } else {
        mkdirSync('migrating');
        await new Promise((done) => setTimeout(done, 3500));
        rmdirSync('migrating');
        ${LISTEN}
      }`;
    const { violation } = await observedRun(service(text), { faults: KILL, span });
    expect(violation).toMatchObject({
      property: 'programs-restart',
      clues: [{ label: 'last log', lines: ['app: migration is locked'] }],
    });
  });

  it('may fail for a while if it waits for another node', async () => {
    const system = defineSystem({
      nodes: {
        app: programWith(`await fetch('http://late/'); ${LISTEN}`, { restart: '1s' }),
        late: programWith(`await new Promise((done) => setTimeout(done, 8000)); ${LISTEN}`),
        ann: httpClient(),
      },
      requests: { ann: [{ url: 'http://app/' }] },
      faults: [],
    });
    const run = await observedRun(system, { span: { chaos: 15 * SECOND, recovery: 0 } });
    expect(run.neverStarted).toBeUndefined();
    expect(run.responses[0]).toMatchObject({ status: 200 });
  });
});
