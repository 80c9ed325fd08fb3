/**
 * A Raft library with pre-vote, check-quorum, leases, snapshots, sessions, membership changes and leadership transfer.
 * {@link startMember} runs a member on this machine; {@link raft} creates one as a pure state machine for the simulator.
 * See docs/real-machines/raft.md.
 *
 * ```ts
 * import { createIdentities, keyValueMachine, startMember } from 'lockstep/raft';
 *
 * await createIdentities('keys', ['a']);
 * const member = await startMember({
 *   machine: keyValueMachine,
 *   folder: 'data/a',
 *   identity: { cert: 'keys/a.pem', key: 'keys/a.key', ca: 'keys/ca.pem' },
 *   members: { a: 'localhost:7001' },
 * });
 * await member.propose({ kind: 'put', key: 1, value: 7 });
 * console.log(await member.read({ kind: 'get', key: 1 })); // 7
 * await member.stop();
 * ```
 */

// Members on real machines.
export { CommandTooLargeError, MAX_COMMAND_BYTES } from '../extensions/live/member/command-size.ts';
export { createIdentities } from '../extensions/live/member/create-identities.ts';
export { MEMBER_DEFAULTS } from '../extensions/live/member/member-defaults.ts';
export { RaftError } from '../extensions/live/member/raft-error.ts';
export type { RaftErrorCode } from '../extensions/live/member/raft-error.ts';
export type {
  MemberMetrics,
  MemberSettings,
  RaftMember,
  StreamingMemberSettings,
} from '../extensions/live/member/raft-member.ts';
export { recoverMember, restoreMember } from '../extensions/live/member/recover-member.ts';
export type { RecoverySettings } from '../extensions/live/member/recover-member.ts';
export type {
  ConfirmRecovery,
  Recovered,
  RecoveryOptions,
  RecoveryPlan,
} from '../extensions/live/recovery/recovery-plan.ts';
export { startMember } from '../extensions/live/member/start-member.ts';

// The pure Raft core.
export {
  InvariantViolation,
  RAFT_DEFAULTS,
  optionErrors,
  raft,
  validateOptions,
} from '../core/raft/index.ts';
export type { RaftInput, RaftOptions, RaftOutbox, RaftProcess } from '../core/raft/index.ts';

// State machines.
export type { Applied, Machine, MachineTypes } from '../core/raft/index.ts';
export type {
  StreamingMachine,
  StreamingMachineTypes,
} from '../extensions/live/machines/streaming/streaming-machine.ts';
export { keyValueMachine } from '../core/key-value/index.ts';
export type { KeyValue, KeyValueCommand, KeyValueResult } from '../core/key-value/index.ts';

// Requests, responses and messages.
export type { RaftMessage, RaftNote, RaftRequest, RaftResponse, Refusal } from '../core/raft/index.ts';

// State of a member.
export { initialDurable } from '../core/raft/index.ts';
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
} from '../core/raft/index.ts';
export { activeConfiguration, isLeader, isMember, isVoter, lastIndex } from '../core/raft/index.ts';
