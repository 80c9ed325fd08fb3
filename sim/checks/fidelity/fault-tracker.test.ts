import { describe, expect, it } from 'vitest';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { FaultTracker } from './fault-tracker.ts';
import { HEALTHY } from './testing/link-with.ts';

const faultTracker = (): FaultTracker =>
  new FaultTracker(
    (node) => ['a', 'b', 'c'][node] ?? '',
    () => true,
  );

describe('the fault tracker', () => {
  it('expects a flapping link to be cut and restored alternately, starting with a cut', () => {
    const faults = faultTracker();
    faults.inject({ kind: 'flap', target: 'a', down: 6, up: 4 }, 100);
    const cut = [100, 105, 106, 109, 110, 116].map((now) => faults.expectedCondition(0, 1, now).cut);
    expect(cut).toEqual([true, true, false, false, true, false]);
    expect(faults.expectedCondition(1, 2, 100).cut).toBe(false);
  });

  it('expects no state change at the very end of a flap, whichever of several faults ends first', () => {
    const faults = faultTracker();
    const first = { kind: 'flap', target: 'a', down: 6, up: 4, for: 20 } as const;
    const second = { kind: 'flap', target: 'b', down: 6, up: 4, for: 20 } as const;
    faults.inject(first, 100);
    faults.inject(second, 100);
    faults.end(first);
    expect(faults.expectedCondition(1, 2, 119).cut).toBe(false);
    expect(faults.expectedCondition(1, 2, 120).cut).toBe(false);
    const inTheMiddle = { kind: 'flap', target: 'c', down: 6, up: 4, for: 3 } as const;
    faults.inject(inTheMiddle, 200);
    expect(faults.expectedCondition(2, 0, 203).cut).toBe(true);
  });
});

it.each<[Fault[], string]>([
  [[{ kind: 'isolate', node: 'a' }], 'ab ba'],
  [[{ kind: 'isolate', node: 'a', clients: true }], 'ab ac ba ca'],
  [[{ kind: 'partition', groups: [['a'], ['b']] }], 'ab ba'],
  [[{ kind: 'partition', groups: [['a'], ['b', 'c']], oneWay: true }], 'ba ca'],
  [[{ kind: 'cut', link: { from: 'a', to: 'b' } }], 'ab'],
  [[{ kind: 'clog', link: { from: 'a', to: 'b' }, for: 9 }], 'ab'],
  [
    [
      { kind: 'lossy', target: 'a', loss: 1 },
      { kind: 'heal', target: 'b' },
    ],
    'ac ca',
  ],
  [
    [
      { kind: 'heal', target: 'b' },
      { kind: 'duplicate', target: 'a', rate: 1 },
    ],
    'ab ac ba ca',
  ],
  [
    [
      { kind: 'slow', target: 'a', latency: [1, 2] },
      { kind: 'heal', target: 'all' },
    ],
    '',
  ],
])('expects %j to affect the links "%s" if c is a client', (faults, expected) => {
  const tracker = new FaultTracker(
    (node) => 'abc'.charAt(node),
    (node) => node < 2,
  );
  const passing: Fault = { kind: 'diskFull', node: 'a' };
  for (const fault of [...faults, passing]) tracker.inject(fault, 0);
  tracker.end(passing);
  const affected = ['ab', 'ac', 'ba', 'bc', 'ca', 'cb'].filter(([from = '', to = '']) =>
    Object.values(tracker.expectedCondition('abc'.indexOf(from), 'abc'.indexOf(to), 1)).some(Boolean),
  );
  expect(affected.join(' ')).toBe(expected);
});

it('combines the highest latencies, and finds a fault that has outlived its duration', () => {
  const tracker = faultTracker();
  const brief: Fault = { kind: 'slow', target: 'a', latency: [5, 6], for: 10 };
  tracker.inject({ kind: 'slow', target: 'a', latency: [1, 9] }, 0);
  tracker.inject(brief, 100);
  expect(tracker.expectedCondition(0, 1, 100)).toEqual({ ...HEALTHY, latency: [5, 9] });
  expect(tracker.findOverdue(110)).toBeNull();
  expect(tracker.findOverdue(111)).toEqual(brief);
  expect(tracker.isFlapping).toBe(false);
});
