import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SECOND, createWorld } from '../../sim/index.ts';
import type { FaultPlan, TimedFault } from '../../sim/index.ts';
import { faultPlans } from '../plan/fault-plans.ts';
import { schedules } from '../plan/schedules.ts';
import { worldProfiles } from '../plan/world-profiles.ts';
import { NAMES, ringSpec } from '../testing/ring-protocol.ts';
import { simplerPlans } from './simpler-plan.ts';

const SPAN = 10 * SECOND;
const requests = schedules({ nodes: NAMES, bodies: fc.nat(9), span: SPAN });
const plans = faultPlans({ nodes: NAMES, span: SPAN }, requests);

/** Returns fast-check's shrunk form of the first value for which the predicate fails. */
async function shrunk<T>(of: fc.Arbitrary<T>, passes: (value: T) => boolean, examples: [T][] = []) {
  const failing: T[] = [];
  const property = fc.property(of, (value) => {
    if (passes(value)) return true;
    failing.push(value);
    return false;
  });
  await expect(fc.assert(property, { seed: 1, numRuns: 1000, examples })).rejects.toThrow('Property failed');
  return failing.at(-1);
}

const left = (passes: (plan: FaultPlan) => boolean, examples?: [FaultPlan][]) =>
  shrunk(plans, passes, examples);

const isCrashOf = (name: string, { fault }: TimedFault): boolean =>
  fault.kind === 'crash' && fault.node === name;

describe('a plan', () => {
  it('shrinks to the faults and requests that matter, as simple and short as possible, at round times', async () => {
    const { faults, requests }: FaultPlan = await left(
      (plan) => !plan.faults.some((each) => isCrashOf('a', each)) || plan.requests.length < 3,
    );
    expect(faults).toHaveLength(1);
    expect(faults[0]?.fault).toEqual({ kind: 'crash', node: 'a' });
    expect((faults[0]?.at ?? 1) % 1_000_000).toBe(0);
    expect(requests).toHaveLength(3);
  });

  it('shrinks to nothing if nothing matters', async () => {
    expect(await left(() => false)).toEqual({
      faults: [],
      requests: [],
    });
  });

  it('shrinks even if it was written by hand as an example', async () => {
    const crash = (node: string, at: number): TimedFault => ({
      at,
      fault: { kind: 'crash', node, for: 1234 },
    });
    const written = { faults: [crash('b', 1), crash('a', 2_345_678), crash('c', 3_456_789)], requests: [] };
    const { faults } = await left((plan) => !plan.faults.some((each) => isCrashOf('a', each)), [[written]]);
    expect(faults).toEqual([{ at: 2_000_000, fault: { kind: 'crash', node: 'a' } }]);
  });

  it('shrinks only to valid plans in time order, and terminates', async () => {
    await fc.assert(
      fc.property(plans, fc.iterator(fc.nat(9), { minLength: Infinity }), (plan, choices) => {
        let now = plan;
        let context: unknown;
        for (let steps = 0; ; steps++) {
          expect(steps).toBeLessThan(2_000);
          const candidates = [...simplerPlans(now, SPAN, context)];
          for (const { value } of candidates) {
            createWorld({ ...ringSpec(1), plan: value });
            expect(value.faults).toEqual(value.faults.toSorted((a, b) => a.at - b.at));
          }
          const chosen = candidates[(choices.next().value ?? 0) % candidates.length];
          if (chosen === undefined) break;
          now = chosen.value;
          context = chosen.context;
        }
        expect(now.faults.length).toBe(0);
      }),
      { seed: 1, numRuns: 12 },
    );
  });
});

describe('world profiles', () => {
  it('shrink to fault-free ones', async () => {
    const calm = await shrunk(worldProfiles(), ({ network }) => network.latency[1] < 50_000);
    expect(calm).toMatchObject({
      network: { loss: 0, duplicate: 0, order: 'fifo' },
      disk: { latency: [0, 0] },
      clocks: { driftPpm: 0 },
    });
    const [min, max] = calm?.network.latency ?? [];
    expect(min).toBe(max);
    expect((min ?? 1) % 10_000).toBe(0);
  });
});
