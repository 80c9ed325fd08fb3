import { MILLISECOND } from '../../sim/index.ts';
import type { Micros, Stream } from '../../sim/index.ts';
import type { ScenarioAction, ActionOf } from '../file/scenario.ts';
import { times } from './random-values.ts';
import type { FaultContext } from './fault-context.ts';
import { occurs } from './fault-kinds.ts';
import type { Kinds } from './fault-kinds.ts';
import { leaderReturnsWithin } from './raft-timing.ts';
import { isActionOf } from '../file/scenario.ts';

/**
 * Around some promotions: the learner is isolated just before it becomes a voter, and the leader crashes as soon as it has
 * committed that. The learner is back soon, the leader is not: the others may need the vote of a member that does not know
 * that it has one. Only where nodes are isolated and crash anyway.
 */
export function generateMissedPromotions(
  context: FaultContext,
  actions: readonly ScenarioAction[],
  kinds: Kinds,
): ScenarioAction[] {
  if (!occurs(kinds, 'isolate') || !occurs(kinds, 'crash')) return [];
  const stream = context.streams.stream('draw/plan/unawareness');
  return actions
    .filter((action) => isActionOf(action, 'promote'))
    .flatMap((action) => (stream.chance(0.5) ? isolatePromoted(context, action, stream) : []));
}

function isolatePromoted(
  context: FaultContext,
  action: ActionOf<'promote'>,
  stream: Stream,
): ScenarioAction[] {
  const { leaderLeaseTimeout, latency } = context.timing;
  const exchange = Math.max(MILLISECOND, latency[1]) + context.diskLatency;
  // A leader promotes only a learner that it has heard within its lease.
  const deafAt = Math.max(0, action.at - times(stream, leaderLeaseTimeout, 0, 0.3));
  const crashAt = action.at + times(stream, exchange, 3, 8);
  const deafFor = crashAt - deafAt + times(stream, exchange, 0, 2);
  return [
    { at: deafAt, fault: { kind: 'isolate', node: action.operator.node, for: deafFor } },
    { at: crashAt, fault: { kind: 'crash', node: '@leader', for: downtime(context, stream) } },
  ];
}

/** Mostly long enough for the others to elect a leader, however unlucky they are. */
function downtime(context: FaultContext, stream: Stream): Micros {
  return times(stream, leaderReturnsWithin(context.timing), 0.2, 1.5);
}

/**
 * Before some of the removals of a named node: it hears nothing more of its leader, and so asks for votes, while the
 * leader is slow to commit that it goes. Only where links are cut and slowed anyway.
 */
export function generateMissedRemovals(
  context: FaultContext,
  actions: readonly ScenarioAction[],
  kinds: Kinds,
): ScenarioAction[] {
  if (!occurs(kinds, 'cut') || !occurs(kinds, 'slow')) return [];
  const stream = context.streams.stream('draw/plan/deafness');
  return actions
    .filter((action) => isActionOf(action, 'remove'))
    .filter(({ operator }) => !operator.node.startsWith('@'))
    .flatMap((action) => (stream.chance(0.5) ? isolateRemoved(context, action, stream) : []));
}

function isolateRemoved(context: FaultContext, action: ActionOf<'remove'>, stream: Stream): ScenarioAction[] {
  const guard = context.timing.heartbeatTimeout;
  const at = Math.max(0, action.at - times(stream, guard, 2, 4));
  const link = { from: '@leader', to: action.operator.node };
  const slowFrom = Math.max(0, action.at - times(stream, guard, 0, 0.5));
  const longest = times(stream, guard, 0.2, 0.7);
  const latency = [Math.floor(longest / 2), longest] as const;
  return [
    { at, fault: { kind: 'cut', link, for: times(stream, guard, 4, 9) } },
    { at: slowFrom, fault: { kind: 'slow', target: '@leader', latency, for: 2 * guard } },
  ];
}
