import type { Micros, NodeId } from '../../process/process.ts';
import type { Configuration } from '../types/configuration.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { Term } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import { NEVER } from '../types/sentinels.ts';
import type { RaftState } from '../types/state.ts';
import { lastIndex as lastIndexOf, lastTerm as lastTermOf } from './log-view.ts';
import { configurationAt, memberWithId } from './members.ts';

export { entryAt, termAt } from './log-view.ts';
export { configurationAt, hasMember, hasVoter, memberWithId, voterCount, wasRemoved } from './members.ts';
export { quorumSize } from './quorum.ts';

/** Whether this member believes that it is the leader of its term. */
export function isLeader<M extends MachineTypes>(state: RaftState<M>): boolean {
  return state.role.kind === 'leader';
}

/**
 * Returns the local time at which a leader's lease ends (exclusive). Returns -1 if there is no lease: the
 * member is not the leader, no quorum has responded yet, or leadership is being transferred.
 */
export function leaseUntil<M extends MachineTypes>(state: RaftState<M>): Micros {
  const role = state.role;
  if (role.kind !== 'leader' || role.leaseForfeited || role.quorumSentAt === NEVER) return NEVER;
  return role.quorumSentAt + state.fixed.lease;
}

/**
 * Returns whether this member is the leader and holds a valid lease, so that no other leader can exist at
 * `now`.
 */
export function holdsLease<M extends MachineTypes>(state: RaftState<M>, now: Micros): boolean {
  return now < leaseUntil(state);
}

/**
 * Returns the local time at which the vote guard ends. Until then, this member grants no vote or pre-vote and
 * does not campaign. The guard lasts one heartbeat timeout from the member's last contact with the leader, or
 * from its start. On a leader, it counts from the last quorum contact or the election. With the option
 * `voteGuard: 'known-leader'`, the member may refuse for longer, but a lease does not rely on that.
 */
export function guardUntil<M extends MachineTypes>(state: RaftState<M>): Micros {
  const role = state.role;
  const guard = state.fixed.options.heartbeatTimeout;
  if (role.kind !== 'leader') return state.heardAt + guard;
  return (role.quorumSentAt > role.electedAt ? role.quorumSentAt : role.electedAt) + guard;
}

/** The configuration in effect on this member: the latest in its log or snapshot, committed or not. */
export function activeConfiguration<M extends MachineTypes>(state: RaftState<M>): Configuration {
  return state.configuration;
}

/** The latest configuration that this member knows to be committed. */
export function committedConfiguration<M extends MachineTypes>(state: RaftState<M>): Configuration {
  if (state.configuration.index <= state.commit) return state.configuration;
  return configurationAt(state.durable.log, state.durable.snapshot, state.commit);
}

/** Whether node `id` (default: this member) is in this member's active configuration. */
export function isMember<M extends MachineTypes>(
  state: RaftState<M>,
  id: NodeId = state.fixed.self,
): boolean {
  const member = memberWithId(state.configuration, id);
  return (
    member !== undefined && (id !== state.fixed.self || member.incarnation === state.durable.incarnation)
  );
}

/** Whether node `id` (default: this member) is a voter in this member's active configuration. */
export function isVoter<M extends MachineTypes>(state: RaftState<M>, id: NodeId = state.fixed.self): boolean {
  return isMember(state, id) && memberWithId(state.configuration, id)?.suffrage === 'voter';
}

/** Index of the last entry in this member's log. */
export function lastIndex<M extends MachineTypes>(state: RaftState<M>): LogIndex {
  return lastIndexOf(state.durable.log);
}

/** Term of the last entry in this member's log. */
export function lastTerm<M extends MachineTypes>(state: RaftState<M>): Term {
  return lastTermOf(state.durable.log);
}
