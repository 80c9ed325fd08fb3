import * as fc from 'fast-check';
import { gate } from '../../../gates/gate.ts';
import { faultPlans } from '../../../gates/plan/fault-plans.ts';
import { seeds } from '../../../gates/plan/world-profiles.ts';
import { counterSystem } from '../../../gates/testing/counter-system.ts';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import type { AcceptedFailure, FaultPlan } from '../../../sim/index.ts';
import { runGate } from '../../../gates/system/system-gate.ts';

/* Gates with a mistake. Each requires a complete result, and so throws its summary. */

type GateCase = (accept: readonly AcceptedFailure[]) => unknown;

const STRICT = { runs: 8, requireComplete: true };
const PLANS = { nodes: ['counter'], span: 60 * SECOND, kinds: ['crash'] };

function overSystem(options: object): GateCase {
  return async (accept) => {
    const counter = { timers: [], start: () => 0, step: () => 1 };
    const properties = [always('p', ({ now }) => now >= 0)];
    const system = defineSystem({ nodes: { counter }, properties, accept });
    const location = { file: 'dev/reasons/reasons.long.test.ts', test: 'reason' };
    const overrides = { replay: null, seed: null, runs: null, shard: null };
    const problem = await runGate(system, { ...STRICT, ...options }, overrides, location);
    if (problem !== null) throw new Error(problem);
  };
}

const drawing = (options: object): GateCase =>
  overSystem({ of: fc.record({ plan: faultPlans({ ...PLANS, ...options }) }) });

type Parts = Partial<FaultPlan> & { readonly seed: number };

function overSpecs(partsOf: (drawn: { seed: number; plan: FaultPlan }) => Parts): GateCase {
  return (accept) =>
    gate({
      ...STRICT,
      of: fc.record({ seed: seeds(), plan: faultPlans(PLANS) }),
      spec(drawn) {
        const { seed, ...plan } = partsOf(drawn);
        const input = counterSystem.generate(seed);
        return { ...counterSystem.build({ ...input, plan: { ...input.plan, ...plan } }), accept };
      },
    });
}

/** The cases, by a part of their message. */
export const GATES: Record<string, GateCase> = {
  'its option runs is 0': overSystem({ runs: 0 }),
  'its budget left time for': overSystem({ runs: 1_000_000, budget: '1ms' }),
  'its option span is only 60 µs': drawing({ span: 60 }),
  'covers only the first': drawing({ span: 60_000 }),
  'it is always empty': drawing({ kinds: [] }),
  'all of them gave the same run': overSpecs(() => ({ seed: 1 })),
  'no run has any of its faults': overSpecs(({ seed }) => ({ seed })),
  'no request of any plan reached a node': overSpecs(({ seed, plan }) => ({ seed, ...plan })),
  'no run exercised it': overSpecs(({ seed, plan }) => ({ seed, ...plan })),
  'none of them took effect': overSpecs(({ seed }) => ({
    seed,
    faults: [{ at: 1, fault: { kind: 'restart', node: 'counter' } }],
  })),
};
