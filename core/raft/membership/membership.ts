import type { Micros } from '../../process/process.ts';
import { NO_REQUESTER, appendAsLeader } from '../clients/propose.ts';
import { beginTransfer, mostUpToDate } from '../election/transfer.ts';
import { withMembershipChange, withProgress, withRole } from '../state/constructors.ts';
import { lastIndex } from '../state/log-view.ts';
import { memberWithId, voterCount, wasRemoved } from '../state/members.ts';
import { quorumSentAt } from '../state/quorum.ts';
import { refuse } from '../state/step-down.ts';
import type { Configuration, Member, MembershipChange, Suffrage } from '../types/configuration.ts';
import { assert } from '../types/invariant.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { ConfigurationEntry } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { RaftRequest, Refusal } from '../types/request.ts';
import { NEVER, NO_CLIENT, NO_REQUEST, NO_TAG } from '../types/sentinels.ts';
import type { Leader, Progress, RaftState } from '../types/state.ts';

/**
 * Handles a membership change request (dissertation, 4.1 and 4.2). Each change affects one member, so that
 * any majority of the old configuration overlaps any majority of the new one.
 *
 * No member holds an uncommitted configuration that removes its own vote: a leader transfers leadership
 * before it is removed or demoted, and other members receive such a configuration only when it is committed.
 * So a leader is always a voter, and a member that must win an election for the cluster to make progress can
 * campaign. The dissertation (4.2.2) lets such a leader continue, and must then accept candidates that are
 * not voters in their own configuration: otherwise the member with the longest log neither campaigns nor
 * votes, and an even number of voters is stuck although half of them plus one are up.
 */
export function onChange<M extends MachineTypes>(
  state: RaftState<M>,
  id: number,
  request: Extract<RaftRequest<M>, { kind: 'change' }>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  const { self, options } = state.fixed;
  if (role.kind !== 'leader') {
    refuse(out, id, request.tag, 'NOT_LEADER', state.leader);
    return state;
  }
  if (role.transfer !== null || role.proposals.length >= options.maxPending) {
    refuse(out, id, request.tag, 'BUSY', self);
    return state;
  }
  if (!mayChange(state, role)) {
    refuse(out, id, request.tag, 'CHANGE_IN_PROGRESS', self);
    return state;
  }
  const outcome = applyChange(state, role, request.change, now);
  if (typeof outcome === 'string') {
    refuse(out, id, request.tag, outcome, self);
    return state;
  }
  if (outcome === state.configuration) {
    out.respond(id, { kind: 'changed', tag: request.tag, index: state.configuration.index });
    return state;
  }
  if (request.change.id === self) {
    // A leader transfers leadership before it loses its vote; the next leader makes the change on the retry.
    const transferring = beginTransfer(state, role, mostUpToDate(state, role), NO_REQUEST, NO_TAG, out);
    refuse(out, id, request.tag, 'BUSY', self);
    return transferring;
  }
  const requester = { request: id, tag: request.tag, client: NO_CLIENT };
  return appendAsLeader(state, role, entryFor(state, outcome), requester, now, out);
}

/**
 * Returns whether the leader may start a membership change: the previous change and an entry of its own term
 * must both be committed. Without the second condition, two leaders could each use a configuration unknown to
 * the other (the single-server change bug of 2015).
 */
function mayChange<M extends MachineTypes>(state: RaftState<M>, role: Leader<M>): boolean {
  return state.configuration.index <= state.commit && role.firstIndex <= state.commit;
}

/** A configuration without its index: the members, and all removed members. */
type Membership = Pick<Configuration, 'members' | 'removed'>;

function entryFor<M extends MachineTypes>(state: RaftState<M>, membership: Membership): ConfigurationEntry {
  return {
    kind: 'configuration',
    term: state.durable.term,
    members: membership.members,
    removed: membership.removed,
  };
}

/**
 * Returns the membership that results from the change, or the reason for refusing it. If the change is
 * already in effect, returns the active configuration object itself.
 */
function applyChange<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  change: MembershipChange,
  now: Micros,
): Membership | Refusal {
  const configuration = state.configuration;
  const { members, removed } = configuration;
  const member = memberWithId(configuration, change.id);
  switch (change.kind) {
    case 'add': {
      if (member === undefined) {
        if (wasRemoved(configuration, change.id, change.incarnation)) return 'INCARNATION_REMOVED';
        const added: Member = { id: change.id, incarnation: change.incarnation, suffrage: change.as };
        return { members: [...members, added].sort((a, b) => a.id - b.id), removed };
      }
      // A staging member may have been promoted since the first attempt.
      const present =
        member.suffrage === change.as || (change.as === 'staging' && member.suffrage === 'voter');
      return member.incarnation === change.incarnation && present ? configuration : 'INVALID_CHANGE';
    }
    case 'promote': {
      if (member === undefined) return 'INVALID_CHANGE';
      if (member.suffrage === 'voter') return configuration;
      if (isCaughtUp(state, role.progress[member.id], now)) {
        const promoted = withSuffrage(configuration, member, 'voter');
        if (hasQuorumContact(state, role, promoted, now)) return promoted;
      }
      return member.suffrage === 'learner' ? withSuffrage(configuration, member, 'staging') : 'NOT_CAUGHT_UP';
    }
    case 'demote':
      if (member === undefined) return 'INVALID_CHANGE';
      if (member.suffrage === 'learner') return configuration;
      if (isLastVoter(configuration, member)) return 'INVALID_CHANGE';
      return requireResponsiveQuorum(state, role, withSuffrage(configuration, member, 'learner'), now);
    case 'remove':
      if (member === undefined) return configuration;
      if (isLastVoter(configuration, member)) return 'INVALID_CHANGE';
      return requireResponsiveQuorum(
        state,
        role,
        {
          members: members.filter((other) => other.id !== member.id),
          removed: [...removed, { id: member.id, incarnation: member.incarnation }],
        },
        now,
      );
  }
}

/**
 * Returns `membership`, which has one voter less, if a quorum of its voters has responded within the lease
 * timeout, and a refusal otherwise. For example, if one of three voters has lost its disk, only that voter
 * may be removed. Without one of the other two, nothing could ever commit again, neither this change nor one
 * that undoes it.
 */
function requireResponsiveQuorum<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  membership: Membership,
  now: Micros,
): Membership | Refusal {
  const contact = quorumSentAt(membership, role.progress, state.fixed.self, now);
  return now - contact <= state.fixed.options.leaderLeaseTimeout ? membership : 'NOT_CAUGHT_UP';
}

function isLastVoter(configuration: Configuration, member: Member): boolean {
  return member.suffrage === 'voter' && voterCount(configuration) === 1;
}

function withSuffrage(configuration: Configuration, member: Member, suffrage: Suffrage): Membership {
  const altered: Member = { id: member.id, incarnation: member.incarnation, suffrage };
  const members = configuration.members.map((other) => (other.id === member.id ? altered : other));
  return { members, removed: configuration.removed };
}

/** Whether the peer has all committed entries and has acknowledged a message sent within the last election timeout. */
function isCaughtUp<M extends MachineTypes>(
  state: RaftState<M>,
  peer: Progress | undefined,
  now: Micros,
): boolean {
  if (peer === undefined || peer.ackedSentAt === NEVER) return false;
  return peer.match >= state.commit && now - peer.ackedSentAt <= state.fixed.options.electionTimeout;
}

/**
 * Returns whether the leader would still have recent enough contact with a quorum (check-quorum) if the
 * voters were those of `membership`. A new voter that is working off a backlog may have all entries while its
 * responses are old. If a quorum needs that voter, as in a cluster of two, the leader would step down at its
 * next heartbeat.
 */
function hasQuorumContact<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  membership: Membership,
  now: Micros,
): boolean {
  const { self, options } = state.fixed;
  const contact = Math.max(quorumSentAt(membership, role.progress, self, now), role.electedAt);
  return now - contact + options.heartbeatInterval <= options.leaderLeaseTimeout;
}

/**
 * Called after a staging peer's response. At the end of a catch-up round, promotes the peer if the round took less
 * than an election timeout and the leader keeps quorum contact; otherwise starts the next round (dissertation,
 * 4.2.1).
 */
export function advanceCatchUp<M extends MachineTypes>(
  state: RaftState<M>,
  id: number,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  assert(role.kind === 'leader', 'only a leader has peers');
  const peer = role.progress[id];
  assert(peer?.membershipChange?.kind === 'catching-up', 'the peer is catching up');
  const { membershipChange } = peer;
  if (peer.match < membershipChange.target) return state;
  const member = memberWithId(state.configuration, id);
  const wasRoundShort = now - membershipChange.since <= state.fixed.options.electionTimeout;
  if (wasRoundShort && member !== undefined && role.transfer === null && mayChange(state, role)) {
    const promoted = withSuffrage(state.configuration, member, 'voter');
    if (hasQuorumContact(state, role, promoted, now)) {
      return appendAsLeader(state, role, entryFor(state, promoted), NO_REQUESTER, now, out);
    }
  }
  return withRole(state, nextRound(role, id, peer, lastIndex(state.durable.log), now));
}

function nextRound<M extends MachineTypes>(
  role: Leader<M>,
  id: number,
  peer: Progress,
  target: LogIndex,
  now: Micros,
): Leader<M> {
  return withProgress(
    role,
    role.progress.with(id, withMembershipChange(peer, { kind: 'catching-up', target, since: now })),
  );
}
