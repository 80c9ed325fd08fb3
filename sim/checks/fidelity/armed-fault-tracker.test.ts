import { describe, expect, it } from 'vitest';
import type { ArmableFault } from '../../primitives/plan/fault-plan.ts';
import { ArmedFaultTracker } from './armed-fault-tracker.ts';

describe.each([
  ['crash', 'crash'],
  ['isolate', 'isolation'],
] as const)('an armed %s', (kind, noun) => {
  it.each([
    ['save', 2],
    ['saved', 3],
    ['send', 3],
  ] as const)('at the third %s is due after %i of them', (on, due) => {
    for (const times of [due - 1, due, due + 1]) {
      const tracker = new ArmedFaultTracker();
      const fault: ArmableFault = { kind, node: 'a', when: { on, n: 3 } };
      tracker.arm({ ...fault, when: { on, n: 9 } });
      tracker.arm(fault);
      tracker.onTrigger(on === 'send' ? 'save' : 'send');
      for (let n = 1; n <= times; n += 1)
        expect(tracker.onTrigger(on)?.message).toBe(
          n > due ? `An armed ${noun} was not injected.` : undefined,
        );
      if (kind === 'crash') tracker.onStop();
      expect(tracker.onInjected(fault)?.seen).toBe(times === due ? undefined : `${on} ${3 + times - due}`);
      expect(tracker.onTrigger(on)).toBeNull();
      // The other fault outlives an isolation, but not a crash.
      expect(Array.from({ length: 9 }, () => tracker.onTrigger(on)).at(-1) === null).toBe(kind === 'crash');
    }
  });
});

it('ignores the triggers that it cannot count', () => {
  const tracker = new ArmedFaultTracker();
  tracker.arm({ kind: 'crash', node: 'a' });
  tracker.arm({ kind: 'crash', node: 'a', when: { on: 'send', n: 1, message: 'ping' } });
  tracker.arm({ kind: 'crash', node: 'a', when: { on: 'save', n: 1, of: 'change' } });
  for (const on of ['send', 'send', 'save'] as const) expect(tracker.onTrigger(on)).toBeNull();
});
