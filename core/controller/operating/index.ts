export { DEFAULT_OPERATE_TIMES } from './operate-context.ts';
export type {
  OperateContext,
  OperateNote,
  OperateOutbox,
  OperateSettings,
  OperateMessage,
  OperateRequest,
  OperateResponse,
  OperatorOutcome,
  OperatorRefusalCode,
  OperatorVerb,
} from './operate-context.ts';
export {
  NO_OPERATIONS,
  onOperateMessage,
  onOperateRequest,
  onOperateTimer,
  onRaftResponse,
  onOperateContextChanged,
} from './operating.ts';
export type { OperatingState } from './operating.ts';
export { DEFAULT_PREFERENCE, NO_PREFERENCE, preferredDue } from './preferred-leader.ts';
export type {
  PreferredCandidate,
  PreferredContext,
  PreferredOutbox,
  PreferredSettings,
  PreferredState,
} from './preferred-leader.ts';
export type { RaftChangeResponse } from './serve-operator-requests.ts';
