import type {
  JoinRefusalCode,
  JoinRequest,
  OperateRequest,
  OperatorRefusalCode,
  Replicated,
} from '../../../core/controller/index.ts';
import type { Key, Value } from '../../../core/key-value/index.ts';
import type { MembershipChange, Refusal } from '../../../core/raft/index.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';

/** An operation that the plan gives to a client, or to the operator. */
export type ClientOperation = OperationBody & {
  /**
   * The server that gets every attempt, which may be the balancer. With `followsHints`, a refusal that names the leader
   * sends the next attempt there. Default: the client tries its servers in turn.
   */
  readonly route?: { readonly via: NodeIndex; readonly followsHints: boolean };
};

type OperationBody =
  | { readonly kind: 'operation'; readonly op: 'put'; readonly key: Key; readonly value: number }
  | {
      readonly kind: 'operation';
      readonly op: 'cas';
      readonly key: Key;
      readonly expected: Value;
      readonly value: number;
    }
  | { readonly kind: 'operation'; readonly op: 'get'; readonly key: Key }
  | { readonly kind: 'operation'; readonly op: 'change'; readonly change: MembershipChange }
  | { readonly kind: 'operation'; readonly op: 'transfer'; readonly target: NodeIndex | null }
  /**
   * An operator's command for controllers, such as a join or a removal. It is used instead of `change` and
   * `transfer`, which are for plain Raft members. Any controller forwards it to the leader, and responds
   * within a timeout.
   */
  | { readonly kind: 'operation'; readonly op: 'verb'; readonly verb: OperatorCommand };

/**
 * An operator's command for controllers: a join or another membership operation, without the request number
 * (tag) that the client adds.
 */
export type OperatorCommand = Omit<JoinRequest, 'tag'> | Omit<OperateRequest, 'tag'>;

/** The error code with which a controller refuses an operator command. */
type CommandRefusal = JoinRefusalCode | OperatorRefusalCode;

/**
 * The outcome of a client's operation. `unknown`: it may have taken effect, or may still. `failed`: it
 * definitely has not, and never will.
 */
export type ClientOutcome =
  | {
      readonly kind: 'outcome';
      readonly status: 'written';
      readonly index: number;
      readonly result: Replicated['Result'];
    }
  | { readonly kind: 'outcome'; readonly status: 'read'; readonly index: number; readonly value: Value }
  | { readonly kind: 'outcome'; readonly status: 'done' }
  | {
      readonly kind: 'outcome';
      readonly status: 'unknown';
      readonly reason: Refusal | CommandRefusal | 'TIMEOUT';
    }
  | {
      readonly kind: 'outcome';
      readonly status: 'failed';
      readonly reason: Refusal | CommandRefusal | 'OVERLOADED' | 'TIMEOUT';
    };

/** An operation that is queued or in progress. */
export interface PendingOperation {
  /** The id of the plan's request, to which the client responds. */
  readonly request: number;
  readonly operation: ClientOperation;
  /** The time of the operation's arrival, on the client's clock. */
  readonly arrivedAt: Micros;
}

/** The state of a client. It executes one operation at a time, and queues the others. */
export interface ClientState {
  readonly fixed: ClientFixed;
  /** The queue of operations, whose first is in progress. */
  readonly operations: readonly PendingOperation[];
  /** The index in `fixed.servers` of the server that was contacted last. */
  readonly server: number;
  /** The id of the open session, or 0. */
  readonly session: number;
  /** The cluster that has opened the session. It is 0 or absent if plain Raft members have. */
  readonly cluster?: number;
  /** The sequence number of the last command in the session. */
  readonly sequence: number;
  /**
   * The number (tag) that identifies the client's current request. Every response echoes it, so that late
   * responses to earlier requests can be ignored.
   */
  readonly tag: number;
  /** The number of times that the current command was sent. It is 0 while the session is being opened. */
  readonly sends: number;
  readonly phase: 'idle' | 'opening-session' | 'asking';
}

/** A client's settings. Durations are microseconds. */
export interface ClientFixed {
  readonly self: NodeIndex;
  /**
   * The client's incarnation. It lets a leader distinguish a repeated session request from another client's.
   */
  readonly incarnation: number;
  /** The members that the client may contact. */
  readonly servers: readonly NodeIndex[];
  /** The time that the client waits for a response before it tries the next server. */
  readonly attemptTimeout: Micros;
  /** The range of the delay before a retry, after a refusal that names no other server. */
  readonly backoff: readonly [min: Micros, max: Micros];
  /** The timeout of a whole operation, after which its outcome is unknown. */
  readonly patience: Micros;
  /** The length of the queue from which further reads and writes are refused. */
  readonly maxQueue: number;
}
