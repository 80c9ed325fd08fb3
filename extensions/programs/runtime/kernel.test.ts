import { expect, it } from 'vitest';
import { simulate } from '../script/simulate.ts';
import { program } from './program.ts';
import { Kernel } from './kernel.ts';
import type { ProgramInput } from './kernel.ts';

it('charges little virtual time for clock reads, and still ends a busy wait', () =>
  simulate(1, async (world) => {
    await world.start('app', program('../testing/clock-reader.ts'));
    expect(await world.call('app', 'loop', 4000)).toBe(0);
    expect(await world.call('app', 'loop', 33_000)).toBeLessThan(30);
    expect(await world.call('app', 'busyWait', 200)).toBe(0);
  }));

/** A kernel that starts at 100 µs. Each step returns its effects on the world. */
function mockedKernel() {
  const effects: string[] = [];
  const out = {
    nodes: ['app'],
    event: 0,
    send: () => effects.push('send'),
    respond: () => effects.push('respond'),
    note: ({ kind }: { kind: string }) => effects.push(kind),
    tell: (cause: () => { since: number }) => effects.push(`since ${cause().since}`),
    setTimer: (_timer: number, delay: number) => effects.push(`wake in ${delay}`),
    clearTimer: () => effects.push('no wake'),
  };
  const kernel = new Kernel({ ports: new Map() } as never, 0, 1, 100, out as never);
  const children = { nextWake: null as number | null };
  kernel.childProcesses = children as never;
  const step = (now: number, name: string, code?: () => unknown): string => {
    out.event = now;
    kernel.begin(now, out as never);
    const input = { kind: /wake|SIG/.test(name) ? 'timer' : 'request', name };
    const admitted = kernel.admit(input as ProgramInput) as typeof input | null;
    if (admitted?.name === 'wake') kernel.wake();
    else if (admitted !== null) effects.push(admitted.name);
    code?.();
    kernel.settle();
    return effects.splice(0).join(', ');
  };
  return {
    kernel,
    children,
    step,
    timer: (delay: number) => kernel.after(delay, () => effects.push('timer')),
  };
}

it('holds outputs while the program is busy, and then handles faults first and the rest in order of arrival', () => {
  const { kernel, step, timer } = mockedKernel();
  const work = (): void => {
    timer(15);
    kernel.spend(49.5);
    kernel.send(1, {} as never);
    kernel.respond(1, null);
  };
  expect(step(100, 'a', work)).toBe('a, wake in 50');
  expect({ firstInput: step(110, 'b'), secondInput: step(120, 'c'), signal: step(149, 'SIGTERM') }).toEqual({
    firstInput: '',
    secondInput: '',
    signal: '',
  });
  expect(Array.from({ length: 5 }, () => step(150, 'wake'))).toEqual([
    'since 100, send, respond, wake in 0',
    'since 149, SIGTERM, wake in 0',
    'since 110, b, wake in 0',
    'since 100, timer, wake in 0',
    'since 120, c',
  ]);
  expect(kernel.busy).toBe(50);
});

it.each([
  [false, 'a, operation-ok, log, wake in 10', 'send, b'],
  [true, 'a, log, wake in 10', 'operation-ok, send, b'],
])(
  'holds the end of an operation only if files are shared (%s), and releases it before the next input',
  (sharesFiles, first, second) => {
    const { kernel, step, timer } = mockedKernel();
    if (sharesFiles) kernel.sharesFiles = true;
    const work = (): void => {
      timer(5);
      kernel.spend(10);
      for (const kind of ['operation-ok', 'log']) kernel.note({ kind });
      kernel.send(1, {} as never);
      kernel.isCrashing = true;
      kernel.respond(1, null);
    };
    expect({ whileWorking: step(100, 'a', work), atNextInput: step(110, 'b') }).toEqual({
      whileWorking: first,
      atNextInput: second,
    });
  },
);

it('checks the condition of a blocked program every 100 ms, and lets only SIGKILL interrupt it', () => {
  const { kernel, step } = mockedKernel();
  let isReachable = false;
  kernel.waitUntil(() => isReachable);
  expect({ signal: step(100, 'SIGTERM'), input: step(200, 'a'), check: step(100_100, 'wake') }).toEqual({
    signal: 'wake in 100000',
    input: '',
    check: 'wake in 100000',
  });
  isReachable = true;
  expect(step(200_100, 'wake')).toBe('since 100, SIGTERM, wake in 0');
  kernel.waitUntil(() => false);
  expect(step(200_100, 'SIGKILL')).toBe('SIGKILL');
});

it('sets one timer of the world for the earliest work of the program and its children', () => {
  const { children, step, timer } = mockedKernel();
  const own = timer(50);
  const wakes = [null, 170, 120, 90].map((due) => step(100, 'wake', () => (children.nextWake = due)));
  expect(wakes).toEqual(['wake in 50', 'wake in 50', 'wake in 20', 'wake in 0']);
  expect(step(100, 'a', () => (own.callback = null))).toBe('a');
  expect(step(100, 'b', () => (children.nextWake = null))).toBe('b, no wake');
});

it('gives each step 5,000 free clock reads', () => {
  const { kernel } = mockedKernel();
  expect(Array.from({ length: 5002 }, () => kernel.read()).slice(-3)).toEqual([100, 101, 102]);
});
