import type { JoinRequest, OperateRequest, Replicated } from '../../../core/controller/index.ts';
import type { RaftRequest } from '../../../core/raft/index.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import type { BalancerSettings } from './balancer-settings.ts';
import type { Handshake } from './handshakes.ts';
import type { ServerHealth } from './server-health.ts';

/** The state of a simulated load balancer. */
export interface BalancerState {
  readonly fixed: BalancerFixed;
  /** The state of each server, in the order of `fixed.servers`. */
  readonly backends: readonly Backend[];
  /** One connection for each client that has ever sent a request. */
  readonly connections: readonly Connection[];
  /** The index of the server that round robin tries first for the next connection. */
  readonly turn: number;
  /**
   * The last number that the balancer assigned to a health check or a forwarded request. Responses echo this
   * number (tag), which matches them to their requests.
   */
  readonly tag: number;
}

/** The balancer's constant configuration. */
export interface BalancerFixed {
  readonly servers: readonly NodeIndex[];
  readonly settings: BalancerSettings;
  /** The balancer's incarnation, which seeds `balance: random`. */
  readonly incarnation?: number;
}

/** One server, as the balancer sees it. */
export interface Backend {
  readonly health: ServerHealth;
  /** The number (tag) that identifies the health check in progress, or 0 if there is none. */
  readonly check: number;
  /** Whether the check's connection is established and its request has been sent. */
  readonly connected: boolean;
  /** The handshake that the check waits for, if any. */
  readonly handshake?: Handshake;
}

/** A client's connection to the balancer. It carries one request at a time. */
export interface Connection {
  readonly client: NodeIndex;
  /** The index of the connection's server, or null while it is closed or waits to be redispatched. */
  readonly server: number | null;
  /**
   * The number (tag) with which the client identified its latest request. The balancer restores it in the
   * response.
   */
  readonly clientTag: number;
  /**
   * The number (tag) under which the balancer forwarded the client's request, or null once the server has
   * responded.
   */
  readonly tag: number | null;
  /** Whether the last response was a refusal. */
  readonly refused: boolean;
  /** The request without a response, if there is one. */
  readonly pending?: PendingRequest;
}

/** A client's request, which the load balancer forwards. */
export type ForwardedRequest = RaftRequest<Replicated> | JoinRequest | OperateRequest;

/** A request that the balancer keeps until the connection is open, and in case the server refuses it. */
export interface PendingRequest {
  readonly request: ForwardedRequest;
  /** The number of retries, including one that waits. */
  readonly retries: number;
  /** The local time of the retry that waits, or null. */
  readonly retryAt: Micros | null;
  /** The index of the server that has last refused it, or null. */
  readonly refusedBy: number | null;
  /** The handshake that the request waits for, and the local time at which that times out, if it can. */
  readonly opening?: { readonly handshake: Handshake; readonly deadline: Micros | null };
}

/** An error from the balancer itself: no server is up, or the client's connection was closed. */
export interface BalancerRefusal {
  readonly kind: 'balancer-refusal';
  /** The number with which the client identified the request that has failed. */
  readonly tag: number;
  readonly reason: 'NO_SERVER' | 'CLOSED';
}

/** How a health check has ended: with an HTTP status, with the connection of a plain check, or with a refusal or a timeout. */
export type CheckResult = number | 'connected' | 'refused' | 'connect-timeout' | 'response-timeout';

/** A local action of the balancer. Only the trace has these. */
export type BalancerAction =
  /** It has started, with all its servers marked up. */
  | { readonly kind: 'balancer-started'; readonly servers: readonly NodeIndex[] }
  /** A check has changed a server's health counter. */
  | {
      readonly kind: 'check-counted';
      readonly node: NodeIndex;
      readonly passed: boolean;
      readonly result: CheckResult;
    }
  /** It has taken a server out of rotation, or put it back. */
  | { readonly kind: 'server-marked'; readonly node: NodeIndex; readonly isUp: boolean };
