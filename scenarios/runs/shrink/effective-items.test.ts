import { expect, it } from 'vitest';
import type { FaultPlan, Violation } from '../../../sim/index.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { faultsOf, runOf } from './candidate.ts';
import { effectiveItems } from './effective-items.ts';

/** Returns the number of faults that the pass proposes for a run of which only the first `effective` took effect. */
function proposedFaults(planned: number, effective: number): number | null {
  const faults = Array.from(
    { length: planned },
    (_, index) => `{ at: ${index + 1}s, isolate: ctrl1, for: 1s }`,
  );
  const text = `name: a\nsummary: a\nduration: 60s\nrecovery: 0s\nfaults: [${faults.join(', ')}]`;
  const parsed = parseScenario('a.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const candidate = { scenario: parsed.scenario, seed: 1 };
  const { plan } = runOf(candidate);
  const effectivePlan: FaultPlan = { ...plan, faults: plan.faults.slice(0, effective) };
  const step = effectiveItems(() => effectivePlan)({ candidate, failure: {} as Violation }).next();
  return step.done === true ? null : faultsOf(step.value.scenario).length;
}

it('removes all idle faults with one candidate', () => {
  expect(proposedFaults(7, 2)).toBe(2);
});

it('spends no run if all faults took effect, or if there are few', () => {
  expect({ all: proposedFaults(7, 7), few: proposedFaults(6, 2) }).toEqual({ all: null, few: null });
});
