import type { Fault, Micros, NodeRef, Stream } from '../../../sim/index.ts';
import type { ScenarioAction } from '../../input/file/scenario.ts';
import type { OperatorChaosKind } from './follow-up-faults.ts';
import { drawMultiple, pickWeighted } from './random-values.ts';
import { faultDuration } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';
import { generateOperation } from './membership-actions.ts';
import type { RemovalBudget } from './membership-actions.ts';

/**
 * Takes down one leader after another, while the earlier ones return with entries that only they have, as in
 * figure 8 of the Raft paper. Clients still reach the isolated ones.
 */
export function generateFigureEight(
  context: FaultContext,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const actions: ScenarioAction[] = [];
  const rounds = stream.int(2, 4);
  let time = at;
  for (let round = 0; round < rounds; round++) {
    actions.push({ at: time, fault: generateLeaderFault(context, stream) });
    time += drawMultiple(stream, context.scale, 0.6, 1.6);
  }
  return actions;
}

function generateLeaderFault(context: FaultContext, stream: Stream): Fault {
  const node = '@leader';
  const time = drawMultiple(stream, context.scale, 0.5, 3.5);
  const how = pickWeighted(stream, [
    ['isolate', 5],
    ['crash', 2],
    ['crash-in-replication', 3],
  ]);
  switch (how) {
    case 'isolate':
      return { kind: 'isolate', node, for: time };
    case 'crash':
      return { kind: 'crash', node, for: time };
    case 'crash-in-replication':
      return { kind: 'crash', node, when: { on: 'send', n: stream.int(1, 9), message: 'append' }, for: time };
  }
}

/**
 * Generates an ambush: every member gets a fault that is triggered once it has sent some appends, which only
 * a leader does. Successive leaders therefore fail with entries that all, some or none of the others have. If
 * the run has operator actions, some membership changes are requested meanwhile.
 */
export function generateAmbush(
  context: FaultContext,
  operations: readonly (readonly [kind: OperatorChaosKind, weight: number])[],
  at: Micros,
  stream: Stream,
  allowance: RemovalBudget,
): readonly ScenarioAction[] {
  const members = [...context.voters, ...context.spares];
  const actions = members.map((node): ScenarioAction => {
    return { at, fault: generateArmedFault(context, node, members.length - 1, stream) };
  });
  if (operations.length === 0) return actions;
  for (let left = stream.int(0, 4); left > 0; left--) {
    const requestedAt = at + drawMultiple(stream, context.scale, 0, 2);
    actions.push(...generateChange(context, stream.weighted(operations), requestedAt, stream, allowance));
  }
  return actions;
}

/**
 * Draws an isolation or a crash that is triggered when the member sends its nth append. The trigger is often
 * the very first append, and otherwise one of the first few to each peer.
 */
function generateArmedFault(context: FaultContext, node: NodeRef, peers: number, stream: Stream): Fault {
  const n = stream.chance(0.4) ? 1 : stream.int(1, Math.max(2, 4 * peers));
  const when = { on: 'send', n, message: 'append' } as const;
  const kind = pickWeighted(stream, [
    ['isolate', 3],
    ['crash', 1],
  ]);
  return { kind, node, when, for: faultDuration(context, stream) };
}

/**
 * Draws a membership change to request while successive leaders fail (see {@link generateAmbush}). If no disk
 * can be lost in this run, any voter may be demoted, because a demotion is then always reversible.
 */
function generateChange(
  context: FaultContext,
  kind: OperatorChaosKind,
  at: Micros,
  stream: Stream,
  allowance: RemovalBudget,
): readonly ScenarioAction[] {
  if (kind !== 'demote' || context.losable.length > 0)
    return generateOperation(context, kind, at, stream, allowance);
  return [{ at, operator: { kind, node: stream.pick(context.voters) } }];
}
