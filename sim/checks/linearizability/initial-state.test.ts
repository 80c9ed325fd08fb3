import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkLinearizability } from './check-linearizability.ts';
import type { HistoryEvent } from './spec/history.ts';
import { LinearizabilityWatch } from './linearizability-watch.ts';
import { compareAndSetRegister } from './models/compare-and-set-register.ts';
import type { CompareAndSetInput } from './models/compare-and-set-register.ts';
import type { RegisterInput } from './models/register.ts';
import { register } from './models/register.ts';
import type { Scalar } from './models/scalar.ts';
import { bruteForce } from './testing/brute-force.ts';

const VALUES = [null, 0, 1, 2];
const value = fc.constantFrom(0, 1, 2);
const operation = fc.oneof(
  fc.record({ input: fc.constant({ kind: 'read' as const }), output: fc.constantFrom(...VALUES) }),
  fc.record({ input: fc.record({ kind: fc.constant('write' as const), value }), output: fc.constant(null) }),
  fc.record({
    input: fc.record({ kind: fc.constant('compare-and-set' as const), from: value, to: value }),
    output: fc.boolean(),
  }),
);
type Event = HistoryEvent<CompareAndSetInput, Scalar>;

/** Each process invokes one operation. `overlap` specifies whether it overlaps the next one. */
const history = fc
  .array(fc.record({ operation, overlap: fc.boolean() }), { minLength: 1, maxLength: 5 })
  .map((operations) => {
    const events: Event[] = [];
    let late: Event[] = [];
    for (const [process, { operation: asked, overlap }] of operations.entries()) {
      events.push({ kind: 'invoke', process, input: asked.input });
      late.push({ kind: 'ok', process, output: asked.output });
      if (overlap) continue;
      events.push(...late);
      late = [];
    }
    return [...events, ...late];
  });

describe('the initial state of objects', () => {
  it('can be specified, and another one is suggested if it would make the history linearizable', async () => {
    await fc.assert(
      fc.property(history, fc.constantFrom(...VALUES), (events, initial) => {
        const { verdict, otherInitial } = checkLinearizability(compareAndSetRegister, events, { initial });
        const fitting = VALUES.filter((each) => bruteForce(compareAndSetRegister, events, each));
        expect(verdict).toBe(fitting.includes(initial) ? 'linearizable' : 'not-linearizable');
        if (otherInitial !== undefined) expect(fitting).toContain(otherInitial);
        // A compare-and-set that did not match reveals only which value was absent.
        const tells = events.every((event) => event.kind !== 'ok' || event.output !== false);
        if (verdict === 'not-linearizable' && tells)
          expect(otherInitial === undefined).toBe(fitting.length === 0);
      }),
      { numRuns: 2_000, seed: 1 },
    );
  });

  it('is not suggested unless it fits all objects', () => {
    const read = (key: string, output: Scalar): HistoryEvent<RegisterInput, Scalar>[] => [
      { kind: 'invoke', process: key, input: { kind: 'read', key } },
      { kind: 'ok', process: key, output },
    ];
    const { otherInitial } = checkLinearizability(register, [...read('a', 0), ...read('b', 0)]);
    expect(otherInitial).toBe(0);
    const other = checkLinearizability(register, [...read('a', 0), ...read('b', 1)]);
    expect(other).not.toHaveProperty('otherInitial');
    expect(other.windowInitial).toBe(0);
  });

  it('can be specified for an incremental checker, and for a model that is a class instance', () => {
    class Once {
      readonly name = 'once';
      readonly initial: number = 0;
      step(state: number, _input: null, output: number | undefined): number | undefined {
        return output === undefined || output === state ? state + 1 : undefined;
      }
    }
    const watch = new LinearizabilityWatch(new Once(), { initial: 5 });
    expect(watch.ok(watch.invoke(0, null), 5)).toBe('linearizable');
    expect(watch.ok(watch.invoke(0, null), 5)).toBe('not-linearizable');
  });
});
