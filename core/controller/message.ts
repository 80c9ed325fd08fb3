import type { RaftMessage, RaftNote, RaftRequest, RaftResponse } from '../raft/index.ts';
import type { MembershipMessage } from './membership/membership-state.ts';
import type { Replicated, StatusAudit } from './replicated/replicated.ts';
import type { StatusMessage } from './status/status-state.ts';
import type { Input, Micros, NodeId } from '../process/process.ts';
import type { ConnectRequest, ConnectResponse, HttpRequest, HttpResponse } from './health/health.ts';
import type { FoundingNote, FoundingResponse } from './founding/index.ts';
import type { JoinNote, JoinResponse } from './joining/index.ts';
import type { MembershipRequest } from './membership/membership-input.ts';
import type { OperateNote, OperateResponse } from './operating/index.ts';
import type { ClusterEvent, MembersRequest, MembersResponse } from './viewing/index.ts';
import type { DiscoveryNote } from './discovery/index.ts';
import type { GossipNote } from './gossip/index.ts';
import type { LeaderlessEpisode } from './leaderless/leaderless.ts';

/** What controllers send each other. */
export type ControllerMessage = RaftMessage<Replicated> | StatusMessage | MembershipMessage;

/** What clients, balancers and operators ask of a controller. */
export type ControllerRequest =
  | RaftRequest<Replicated>
  | ConnectRequest
  | HttpRequest
  | ListRequest
  | MembersRequest
  | MembershipRequest;

/** What operators are answered. */
export type MembershipResponse = FoundingResponse | JoinResponse | OperateResponse;

/** What a controller answers. */
export type ControllerResponse =
  | RaftResponse<Replicated>
  | ConnectResponse
  | HttpResponse
  | ListResponse
  | MembersResponse
  | MembershipResponse;

/** `list controllers`, answered by any controller from what it knows. */
interface ListRequest {
  readonly kind: 'list-controllers';
  readonly tag: number;
}

/** The members of the applied configuration. */
interface ListResponse {
  readonly kind: 'controllers';
  readonly tag: number;
  readonly controllers: readonly ListedController[];
}

/** One line of `list controllers`: OpenZiti's, with both records beside what is believed (requirement S1.1). */
export interface ListedController {
  readonly id: NodeId;
  readonly isPreferredLeader: boolean;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
  readonly isSelf: boolean;
  /** What this controller believes now. */
  readonly online: boolean;
  /** `LocalState`: what it sees itself. */
  readonly local: boolean;
  /** `ClusterState`: what the cluster has agreed on. */
  readonly cluster: boolean;
}

/** What happens to a controller. */
export type ControllerInput = Input<ControllerMessage, ControllerRequest>;

/** What is observed about membership. */
export type MembershipNote =
  | DiscoveryNote
  | FoundingNote
  | GossipNote
  | JoinNote
  | OperateNote
  /** At the leader: a member that was silent for so long is being removed (requirement S0.4). */
  | {
      readonly kind: 'evicted';
      readonly node: NodeId;
      readonly incarnation: number;
      readonly silentFor: Micros;
    }
  /** At the leader: it hands over to a controller that is preferred. */
  | { readonly kind: 'preferred-handover'; readonly to: NodeId };

/** What a controller observes about itself. */
export type ControllerNote =
  | RaftNote
  | MembershipNote
  /** `LocalState` of `node` has changed; `age` is that of the newest proof, -1 for none at all. */
  | { readonly kind: 'local-status'; readonly node: NodeId; readonly online: boolean; readonly age: Micros }
  /** An applied change of a record. */
  | { readonly kind: 'audit'; readonly audit: StatusAudit }
  | { readonly kind: 'leaderless'; readonly level: 'warning' | 'critical'; readonly timeSinceLeader: Micros }
  | { readonly kind: 'leaderless-ended'; readonly episode: LeaderlessEpisode }
  /** Something of the cluster, as this controller sees it, is another (requirement S0.6). */
  | { readonly kind: 'cluster-event'; readonly event: ClusterEvent };
