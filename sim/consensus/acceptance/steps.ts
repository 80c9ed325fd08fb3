import type { SystemInput } from '../../runs/input/system-input.ts';
import { streams } from '../../primitives/random/streams.ts';
import { OPERATION_KINDS, isPlannedOperation, operationsAmong } from '../operations.ts';
import type { OperationKind } from '../operations.ts';

/** The steps that cut members off. */
const FAULT_STEPS: readonly string[] = ['stayAway', 'failover', 'conflictingLogs'];

/** The step that performs whichever declared operation fits the cluster that the faults have left. */
export const ANY_OPERATION = 'anyOperation';

/** The steps that need no operation. */
export const BASIC_STEPS: readonly string[] = ['commit', ...FAULT_STEPS];

/** The operations that can be steps. A member's state does not show whether it has taken a snapshot. */
export const OPERATION_STEPS = OPERATION_KINDS.filter((kind) => kind !== 'snapshot');

/** The shares of the seeds that have a step. */
const SHARES = {
  stayAway: 0.3,
  failover: 0.25,
  conflictingLogs: 0.25,
  usedOperation: 0.7,
  otherOperation: 0.12,
  anyOperation: 0.7,
};

/** Gives a generated input the steps of its acceptance phase. An operation that has met faults is likely to be among them. */
export function withDrawnSteps(
  input: SystemInput,
  declared: readonly OperationKind[],
  canWrite: boolean,
): SystemInput {
  const stream = streams(input.seed).stream('generate/consensus/acceptance');
  const used = operationsAmong(input.plan.requests);
  const first = stream.chance(SHARES.stayAway) ? 'stayAway' : 'commit';
  const failover = stream.chance(SHARES.failover) ? ['failover'] : [];
  const operations = OPERATION_STEPS.filter(
    (kind) =>
      declared.includes(kind) &&
      stream.chance(used.includes(kind) ? SHARES.usedOperation : SHARES.otherOperation),
  );
  const middle = stream.shuffle([...failover, ...operations]);
  // It comes last, because its elections could cure what another step would find.
  const last = canWrite && stream.chance(SHARES.conflictingLogs) ? ['conflictingLogs'] : [];
  // The operations during the faults may have used up the node that another of their kind would need.
  const mayOperate = OPERATION_STEPS.some((kind) => declared.includes(kind));
  const any = mayOperate && stream.chance(SHARES.anyOperation) ? [ANY_OPERATION] : [];
  return { ...input, acceptanceSteps: [first, ...middle, ...any, ...last] };
}

/** Returns the input without the steps that cut members off, for a run whose faults the user has chosen. */
export function withoutFaultSteps(input: SystemInput): SystemInput {
  if (input.acceptanceSteps === undefined) return input;
  const others = input.acceptanceSteps.filter((step) => !BASIC_STEPS.includes(step));
  return { ...input, acceptanceSteps: ['commit', ...others] };
}

/** Yields the inputs that shrinking tries first: one with only the operations among its requests, and those with fewer steps. */
export function* simplerClusterInputs(input: SystemInput): Generator<SystemInput> {
  const { acceptanceSteps: steps = [], plan } = input;
  const operations = plan.requests.filter(({ body }) => isPlannedOperation(body));
  if (operations.length > 0) yield { ...input, plan: { ...plan, requests: operations } };
  if (steps.length > 0) yield { ...input, acceptanceSteps: ['commit'] };
  if (steps.length > 1)
    for (const at of steps.keys()) yield { ...input, acceptanceSteps: steps.toSpliced(at, 1) };
}
