import type { Durable } from '../types/log.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { MachineTypes } from '../types/machine.ts';
import type {
  Follower,
  Leader,
  PendingRead,
  Progress,
  Proposal,
  RaftState,
  Role,
  Transfer,
} from '../types/state.ts';

// All large state objects are built by the `make` functions of this file. This gives every type a single hidden
// class in V8, which keeps property access fast. Callers pass a spread, except in the steps that handle every append:
// there, copying field by field makes a busy cluster about 5 % faster.

/** Builds a member's state, with its fields in a fixed order. */
export function makeState<M extends MachineTypes>({
  fixed,
  durable,
  configuration,
  role,
  leader,
  heardAt,
  commit,
  replica,
}: RaftState<M>): RaftState<M> {
  return { fixed, durable, configuration, role, leader, heardAt, commit, replica };
}

/** Builds a member's persistent state, with its fields in a fixed order. */
export function makeDurable<M extends MachineTypes>({
  incarnation,
  term,
  vote,
  log,
  snapshot,
  removed,
}: Durable<M>): Durable<M> {
  return { incarnation, term, vote, log, snapshot, removed };
}

/** Builds the role object of a leader, with its fields in a fixed order. */
export function makeLeader<M extends MachineTypes>({
  progress,
  firstIndex,
  electedAt,
  round,
  quorumSentAt,
  transfer,
  leaseForfeited,
  proposals,
  reads,
}: Omit<Leader<M>, 'kind'>): Leader<M> {
  return {
    kind: 'leader',
    progress,
    firstIndex,
    electedAt,
    round,
    quorumSentAt,
    transfer,
    leaseForfeited,
    proposals,
    reads,
  };
}

/** Builds a peer's replication progress. */
export function makeProgress({
  incarnation,
  mode,
  match,
  next,
  inflight,
  window,
  ackedRound,
  ackedSentAt,
  sentAt,
  since,
  membershipChange,
}: Progress): Progress {
  return {
    incarnation,
    mode,
    match,
    next,
    inflight,
    window,
    ackedRound,
    ackedSentAt,
    sentAt,
    since,
    membershipChange,
  };
}

/** The role of a follower that is not waiting for the outcome of a leadership transfer. */
export const FOLLOWER: Follower = { kind: 'follower', transfer: null };

/** The shared empty value of `Progress.inflight`, for a peer with no unacknowledged appends. */
export const NO_INFLIGHT: readonly LogIndex[] = [];

/** Returns a copy of the member's state with another role. */
export function withRole<M extends MachineTypes>(state: RaftState<M>, role: Role<M>): RaftState<M> {
  return makeState({
    fixed: state.fixed,
    durable: state.durable,
    configuration: state.configuration,
    role,
    leader: state.leader,
    heardAt: state.heardAt,
    commit: state.commit,
    replica: state.replica,
  });
}

/** Returns a copy of the leader's role with new replication progress for its peers. */
export function withProgress<M extends MachineTypes>(
  role: Leader<M>,
  progress: readonly (Progress | undefined)[],
): Leader<M> {
  return makeLeader({
    progress,
    firstIndex: role.firstIndex,
    electedAt: role.electedAt,
    round: role.round,
    quorumSentAt: role.quorumSentAt,
    transfer: role.transfer,
    leaseForfeited: role.leaseForfeited,
    proposals: role.proposals,
    reads: role.reads,
  });
}

/** Returns a copy of the leader's role with a new list of pending proposals. */
export function withProposals<M extends MachineTypes>(
  role: Leader<M>,
  proposals: readonly Proposal[],
): Leader<M> {
  return makeLeader({
    progress: role.progress,
    firstIndex: role.firstIndex,
    electedAt: role.electedAt,
    round: role.round,
    quorumSentAt: role.quorumSentAt,
    transfer: role.transfer,
    leaseForfeited: role.leaseForfeited,
    proposals,
    reads: role.reads,
  });
}

/** Returns a copy of the leader's role with a new list of pending reads. */
export function withReads<M extends MachineTypes>(
  role: Leader<M>,
  reads: readonly PendingRead<M>[],
): Leader<M> {
  return makeLeader({ ...role, reads });
}

/** Returns a copy of the leader's role in which the leadership transfer is replaced, or cleared with null. */
export function withTransfer<M extends MachineTypes>(
  role: Leader<M>,
  transfer: Transfer | null,
  leaseForfeited: boolean,
): Leader<M> {
  return makeLeader({ ...role, transfer, leaseForfeited });
}

/** Returns a copy of a peer's progress in which the membership change is replaced, or cleared with null. */
export function withMembershipChange(
  peer: Progress,
  membershipChange: Progress['membershipChange'],
): Progress {
  return makeProgress({ ...peer, membershipChange });
}
