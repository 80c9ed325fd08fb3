import type { Durable, LogIndex } from './log.ts';
import type { MachineTypes } from './machine.ts';
import type {
  Follower,
  Leader,
  PendingRead,
  Progress,
  Proposal,
  RaftState,
  Role,
  Transfer,
} from './state.ts';

// Every wide value is built here and nowhere else: one literal each, so one hidden class each, and no spread.

/** A state, field by field. */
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

/** A durable image, field by field. */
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

/** A leader's role, field by field. */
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

/** What is known of a peer, field by field. */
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

/** Nothing is on its way. */
export const NO_INFLIGHT: readonly LogIndex[] = [];

/** The state with another role. */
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

/** The role with other peers. */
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

/** The role with other proposals. */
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

/** The role with other reads. */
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

/** The role with another transfer, or none. */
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

/** The peer in another membership change, or none. */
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
