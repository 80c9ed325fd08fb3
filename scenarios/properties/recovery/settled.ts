import { leaseUntil } from '../../../core/raft/index.ts';
import type { LogIndex } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asMember } from '../../raft-cluster/types.ts';
import type { MemberState, View } from '../cluster.ts';
import { hasEntry, lastIndexOf, sameMembers, isActiveAs, termOf } from '../log-reading.ts';
import { digestOfMachine, digestOfSessions } from '../raft-safety/replicas/reference-fold.ts';
import type { Connectivity } from '../connectivity.ts';

/**
 * What is missing, in words, until the cluster is settled: one leader, no change in flight, all nodes alike but for entries
 * that may still be on their way. Null when it is.
 */
export function missingFrom(view: View, connectivity: Connectivity, growth: LogGrowth): string | null {
  const leaders: number[] = [];
  for (let node = 0; node < view.nodeCount; node += 1) {
    // A leader that still waits for a save from the time of the faults is as good as down: it learns of its successor later.
    if (connectivity.keepsUp(node) && asMember(view.state(node))?.role.kind === 'leader') leaders.push(node);
  }
  const [leader] = leaders;
  if (leader === undefined) return 'there is no leader';
  if (leaders.length > 1) return `several lead: ${leaders.map((node) => view.name(node)).join(', ')}`;
  const state = asMember(view.state(leader));
  if (state === undefined || state.role.kind !== 'leader') return 'there is no leader';
  if (view.localClock(leader) >= leaseUntil(state)) return `${view.name(leader)} leads without a lease`;
  const due = growth.look(view.now, state.durable.term, lastIndexOf(state.durable.log));
  if (state.configuration.index > state.commit) return 'a change of membership is still in flight';
  if (state.role.transfer !== null) return 'a leadership transfer is still in progress';
  if (state.commit < due) return `${view.name(leader)} has committed ${state.commit} of ${due}`;
  if (state.replica.applied < due)
    return `${view.name(leader)} has applied ${state.replica.applied} of ${due}`;
  const { reads } = state.role;
  const proposals = state.role.proposals.filter(({ index }) => index <= due);
  if (proposals.length > 0) return `${view.name(leader)} has ${proposals.length} proposals left over`;
  if (reads.length > 0) return `${view.name(leader)} has ${reads.length} reads left over`;
  for (const member of state.configuration.members) {
    if (member.id === leader || !connectivity.heldSince('works', leader, member.id, view.now)) continue;
    const peer = asMember(view.state(member.id));
    if (peer !== undefined && peer.durable.incarnation === member.incarnation && peer.durable.removed) {
      return `${view.name(member.id)} is a member and believes that it was removed`;
    }
    if (!isActiveAs(peer, member)) continue;
    const different = differenceOf(peer, state, due);
    if (different !== null) return `${view.name(member.id)} ${different}`;
    const progress = state.role.progress[member.id];
    if (progress === undefined || progress.match < due || (progress.inflight[0] ?? Infinity) <= due) {
      return `${view.name(leader)} does not know that ${view.name(member.id)} is up to date`;
    }
    if (member.suffrage === 'staging') return `${view.name(member.id)} has not been promoted`;
  }
  return null;
}

/** In what a member that follows still differs from its leader, in words; null if in nothing but entries after `due`. */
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
  // States are alike only where the same entries are applied.
  if (peer.replica.applied !== leader.replica.applied) return null;
  const same =
    digestOfMachine(peer.replica.machine) === digestOfMachine(leader.replica.machine) &&
    digestOfSessions(peer.replica.sessions) === digestOfSessions(leader.replica.sessions);
  return same ? null : 'has another replicated state';
}

/**
 * How far a leader's log reached at earlier looks. Controllers may write records all the time, so that there is always an
 * entry on its way: only those that were there for long enough must have arrived everywhere.
 */
export class LogGrowth {
  /** An entry reaches every member within this. */
  private readonly travel: Micros;
  private term = -1;
  /** The latest look that is at least so long ago, if there is one, and those after it. */
  private readonly looks: { readonly at: Micros; readonly last: LogIndex }[] = [];

  constructor(travel: Micros) {
    this.travel = travel;
  }

  /**
   * The leader of this term has a log up to `last`: up to which index everything must have arrived everywhere. It is
   * `last` itself until the leader has been seen for long enough.
   */
  look(now: Micros, term: number, last: LogIndex): LogIndex {
    if (term !== this.term) this.looks.length = 0;
    this.term = term;
    this.looks.push({ at: now, last });
    const past = now - this.travel;
    while ((this.looks[1]?.at ?? Infinity) <= past) this.looks.shift();
    const [oldest] = this.looks;
    return oldest !== undefined && oldest.at <= past ? oldest.last : last;
  }
}
