import { isPlannedOperation } from '../../sim/consensus/operations.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import { formatDuration } from '../../sim/index.ts';
import type { AcceptanceResult } from '../../sim/checks/property/acceptance-result.ts';
import type {
  Fault,
  FaultPlan,
  ObligationResult,
  Obligations,
  ProcessTypes,
  RunObserver,
  RunResult,
  TimedFault,
  TimedRequest,
} from '../../sim/index.ts';
import { STATED_FAULT, doubt } from '../../sim/checks/property/obligations.ts';

/** Why a fault has not taken effect. */
const CAUSES = {
  absent: 'because the run does not have its node',
  late: 'because the time for faults has ended by then',
  skipped: 'because it had no target or no effect, or the fault model forbids it',
  armed: 'because its trigger never came',
  waiting: 'because the state that it waits for never came',
};

/** Returns the observer that records which of its obligations a run meets. A violation makes them irrelevant. */
export function obligationObserver<T extends ProcessTypes>(
  { expected = [], faults, operations = [], acceptance = [] }: Omit<Obligations, 'required'>,
  { plan, span }: { readonly plan: FaultPlan; readonly span: { readonly chaos: number } },
): RunObserver<T> {
  const watch = new FaultWatch();
  const unsent = new Set(operations);
  const requestWatch = { onPlannedRequest: (position: number) => void unsent.delete(position) };
  const untried = new Set(acceptance);
  const acceptanceWatch = {
    onAcceptance: ({ kind, step }: AcceptanceResult) => void (kind === 'completed' && untried.delete(step)),
  };
  function faultResults(): readonly ObligationResult[] {
    if (faults === undefined) return [];
    if (faults === 'some') {
      const reason = 'because none of them took effect';
      return plan.faults.length === 0
        ? []
        : [{ id: 'the generated faults', isMet: watch.hasInjected, reason }];
    }
    return [
      ...faults
        .flatMap((position) => plan.faults[position] ?? [])
        .map((timed) => faultResult(timed, timed.at >= span.chaos ? 'late' : watch.missed.get(timed.fault))),
      ...(plan.skipped ?? []).flatMap(({ what, why }) => ('fault' in what ? [faultResult(what, why)] : [])),
    ];
  }
  return {
    watches: [
      ...(faults === undefined ? [] : [() => watch]),
      ...(unsent.size === 0 ? [] : [() => requestWatch]),
      ...(untried.size === 0 ? [] : [() => acceptanceWatch]),
    ],
    findings(result) {
      if (result.violation !== null) return {};
      const obligations = [
        ...expected.map((id) => propertyResult(id, result)),
        ...faultResults(),
        ...operations.flatMap((position) => operationResult(plan.requests[position], !unsent.has(position))),
        ...[...new Set(acceptance)].map((step) => acceptanceResult(step, !untried.has(step))),
        ...stepResults(result),
      ];
      return obligations.length === 0 ? {} : { obligations };
    },
  };
}

/** Records the planned faults that do not take effect. */
class FaultWatch {
  hasInjected = false;
  readonly missed = new Map<Fault, keyof typeof CAUSES>();
  /** The planned fault of each one that waits for its trigger. */
  private readonly armed = new Map<Fault, Fault>();

  onFault(fault: Fault): void {
    this.hasInjected = true;
    const planned = this.armed.get(fault);
    if (planned !== undefined) this.missed.delete(planned);
  }

  onArmed(fault: Fault, planned: Fault): void {
    this.armed.set(fault, planned);
    this.missed.set(planned, 'armed');
  }

  onFaultSkipped(planned: Fault): void {
    this.missed.set(planned, 'skipped');
  }

  onStateMissed(item: FaultPlan['faults' | 'requests'][number]): void {
    if ('fault' in item) this.missed.set(item.fault, 'waiting');
  }
}

function faultResult({ at, fault }: TimedFault, cause: keyof typeof CAUSES | undefined): ObligationResult {
  return {
    id: `${STATED_FAULT} ${formatDuration(at)} (${formatFault(fault)})`,
    isMet: cause === undefined,
    reason: cause === undefined ? '' : CAUSES[cause],
  };
}

function operationResult(request: TimedRequest | undefined, isMet: boolean): readonly ObligationResult[] {
  if (request === undefined || !isPlannedOperation(request.body)) return [];
  const { '@operation': kind, member = request.node } = request.body;
  const reason = 'because it was never sent: no node fitted it, or its moment never came';
  return [{ id: `the operation at ${formatDuration(request.at)} (${kind} ${member})`, isMet, reason }];
}

function acceptanceResult(step: string, isMet: boolean): ObligationResult {
  const reason = 'because the state of the cluster or its settings did not allow it';
  return { id: `the step ${step} of the acceptance phase`, isMet, reason };
}

/** A waived property either had nothing to inspect, or is reported as undecided anyway. */
function propertyResult(id: string, { properties }: RunResult): ObligationResult {
  const { exercised = 0, isWaived = false, exemption } = properties.find((each) => each.id === id) ?? {};
  return {
    id,
    isMet: exercised > 0 || isWaived,
    reason:
      exemption === undefined ? 'because no run exercised it' : `because it does not apply with ${exemption}`,
  };
}

/** After a change of the code, a run with a fixed order may pass only because some steps could not happen. */
function stepResults({ skippedSteps }: RunResult): readonly ObligationResult[] {
  if (skippedSteps === undefined) return [];
  const reason = `because these steps could not happen: ${skippedSteps.join(', ')}`;
  return [doubt('the stated order', reason, 'Only a new search shows whether another order fails.')];
}
