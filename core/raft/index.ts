export type {
  Configuration,
  Member,
  MembershipChange,
  RemovedMember,
  Suffrage,
} from './types/configuration.ts';
export { NO_SESSION } from './types/log.ts';
export type { Durable, Entry, Log, Snapshot, Term } from './types/log.ts';
export type { LogIndex } from './types/log-index.ts';
export type { Applied, Machine, MachineTypes } from './types/machine.ts';
export type {
  AppendRequest,
  AppendResponse,
  RaftMessage,
  SnapshotRequest,
  TimeoutNow,
  VoteRequest,
  VoteResponse,
} from './types/message.ts';
export type { RaftNote } from './types/note.ts';
export type { PausingMachine } from './types/pausing-machine.ts';
export { APPLY, ELECTION } from './types/timers.ts';
export type { RaftOptions } from './types/options.ts';
export type { RaftRequest, RaftResponse, Refusal } from './types/request.ts';
export type { Session, Sessions } from './types/sessions.ts';
export type {
  Candidate,
  CatchingUp,
  Fixed,
  Follower,
  Leader,
  Leaving,
  PendingRead,
  PreCandidate,
  Progress,
  Proposal,
  RaftState,
  Replica,
  Role,
  Transfer,
} from './types/state.ts';
export { RAFT_DEFAULTS } from './options/default-options.ts';
export { initialDurable } from './state/initial-durable.ts';
export { InvariantViolation, assert } from './types/invariant.ts';
export {
  activeConfiguration,
  committedConfiguration,
  configurationAt,
  entryAt,
  guardUntil,
  hasMember,
  hasVoter,
  holdsLease,
  isLeader,
  isMember,
  isVoter,
  lastIndex,
  lastTerm,
  leaseUntil,
  memberWithId,
  quorumSize,
  termAt,
  voterCount,
  wasRemoved,
} from './state/observers.ts';
export { leaseDuration } from './clients/lease.ts';
export { NO_REQUESTER, appendAsLeader } from './clients/propose.ts';
export { raft } from './raft.ts';
export { sendCommitNotice } from './replication/commit-notice.ts';
export { compact } from './replication/snapshot.ts';
export type { RaftInput, RaftOutbox, RaftProcess } from './types/raft-process.ts';
export { optionErrors, validateOptions } from './options/validate-options.ts';
