import { describe, expect, it } from 'vitest';
import { FaultTracker } from './fault-tracker.ts';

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
