import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script } from '../../testing/scripted-process.ts';
import { eventsOfKind, runScripted, startScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRunResult, ScriptedRun } from '../../testing/scripted-run.ts';

/** A node that sets its single timer to the delay in each request, or clears it if that is negative. */
const obedient: Script = {
  timers: ['alarm'],
  input(input, out) {
    if (input.kind !== 'request') return;
    if (input.body.n < 0) out.clearTimer(0);
    else out.setTimer(0, input.body.n, input.body.n);
  },
};

interface Order {
  readonly at: number;
  /** The timer's delay. A negative value clears it. */
  readonly arm: number;
}

function obeyed(orders: readonly Order[], rest: ScriptedRun = {}): ScriptedRunResult {
  return runScripted({
    members: ['a'],
    script: obedient,
    requests: orders.map(({ at, arm }) => ({ at, node: 'a', body: payloadOf('word', arm) })),
    chaos: 10_000,
    ...rest,
  });
}

/** The reference model: the timer fires at its latest deadline, unless another command comes first. */
function firings(orders: readonly Order[]): number[] {
  return orders.flatMap(({ at, arm }, place) => {
    const next = orders[place + 1]?.at ?? Infinity;
    // A command at exactly the deadline was queued before the timer was set, so it comes first.
    return arm >= 0 && at + arm < next ? [at + arm] : [];
  });
}

describe('a timer', () => {
  it('fires once, at its last deadline, however often it is restarted or cleared', async () => {
    const orders = fc
      .array(
        fc.record({ at: fc.integer({ min: 1, max: 3_000 }), arm: fc.integer({ min: -200, max: 2_000 }) }),
        {
          maxLength: 30,
        },
      )
      .map((list) => [...list].sort((a, b) => a.at - b.at));
    await fc.assert(
      fc.property(orders, (list) => {
        expect(eventsOfKind(obeyed(list), 'timer').map(([at]) => at)).toEqual(firings(list));
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  it('draws its delay from the range, both ends included', () => {
    const delays = new Set<number>();
    for (let seed = 0; seed < 60; seed += 1) {
      const run = runScripted({
        seed,
        members: ['a'],
        script: { timers: ['alarm'], start: (_self, out) => void out.setTimer(0, 10, 13) },
        chaos: 100,
      });
      for (const [at] of eventsOfKind(run, 'timer')) delays.add(at);
    }
    expect([...delays].sort()).toEqual([10, 11, 12, 13]);
  });

  it("follows its node's clock, so a change of drift moves a pending deadline", () => {
    const faster = obeyed([{ at: 1, arm: SECOND }], {
      chaos: 2 * SECOND,
      faults: [[500_001, { kind: 'drift', node: 'a', ppm: 100_000 }]],
    });
    // Half a second is left on the node's clock, which takes 454,546 µs.
    expect(eventsOfKind(faster, 'timer')).toEqual([[954_547, 'a']]);
    const slower = obeyed([{ at: 1, arm: SECOND }], {
      chaos: 2 * SECOND,
      faults: [[500_001, { kind: 'drift', node: 'a', ppm: -100_000 }]],
    });
    expect(eventsOfKind(slower, 'timer')).toEqual([[500_001 + 555_556, 'a']]);
  });

  it('with a delay of zero is due immediately on any clock, and never in the past', async () => {
    const errors = fc.integer({ min: -100_000, max: 100_000 });
    await fc.assert(
      fc.property(errors, fc.array(fc.integer({ min: 3, max: 9_000 }), { maxLength: 20 }), (ppm, times) => {
        const at = [...new Set(times)].sort((a, b) => a - b);
        const run = obeyed(
          at.map((time) => ({ at: time, arm: 0 })),
          { faults: [[1, { kind: 'drift', node: 'a', ppm }]] },
        );
        // Clock readings are whole microseconds, so a reading may correspond to the next true microsecond.
        for (const [place, [time]] of eventsOfKind(run, 'timer').entries()) {
          expect(time - (at[place] ?? 0)).toBeGreaterThanOrEqual(0);
          expect(time - (at[place] ?? 0)).toBeLessThanOrEqual(1);
        }
        expect(run.result.violation).toBe(null);
      }),
      { seed: 1 },
    );
  });

  it('is cancelled by a crash, and neither its old event nor a change of drift revives it', () => {
    const run = obeyed([{ at: 1, arm: 500 * MILLISECOND }], {
      chaos: 2 * SECOND,
      faults: [
        [100_000, { kind: 'crash', node: 'a', for: 100_000 }],
        [300_000, { kind: 'drift', node: 'a', ppm: 10 }],
      ],
    });
    expect(eventsOfKind(run, 'start')).toHaveLength(2);
    expect(eventsOfKind(run, 'timer')).toEqual([]);
  });
});

it('takes no step for the deadline of a timer that was cleared or set again', () => {
  const stepsOf = (...arms: number[]): number => {
    const requests = arms.map((arm, at) => ({ at: at + 1, node: 'a', body: payloadOf('word', arm) }));
    const world = startScripted({ members: ['a'], script: obedient, requests });
    let steps = 0;
    while (world.step()) steps += 1;
    return steps;
  };
  const withoutTimer = stepsOf(-1, -1);
  expect([-1, 10, 90].map((arm) => stepsOf(50, arm) - withoutTimer)).toEqual([0, 1, 1]);
});
