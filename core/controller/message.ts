import type { Advertisement } from './advertisement.ts';
import type { RaftMessage, RaftNote, RaftRequest, RaftResponse, Suffrage } from '../raft/index.ts';
import type { ClientRequest, ClientResponse } from './client-request.ts';
import type { MembershipMessage, MembershipRequest } from './membership/membership-state.ts';
import type { Replicated, StatusAudit } from './replicated/replicated.ts';
import type { StatusMessage } from './status/status-state.ts';
import type { Input, Micros, NodeId } from '../process/process.ts';
import type { ConnectRequest, ConnectResponse, HttpRequest, HttpResponse } from './health/health.ts';
import type { BootstrapNote, BootstrapResponse } from './bootstrap/index.ts';
import type { JoinNote, JoinResponse } from './joining/index.ts';
import type { OperateNote, OperateResponse } from './operating/index.ts';
import type { ClusterEvent } from './viewing/cluster-event.ts';
import type { MembersRequest, MembersResponse } from './viewing/member-list-types.ts';
import type { DiscoveryNote } from './discovery/index.ts';
import type { ForwardMessage } from './forwarding/client-forwarding.ts';
import type { GossipNote } from './gossip/index.ts';
import type { LeaderlessEpisode } from './leaderless/leaderless.ts';

/** A message between controllers. */
export type ControllerMessage = RaftMessage<Replicated> | StatusMessage | MembershipMessage | ForwardMessage;

/** A request from a client, load balancer or operator. */
export type ControllerRequest =
  | ClientRequest
  | Extract<RaftRequest<Replicated>, { readonly kind: 'change' | 'transfer' }>
  | ConnectRequest
  | HttpRequest
  | ListRequest
  | EpisodesRequest
  | MembersRequest
  | MembershipRequest
  | ApiOutage;

/**
 * The host's notice that this controller's API, which the network check of a join probes, is down. The outage ends
 * earlier if the process restarts. There is no response.
 */
interface ApiOutage {
  readonly kind: 'api-outage';
  /** The duration of the outage in local time. */
  readonly for: Micros;
}

/** A response to an operator's membership request. */
export type MembershipResponse = BootstrapResponse | JoinResponse | OperateResponse;

/** A controller's response. */
export type ControllerResponse =
  | ClientResponse
  | Extract<RaftResponse<Replicated>, { readonly kind: 'changed' | 'transferred' }>
  | ConnectResponse
  | HttpResponse
  | ListResponse
  | EpisodesResponse
  | MembersResponse
  | MembershipResponse;

/** The `list controllers` request, which any controller serves from its local state. */
interface ListRequest {
  readonly kind: 'list-controllers';
  readonly tag: number;
}

/** The response to `list controllers`, with one row per member. */
interface ListResponse {
  readonly kind: 'controllers';
  readonly tag: number;
  readonly controllers: readonly ListedController[];
}

/** The request for the periods without a leader that a controller remembers since its start (requirement S4.5). */
interface EpisodesRequest {
  readonly kind: 'list-episodes';
  readonly tag: number;
}

/** The ended periods without a leader, oldest first. */
interface EpisodesResponse {
  readonly kind: 'episodes';
  readonly tag: number;
  readonly episodes: readonly LeaderlessEpisode[];
}

/**
 * One row of `list controllers`. Besides OpenZiti's fields, it has the effective online status and its two
 * sources: the controller's own observation and the replicated record (requirement S1.1).
 */
export interface ListedController {
  readonly id: NodeId;
  /** The number that tells this member from an earlier one with the same id. */
  readonly incarnation: number;
  /** Unlike `isVoter`, this tells a learner from a staging member, which votes once it has caught up. */
  readonly suffrage: Suffrage;
  /** What the controller has last said about itself. */
  readonly advertised: Advertisement;
  readonly isPreferredLeader: boolean;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
  readonly isSelf: boolean;
  /**
   * Whether the responding controller lists this member as online. A leader's recent view takes precedence
   * over its own.
   */
  readonly online: boolean;
  /**
   * Whether this member is online according to the responding controller's own observation (`LocalState`).
   */
  readonly local: boolean;
  /** Whether this member is online according to the replicated record (`ClusterState`). */
  readonly cluster: boolean;
}

/** Input event of a controller. */
export type ControllerInput = Input<ControllerMessage, ControllerRequest>;

/** Events that the membership components log. */
export type MembershipNote =
  | DiscoveryNote
  | BootstrapNote
  | GossipNote
  | JoinNote
  | OperateNote
  /** At the leader: a member that was silent for `silentFor` is being removed (requirement S0.4). */
  | {
      readonly kind: 'evicted';
      readonly node: NodeId;
      readonly incarnation: number;
      readonly silentFor: Micros;
    }
  /** At the leader: leadership is being transferred without an operator's request. */
  | { readonly kind: 'preferred-handover'; readonly to: NodeId; readonly reason: string };

/** Events that a controller logs. */
export type ControllerNote =
  | RaftNote
  | MembershipNote
  /**
   * The locally observed status (`LocalState`) of `node` has changed. `age` is the age of the newest proof
   * that it is alive, or -1 if there is none.
   */
  | { readonly kind: 'local-status'; readonly node: NodeId; readonly online: boolean; readonly age: Micros }
  /** A change of a replicated status record has been applied. */
  | { readonly kind: 'audit'; readonly audit: StatusAudit }
  | { readonly kind: 'leaderless'; readonly level: 'warning' | 'critical'; readonly timeSinceLeader: Micros }
  /** Follows a leaderless warning, if these leaders have come and gone in its period without staying long enough to end it. */
  | { readonly kind: 'brief-leaders'; readonly leaders: readonly NodeId[] }
  | { readonly kind: 'leaderless-ended'; readonly episode: LeaderlessEpisode }
  /** This controller's view of the cluster has changed (requirement S0.6). */
  | { readonly kind: 'cluster-event'; readonly event: ClusterEvent };
