import type { EffectivePlanOf } from '../../../sim/debugging/shrink/effective-plan.ts';
import { firstOf } from '../../../sim/debugging/shrink/shrink-search.ts';
import { faultsOf, keyOf, runOf } from './candidate.ts';
import type { RunPass } from './candidate.ts';
import { withPlanOf } from './freeze.ts';

/** A run with at most this many faults keeps its symbols, with which it fails for more seeds. Its cuts are few anyway. */
const FEW_FAULTS = 6;

/**
 * Returns a pass that replaces the plan of a run with its effective plan. One run then removes all idle items, and later
 * cuts no longer change the targets of the others.
 */
export function effectiveItems(effectivePlanOf: EffectivePlanOf): RunPass {
  return function* (from) {
    const { candidate, failure } = from;
    const plan = effectivePlanOf(failure);
    if (plan === undefined || faultsOf(candidate.scenario).length <= FEW_FAULTS) return from;
    const run = runOf(candidate);
    const effective = withPlanOf(candidate, { ...run, plan });
    return keyOf(effective) === keyOf(withPlanOf(candidate, run)) ? from : yield* firstOf(from, [effective]);
  };
}
