import { gap, met, missed } from '../../sim/checks/property/claim.ts';
import { STATED_FAULT } from '../../sim/checks/property/obligations.ts';
import { isPlannedOperation } from '../../sim/consensus/operations.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import { formatDuration } from '../../sim/index.ts';
import type { Claim, Fault, FaultPlan, Obligations, ProcessTypes, RunObserver } from '../../sim/index.ts';
import { allObservers } from '../../sim/runs/results/observers.ts';

/** Why a fault has not taken effect. */
const CAUSES = {
  absent: 'because the run does not have its node',
  late: 'because the time for faults has ended by then',
  skipped: 'because it had no target or no effect, or the fault model forbids it',
  armed: 'because its trigger never came',
  waiting: 'because the state that it waits for never came',
};

interface PlannedRun {
  readonly plan: FaultPlan;
  readonly span: { readonly chaos: number };
}

/** Returns the observer that claims which of its obligations a run has missed. */
export function obligationObserver<T extends ProcessTypes>(
  { expected = [], faults, operations = [], acceptance = [] }: Omit<Obligations, 'required'>,
  run: PlannedRun,
): RunObserver<T> {
  const [sent, completed] = [new Set<number>(), new Set<string>()];
  const own: RunObserver<T> = {
    watches: [
      () => ({
        onPlannedRequest: (position) => void sent.add(position),
        onAcceptance: ({ kind, step }) => void (kind === 'completed' && completed.add(step)),
      }),
    ],
    findings({ properties, skippedSteps }) {
      const claims = expected.map((id): Claim => {
        // A waived property either had nothing to inspect, or is reported as undecided anyway.
        const { exercised = 0, isWaived, exemption } = properties.find((each) => each.id === id) ?? {};
        if (exercised > 0 || isWaived === true) return met(id);
        if (exemption === undefined) return missed(id, 'because no run exercised it');
        return missed(id, `because it does not apply with ${exemption}`);
      });
      for (const position of operations) {
        const request = run.plan.requests[position];
        if (request === undefined || !isPlannedOperation(request.body)) continue;
        const { '@operation': kind, member = request.node } = request.body;
        const subject = `the operation at ${formatDuration(request.at)} (${kind} ${member})`;
        const reason = 'because it was never sent: no node fitted it, or its moment never came';
        claims.push({ ...missed(subject, reason), isMet: sent.has(position) });
      }
      for (const step of acceptance) {
        const reason = 'because the state of the cluster or its settings did not allow it';
        claims.push({
          ...missed(`the step ${step} of the acceptance phase`, reason),
          isMet: completed.has(step),
        });
      }
      if (skippedSteps === undefined) return { claims };
      // After a change of the code, a run with a fixed order may pass only because some steps could not happen.
      const reason = `because these steps could not happen: ${skippedSteps.join(', ')}`;
      const remedy = 'Only a new search shows whether another order fails.';
      return { claims: [...claims, gap('the stated order', reason, remedy)] };
    },
  };
  return faults === undefined ? own : allObservers([own, faultObserver(faults, run)]);
}

function faultObserver<T extends ProcessTypes>(
  faults: NonNullable<Obligations['faults']>,
  { plan, span }: PlannedRun,
): RunObserver<T> {
  let hasInjected = false;
  const causes = new Map<Fault | undefined, keyof typeof CAUSES>();
  /** The planned fault of each one that waits for its trigger. */
  const armed = new Map<Fault, Fault>();
  const claimOf = ({ at, fault }: FaultPlan['faults'][number], cause?: keyof typeof CAUSES): Claim => {
    const subject = `${STATED_FAULT} ${formatDuration(at)} (${formatFault(fault)})`;
    return cause === undefined ? met(subject) : missed(subject, CAUSES[cause]);
  };
  return {
    watches: [
      () => ({
        onFault(fault) {
          hasInjected = true;
          causes.delete(armed.get(fault));
        },
        onArmed(fault, planned) {
          armed.set(fault, planned);
          causes.set(planned, 'armed');
        },
        onFaultSkipped: (planned) => void causes.set(planned, 'skipped'),
        onStateMissed: (item) => void ('fault' in item && causes.set(item.fault, 'waiting')),
      }),
    ],
    findings() {
      const none = {
        ...missed('the generated faults', 'because none of them took effect'),
        isMet: hasInjected,
      };
      if (faults === 'some') return plan.faults.length === 0 ? {} : { claims: [none] };
      const stated = faults
        .flatMap((position) => plan.faults[position] ?? [])
        .map((timed) => claimOf(timed, timed.at >= span.chaos ? 'late' : causes.get(timed.fault)));
      const skipped = (plan.skipped ?? []).flatMap(({ what, why }) =>
        'fault' in what ? claimOf(what, why) : [],
      );
      return { claims: [...stated, ...skipped] };
    },
  };
}
