import { expect, it } from 'vitest';
import { memoryAgent } from '../testing/memory-agent.ts';
import { delay, inVirtualTime } from '../testing/virtual-time.ts';
import { SilenceWatch } from './silence-watch.ts';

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
    const command = { wroteAt: 0, processes: [] };
    const watch = new SilenceWatch(command, 12_000);
    let state = 'working';
    while (state === 'working') {
      await delay(1000);
      if (elapsed() <= printsFor) command.wroteAt = performance.now();
      state = await watch.inspect([agent]);
    }
    expect(state).toEqual(expected);
    expect(elapsed()).toEqual(second);
    expect(agent.calls).toHaveLength(exits);
  }),
);
