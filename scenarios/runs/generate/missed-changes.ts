import { MILLISECOND } from '../../../sim/index.ts';
import type { Micros, Stream } from '../../../sim/index.ts';
import type { ScenarioAction, ActionOf } from '../../input/file/scenario.ts';
import { drawMultiple } from './random-values.ts';
import type { FaultContext } from './fault-context.ts';
import { occurs } from './fault-kinds.ts';
import type { RunFaultKinds } from './fault-kinds.ts';
import { leaderReturnsWithin } from './raft-timing.ts';
import { isActionOf } from '../../input/file/scenario.ts';

/**
 * Generates faults around some promotions, if the run has isolations and crashes anyway. The learner is
 * isolated just before it becomes a voter, and the leader crashes once it has committed the change. The
 * learner returns soon, but the leader does not, so the others may need the vote of a member that does not
 * know that it is a voter.
 */
export function generateMissedPromotions(
  context: FaultContext,
  actions: readonly ScenarioAction[],
  kinds: RunFaultKinds,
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
  // A leader promotes a learner only if it has heard from it within its lease.
  const isolatedAt = Math.max(0, action.at - drawMultiple(stream, leaderLeaseTimeout, 0, 0.3));
  const crashAt = action.at + drawMultiple(stream, exchange, 3, 8);
  const isolatedFor = crashAt - isolatedAt + drawMultiple(stream, exchange, 0, 2);
  return [
    { at: isolatedAt, fault: { kind: 'isolate', node: action.operator.node, for: isolatedFor } },
    { at: crashAt, fault: { kind: 'crash', node: '@leader', for: downtime(context, stream) } },
  ];
}

/**
 * Draws the leader's downtime, which is usually long enough for the others to elect a new one even with bad
 * luck.
 */
function downtime(context: FaultContext, stream: Stream): Micros {
  return drawMultiple(stream, leaderReturnsWithin(context.timing), 0.2, 1.5);
}

/**
 * Generates faults before some removals of a named node, if the run has cut and slow links anyway. The node
 * stops hearing from its leader and requests votes, while the leader is slow to commit its removal.
 */
export function generateMissedRemovals(
  context: FaultContext,
  actions: readonly ScenarioAction[],
  kinds: RunFaultKinds,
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
  const at = Math.max(0, action.at - drawMultiple(stream, guard, 2, 4));
  const link = { from: '@leader', to: action.operator.node };
  const slowFrom = Math.max(0, action.at - drawMultiple(stream, guard, 0, 0.5));
  const longest = drawMultiple(stream, guard, 0.2, 0.7);
  const latency = [Math.floor(longest / 2), longest] as const;
  return [
    { at, fault: { kind: 'cut', link, for: drawMultiple(stream, guard, 4, 9) } },
    { at: slowFrom, fault: { kind: 'slow', target: '@leader', latency, for: 2 * guard } },
  ];
}
