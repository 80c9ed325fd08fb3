export {
  CommandTooLargeError, InvariantViolation, MAX_COMMAND_BYTES, MEMBER_DEFAULTS, RAFT_DEFAULTS, RaftError,
  activeConfiguration, createIdentities, initialDurable, isLeader, isMember, isVoter, keyValueMachine,
  lastIndex, optionErrors, raft, recoverMember, restoreMember, startMember, validateOptions,
} from 'lockstep/raft';
export type {
  Applied, Configuration, ConfirmRecovery, Durable, Entry, KeyValue, KeyValueCommand, KeyValueResult, Log,
  LogIndex, Machine, MachineTypes, Member, MemberMetrics, MemberSettings, MembershipChange, RaftErrorCode,
  RaftInput, RaftMember, RaftMessage, RaftNote, RaftOptions, RaftOutbox, RaftProcess, RaftRequest,
  RaftResponse, RaftState, Recovered, RecoveryOptions, RecoveryPlan, RecoverySettings, Refusal, Role,
  Snapshot, StreamingMachine, StreamingMachineTypes, StreamingMemberSettings, Suffrage, Term,
} from 'lockstep/raft';
