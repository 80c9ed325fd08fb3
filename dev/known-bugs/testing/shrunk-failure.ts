import type { Scenario } from '../../../scenarios/input/file/scenario.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import type { Candidate } from '../../../scenarios/runs/shrink/candidate.ts';
import { freezeScenario } from '../../../scenarios/runs/shrink/freeze.ts';
import { runShrinker } from '../../../scenarios/runs/shrink/shrink-run.ts';
import { prepare } from '../../../scenarios/system/prepare.ts';
import { EffectivePlanWatch } from '../../../sim/debugging/shrink/effective-plan.ts';
import { SpecError, run } from '../../../sim/index.ts';
import type { FaultPlan, Violation } from '../../../sim/index.ts';

/** Shrinking ends after this many events if at most `FEW_ITEMS` faults and requests are left, and else after `MAX_EVENTS`. */
const USUAL_EVENTS = 30_000;
const MAX_EVENTS = 1_500_000;
const FEW_ITEMS = 20;

/** The number of events that the start of a run counts as. */
const EVENTS_PER_RUN = 500;

/**
 * Shrinks a seed's violation of a property, with a fraction of the command's work. Returns the runs that fail, the
 * smallest first. Each lists its settings, faults and requests, and checks only that property.
 */
export function shrunkFailures(from: Scenario, seed: number, property: string): readonly Candidate[] {
  const plans = new WeakMap<Violation, FaultPlan>();
  let events = 0;

  function failureOf(candidate: Candidate): Violation | null {
    events += EVENTS_PER_RUN;
    try {
      const spec = prepare(generateRun(candidate.scenario, candidate.seed));
      const effective = new EffectivePlanWatch(spec);
      const result = run({ ...spec, watch: effective.watch });
      events += result.events;
      if (result.violation?.property !== property) return null;
      plans.set(result.violation, effective.plan);
      return result.violation;
    } catch (error) {
      if (error instanceof SpecError) return null;
      throw error;
    }
  }

  const frozen = { scenario: freezeScenario(from, generateRun(from, seed), property), seed };
  const first = failureOf(frozen);
  if (first === null) return [];
  const shrinker = runShrinker(frozen.scenario, seed, first, (failure) => plans.get(failure));
  const failing: Candidate[] = [frozen];
  while (shrinker.next !== null) {
    const { faults = [], requests = [] } = shrinker.best.candidate.scenario;
    if (events > (faults.length + requests.length > FEW_ITEMS ? MAX_EVENTS : USUAL_EVENTS)) break;
    const failure = failureOf(shrinker.next);
    if (failure !== null) failing.unshift(shrinker.next);
    shrinker.tell(failure);
  }
  return failing;
}
