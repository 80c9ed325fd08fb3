/**
 * `import … from 'lockstep/raft'`: members of a Raft cluster, with pre-vote, check-quorum, leases, snapshots, sessions, changes
 * of membership and transfers of leadership. `startMember` runs one on this machine. `raft` makes one as a pure state machine in
 * the shape of a `Process` of `lockstep`, so the simulator runs it as it is.
 */

// A member on this machine, with real clocks, disks and sockets.
export { CommandTooLargeError, MAX_COMMAND_BYTES } from '../../live/member/command-size.ts';
export { createIdentities } from '../../live/member/create-identities.ts';
export { MEMBER_DEFAULTS } from '../../live/member/member-defaults.ts';
export { RaftError } from '../../live/member/raft-error.ts';
export type { RaftErrorCode } from '../../live/member/raft-error.ts';
export type {
  MemberMetrics,
  MemberSettings,
  RaftMember,
  StreamingMemberSettings,
} from '../../live/member/raft-member.ts';
export { recoverMember, restoreMember } from '../../live/member/recover-member.ts';
export type { RecoverySettings } from '../../live/member/recover-member.ts';
export type { ConfirmRecovery, Recovered, RecoveryPlan } from '../../live/recovery/recovery-plan.ts';
export { startMember } from '../../live/member/start-member.ts';

// The member, and what decides how it behaves.
export {
  InvariantViolation,
  RAFT_DEFAULTS,
  optionErrors,
  raft,
  validateOptions,
} from '../../core/raft/index.ts';
export type { RaftInput, RaftOptions, RaftOutbox, RaftProcess } from '../../core/raft/index.ts';

// What it replicates: a state machine of your own, or this small store.
export type { Applied, Machine, MachineTypes } from '../../core/raft/index.ts';
export type {
  StreamingMachine,
  StreamingMachineTypes,
} from '../../live/machines/streaming/streaming-machine.ts';
export { keyValueMachine } from '../../core/key-value/index.ts';
export type { KeyValue, KeyValueCommand, KeyValueResult } from '../../core/key-value/index.ts';

// What clients and operators ask, and what members say to them, to each other and of themselves.
export type { RaftMessage, RaftNote, RaftRequest, RaftResponse, Refusal } from '../../core/raft/index.ts';

// What it remembers: `initialDurable` makes the disks of the first members of a cluster. And what can be read off it.
export { initialDurable } from '../../core/raft/index.ts';
export type {
  Configuration,
  Durable,
  Entry,
  Log,
  LogIndex,
  Member,
  MembershipChange,
  RaftState,
  Role,
  Snapshot,
  Suffrage,
  Term,
} from '../../core/raft/index.ts';
export { activeConfiguration, isLeader, isMember, isVoter, lastIndex } from '../../core/raft/index.ts';
