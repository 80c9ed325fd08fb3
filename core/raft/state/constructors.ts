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

// All large state objects are built here: one literal per type, so one hidden class per type, and no spread.

/** Builds a member's state. */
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

/** Builds the persistent state. */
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

/** Builds a leader's role. */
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

/** A follower without a pending leadership transfer. */
export const FOLLOWER: Follower = { kind: 'follower', transfer: null };

/** No appends in flight. */
export const NO_INFLIGHT: readonly LogIndex[] = [];

/** Replaces the role. */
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

/** Replaces the peers' progress. */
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

/** Replaces the pending proposals. */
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

/** Replaces the pending reads. */
export function withReads<M extends MachineTypes>(
  role: Leader<M>,
  reads: readonly PendingRead<M>[],
): Leader<M> {
  return makeLeader({
    progress: role.progress,
    firstIndex: role.firstIndex,
    electedAt: role.electedAt,
    round: role.round,
    quorumSentAt: role.quorumSentAt,
    transfer: role.transfer,
    leaseForfeited: role.leaseForfeited,
    proposals: role.proposals,
    reads,
  });
}

/** Replaces or clears the leadership transfer. */
export function withTransfer<M extends MachineTypes>(
  role: Leader<M>,
  transfer: Transfer | null,
  leaseForfeited: boolean,
): Leader<M> {
  return makeLeader({
    progress: role.progress,
    firstIndex: role.firstIndex,
    electedAt: role.electedAt,
    round: role.round,
    quorumSentAt: role.quorumSentAt,
    transfer,
    leaseForfeited,
    proposals: role.proposals,
    reads: role.reads,
  });
}

/** Replaces or clears the peer's membership change. */
export function withMembershipChange(
  peer: Progress,
  membershipChange: Progress['membershipChange'],
): Progress {
  return makeProgress({
    incarnation: peer.incarnation,
    mode: peer.mode,
    match: peer.match,
    next: peer.next,
    inflight: peer.inflight,
    window: peer.window,
    ackedRound: peer.ackedRound,
    ackedSentAt: peer.ackedSentAt,
    sentAt: peer.sentAt,
    since: peer.since,
    membershipChange,
  });
}
