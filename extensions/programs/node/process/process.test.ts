import { expect, it } from 'vitest';
import { createBuiltinRequire } from '../modules.ts';
import { sync } from '../fs/sync.ts';
import { inProgram, logsOfCode } from '../testing/in-program.ts';
import { setTimeout } from '../timers/timers.ts';
import { os } from './os.ts';
import { processCalls } from './process-calls.ts';
import { processReport } from './process-report.ts';
import { USER_ID, processUsers } from './process-users.ts';

const builtin = createBuiltinRequire as () => typeof process.getBuiltinModule;

it('derives every clock from the virtual time', () =>
  inProgram(({ kernel }) => {
    const own = builtin()('process');
    const profiler = new (builtin()('v8').GCProfiler)();
    kernel.spend(10_250_000 - kernel.now);
    const age = 10_250 - kernel.startedAt / 1000;
    expect(own.hrtime()).toEqual([10, 25e7]);
    expect(own.hrtime([3, 5e8])).toEqual([6, 75e7]);
    expect(own.hrtime.bigint()).toBe(10_250_000_000n);
    expect(os.uptime()).toBe(10);
    expect(own.uptime()).toBeCloseTo(age / 1000, 6);
    const timer = setTimeout(() => undefined, 500);
    profiler.start();
    kernel.spend(100_000);
    expect(Math.abs(timer._idleStart - age)).toBeLessThan(5);
    expect({ first: profiler.stop(), again: profiler.stop() }).toMatchObject({
      first: { startTime: 10_250, endTime: 10_350 },
      again: undefined,
    });
  }));

it('prints console timers in milliseconds below one second', async () => {
  const logs = await logsOfCode(`
    const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    block(1000 - (process.hrtime()[1] / 1e6));
    console.time(); block(999); console.timeLog(undefined, 'more'); block(1); console.timeEnd();`);
  expect(logs).toEqual(['default: 999ms more', 'default: 1.000s']);
});

it('describes a machine with consistent memory sizes and network interfaces', () =>
  inProgram(() => {
    const v8 = builtin()('v8');
    const [heap, spaces] = [v8.getHeapStatistics(), v8.getHeapSpaceStatistics()];
    const numbers = [heap, ...spaces].flatMap((each): unknown[] => Object.values(each));
    expect(numbers.filter((each) => typeof each === 'number' && !Number.isInteger(each))).toEqual([]);
    expect(os.totalmem()).toBe(processCalls.constrainedMemory());
    expect(os.networkInterfaces()).toMatchObject({
      lo: [{ internal: true, netmask: '255.0.0.0', cidr: '127.0.0.1/8' }],
      eth0: [{ internal: false, netmask: '255.255.255.0' }],
    });
    expect({
      initial: os.getPriority(),
      setOwn: os.setPriority(3),
      afterSetOwn: os.getPriority(),
      setByPid: os.setPriority(0, 4),
      afterSetByPid: os.getPriority(),
    }).toEqual({ initial: 0, setOwn: undefined, afterSetOwn: 3, setByPid: undefined, afterSetByPid: 4 });
  }));

it('lets an unprivileged user keep its identity, but not change it', () => {
  for (const id of [USER_ID, 'node']) expect(() => processUsers.setuid(id)).not.toThrow();
  for (const id of [0, 'nobody', 2 ** 32 - 1])
    expect(() => processUsers.setgid(id)).toThrow(
      expect.objectContaining({ errno: -1, code: 'EPERM', syscall: 'setgid' }),
    );
  expect(() => processUsers.setgroups([USER_ID])).toThrow('EPERM');
  expect(() => processUsers.initgroups('node', 'node')).toThrow('EPERM');
});

it('names a report by its argument, its setting, or the time and a sequence number', () =>
  inProgram(({ kernel, process: { pid } }) => {
    kernel.spend(10_250_000 - kernel.now);
    const report = processReport() as NodeJS.ProcessReport;
    const error = Object.assign(new Error(), { stack: 'Error: own\n    at here' });
    const name = report.writeReport(error);
    expect(name).toBe(`report.20260101.120010.${pid}.0.001.json`);
    expect(JSON.parse(String(sync.readFileSync(name)))).toMatchObject({
      header: {
        dumpEventTime: '2026-01-01T12:00:10Z',
        dumpEventTimeStamp: String(Date.parse('2026-01-01T12:00:10.250Z')),
      },
      javascriptStack: { message: 'Error: own', stack: ['at here'] },
    });
    report.filename = 'setting';
    expect([undefined, 'argument', 'missing/folder'].map((file) => report.writeReport(file))).toEqual([
      'setting',
      'argument',
      '',
    ]);
  }));

it('keeps variables that are already set when it loads an environment file', () =>
  inProgram(({ process: { env } }) => {
    Object.assign(env, { A: 'set' });
    sync.writeFileSync('.env', 'A=file\nB=file');
    processCalls.loadEnvFile();
    expect({ ...env }).toMatchObject({ A: 'set', B: 'file' });
  }));

it.each([
  ['', []],
  ["process.on('SIGINT', () => console.log('handled')); setTimeout(() => {}, 9);", ['continues', 'handled']],
])('stops at once at its own signal, unless it has a handler: %s', async (code, lines) => {
  expect(await logsOfCode(`${code} process.kill(process.pid, 'SIGINT'); console.log('continues')`)).toEqual(
    lines,
  );
});

it('lists the resources that keep the program alive, with immediates last', async () => {
  const logs = await logsOfCode(`
    const net = require('net');
    const print = () => console.log(process.getActiveResourcesInfo().join(), process._getActiveHandles().length);
    setImmediate(() => {}); require('fs').stat('/', () => {}); setTimeout(() => {}, 1);
    print();
    net.createServer((socket) => setTimeout(() => { print(); socket.unref(); print(); }, 50)).listen(80, () => net.connect(80));`);
  expect(logs).toEqual([
    'FSReqCallback,Timeout,Immediate 0',
    'TCPServerWrap,TCPSocketWrap,TCPSocketWrap,Timeout 3',
    'TCPServerWrap,TCPSocketWrap,Timeout 2',
  ]);
});
