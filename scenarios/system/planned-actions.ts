import { SECOND, SpecError } from '../../sim/index.ts';
import type { FaultPlan, TimedRequest } from '../../sim/index.ts';
import { DEFAULTS } from '../input/file/defaults.ts';
import { actionOf } from '../input/file/scenario.ts';
import type { Scenario, ScenarioAction } from '../input/file/scenario.ts';
import { validateRequests } from '../input/trace/plan-requests.ts';
import type { ClusterRequest } from '../nodes/raft-cluster/system.ts';

/** Returns a scenario that also has the items of a plan, and lasts long enough for them. */
export function withPlan(scenario: Scenario, plan: FaultPlan): Scenario {
  const actions = actionsOf(plan);
  const needed = Math.max(0, ...actions.map(({ at }) => at + SECOND));
  const [shortest, longest] = scenario.duration ?? [DEFAULTS.duration, DEFAULTS.duration];
  return {
    ...scenario,
    duration: [Math.max(shortest, needed), Math.max(longest, needed)],
    faults: [...(scenario.faults ?? []), ...actions],
  };
}

/**
 * Returns the entries of a scenario's `faults` that have a plan.
 *
 * @throws {SpecError} if a request of the plan is invalid
 */
export function actionsOf({ faults, requests }: FaultPlan): readonly ScenarioAction[] {
  const wrong = validateRequests(requests);
  if (wrong !== null) throw new SpecError('plan', wrong);
  return [...faults, ...requests.map(operatorAction)];
}

function operatorAction({ at, after, body }: TimedRequest): ScenarioAction {
  // `validateRequests` has checked the body.
  const operator = actionOf(body as ClusterRequest);
  if (operator === undefined)
    throw new SpecError('plan', `${JSON.stringify(body)} is not an operator action`);
  return { at, ...(after && { after }), operator };
}
