export type { ChangeResponse } from './join-steps.ts';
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
  JoinDurable,
  JoinRefusalCode,
} from './join-context.ts';
export {
  onJoinContextChanged,
  onChangeResponse,
  onJoinMessage,
  onJoinRequest,
  onJoinTimer,
  startJoining,
  markVoted,
  isReserved,
} from './joining.ts';
export type { JoiningState } from './joining.ts';
export { diskOf, isInitialIncarnation } from './incarnation.ts';
