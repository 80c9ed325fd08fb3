import { expect, it, vi } from 'vitest';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { ChildProcesses } from './child-processes.ts';

function programWith(ownWake: number | null, exitCode: number | null = null): RunningProgram {
  const program: unknown = { kernel: { ownWake }, termination: { exitCode }, settle: () => undefined };
  return program as RunningProgram;
}

it.each([
  [[5, 7, 3], 2, 3],
  [[3, 3, null], 0, 3],
  [[null, 4, 4], 1, 4],
  [[1, null], 0, null],
])('gives a timer to the first of the programs that are due earliest: %j', (times, chosen, nextWake) => {
  const [children, programs] = [new ChildProcesses(), times.map((time) => programWith(time))];
  const [main, ...others] = programs as [RunningProgram, ...RunningProgram[]];
  children.all.push(...others.map((program) => ({ program, onMainExit: vi.fn() })));
  expect(children.programFor(main, { kind: 'timer', name: 'wake' })).toBe(programs[chosen]);
  expect(children.programFor(main, { kind: 'request' } as never)).toBe(main);
  expect(children.nextWake).toBe(nextWake);
});

it.each([false, true])(
  'forgets a child once it has exited and has no timer left (main has exited: %s)',
  (hasEnded) => {
    const [children, onMainExit] = [new ChildProcesses(), vi.fn()];
    const programs = [programWith(null, 0), programWith(null), programWith(5, 0)];
    children.all.push(...programs.map((program) => ({ program, onMainExit })));
    children.settle(hasEnded);
    expect(children.all.map(({ program }) => program)).toEqual(programs.slice(1));
    expect(onMainExit).toHaveBeenCalledTimes(hasEnded ? 3 : 0);
  },
);
