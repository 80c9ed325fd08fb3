export type { ChangeAnswer } from './join-steps.ts';
export { DEFAULT_JOIN_TIMES } from './join-context.ts';
export type {
  JoinContext,
  JoinSettings,
  MemberView,
  ClusterId,
  JoinMessage,
  JoinNote,
  BoundRecord,
  JoinOutbox,
  JoinOutcome,
  JoinRequest,
  JoinResponse,
  JoinSlice,
  JoinRefusalCode,
} from './join-context.ts';
export {
  onJoinContextChanged,
  onChangeAnswer,
  onJoinMessage,
  onJoinRequest,
  onJoinTimer,
  startJoining,
  hasVoted,
  isReserved,
} from './joining.ts';
export type { JoiningState } from './joining.ts';
export { isFounders } from './incarnation.ts';
