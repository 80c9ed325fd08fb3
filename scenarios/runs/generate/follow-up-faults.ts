import { MILLISECOND } from '../../../sim/index.ts';
import type { Micros, Stream } from '../../../sim/index.ts';
import type { ScenarioAction, ActionOf, OperatorKind } from '../../input/file/scenario.ts';
import type { ChaosKind } from '../../input/file/scenario-keywords.ts';
import { drawMultiple } from './random-values.ts';
import { faultDuration } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';
import { occurs } from './fault-kinds.ts';
import type { RunFaultKinds } from './fault-kinds.ts';
import { generateOperation } from './membership-actions.ts';
import type { RemovalBudget } from './membership-actions.ts';
import { isActionOf } from '../../input/file/scenario.ts';

/**
 * Generates actions that follow up on others: operators' requests during or right after an election, faults
 * on either side of a leadership transfer, faults on the leader when a node returns with a blank disk, and
 * short crashes while another node is cut off.
 */
export function generateFollowUps(
  context: FaultContext,
  actions: readonly ScenarioAction[],
  kinds: RunFaultKinds,
  allowance: RemovalBudget,
): ScenarioAction[] {
  const operations = operationsAmong(kinds);
  const faultKinds = (['isolate', 'crash', 'pause'] as const).filter((kind) => occurs(kinds, kind));
  const stream = context.streams.stream('draw/plan/aftermath');
  return actions.flatMap((action) => {
    if (isActionOf(action, 'transfer')) {
      return faultKinds.length > 0 && stream.chance(0.5)
        ? [generateTransferCrash(context, action, stream.pick(faultKinds), stream)]
        : [];
    }
    const blankAt = blankFrom(action);
    if (blankAt !== null && faultKinds.length > 0 && stream.chance(0.6)) {
      const at = blankAt + drawMultiple(stream, context.scale, 0, 0.8);
      return [
        {
          at,
          fault: { kind: stream.pick(faultKinds), node: '@leader', for: faultDuration(context, stream) },
        },
      ];
    }
    if (outlastsGuard(context, action) && faultKinds.includes('crash') && stream.chance(0.25)) {
      return generateShortCrashes(context, action.at, stream);
    }
    if (operations.length === 0 || !hitsLeader(action) || !stream.chance(0.3)) return [];
    const at = action.at + drawMultiple(stream, context.scale, 0.2, 1.2);
    const count = stream.chance(0.4) ? 2 : 1;
    return Array.from({ length: count }, () =>
      generateOperation(context, stream.weighted(operations), at, stream, allowance),
    ).flat();
  });
}

/** Returns the kinds of operator action that occur in a run, with their weights. */
export function operationsAmong(
  kinds: RunFaultKinds,
): readonly (readonly [kind: OperatorChaosKind, weight: number])[] {
  return kinds.present.flatMap(([kind, weight]) => (isOperation(kind) ? [[kind, weight] as const] : []));
}

/** An operator's action that chaos may draw. */
export type OperatorChaosKind = Exclude<OperatorKind, 'init' | 'apiDown'>;

/**
 * Generates a fault on the leader that transfers leadership, or on its target, at about the time of the
 * TimeoutNow message.
 */
function generateTransferCrash(
  context: FaultContext,
  action: ActionOf<'transfer'>,
  kind: 'isolate' | 'crash' | 'pause',
  stream: Stream,
): ScenarioAction {
  const { to } = action.operator;
  const node = to === undefined || to.startsWith('@') || stream.chance(0.5) ? '@leader' : to;
  const [, longest] = context.timing.latency;
  const at = action.at + drawMultiple(stream, Math.max(MILLISECOND, longest), 0, 6);
  return { at, fault: { kind, node, for: faultDuration(context, stream) } };
}

/** Returns the time at which a node restarts after losing its disk, or null for any other action. */
function blankFrom(action: ScenarioAction): Micros | null {
  if (!('fault' in action)) return null;
  const { fault } = action;
  return fault.kind === 'diskWipe' || fault.kind === 'diskCorrupt' ? action.at + fault.for : null;
}

/**
 * Whether the action cuts a member off for much longer than the heartbeat timeout, during which it refuses
 * votes.
 */
function outlastsGuard(context: FaultContext, action: ScenarioAction): boolean {
  if (!('fault' in action)) return false;
  const { fault } = action;
  if (fault.kind !== 'isolate' && fault.kind !== 'partition') return false;
  return fault.for !== undefined && fault.for > 2 * context.timing.heartbeatTimeout;
}

/**
 * Generates follower crashes that are so short that the followers return while the leader's lease is still
 * valid.
 */
function generateShortCrashes(context: FaultContext, at: Micros, stream: Stream): ScenarioAction[] {
  const guard = context.timing.heartbeatTimeout;
  let time = at;
  return Array.from({ length: stream.int(1, 3) }, () => {
    time += drawMultiple(stream, guard, 0.5, 1.5);
    return {
      at: time,
      fault: { kind: 'crash', node: '@follower', for: drawMultiple(stream, guard, 0.01, 0.4) },
    };
  });
}

function hitsLeader(action: ScenarioAction): boolean {
  if (!('fault' in action)) return false;
  const { fault } = action;
  const targetsNode = fault.kind === 'isolate' || fault.kind === 'crash' || fault.kind === 'pause';
  return targetsNode && fault.node === '@leader';
}

/** Whether this kind of chaos is an operator's action. */
export function isOperation(kind: ChaosKind): kind is OperatorChaosKind {
  return ['join', 'remove', 'promote', 'demote', 'transfer'].includes(kind);
}
