import type { ActorName } from '../lab/actor.ts';
import type { DeclaredViolation, ViolationDoubt } from '../lab/declared-violation.ts';
import type { Outcome } from '../lab/experiment.ts';
import { selectReportedCalls } from './calls/reported-calls.ts';
import { defectOf } from './defect.ts';
import type { Evidence } from './evidence.ts';
import { crashId, interruptionLabel, raceLabel, responsesOf } from './finding.ts';
import type { CheckFinding, Trigger } from './finding.ts';
import { HARM } from './harm.ts';

/** What an experiment does: it sends requests in sequence, or has an interleaving or a fault. */
export type ExperimentPlan = { readonly sequence: readonly ActorName[] } | Trigger;

const WITHOUT_REQUESTS = 'without requests';

const DOUBTS: Readonly<Record<ViolationDoubt, string>> = {
  before: 'the data violates the property before any request, so that experiments cannot check it',
  history: 'the property is violated, but may rely on other requests, or on a run without faults',
  error: 'the code of the property throws in an experiment',
};

/** Returns the findings that need no comparison: a crash, and the violations of the system's own properties. */
export function evaluateFailures(
  { subjects, instances }: Evidence,
  plan: ExperimentPlan,
  outcome: Outcome,
): readonly CheckFinding[] {
  const isAlone = 'sequence' in plan && plan.sequence.join() === 'A';
  const isIdle = 'sequence' in plan && plan.sequence.length === 0;
  const routes =
    isAlone || 'fault' in plan ? subjects.A.route : `${subjects.A.route} and ${subjects.B.route}`;
  const seen = (state: string): CheckFinding['seen'] => [
    {
      label: labelOf(plan, instances, outcome),
      responses: responsesOf(outcome, 'sequence' in plan ? plan.sequence : undefined),
      state,
    },
  ];
  const common = {
    title: isIdle ? WITHOUT_REQUESTS : routes,
    calls: selectReportedCalls(outcome.calls, () => true),
    trigger: 'sequence' in plan ? null : plan,
    ...(isAlone && { isAlone }),
    ...(isIdle && { isIdle }),
  };
  const violated = ({ property, sentence, seen: state, after, doubt }: DeclaredViolation): CheckFinding => {
    const { route } = subjects['schedule' in plan ? plan.schedule.first : after];
    return {
      ...common,
      id: `violation ${doubt === 'before' ? 'before the requests' : isIdle ? WITHOUT_REQUESTS : route} (${property})`,
      kind: 'violation',
      property,
      defect: defectOf('violation'),
      harm: doubt === null ? HARM.violation : HARM.minor,
      ...(doubt !== null && { cause: DOUBTS[doubt], isDoubtful: true }),
      expected: [{ label: 'declared', responses: '', state: sentence }],
      seen: seen(state),
    };
  };
  const violations = outcome.violations.map(violated);
  const { crash } = outcome;
  if (crash === null) return violations;
  return [
    ...violations,
    {
      ...common,
      id: crashId(crash),
      kind: 'crash',
      defect: defectOf('crash'),
      cause: crash.mechanism,
      harm: HARM.crash,
      expected: [],
      seen: seen(`the service exits: ${crash.error}`),
    },
  ];
}

function labelOf(plan: ExperimentPlan, instances: number, { statuses }: Outcome): string {
  if ('schedule' in plan) return raceLabel(instances);
  if ('fault' in plan)
    return `${interruptionLabel(plan.fault, plan.times ?? 1)}${statuses.B === undefined ? '' : ', then retried'}`;
  if (plan.sequence.length === 0) return 'while idle';
  return plan.sequence.length === 1 ? `only ${plan.sequence.join()}` : plan.sequence.join(', then ');
}
