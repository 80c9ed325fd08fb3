import type {
  ClientRequest,
  ConnectRequest,
  ConnectResponse,
  ControllerDurable,
  ControllerMessage,
  ControllerNote,
  ControllerRequest,
  ControllerResponse,
  ControllerState,
  HttpRequest,
  HttpResponse,
  Replicated,
} from '../../../core/controller/index.ts';
import type {
  Durable,
  RaftMessage,
  RaftNote,
  RaftRequest,
  RaftResponse,
  RaftState,
} from '../../../core/raft/index.ts';
import type { BalancerRefusal, BalancerState } from '../balancer/balancer-state.ts';
import type { LieRequest, ServiceState } from '../discovery/service-state.ts';
import type { ClientOperation, ClientOutcome, ClientState } from './client-state.ts';
import type { ConnectionRefused } from './connection-refused.ts';
import { isMembershipPayload } from './membership-kinds.ts';
import type { MembershipPayload } from './membership-kinds.ts';

/** The process types of a plain Raft member, which replicates the same state machine as a controller. */
interface MemberTypes {
  readonly State: RaftState<Replicated>;
  readonly Durable: Durable<Replicated>;
  readonly Message: RaftMessage<Replicated>;
  readonly Request: RaftRequest<Replicated>;
  readonly Response: RaftResponse<Replicated>;
  readonly Note: RaftNote;
}

/**
 * The process types of a client or the operator. It sends Raft requests to members, and receives their
 * responses.
 */
interface ClientTypes {
  readonly State: ClientState;
  /** Clients keep nothing on disk. */
  readonly Durable: never;
  readonly Message:
    | RaftRequest<Replicated>
    | RaftResponse<Replicated>
    | Extract<MembershipPayload, { readonly kind: 'join' | 'joined' | 'operate' | 'operated' }>;
  readonly Request: ClientOperation;
  readonly Response: ClientOutcome;
  readonly Note: never;
}

/** The process types of a controller: a Raft member with all the layers above it. */
interface ControllerTypes {
  readonly State: ControllerState;
  readonly Durable: ControllerDurable;
  readonly Message: ControllerMessage;
  readonly Request: ControllerRequest;
  readonly Response: ControllerResponse;
  readonly Note: ControllerNote;
}

/**
 * The process types of a load balancer. It health-checks members, and forwards clients' requests and their
 * responses.
 */
interface BalancerTypes {
  readonly State: BalancerState;
  /** Balancers keep nothing on disk. */
  readonly Durable: never;
  readonly Message: ConnectRequest | ConnectResponse | HttpRequest | HttpResponse | BalancerRefusal;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

/** The process types of a DNS or a registry. Its messages are a subset of those between controllers. */
interface ServiceTypes {
  readonly State: ServiceState;
  /** Services keep nothing on disk. */
  readonly Durable: never;
  readonly Message: Extract<
    ControllerMessage,
    { readonly kind: 'lookup' | 'lookup-answer' | 'register' | 'hello' }
  >;
  readonly Request: LieRequest;
  readonly Response: never;
  readonly Note: never;
}

/**
 * The union of all simulated process types. The members of one cluster are either all plain members or all
 * controllers.
 */
export interface ClusterTypes {
  readonly State:
    | MemberTypes['State']
    | ControllerTypes['State']
    | ClientTypes['State']
    | BalancerTypes['State']
    | ServiceTypes['State']
    | { readonly foreign: ControllerState };
  readonly Durable: MemberTypes['Durable'] | ControllerTypes['Durable'];
  readonly Message:
    | MemberTypes['Message']
    | ControllerTypes['Message']
    | ClientTypes['Message']
    | BalancerTypes['Message']
    | ConnectionRefused;
  readonly Request:
    | MemberTypes['Request']
    | ControllerTypes['Request']
    | ClientTypes['Request']
    | ServiceTypes['Request'];
  readonly Response: MemberTypes['Response'] | ControllerTypes['Response'] | ClientTypes['Response'];
  readonly Note: MemberTypes['Note'] | ControllerTypes['Note'];
}

/** Returns the Raft state of a member or controller, or undefined for any other node. */
export function asMember(state: ClusterTypes['State'] | undefined): RaftState<Replicated> | undefined {
  if (state === undefined) return undefined;
  if ('raft' in state) return state.raft;
  return 'durable' in state ? state : undefined;
}

/** Returns the state if it is a controller's, or else undefined. */
export function asController(state: ClusterTypes['State'] | undefined): ControllerState | undefined {
  return state !== undefined && 'raft' in state ? state : undefined;
}

/**
 * Whether the state is that of a controller without a cluster. It takes no part in Raft, even if a
 * configuration names it as an initial member.
 */
export function isBlank(state: ClusterTypes['State'] | undefined): boolean {
  return asController(state)?.cluster === 0;
}

/** Returns the state if it is a client's, or else undefined. */
export function asClient(state: ClusterTypes['State'] | undefined): ClientState | undefined {
  return state !== undefined && 'operations' in state ? state : undefined;
}

/** Returns the state if it is a load balancer's, or else undefined. */
export function asBalancer(state: ClusterTypes['State'] | undefined): BalancerState | undefined {
  return state !== undefined && 'backends' in state ? state : undefined;
}

/** Returns the state if it is a discovery service's, or else undefined. */
export function asService(state: ClusterTypes['State'] | undefined): ServiceState | undefined {
  return state !== undefined && 'service' in state ? state : undefined;
}

/** Returns the state of the controller of another cluster, or undefined for any other node. */
export function asForeign(state: ClusterTypes['State'] | undefined): ControllerState | undefined {
  return state !== undefined && 'foreign' in state ? state.foreign : undefined;
}

/** Returns the Raft part of a member's durable image. */
export function asImage(durable: ClusterTypes['Durable']): Durable<Replicated>;
/** Returns the Raft part of a member's durable image, or undefined for a blank or corrupt disk. */
export function asImage(durable: ClusterTypes['Durable'] | undefined): Durable<Replicated> | undefined;
export function asImage(durable: ClusterTypes['Durable'] | undefined): Durable<Replicated> | undefined {
  return durable !== undefined && 'raft' in durable ? durable.raft : durable;
}

/** Returns a controller's durable image, or undefined for a blank or corrupt disk or another kind of node. */
export function diskOf(durable: ClusterTypes['Durable'] | undefined): ControllerDurable | undefined {
  return durable !== undefined && 'membership' in durable ? durable : undefined;
}

/** Returns the cluster that a command or a new session names, or 0 if it names none, as among plain members. */
export function sessionClusterOf(payload: {
  readonly kind: 'command' | 'session';
  readonly cluster?: number;
}): number {
  return payload.cluster ?? 0;
}

/** Returns the body if it is a Raft request, or else undefined. */
export function asRaftRequest(body: ClusterTypes['Request']): RaftRequest<Replicated> | undefined {
  if (isMembershipPayload(body)) return undefined;
  switch (body.kind) {
    case 'open-session':
    case 'command':
    case 'read':
    case 'change':
    case 'transfer':
      return body;
    case 'connect':
    case 'http':
    case 'list-controllers':
    case 'list-members':
    case 'list-episodes':
    case 'operation':
    case 'lie':
    case 'api-outage':
      return undefined;
  }
}

/** Returns the request that a payload is, or that a follower forwards in it. Any other payload is returned as it is. */
export function unwrapped<P extends ClusterTypes['Message' | 'Request' | 'Response']>(
  payload: P,
): P | ClientRequest {
  return payload.kind === 'forward' ? payload.request : payload;
}

/** Returns the body if it is a Raft response, or else undefined. */
export function asRaftResponse(
  body: ClusterTypes['Message'] | ClusterTypes['Response'],
): RaftResponse<Replicated> | undefined {
  if (isMembershipPayload(body)) return undefined;
  switch (body.kind) {
    case 'session':
    case 'result':
    case 'answer':
    case 'changed':
    case 'transferred':
    case 'refused':
      return body;
    case 'append':
    case 'append-response':
    case 'vote':
    case 'vote-response':
    case 'snapshot':
    case 'timeout-now':
    case 'open-session':
    case 'command':
    case 'read':
    case 'change':
    case 'transfer':
    case 'outcome':
    case 'heartbeat':
    case 'sync-request':
    case 'sync-response':
    case 'forward':
    case 'forward-response':
    case 'connect':
    case 'connected':
    case 'http':
    case 'http-response':
    case 'controllers':
    case 'members':
    case 'episodes':
    case 'balancer-refusal':
    case 'connection-refused':
      return undefined;
  }
}
