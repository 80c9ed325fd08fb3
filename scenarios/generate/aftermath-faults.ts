import { MILLISECOND } from '../../sim/index.ts';
import type { Micros, Stream } from '../../sim/index.ts';
import type { ScenarioAction, ActionOf, OperatorKind } from '../file/scenario.ts';
import type { ChaosKind } from '../file/scenario-words.ts';
import { times } from './random-values.ts';
import { faultDuration } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';
import { occurs } from './fault-kinds.ts';
import type { Kinds } from './fault-kinds.ts';
import { generateOperation } from './membership-actions.ts';
import type { Allowance } from './membership-actions.ts';
import { isActionOf } from '../file/scenario.ts';

/**
 * Actions that follow others: operators' requests during or right after an election; faults on either side of a
 * leadership transfer, and on the leader when a node has come back with a blank disk; and short crashes while another
 * node is cut off.
 */
export function generateAftermath(
  context: FaultContext,
  actions: readonly ScenarioAction[],
  kinds: Kinds,
  allowance: Allowance,
): ScenarioAction[] {
  const operations = operationsAmong(kinds);
  const blows = (['isolate', 'crash', 'pause'] as const).filter((blow) => occurs(kinds, blow));
  const stream = context.streams.stream('draw/plan/aftermath');
  return actions.flatMap((action) => {
    if (isActionOf(action, 'transfer')) {
      return blows.length > 0 && stream.chance(0.5)
        ? [generateTransferCrash(context, action, stream.pick(blows), stream)]
        : [];
    }
    const blankAt = blankFrom(action);
    if (blankAt !== null && blows.length > 0 && stream.chance(0.6)) {
      const at = blankAt + times(stream, context.scale, 0, 0.8);
      return [
        { at, fault: { kind: stream.pick(blows), node: '@leader', for: faultDuration(context, stream) } },
      ];
    }
    if (outlastsGuard(context, action) && blows.includes('crash') && stream.chance(0.25)) {
      return generateBlips(context, action.at, stream);
    }
    if (operations.length === 0 || !hitsLeader(action) || !stream.chance(0.3)) return [];
    const at = action.at + times(stream, context.scale, 0.2, 1.2);
    const count = stream.chance(0.4) ? 2 : 1;
    return Array.from({ length: count }, () =>
      generateOperation(context, stream.weighted(operations), at, stream, allowance),
    ).flat();
  });
}

/** The operator's actions that occur in a run. */
export function operationsAmong(kinds: Kinds): readonly (readonly [kind: Operation, weight: number])[] {
  return kinds.present.flatMap(([kind, weight]) => (isOperation(kind) ? [[kind, weight] as const] : []));
}

/** An operator's action that chaos may draw. */
export type Operation = Exclude<OperatorKind, 'init' | 'apiDown'>;

/** Hits the leader that transfers leadership, or the target, at about the time of the TimeoutNow message. */
function generateTransferCrash(
  context: FaultContext,
  action: ActionOf<'transfer'>,
  kind: 'isolate' | 'crash' | 'pause',
  stream: Stream,
): ScenarioAction {
  const { to } = action.operator;
  const node = to === undefined || to.startsWith('@') || stream.chance(0.5) ? '@leader' : to;
  const [, longest] = context.timing.latency;
  const at = action.at + times(stream, Math.max(MILLISECOND, longest), 0, 6);
  return { at, fault: { kind, node, for: faultDuration(context, stream) } };
}

/** When a node comes back that has lost its disk; null if the action is of another kind. */
function blankFrom(action: ScenarioAction): Micros | null {
  if (!('fault' in action)) return null;
  const { fault } = action;
  return fault.kind === 'diskWipe' || fault.kind === 'diskCorrupt' ? action.at + fault.for : null;
}

/** Whether the action cuts a member off for longer than it guards a leader that it no longer hears. */
function outlastsGuard(context: FaultContext, action: ScenarioAction): boolean {
  if (!('fault' in action)) return false;
  const { fault } = action;
  if (fault.kind !== 'isolate' && fault.kind !== 'partition') return false;
  return fault.for !== undefined && fault.for > 2 * context.timing.heartbeatTimeout;
}

/** Crashes of followers so short that the leader hardly notices: they come back while its lease still runs. */
function generateBlips(context: FaultContext, at: Micros, stream: Stream): ScenarioAction[] {
  const guard = context.timing.heartbeatTimeout;
  let time = at;
  return Array.from({ length: stream.int(1, 3) }, () => {
    time += times(stream, guard, 0.5, 1.5);
    return { at: time, fault: { kind: 'crash', node: '@follower', for: times(stream, guard, 0.01, 0.4) } };
  });
}

function hitsLeader(action: ScenarioAction): boolean {
  if (!('fault' in action)) return false;
  const { fault } = action;
  const strikesNode = fault.kind === 'isolate' || fault.kind === 'crash' || fault.kind === 'pause';
  return strikesNode && fault.node === '@leader';
}

/** Whether this kind of chaos is something that an operator does. */
export function isOperation(kind: ChaosKind): kind is Operation {
  return ['join', 'remove', 'promote', 'demote', 'transfer'].includes(kind);
}
