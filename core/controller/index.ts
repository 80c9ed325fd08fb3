export { BEAT, REPAIR } from './timers.ts';
export { controller, stepController } from './controller.ts';
export { FORWARD_TIMEOUT, undelivered } from './forwarding/client-forwarding.ts';
export type { ClientRequest } from './client-request.ts';
export { handleHttpRequest, healthJson } from './health/health.ts';
export type { ConnectRequest, ConnectResponse, HttpRequest, HttpResponse } from './health/health.ts';
export type { LeaderlessEpisode, LeaderlessLevel } from './leaderless/leaderless.ts';
export {
  goDuration,
  briefLeadersLine,
  leaderlessLine,
  logLineText,
  printLogLine,
  timestamp,
} from './log/log-line.ts';
export type { LogLine } from './log/log-line.ts';
export { knownConfiguration } from './known-configuration.ts';
export { listControllers } from './list-controllers.ts';
export type {
  ControllerMessage,
  ControllerNote,
  MembershipNote,
  ControllerRequest,
  ControllerResponse,
  ListedController,
  MembershipResponse,
} from './message.ts';
export { isInternal, OWN_JOIN } from './port.ts';
export { replicatedMachine } from './replicated/replicated.ts';
export type {
  Replicated,
  ReplicatedState,
  StatusAudit,
  StatusCommand,
  StatusRecord,
  BoundCommand,
} from './replicated/replicated.ts';
export type { ControllerSettings, HeartbeatSettings, LeaderlessSettings } from './settings.ts';
export type { ControllerDurable, ControllerState } from './state.ts';
export type { LeaderView, StatusHeartbeat, StatusState } from './status/status-state.ts';
export { deadlineOf, timeoutOf } from './status/status-state.ts';
export { LIMITS, limitOf } from './limits.ts';
export { reportedStatus } from './status/leader-report.ts';
export { isOnline, isOnlineLocally } from './status/status.ts';
export type { InitialConfiguration, BootstrapDurable } from './bootstrap/index.ts';
export type { DiscoverySettings, Hint } from './discovery/index.ts';
export { compareBallots, NO_BALLOT } from './bootstrap/index.ts';
export { blankJoinDurable } from './joining/join-context.ts';
export { GOSSIP_DEFAULTS } from './gossip/index.ts';
export type { GossipSettings } from './gossip/index.ts';
export { DEFAULT_JOIN_TIMES, diskOf, isInitialIncarnation } from './joining/index.ts';
export type { JoinRefusalCode, JoinRequest, JoinDurable } from './joining/index.ts';
export { DEFAULT_OPERATE_TIMES } from './operating/index.ts';
export type {
  OperateRequest,
  OperatorOutcome,
  OperatorRefusalCode,
  OperatorVerb,
} from './operating/index.ts';
export type { MembershipMessage } from './membership/membership-state.ts';
export type { MembershipRequest } from './membership/membership-state.ts';
export { DEFAULT_PREFERENCE } from './operating/index.ts';
export { clusterEventJson, listMembers, memberListJson } from './viewing/index.ts';
export type { ClusterEvent, ClusterEventType, ListedMember } from './viewing/index.ts';
export { apiErrorJson, noLeaderError } from './api-error.ts';
export { parseAddress } from './discovery/index.ts';
export { NOT_ADVERTISED, advertisementOf, reasonToHandOver } from './advertisement.ts';
export type { Advertisement } from './advertisement.ts';
