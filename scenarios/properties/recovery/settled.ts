import { leaseUntil } from '../../../core/raft/index.ts';
import type { LogIndex } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { MemberState, View } from '../cluster.ts';
import { hasEntry, lastIndexOf, sameMembers, termOf } from '../tracking/log-reading.ts';
import { agrees, sameMachine } from '../replication/raft-safety/replicas/reference-state-machine.ts';
import { leadersIn } from '../tracking/leaders.ts';
import type { Obstacle } from '../../../sim/checks/property/acceptance-result.ts';
import type { Connectivity } from '../availability/connectivity.ts';

/** Tells which nodes must have settled. */
export interface Reachability {
  runs(node: number): boolean;
  reaches(leader: number, node: number): boolean;
}

/** Returns the nodes that must have settled while faults may still have an effect. */
export function reachabilityIn(view: View, connectivity: Connectivity): Reachability {
  return {
    runs: (node) => connectivity.keepsUp(node),
    reaches: (leader, node) => connectivity.heldSince('works', leader, node, view.now),
  };
}

/**
 * Returns what keeps the cluster from being settled, or null if it is settled. A settled
 * cluster has one leader with a lease, no change in flight, and equal members, except for entries that may
 * still be in flight.
 */
export function whyUnsettled(view: View, network: Reachability, growth: LogGrowth): Obstacle | null {
  // A leader that still waits for a save from the time of the faults counts as down; it learns of its successor later.
  const leaders = leadersIn(view).filter(({ node }) => network.runs(node));
  if (leaders[0] === undefined) return { nodes: [], what: 'there is no leader' };
  const nodes = leaders.map(({ node }) => node);
  const name = nodes.map((node) => view.name(node)).join(', ');
  const at = (what: string, ...others: number[]): Obstacle => ({ nodes: [...others, ...nodes], what });
  if (leaders.length > 1) return at(`there are several leaders: ${name}`);
  const { node: leader, state, role } = leaders[0];
  if (view.localClock(leader) >= leaseUntil(state)) return at(`${name} leads without a lease`);
  const due = growth.sample(view.now, state.durable.term, lastIndexOf(state.durable.log));
  if (state.configuration.index > state.commit) return at('a change of membership is still in flight');
  if (role.transfer !== null) return at('a leadership transfer is still in progress');
  if (state.commit < due) return at(`${name} has committed ${state.commit} of ${due}`);
  if (state.replica.applied < due) return at(`${name} has applied ${state.replica.applied} of ${due}`);
  const proposals = role.proposals.filter(({ index }) => index <= due);
  if (proposals.length > 0) return at(`${name} has ${proposals.length} proposals left over`);
  if (role.reads.length > 0) return at(`${name} has ${role.reads.length} reads left over`);
  for (const { id, incarnation, suffrage } of state.configuration.members) {
    const peer = asMember(view.state(id));
    if (id === leader || !network.reaches(leader, id) || peer?.durable.incarnation !== incarnation) continue;
    if (peer.durable.removed) return at(`${view.name(id)} is a member and believes that it was removed`, id);
    const different = differenceOf(peer, state, due);
    if (different !== null) return at(`${view.name(id)} ${different}`, id);
    const progress = role.progress[id];
    if (progress === undefined || progress.match < due || (progress.inflight[0] ?? Infinity) <= due)
      return at(`${name} does not know that ${view.name(id)} is up to date`, id);
    if (suffrage === 'staging') return at(`${view.name(id)} has not been promoted`, id);
  }
  return null;
}

/**
 * Returns a description of how a follower differs from its leader, or null if it differs only in entries
 * after `due`.
 */
function differenceOf(peer: MemberState, leader: MemberState, due: number): string | null {
  const { log } = peer.durable;
  const last = lastIndexOf(log);
  if (peer.leader !== leader.fixed.self) return 'does not know the leader';
  if (peer.durable.term !== leader.durable.term) return `is in term ${peer.durable.term}`;
  if (last < due || last > lastIndexOf(leader.durable.log))
    return `has a log up to ${last} instead of ${due}`;
  if (!hasEntry(leader.durable, last, termOf(log, last))) return `has another entry at ${last}`;
  if (peer.commit < due) return `has committed ${peer.commit} of ${due}`;
  if (peer.replica.applied < due) return `has applied ${peer.replica.applied} of ${due}`;
  if (!sameMembers(peer.configuration.members, leader.configuration.members)) {
    return 'has another configuration';
  }
  // State machines can be compared only at the same applied index.
  if (peer.replica.applied !== leader.replica.applied) return null;
  const same =
    sameMachine(leader.replica.machine, peer.replica.machine) &&
    agrees(leader.replica.sessions, peer.replica.sessions);
  return same ? null : 'has another replicated state';
}

/**
 * Tracks the length of a leader's log at earlier checks. Controllers can write records continuously, so some
 * entry may always be in flight; only entries that are old enough must have reached every member.
 */
export class LogGrowth {
  /** The time within which an entry reaches every member. */
  private readonly travel: Micros;
  private term = -1;
  /** The latest sample that is at least `travel` old, if there is one, and all later samples. */
  private readonly samples: { readonly at: Micros; readonly last: LogIndex }[] = [];

  constructor(travel: Micros) {
    this.travel = travel;
  }

  /**
   * Records the leader's last index, and returns the index up to which entries must have reached every
   * member. That is `last` itself until the leader has been observed for long enough.
   */
  sample(now: Micros, term: number, last: LogIndex): LogIndex {
    if (term !== this.term) this.samples.length = 0;
    this.term = term;
    this.samples.push({ at: now, last });
    const past = now - this.travel;
    while ((this.samples[1]?.at ?? Infinity) <= past) this.samples.shift();
    const [oldest] = this.samples;
    return oldest !== undefined && oldest.at <= past ? oldest.last : last;
  }
}
