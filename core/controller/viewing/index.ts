export { clusterEventJson, clusterEvents } from './cluster-event.ts';
export type { ClusterEvent, ClusterEventType, ClusterPeer, ClusterView } from './cluster-event.ts';
export { advertisedBy, hasNewPeerTimedOut, isReportDue, updateView } from './cluster-view.ts';
export { listMembers, memberListJson } from './member-list.ts';
export type { ListedMember, MembersRequest, MembersResponse } from './member-list-types.ts';
