import type { NodeIndex } from '../../../sim/index.ts';
import type { Goal } from '../../../sim/checks/property/acceptance-result.ts';
import type { Routine } from '../../../sim/world/spec/acceptance.ts';
import type { OperatorCommand } from '../../nodes/raft-cluster/client-state.ts';
import type { Phase } from './phase.ts';
import { changeTime, settle } from './recovery.ts';

/** The refusals that another change explains. */
const WHILE_BUSY = ['JOIN_IN_PROGRESS', 'CHANGE_IN_PROGRESS'];

/** The refusals that a change of leader explains. */
const WHILE_INTERRUPTED = [...WHILE_BUSY, 'TIMEOUT', 'NO_LEADER', 'TRANSFER_FAILED', 'NOT_CAUGHT_UP'];

/** The start of the one `TOPOLOGY_CONFLICT` that a second cluster explains. */
const KNOWS_OTHER_CLUSTER = 'the node knows of a cluster of its own';

/**
 * Gives an operator's command to a member, and waits until it has succeeded and the cluster has settled. A refusal
 * fails the step at once, unless the cluster's own changes, its settings or another cluster explain it. The operator
 * then tries again, within the same bound. Returns whether the command has succeeded.
 */
export function* command(
  phase: Phase,
  { name, description }: Omit<Goal, 'within'>,
  via: NodeIndex,
  body: OperatorCommand,
): Routine<boolean> {
  const { controls, view, cluster, bounds } = phase;
  const attempts = body.kind === 'join' ? bounds.joinAttempts : 1;
  const explained = [
    ...(cluster.ownChanges() > 0 ? WHILE_BUSY : []),
    ...(bounds.interruption > 0 ? WHILE_INTERRUPTED : []),
    ...(attempts > 1 ? ['TIMEOUT'] : []),
  ];
  const goal = {
    name,
    description: `${description} through ${view.name(via)}`,
    within: attempts * changeTime(phase),
  };
  const nodes = [via, cluster.leader, ...(body.kind === 'join' ? [body.node] : [])];
  let what = `${view.name(via)} does not respond`;
  let response = controls.request(via, { ...body, tag: 0 });
  let sentAt = view.now;
  yield* phase.steps.reach(goal, () => {
    const received = response();
    if (received?.kind !== 'joined' && received?.kind !== 'operated') return { nodes, what };
    if (received.outcome.kind !== 'refused') return null;
    const { code, found } = received.outcome.refusal;
    what = `${view.name(via)} refuses it with ${code} (${found})`;
    // Gossip lists the nodes of another cluster as alive for a while after they have been powered off.
    const isStaleGossip = cluster.hasSeenOtherCluster && found.startsWith(KNOWS_OTHER_CLUSTER);
    const isFinal = !explained.includes(code) && !isStaleGossip;
    if (!isFinal && view.now >= sentAt + bounds.entry) {
      response = controls.request(via, { ...body, tag: 0 });
      sentAt = view.now;
    }
    return { nodes, what, isFinal };
  });
  yield* settle(phase, { description: `settling after ${description}` });
  const last = response();
  return (last?.kind === 'joined' || last?.kind === 'operated') && last.outcome.kind !== 'refused';
}
