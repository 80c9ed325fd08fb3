import type { Micros, NodeId } from '../../process/process.ts';
import type { Member, MembershipChange } from '../../raft/index.ts';
import type { ForwardingContext, ForwardingSettings, Redirect } from '../forwarding/forwarding.ts';

/** An operator's request to change the cluster, other than a join. The verbs are OpenZiti's. */
export type OperatorVerb =
  /** Removes a member; also succeeds if the node is not a member. */
  | { readonly verb: 'remove'; readonly node: NodeId }
  /** Transfers leadership to the given voter, or, if that is null, to the voter with the longest log. */
  | { readonly verb: 'transfer-leadership'; readonly to: NodeId | null }
  /** Promotes a learner or demotes a voter, without removing the member. */
  | { readonly verb: 'set-suffrage'; readonly node: NodeId; readonly suffrage: 'voter' | 'learner' };

/** Why an operator's request was refused. */
export type OperatorRefusalCode =
  | 'NO_LEADER'
  | 'TIMEOUT'
  | 'BUSY'
  | 'CHANGE_IN_PROGRESS'
  | 'NOT_CAUGHT_UP'
  | 'NOT_A_MEMBER'
  | 'INVALID_CHANGE'
  | 'TRANSFER_FAILED';

/**
 * The refusal of an operator's request, with its cause (`found`) and a hint for the fix (`remedy`). The codes
 * `NO_LEADER` and `TIMEOUT` mean that the outcome is unknown. All other codes mean that nothing has changed.
 */
export interface OperatorRefusal {
  readonly code: OperatorRefusalCode;
  readonly found: string;
  readonly remedy: string;
}

/** The result of an operator's request. `unchanged`: the desired state already held. */
export type OperatorOutcome =
  | { readonly kind: 'done'; readonly index: number; readonly unchanged: boolean }
  | { readonly kind: 'refused'; readonly refusal: OperatorRefusal };

/** An operator's request, sent to any member. */
export interface OperateRequest {
  readonly kind: 'operate';
  /** A number chosen by the client, which the response echoes. */
  readonly tag: number;
  /** The requested operation. The field keeps this name because messages, notes and stored traces use it. */
  readonly wish: OperatorVerb;
}

/** The response to an operator's request, which is always sent within the timeout. */
export interface OperateResponse {
  readonly kind: 'operated';
  readonly tag: number;
  readonly outcome: OperatorOutcome;
}

/** Messages that forward operator requests between controllers. */
export type OperateMessage =
  /**
   * An operator's request that is forwarded to the leader of `term`, or, if `term` is -1, to a node that may
   * know the leader.
   */
  | {
      readonly kind: 'operate-ask';
      readonly ask: number;
      readonly term: number;
      /** The cluster of the leader to which it is addressed. */
      readonly cluster: number;
      /**
       * The first leader to which the request was sent. If another node leads now, a requested leadership
       * transfer has already happened and is not repeated.
       */
      readonly firstLeader: NodeId;
      readonly wish: OperatorVerb;
    }
  | ({ readonly kind: 'operate-redirect' } & Redirect)
  /**
   * The operator's request has succeeded. `index` is the log index of a committed configuration that shows
   * the result.
   */
  | {
      readonly kind: 'operate-done';
      readonly ask: number;
      readonly index: number;
      readonly unchanged: boolean;
    }
  | {
      readonly kind: 'operate-refused';
      readonly ask: number;
      readonly term: number;
      readonly refusal: OperatorRefusal;
    };

const HINTS: Readonly<Record<OperatorRefusalCode, string>> = {
  NO_LEADER: 'The outcome is unknown: ask again once the cluster has a leader; repeating is safe.',
  TIMEOUT: 'The outcome is unknown: list the controllers, or ask again; repeating is safe.',
  BUSY: 'Wait until fewer requests wait here, then ask again.',
  CHANGE_IN_PROGRESS: 'Wait until the other change of the membership is committed, then ask again.',
  NOT_CAUGHT_UP:
    'Wait until a majority of the voters that there would be has caught up, or remove a lost one first; then ask again.',
  NOT_A_MEMBER: 'List the controllers, and name one of them; or join the node first.',
  INVALID_CHANGE: 'Leave at least one voter, and hand leadership only to another voter.',
  TRANSFER_FAILED: 'See that the voter is reachable and has caught up, then ask again.',
};

/** Builds a refusal with the hint for its code. */
export function operatorRefusal(code: OperatorRefusalCode, detail: string): OperatorRefusal {
  return { code, found: detail, remedy: HINTS[code] };
}

/** Timeouts of operator requests, in microseconds of local time. */
export interface OperateSettings extends ForwardingSettings {
  /** How long a leader keeps trying to execute a request. It must be shorter than `timeout`. */
  readonly leaderTimeout: Micros;
}

/** The default timeouts of operator requests. For comparison, OpenZiti's apply timeout is 5 s. */
export const DEFAULT_OPERATE_TIMES: OperateSettings = {
  timeout: 15_000_000,
  retryInterval: 500_000,
  leaderTimeout: 10_000_000,
};

/** The node state that operator requests read in each step. */
export interface OperateContext extends ForwardingContext {
  readonly settings: OperateSettings;
  readonly self: NodeId;
  /** Whether this node is the Raft leader. */
  readonly leads: boolean;
  /** Whether this node is a leader that has committed an entry of its own term. */
  readonly ready: boolean;
  /**
   * Whether this node holds the leader's lease. If so, no node leads a higher term, and this node's view of
   * the leader and the members is current.
   */
  readonly holdsLease: boolean;
  /** The members of the latest configuration, committed or not. */
  readonly active: readonly Member[];
  readonly committed: readonly Member[];
}

/** The leader's log event for a completed operator request. */
export interface OperateNote {
  readonly kind: 'operator-wish';
  readonly wish: OperatorVerb;
  readonly outcome: OperatorOutcome;
}

/**
 * The outbox through which the handling of operator requests emits its effects. No method calls back into the
 * component.
 */
export interface OperateOutbox {
  send(to: NodeId, message: OperateMessage): void;
  /** Sets the timer for `onOperateTimer`, replacing the previous one. */
  operateAfter(delay: Micros): void;
  respond(request: number, body: OperateResponse): void;
  note(observation: OperateNote): void;
  /**
   * Submits a membership change to Raft. `onRaftResponse` receives the result together with `token`, which
   * identifies the request.
   */
  requestChange(requester: 'operating', token: number, change: MembershipChange): void;
  /**
   * Submits a leadership transfer to Raft. `onRaftResponse` receives the result together with `token`, which
   * identifies the request.
   */
  requestTransfer(requester: 'operating', token: number, target: NodeId | null): void;
}
