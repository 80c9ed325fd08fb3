import type { Micros, NodeId } from '../../process/process.ts';
import { advanceCommit } from '../replication/commit.ts';
import { probe } from '../replication/replicate.ts';
import { saveLog, withLog } from '../replication/snapshot.ts';
import { FOLLOWER, makeDurable, makeLeader, makeState } from '../state/constructors.ts';
import { appendEntry, lastIndex, lastTerm } from '../state/log-view.ts';
import { isVoter } from '../state/observers.ts';
import { peersAtElection } from '../state/peers.ts';
import { quorumSize } from '../state/quorum.ts';
import { refuse } from '../state/step-down.ts';
import { assert } from '../types/invariant.ts';
import type { Term } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { VoteRequest } from '../types/message.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { NEVER, NO_NODE } from '../types/sentinels.ts';
import type { PreCandidate, RaftState } from '../types/state.ts';
import { ELECTION, HEARTBEAT, TRANSFER, armElectionTimer } from '../types/timers.ts';

/**
 * Handles the election timer. A voter starts a pre-vote if it has had no contact with a leader for a
 * heartbeat timeout, or if its election is still undecided (paper, 5.2).
 *
 * The vote guard is the heartbeat timeout that follows `heardAt`, the last contact with a leader or the
 * member's start. A leader's lease relies on its voters electing no other leader in that time.
 */
export function onElectionTimer<M extends MachineTypes>(
  state: RaftState<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  if (state.role.kind === 'leader') return state;
  const options = state.fixed.options;
  // Contact with the leader does not reset the timer, so it is checked here. Campaigning within the vote
  // guard could elect a new leader while the old one still holds its lease (dissertation, 6.4.1).
  if (now < state.heardAt + options.heartbeatTimeout) {
    armElectionTimer(options, out);
    return state;
  }
  if (isVoter(state)) return startPreVote(state, now, out);
  // A learner or non-member forgets the leader, but never campaigns.
  armElectionTimer(options, out);
  return forgetLeader(state, out);
}

/**
 * Starts a pre-vote, which tests whether this member could win without raising any term. A member that is cut
 * off therefore cannot depose the leader when it returns (dissertation, 9.6). The only voter of a cluster
 * elects itself at once.
 */
function startPreVote<M extends MachineTypes>(
  state: RaftState<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  if (quorumSize(state.configuration) === 1) return electOnlyVoter(state, state.durable.term + 1, now, out);
  const options = state.fixed.options;
  const term = state.durable.term + 1;
  const leaderless = forgetLeader(state, out);
  out.setTimer(ELECTION, options.electionTimeout, 2 * options.electionTimeout);
  out.note({ kind: 'pre-candidate', term });
  const keptToLeader = options.voteGuard === 'known-leader' && state.leader !== NO_NODE;
  requestVotes(leaderless, { term, preVote: true, transfer: false, keptToLeader }, out);
  const role: PreCandidate = { kind: 'pre-candidate', granted: [state.fixed.self] };
  return makeState({ ...leaderless, role, leader: NO_NODE });
}

/**
 * Clears the known leader. If this member is waiting for the outcome of a leadership transfer, the transfer
 * fails, because its target was not elected.
 */
function forgetLeader<M extends MachineTypes>(state: RaftState<M>, out: RaftOutbox<M>): RaftState<M> {
  const role = state.role;
  const transfer = role.kind === 'follower' ? role.transfer : null;
  if (state.leader === NO_NODE && transfer === null) return state;
  if (transfer !== null) {
    out.clearTimer(TRANSFER);
    refuse(out, transfer.request, transfer.tag, 'TRANSFER_FAILED', NO_NODE);
  }
  if (state.leader !== NO_NODE) out.note({ kind: 'leader-known', term: state.durable.term, leader: NO_NODE });
  return makeState({ ...state, role: FOLLOWER, leader: NO_NODE });
}

/**
 * Starts an election in `term`, either after a successful pre-vote or immediately on TimeoutNow, in which
 * case `transfer` is true (dissertation, 3.10).
 */
export function startElection<M extends MachineTypes>(
  state: RaftState<M>,
  { term, transfer }: Pick<VoteRequest, 'term' | 'transfer'>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  assert(isVoter(state), 'only a voter of its own active configuration stands for election');
  if (quorumSize(state.configuration) === 1) return electOnlyVoter(state, term, now, out);
  const { options, self } = state.fixed;
  const before = state.durable;
  const durable = makeDurable({ ...before, term, vote: self });
  // The term and the candidate's own vote must be durable before any request is sent. Otherwise, after a
  // crash, this member could vote for another candidate in the same term (paper, 5.2 and figure 2).
  out.save(durable);
  const leaderless = forgetLeader(state, out);
  out.setTimer(ELECTION, options.electionTimeout, 2 * options.electionTimeout);
  out.note({ kind: 'candidate', term, transfer });
  requestVotes(leaderless, { term, preVote: false, transfer }, out);
  return makeState({
    ...state,
    durable,
    role: { kind: 'candidate', transfer, granted: [self] },
    leader: NO_NODE,
  });
}

/**
 * Repeats a candidate's or pre-candidate's request to each voter that has not granted it (paper, 5.1). Otherwise a
 * request that was lost, or ignored during a restarted voter's vote guard, would cost a whole election timeout.
 * A candidate's term and log do not change, so a voter cannot tell a repeated request from a delayed duplicate.
 */
export function repeatVoteRequests<M extends MachineTypes>(
  state: RaftState<M>,
  out: RaftOutbox<M>,
): RaftState<M> {
  const { role, durable } = state;
  if (role.kind === 'pre-candidate')
    requestVotes(state, { term: durable.term + 1, preVote: true, transfer: false }, out, role.granted);
  else if (role.kind === 'candidate')
    requestVotes(state, { term: durable.term, preVote: false, transfer: role.transfer }, out, role.granted);
  return state;
}

/** Sends a request to each other voter that is not in `granted`. */
function requestVotes<M extends MachineTypes>(
  state: RaftState<M>,
  {
    term,
    preVote,
    transfer,
    keptToLeader,
  }: Pick<VoteRequest, 'term' | 'preVote' | 'transfer' | 'keptToLeader'>,
  out: RaftOutbox<M>,
  granted: readonly NodeId[] = [],
): void {
  const { log, incarnation } = state.durable;
  for (const member of state.configuration.members) {
    if (member.suffrage !== 'voter' || member.id === state.fixed.self) continue;
    if (granted.includes(member.id)) continue;
    out.send(member.id, {
      kind: 'vote',
      term,
      to: member.incarnation,
      incarnation,
      preVote,
      transfer,
      lastIndex: lastIndex(log),
      lastTerm: lastTerm(log),
      ...(keptToLeader === true && { keptToLeader }),
    });
  }
}

/**
 * Elects the only voter of a cluster, which needs no other votes. It saves its term, its vote and its first
 * entry together.
 */
function electOnlyVoter<M extends MachineTypes>(
  state: RaftState<M>,
  term: Term,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const leaderless = forgetLeader(state, out);
  return advanceCommit(becomeLeader(leaderless, term, now, out), now, out);
}

/** Makes a candidate the leader of its term, after a quorum has voted for it. */
export function onElectionWon<M extends MachineTypes>(
  state: RaftState<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  return becomeLeader(state, state.durable.term, now, out);
}

/**
 * Becomes the leader of `term` and appends a no-op entry. Entries of earlier terms can be committed only
 * together with an entry of the leader's own term (paper, 5.4.2 and section 8).
 */
function becomeLeader<M extends MachineTypes>(
  state: RaftState<M>,
  term: Term,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  assert(isVoter(state), 'a leader is a voter');
  const before = state.durable;
  const log = appendEntry(before.log, { kind: 'noop', term });
  const durable = withLog(state, { term, vote: state.fixed.self, log, removed: before.removed });
  // Peers may store the entry before this node does, but no message of a new term is sent before the term is durable.
  const isTermDurable = term === before.term;
  if (!isTermDurable) saveLog(before, durable, out);
  const context = {
    options: state.fixed.options,
    term,
    round: 1,
    sentAt: now,
    log,
    snapshot: before.snapshot,
    commit: state.commit,
  };
  // Votes do not count as quorum contact. Granting a vote starts no vote guard, so a lease cannot be based on
  // it.
  const contact = quorumSize(state.configuration) === 1 ? now : NEVER;
  const progress = peersAtElection(state, now).slice();
  for (let id = 0; id < progress.length; id += 1) {
    const peer = progress[id];
    if (peer !== undefined) progress[id] = probe(context, id, peer, peer.next, out);
  }
  if (isTermDurable) saveLog(before, durable, out);
  out.clearTimer(ELECTION);
  out.setTimer(HEARTBEAT, state.fixed.options.heartbeatInterval, state.fixed.options.heartbeatInterval);
  out.note({ kind: 'leadership-gained', term });
  out.note({ kind: 'leader-known', term, leader: state.fixed.self });
  return makeState({
    ...state,
    durable,
    role: makeLeader<M>({
      progress,
      firstIndex: lastIndex(log),
      electedAt: now,
      round: 1,
      quorumSentAt: contact,
      transfer: null,
      leaseForfeited: false,
      proposals: [],
      reads: [],
    }),
    leader: state.fixed.self,
  });
}
