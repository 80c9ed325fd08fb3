import { expect, it } from 'vitest';
import { memoryAgent } from '../testing/memory-agent.ts';
import { delay, inVirtualTime } from '../testing/virtual-time.ts';
import { DamagedProcesses } from './damaged-processes.ts';
import { SilenceWatch } from './silence-watch.ts';
import { TestOutput } from './test-output.ts';

const IDLE = { pid: 1, pending: 'nothing', tests: 'unknown' };

it.each([
  ['is idle', () => IDLE, 0, ['finished', 5, 0]],
  ['prints for three seconds', () => IDLE, 3, ['finished', 8, 0]],
  [
    'has a timer of five minutes',
    (horizonMs) => ({ ...IDLE, pending: horizonMs > 300_000 ? 'work' : 'nothing' }),
    0,
    ['timed out', 13, 0],
  ],
  ['does not respond', () => new Promise(() => undefined), 0, ['timed out', 13, 0]],
  ['outlives its tests', () => ({ ...IDLE, tests: 'over' }), 0, ['timed out', 13, 2]],
])(
  'ends a command that %s',
  inVirtualTime(async (_name, status, printsFor, [expected, second, exits]) => {
    const began = performance.now();
    const elapsed = (): number => (performance.now() - began) / 1000;
    const agent = memoryAgent({ agent: '1.0', worker: null }, { status });
    const command = { output: new TestOutput(), processes: [] };
    const watch = new SilenceWatch(command, new DamagedProcesses(command, new Set([agent])), 12_000);
    let state = 'working';
    while (state === 'working') {
      await delay(1000);
      if (elapsed() <= printsFor) command.output.add('.');
      state = await watch.inspect([agent]);
    }
    expect(state).toEqual(expected);
    expect(elapsed()).toEqual(second);
    expect(agent.calls).toHaveLength(exits);
  }),
);

const never = () => new Promise(() => undefined);
const HANGING = { status: () => ({ ...IDLE, tests: 'running' }) };
const WORKING = { status: () => ({ ...IDLE, pending: 'work' }) };
const BLOCKED = { status: never, ping: never };
const sameError = (second: number) => `attempt ${second} has failed\n`;
const nextTest = (second: number) => `passed: ${'x'.repeat(second)}\n`;

/** Watches one process until it is killed, or for two minutes. */
async function watchProcess(api: object, damagedBy: string | null, print: typeof nextTest | null) {
  const began = performance.now();
  const seconds = () => Math.floor((performance.now() - began) / 1000);
  const agent = Object.assign(memoryAgent({ agent: '1.0', worker: null }, api), { damagedBy });
  const result = {};
  const command = {
    output: new TestOutput(),
    processes: [],
    killProcess: () => (result.killedAt = seconds()),
  };
  const damaged = new DamagedProcesses(
    command,
    new Set([agent]),
    ({ symptom }) => (result.symptom = symptom),
  );
  const watch = new SilenceWatch(command, damaged, 600_000);
  while (result.symptom === undefined && seconds() < 120) {
    await delay(1000);
    if (print !== null) command.output.add(print(seconds()));
    damaged.endBlocked();
    await watch.inspect([agent]);
  }
  return result;
}

const STALLS: [string, object, typeof nextTest | null, object][] = [
  ['hangs in a test', HANGING, null, { symptom: 'idle', killedAt: 5 }],
  [
    'hangs outside of its tests',
    { status: () => ({ ...IDLE, tests: 'over' }) },
    null,
    { symptom: 'idle', killedAt: 5 },
  ],
  ['polls forever', WORKING, null, { symptom: 'silent', killedAt: 46 }],
  ['keeps printing one error', WORKING, sameError, { symptom: 'silent', killedAt: 47 }],
  ['spins', BLOCKED, null, { symptom: 'blocked', killedAt: 46 }],
  ['spins while other tests pass', BLOCKED, nextTest, { symptom: 'blocked', killedAt: 47 }],
];

it.each(STALLS)(
  'ends a damaged process that %s',
  inVirtualTime(async (_name, api, print, expected) => {
    expect(await watchProcess(api, 'POST /orders', print)).toEqual(expected);
  }),
);

it.each(STALLS)(
  'waits for an undamaged process that %s',
  inVirtualTime(async (_name, api, print) => {
    expect(await watchProcess(api, null, print)).toEqual({});
  }),
);

it(
  'waits for a damaged process whose tests make progress',
  inVirtualTime(async () => {
    expect(await watchProcess(WORKING, 'POST /orders', nextTest)).toEqual({});
  }),
);
