import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { MachineFile } from './machine-file.ts';

/** The fields of a process in `clock/server-processes.c`. Four words of header come before the 4096 processes. */
const FIELDS = ['real', 'alarm', 'wakes', 'called', 'signals', 'handled', 'event', 'logged'];
const SEEDS = 4 + 4096 * FIELDS.length;
const RUNNING = {
  realPid: 0,
  due: null,
  isIdle: false,
  waitsFor: null,
  wasWoken: false,
  isAwaited: false,
  pendingSignals: 0,
  hasLogged: false,
};

/** Creates a file in which the process 5 has these fields. */
function machineWith(fields: Record<string, number>) {
  const path = `${temporaryProject({})}/machine`;
  const machine = new MachineFile(path);
  onTestFinished(() => machine.close());
  const words = () => new BigInt64Array(Uint8Array.from(readFileSync(path)).buffer);
  const store = (at: number, values: readonly number[]) => {
    const all = words();
    all.set(values.map(BigInt), at);
    writeFileSync(path, all, { flag: 'r+' });
  };
  store(
    4 + 5 * FIELDS.length,
    FIELDS.map((name) => fields[name] ?? 0),
  );
  return { machine, words, store };
}

it.each([
  [
    { real: 77, alarm: 2 ** 40 + 1, logged: 1 },
    { realPid: 77, due: 2 ** 40 + 1, hasLogged: true },
  ],
  [
    { wakes: -1, signals: 2, handled: 2, event: 6 << 24 },
    { isIdle: true, waitsFor: 'client' },
  ],
  [
    { wakes: 8, alarm: 9, signals: 3, handled: 1, event: 9 << 24 },
    { due: 8, pendingSignals: 2, waitsFor: 'time' },
  ],
  [
    { called: 1, event: (3 << 24) + 5 },
    { wasWoken: true, waitsFor: 'others' },
  ],
  [
    { called: 3, event: 5 << 24 },
    { wasWoken: true, isAwaited: true, waitsFor: 'server' },
  ],
])('reads a process with the fields %j', (fields, expected) => {
  const { machine } = machineWith(fields);
  const state = { ...RUNNING, ...expected };
  expect(machine.process(5)).toEqual(state);
  expect(machine.processes([5, 3])).toEqual([state, RUNNING]);
  expect(machine.processes([])).toEqual([]);
});

it('writes the header and the seeds where the libraries read them', async () => {
  const { machine, words, store } = machineWith({});
  machine.last = 7;
  expect(await machine.withReservedPids(() => Promise.resolve(machine.last))).toBe(4000);
  machine.set(10, 20, true);
  expect([...words().subarray(0, 4)]).toEqual([10n, 20n, 1n, 7n]);
  machine.set(10, 20);
  machine.seed(3, Buffer.alloc(32, 0xff));
  expect(words()[2]).toBe(0n);
  expect([...words().subarray(SEEDS + 2, SEEDS + 5)]).toEqual([0n, -1n, 0n]);
  expect(machine.isLoaded).toBe(false);
  store(SEEDS + 4096, [1]);
  expect(machine.isLoaded).toBe(true);
});

it('counts signals, and clears flags', () => {
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  onTestFinished(() => kill.mockRestore());
  const { machine } = machineWith({ real: 77, alarm: 1, called: 1, logged: 1 });
  machine.signal(5, 'SIGINT', 'SIGCONT');
  // This process has exited.
  machine.signal(6, 'SIGCONT');
  for (const field of ['alarm', 'called', 'logged'] as const) machine.clear(5, field);
  expect(machine.process(5)).toEqual({ ...RUNNING, realPid: 77, pendingSignals: 1 });
  expect(kill.mock.calls).toEqual([
    [77, 'SIGINT'],
    [77, 'SIGCONT'],
  ]);
});
