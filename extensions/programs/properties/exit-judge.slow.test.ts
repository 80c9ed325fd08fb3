import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { SECOND, defineSystem } from '../../../sim/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import type { ProgramOptions } from '../runtime/program-options.ts';
import { postgres } from '../databases/postgres/postgres.ts';
import { httpService } from '../services/http-service.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { DISK_FAILED, SHUTDOWN } from './exit-judge.ts';

/** Runs a worker that does something 6 s after its first start, and keeps running otherwise. */
function workerThat(action: string, options: ProgramOptions = {}, ...faults: readonly Fault[]) {
  const app = programWith(
    `import fs from 'node:fs';
    if (!fs.existsSync('started')) setTimeout(() => { ${action} }, 6000);
    fs.writeFileSync('started', '');
    setInterval(() => {}, 1000);`,
    options,
  );
  return observedRun(defineSystem({ nodes: { app }, duration: 20 * SECOND }), {
    faults: faults.map((fault) => ({ at: 5 * SECOND, fault })),
  });
}

const handling = (handler: string): string =>
  `process.on('uncaughtException', (error) => { ${handler} }); throw new Error('broken');`;
const GIVING_UP = "console.error('the database is gone'); process.exit(3);";
const NULL_READ = "Cannot read properties of null (reading 'connection')";
const PAUSE = { kind: 'pause', node: 'app', for: SECOND / 2 } as const;

it.each<[string, string, ProgramOptions, string | undefined]>([
  ['a handler that exits', handling('process.exit(1)'), {}, 'broken'],
  ['a handler that exits after a while', handling('setTimeout(() => process.exit(1), 3000)'), {}, 'broken'],
  ['a handler that continues', handling('console.error(error)'), {}, undefined],
  ['a handler whose error is declared', handling('process.exit(1)'), { tolerate: ['broken'] }, undefined],
  ['a handler whose line is declared', handling(GIVING_UP), { tolerate: ['is gone'] }, undefined],
  ['an exit after a logged error', GIVING_UP, {}, 'A program exits with an error: the database is gone'],
  ['an exit whose error is declared', GIVING_UP, { tolerate: ['is gone'] }, undefined],
  ['a silent exit', 'process.exit(3)', {}, 'A program exits with an error: exit code 3'],
  ['an exit whose code is declared', 'process.exit(3)', { tolerate: ['exit code 3'] }, undefined],
  [
    'another code that begins alike',
    'process.exit(13)',
    { tolerate: ['exit code 1'] },
    'A program exits with an error: exit code 13',
  ],
  ['faulty code with a declared word in a name', 'null.connection', { tolerate: [/connect/] }, NULL_READ],
  ['faulty code that is declared', 'null.connection', { tolerate: ["reading 'connection'"] }, undefined],
  ['faulty code whose whole name is declared', 'null.connection', { tolerate: ['connection'] }, undefined],
  ['faulty code in a program that merely restarts', 'null.connection', { restart: '1s' }, NULL_READ],
  [
    'a handler after an earlier declared line',
    `console.error('is gone'); ${handling('process.exit(1)')}`,
    { tolerate: ['is gone'] },
    'broken',
  ],
  ['an exit with the code 0', 'process.exit(0)', {}, undefined],
])('without a fault, judges %s', async (_name, action, options, message) => {
  expect((await workerThat(action, options)).violation?.message).toBe(message);
});

it('a fault that a program could outlast does not excuse its exit', async () => {
  expect((await workerThat(GIVING_UP, {}, PAUSE)).violation?.remedy).toContain('tolerate');
});

it.each([
  ['exits with 143', 'process.exit(143)'],
  ['raises the signal again', "process.kill(process.pid, 'SIGTERM')"],
])('a program passes whose handler of SIGTERM %s', async (_name, handler) => {
  const app = programWith(`process.once('SIGTERM', () => { ${handler} }); setInterval(() => {}, 1000);`);
  const { violation, programs } = await observedRun(defineSystem({ nodes: { app }, duration: 20 * SECOND }), {
    faults: [{ at: 5 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGTERM' } }],
  });
  expect({ violation, starts: programs?.[0]?.starts }).toEqual({ violation: null, starts: 2 });
});

it('the exit code of a child process concerns only its parent', async () => {
  const app = programWith(`import { fork } from 'node:child_process';
    if (process.send) setTimeout(() => process.exit(3), 2000);
    else fork(import.meta.filename).on('exit', (code) => code === 3 || null.total);`);
  const run = await observedRun(defineSystem({ nodes: { app }, duration: 20 * SECOND }), { faults: [] });
  expect({ violation: run.violation, ends: run.programs?.[0]?.ends }).toEqual({ violation: null, ends: 1 });
});

const FULL_DISK = { kind: 'diskFull', node: 'app', for: 5 * SECOND } as const;
const saving = (onError: string): string =>
  `try { fs.writeFileSync('data', 'x'.repeat(100_000)); } catch (error) { ${onError}; process.exit(1); }`;

testExcuse(DISK_FAILED, {
  alone: () => workerThat(saving('console.error(error)'), {}, FULL_DISK),
  withBug: () => workerThat(saving("console.error(new TypeError('no handler'))"), {}, FULL_DISK),
});

it('a full disk does not excuse the exit of a program that has not written', async () => {
  expect((await workerThat(GIVING_UP, {}, FULL_DISK)).violation?.property).toBe('no-crash');
});

it('a failed sync excuses an exit', async () => {
  const syncing = "try { fs.writeFileSync('data', 'x', { flush: true }); } catch { process.exit(1); }";
  const run = await workerThat(syncing, {}, { kind: 'syncError', node: 'app', for: 5 * SECOND });
  expect({ violation: run.violation, starts: run.programs?.[0]?.starts }).toEqual({
    violation: null,
    starts: 2,
  });
});

/** Sends SIGTERM to a program that has a connection to `peer`, and none to `other`, 10 s after the faults begin. */
function stoppedWith(handler: string, ...faults: readonly Fault[]) {
  const server = programWith(`import net from 'node:net';
    net.createServer((socket) => setTimeout(() => socket.on('error', () => {}).write('!'), 5000)).listen(80);`);
  const app = programWith(`import net from 'node:net';
    process.on('SIGTERM', () => { ${handler} });
    setInterval(() => {}, 60_000);
    setTimeout(() => net.connect(80, 'peer').on('error', () => {}).write('?'), 1000);`);
  const signal = { kind: 'crash', node: 'app', signal: 'SIGTERM' } as const;
  return observedRun(defineSystem({ nodes: { app, peer: server, other: server }, duration: 40 * SECOND }), {
    faults: [...faults.map((fault) => ({ at: 5 * SECOND, fault })), { at: 15 * SECOND, fault: signal }],
  });
}

const FORCED_EXIT = "setTimeout(() => (console.error('connections are still open'), process.exit(1)), 3000)";
const pauseOf = (node: string, seconds = 15): Fault => ({ kind: 'pause', node, for: seconds * SECOND });
const partitionOf = (node: string): Fault => ({
  kind: 'partition',
  groups: [['peer'], [node]],
  for: 15 * SECOND,
});
const BLACKHOLE = { kind: 'blackhole', node: 'app' } as const;

testExcuse(SHUTDOWN, {
  alone: () => stoppedWith(FORCED_EXIT, pauseOf('peer')),
  withBug: () =>
    stoppedWith(
      'try { null.close(); } catch ({ message }) { console.error(message); process.exit(1); }',
      pauseOf('peer'),
    ),
});

it.each([
  ['no other fault', []],
  ['a fault of a node that it does not use', [pauseOf('other')]],
  ['a pause that has ended', [pauseOf('peer', 5)]],
  ['a partition between others', [partitionOf('other')]],
  [
    'a silent connection that it has lost since',
    [BLACKHOLE, { kind: 'crash', node: 'app', for: SECOND } as const],
  ],
])('a shutdown that exits with an error fails with %s', async (_name, faults) => {
  expect((await stoppedWith(FORCED_EXIT, ...faults)).violation?.message).toBe(
    'A program exits with an error: connections are still open',
  );
});

it.each<[string, Fault]>([
  ['a partition from its peer', partitionOf('app')],
  [
    'a partition whose lost response awaits its retransmission',
    { ...partitionOf('app'), for: 9 * SECOND } as Fault,
  ],
  ['a connection that is still silent', BLACKHOLE],
  ['a request that its peer has lost with the power', { kind: 'crash', node: 'peer', for: SECOND }],
])('a shutdown may exit with an error after %s', async (_name, fault) => {
  expect((await stoppedWith(FORCED_EXIT, fault)).violation).toBeNull();
});

it.each<[string, Fault]>([
  ['a pause of its peer', { kind: 'pause', node: 'peer', for: 15 * SECOND }],
  ['a partition from its peer', partitionOf('app')],
])('does not excuse a shutdown that has not waited for anything during %s', async (_name, fault) => {
  const server =
    "import net from 'node:net'; net.createServer((socket) => socket.on('data', () => socket.write('!'))).listen(80);";
  const app = programWith(`import net from 'node:net';
    process.on('SIGTERM', () => setTimeout(() => process.exit(1), 10));
    setTimeout(() => net.connect(80, 'peer').resume().write('?'), 1000);`);
  const system = defineSystem({ nodes: { app, peer: programWith(server) }, duration: 40 * SECOND });
  const signal = { kind: 'crash', node: 'app', signal: 'SIGTERM' } as const;
  const run = await observedRun(system, {
    faults: [
      { at: 5 * SECOND, fault },
      { at: 15 * SECOND, fault: signal },
    ],
  });
  expect(run.violation?.property).toBe('no-crash');
});

it('excuses a quick shutdown that gives up on a paused peer', async () => {
  const handler = 'setTimeout(() => process.exit(1), 200)';
  expect((await stoppedWith(handler, pauseOf('peer'))).violation).toBeNull();
});

it.each([
  ['awaits its response', 'slowAnswer', undefined],
  ['has its response', 'error', 'no-crash'],
] as const)("judges a shutdown after a mock's fault, if the program %s", async (_name, fault, property) => {
  const api = httpService({ routes: { 'GET /': () => ({}) }, faults: [] });
  const app = programWith(`process.on('SIGTERM', () => setTimeout(() => process.exit(1), 10));
    setInterval(() => {}, 60_000);
    setTimeout(() => fetch('http://api/').catch(() => {}), 4000);`);
  const run = await observedRun(defineSystem({ nodes: { app, api }, duration: 20 * SECOND }), {
    requests: [{ at: SECOND, node: 'api', body: { call: 'fault', with: [fault] } }],
    faults: [{ at: 4_100_000, fault: { kind: 'crash', node: 'app', signal: 'SIGTERM' } }],
  });
  expect(run.violation?.property).toBe(property);
});

const STOP = { at: 15 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGTERM' } } as const;

/** Runs `app`, which executes `handler` on SIGTERM, beside `replica`. Both have a connection to `locks`, which responds only to polls. */
function stoppedBeside(handler: string, fault: Fault | null, machine?: string) {
  const text = `import net from 'node:net';
    let socket;
    process.on('SIGTERM', () => { ${handler}; ${FORCED_EXIT} });
    setInterval(() => {}, 60_000);
    setTimeout(() => (socket = net.connect(80, 'locks').on('error', () => {})), 1000);`;
  const nodes = {
    app: programWith(text),
    replica: programWith(text),
    locks: programWith(
      "import net from 'node:net'; net.createServer((s) => s.on('error', () => {}).on('data', (text) => text.includes('poll') && s.write('!'))).listen(80);",
    ),
    other: programWith('setInterval(() => {}, 60_000);', machine === undefined ? {} : { machine }),
  };
  return observedRun(defineSystem({ nodes, duration: 40 * SECOND }), {
    faults: [...(fault === null ? [] : [{ at: 5 * SECOND, fault }]), STOP],
  });
}

const LOCK = "socket.write('lock')";
const POLL = "setInterval(() => socket.write('poll'), 500)";
const REFUSED = "net.connect(81, 'locks').on('error', () => {})";

it.each([
  ['waits for a server that a paused replica uses', undefined, LOCK, pauseOf('replica')],
  ['waits for a server without another fault', 'no-crash', LOCK, null],
  ['keeps polling a server while a replica is paused', 'no-crash', POLL, pauseOf('replica')],
  ['waits for nothing while a replica is paused', 'no-crash', '', pauseOf('replica')],
  ['is refused by a server after its fault', undefined, REFUSED, pauseOf('locks', 5)],
  ['is refused by a server without another fault', 'no-crash', REFUSED, null],
])('judges a failed shutdown that %s', async (_name, property, handler, fault) => {
  expect((await stoppedBeside(handler, fault)).violation?.property).toBe(property);
});

it("does not excuse a shutdown by a fault of a program that shares only others' files", async () => {
  expect((await stoppedBeside('', pauseOf('other'), 'host')).violation?.property).toBe('no-crash');
});

it.each([
  ['has responded to', 'no-crash', "socket.write('!')"],
  ['is still reading from', undefined, ''],
])('judges a failed shutdown of a server that %s a vanished client', async (_name, property, response) => {
  const app = programWith(`import net from 'node:net';
    process.on('SIGTERM', () => { ${FORCED_EXIT} });
    net.createServer((socket) => socket.on('data', () => { ${response} })).listen(80);`);
  const client = programWith(`import net from 'node:net';
    setInterval(() => {}, 60_000);
    setTimeout(() => net.connect(80, 'app').on('error', () => {}).write('?'), 1000);`);
  const run = await observedRun(defineSystem({ nodes: { app, client }, duration: 40 * SECOND }), {
    faults: [{ at: 5 * SECOND, fault: { kind: 'crash', node: 'client', for: SECOND } }, STOP],
  });
  expect(run.violation?.property).toBe(property);
});

it('does not excuse a shutdown that waits for a lock of its own transaction', async () => {
  const app = programWith(`import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};
    const pool = new pg.Pool({ host: 'db', user: 'app', database: 'app' });
    const lock = async () => (await pool.connect()).query('begin; select pg_advisory_xact_lock(1)');
    process.on('SIGTERM', () => { void lock(); ${FORCED_EXIT} });
    setTimeout(lock, 10_000);`);
  const run = await observedRun(defineSystem({ nodes: { db: postgres(), app }, duration: 40 * SECOND }), {
    faults: [STOP],
  });
  expect(run.violation?.seen).toContain('app ended with exit code 1');
});

it.each([
  ['waits for that connection', undefined, FORCED_EXIT],
  ['does not wait', 'no-crash', 'setTimeout(() => process.exit(1), 10)'],
  ['has closed that connection', 'no-crash', `socket.destroy(); ${FORCED_EXIT}`],
])(
  'judges a failed shutdown after a client has lost its power, if it %s',
  async (_name, property, handler) => {
    const app = programWith(`import net from 'node:net';
    let socket;
    process.on('SIGTERM', () => { ${handler} });
    net.createServer((accepted) => (socket = accepted.resume())).listen(80);`);
    const peer = programWith(`import net from 'node:net';
    setInterval(() => {}, 60_000);
    if (new Date().getSeconds() === 0) setTimeout(() => net.connect(80, 'app').write('?'), 1000);`);
    const run = await observedRun(defineSystem({ nodes: { app, peer }, duration: 40 * SECOND }), {
      faults: [{ at: 5 * SECOND, fault: { kind: 'crash', node: 'peer', for: SECOND } }, STOP],
    });
    expect(run.violation?.property).toBe(property);
  },
);

it.each<[string, Fault]>([
  ['a pause of its server', pauseOf('peer')],
  ['a partition from its server', partitionOf('app')],
])('does not excuse a slow shutdown that awaits no response during %s', async (_name, fault) => {
  const peer = programWith(
    "import net from 'node:net'; net.createServer((socket) => socket.on('data', () => socket.write('!'))).listen(80);",
  );
  const app = programWith(`import net from 'node:net';
    process.on('SIGTERM', () => { ${FORCED_EXIT} });
    setTimeout(() => net.connect(80, 'peer').resume().write('?'), 1000);`);
  const run = await observedRun(defineSystem({ nodes: { app, peer }, duration: 40 * SECOND }), {
    faults: [{ at: 5 * SECOND, fault }, STOP],
  });
  expect(run.violation?.property).toBe('no-crash');
});

it.each<[string, string | undefined, string, Fault]>([
  ['is paused while connected', undefined, '', pauseOf('client')],
  ['is paused after it has left', 'no-crash', '.end()', pauseOf('client')],
  ['is down after it has left', 'no-crash', '.end()', { kind: 'crash', node: 'client', for: 15 * SECOND }],
])('judges a failed shutdown of a server whose client %s', async (_name, property, ending, fault) => {
  const app = programWith(`import net from 'node:net';
    process.on('SIGTERM', () => { ${FORCED_EXIT} });
    net.createServer((socket) => socket.resume()).listen(80);`);
  const client = programWith(`import net from 'node:net';
    setInterval(() => {}, 60_000);
    setTimeout(() => net.connect(80, 'app').on('error', () => {})${ending}, 1000);`);
  const run = await observedRun(defineSystem({ nodes: { app, client }, duration: 40 * SECOND }), {
    faults: [{ at: 5 * SECOND, fault }, STOP],
  });
  expect(run.violation?.property).toBe(property);
});

const ECHO =
  "import net from 'node:net'; net.createServer((s) => s.on('error', () => {}).on('data', () => s.write('!'))).listen(80);";

it.each<[string, string, Fault]>([
  [
    'exits at once while its syncs would fail',
    'process.exit(1)',
    { kind: 'syncError', node: 'app', for: 15 * SECOND },
  ],
  [
    'exits at once while an idle server has no power',
    'process.exit(1)',
    { kind: 'crash', node: 'idle', for: 15 * SECOND },
  ],
  ['calls another server than the paused one', `used.write('?'); ${FORCED_EXIT}`, pauseOf('idle')],
  [
    'only closes its connection to a paused server',
    'idle.destroy(); setTimeout(() => process.exit(1), 10)',
    pauseOf('idle'),
  ],
  ['outlasts its own short pause', FORCED_EXIT, { kind: 'pause', node: 'app', for: 10.01 * SECOND }],
])('does not excuse a shutdown that %s', async (_name, handler, fault) => {
  const app = programWith(`import net from 'node:net';
    let used, idle;
    process.on('SIGTERM', () => { ${handler} });
    setTimeout(() => ([used, idle] = ['used', 'idle'].map((host) => net.connect(80, host).on('error', () => {}).resume())), 1000);`);
  const nodes = { app, used: programWith(ECHO), idle: programWith(ECHO) };
  const run = await observedRun(defineSystem({ nodes, duration: 40 * SECOND }), {
    faults: [{ at: 5 * SECOND, fault }, STOP],
  });
  expect(run.violation?.property).toBe('no-crash');
});

it.each([2, 8])('a full disk does not excuse an exit with another error %i s later', async (seconds) => {
  const action = `try { fs.writeFileSync('data', 'x'.repeat(100_000)); } catch {} setTimeout(() => { ${GIVING_UP} }, ${seconds * 1000});`;
  expect((await workerThat(action, {}, FULL_DISK)).violation?.property).toBe('no-crash');
});

it.each([
  ['without an error', '', 'no-crash'],
  ['after an error', "console.error('the connection is closed');", undefined],
])(
  'judges a shutdown that fails at once %s, long after it has given up on a paused server',
  async (_name, log, property) => {
    const app = programWith(`import net from 'node:net';
    process.on('SIGTERM', () => { ${log} process.exit(1); });
    setInterval(() => {}, 60_000);
    setTimeout(() => { const socket = net.connect(80, 'peer'); setTimeout(() => socket.destroy(), 500); }, 6000);`);
    const run = await observedRun(
      defineSystem({ nodes: { app, peer: programWith(ECHO) }, duration: 40 * SECOND }),
      {
        faults: [{ at: 5 * SECOND, fault: pauseOf('peer') }, STOP],
      },
    );
    expect(run.violation?.property).toBe(property);
  },
);

const LOGGED_BUG =
  "try { null.close(); } catch (error) { console.error(error); console.error('exiting'); process.exit(1); }";

it.each([
  ['on a full disk', () => workerThat(saving(LOGGED_BUG), {}, FULL_DISK)],
  [
    'in a disturbed shutdown',
    () => stoppedWith(`setTimeout(() => { ${LOGGED_BUG} }, 2000)`, pauseOf('peer')),
  ],
])('a later log line does not hide a programming error %s', async (_name, run) => {
  expect((await run()).violation?.message).toContain("Cannot read properties of null (reading 'close')");
});

it('a programming error that is declared does not take away the excuse of a full disk', async () => {
  const run = await workerThat(saving(LOGGED_BUG), { tolerate: ["reading 'close'"] }, FULL_DISK);
  expect(run.violation).toBeNull();
});

it.each([
  ['sync with the peer failed', 'no-crash'],
  ['no response\\n  path: /app/disk/peer.js', 'no-crash'],
  ['fsync failed', undefined],
  ['cannot save to the disk', undefined],
  ['cannot save\\n  [cause]: ENOSPC', undefined],
])('judges an exit 8 s after a full disk, with the error "%s"', async (error, property) => {
  const action = `try { fs.writeFileSync('data', 'x'.repeat(100_000)); } catch {}
    setTimeout(() => { console.error('${error}'); process.exit(1); }, 8000);`;
  expect((await workerThat(action, {}, FULL_DISK)).violation?.property).toBe(property);
});

/** Runs `app`, which has an idle connection to `peer`. That has one to `back`, and executes `onCall` for each request. */
function stoppedBefore(handler: string, fault: Fault, onCall = "socket.write('!')") {
  const app = programWith(`import net from 'node:net';
    let peer;
    process.on('SIGTERM', () => { ${handler} });
    setInterval(() => {}, 60_000);
    setTimeout(() => (peer = net.connect(80, 'peer').on('error', () => {}).resume()), 1000);`);
  const peer = programWith(`import net from 'node:net';
    let back;
    net.createServer((socket) => socket.on('error', () => {}).on('data', () => { ${onCall} })).listen(80);
    setTimeout(() => (back = net.connect(80, 'back').on('error', () => {})), 1000);`);
  return observedRun(defineSystem({ nodes: { app, peer, back: programWith(ECHO) }, duration: 40 * SECOND }), {
    faults: [{ at: 5 * SECOND, fault }, STOP],
  });
}

it.each([
  ['has not used since', 'no-crash', "socket.write('!')"],
  ['has given up on', undefined, "back.write('?'); setTimeout(() => socket.write('failed'), 100)"],
])('judges a shutdown whose server responds, but %s a paused one', async (_name, property, onCall) => {
  const handler = "peer.once('data', () => process.exit(1)).write('?')";
  expect((await stoppedBefore(handler, pauseOf('back'), onCall)).violation?.property).toBe(property);
});

it.each([
  ['does not use', 'no-crash', ''],
  ['has sent a request on', undefined, "peer.write('?')"],
  ['has begun to close', undefined, 'peer.end()'],
])('judges a quick shutdown that %s a silent connection', async (_name, property, use) => {
  const handler = `${use}; setTimeout(() => process.exit(1), 200)`;
  expect((await stoppedBefore(handler, BLACKHOLE)).violation?.property).toBe(property);
});

const logging = (expression: string): string =>
  `try { ${expression}; } catch (error) { console.error(error); }`;
const FAILED_WRITE = logging("fs.writeFileSync('data', 'x'.repeat(100_000))");
const EXITING = "console.error('exiting'); process.exit(1);";
const later = (action: string): string => `setTimeout(() => { ${action} }, 2000);`;

it.each([
  [
    'has handled a bad URL earlier',
    undefined,
    logging("new URL('')") + later(`${FAILED_WRITE} process.exit(1);`),
  ],
  ['drains before its last line', undefined, FAILED_WRITE + later(EXITING)],
  ['drains after a programming error', 'no-crash', FAILED_WRITE + logging('null.first') + later(EXITING)],
  [
    'has an undeclared error before a declared one',
    'no-crash',
    FAILED_WRITE + logging('null.first') + logging('null.declared') + EXITING,
  ],
])('judges the exit on a full disk of a program that %s', async (_name, property, action) => {
  const run = await workerThat(action, { tolerate: ["reading 'declared'"] }, FULL_DISK);
  expect(run.violation?.property).toBe(property);
});

it('a program that may restart can exit a while after a programming error that it has handled', async () => {
  const run = await workerThat(logging("new URL('')") + later(GIVING_UP), { restart: '1s' });
  expect(run.violation).toBeNull();
});

it('does not excuse a slow shutdown by a silent connection to a server that it does not use', async () => {
  expect((await stoppedBefore(FORCED_EXIT, BLACKHOLE)).violation?.property).toBe('no-crash');
});

it("excuses a server's slow shutdown by the silent connection of a client", async () => {
  const app = programWith(`import net from 'node:net';
    process.on('SIGTERM', () => { ${FORCED_EXIT} });
    net.createServer((socket) => socket.resume()).listen(80);`);
  const client = programWith(`import net from 'node:net';
    setTimeout(() => net.connect(80, 'app').on('error', () => {}), 1000);`);
  const run = await observedRun(defineSystem({ nodes: { app, client }, duration: 40 * SECOND }), {
    faults: [{ at: 5 * SECOND, fault: { kind: 'blackhole', node: 'client' } }, STOP],
  });
  expect(run.violation).toBeNull();
});

it('a program that may restart fails if it drains and exits after reading a property of null', async () => {
  const run = await workerThat(logging('null.first') + later(EXITING), { restart: '1s' });
  expect(run.violation?.message).toContain("reading 'first'");
});

it('a full disk excuses the exit of a program that has handled a read of null earlier', async () => {
  const run = await workerThat(
    logging('null.first') + later(`${FAILED_WRITE} process.exit(1);`),
    {},
    FULL_DISK,
  );
  expect(run.violation).toBeNull();
});
