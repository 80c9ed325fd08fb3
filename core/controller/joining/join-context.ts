import type { Micros, NodeId } from '../../process/process.ts';
import type { MembershipChange, Suffrage } from '../../raft/index.ts';
import type { ForwardingContext, Redirect } from '../forwarding/forwarding.ts';
import { KEEP_DATA, LEAVE_OR_RECOVER } from '../data-advice.ts';
import { isInitialIncarnation } from './incarnation.ts';

/** A cluster id: the incarnation of the node that proposed the cluster; 0 for none. */
export type ClusterId = number;

/** The parameters of a join, from an operator or the joining node itself. */
export interface JoinParams {
  readonly node: NodeId;
  readonly address: string;
  readonly suffrage: 'voter' | 'learner';
}

/** The three layers of validation, in their order (requirements S2.1 to S2.4). */
export type JoinLayer = 'network' | 'state' | 'consistency';

/** The response of a target (the joining node) to one layer of validation. */
export type JoinCheckData =
  /**
   * The joining node's response to the network check, which shows that its Raft port is reachable. `api` is
   * whether its API responds too.
   */
  | { readonly layer: 'network'; readonly api: boolean }
  /**
   * The joining node's response to the state check: its cluster id (0 for none), and its incarnation as a
   * member.
   */
  | { readonly layer: 'state'; readonly cluster: ClusterId; readonly incarnation: number }
  | {
      readonly layer: 'consistency';
      readonly address: string;
      readonly version: string;
      readonly deployment: string;
      /**
       * Whether the joining node takes part in an undecided bootstrap, which may give it a cluster of its
       * own.
       */
      readonly founding: boolean;
      /**
       * The id of a cluster that the joining node knows of through discovery or gossip, or 0 if it knows of
       * none.
       */
      readonly clusterInView: ClusterId;
    };

/**
 * The reason why a joining node refuses to be reserved, that is, to promise that it will join only this
 * cluster.
 */
export type ReservationRefusal = 'initialised' | 'founding' | 'reserved' | 'exhausted';

/**
 * The reason why a joining node will never become the member that the leader has added for it: it has
 * already become another member (`elsewhere`), or its reservation has `expired`.
 */
export type BindingRefusal = 'elsewhere' | 'expired';

/**
 * Messages of the join protocol. The leader validates the target and reserves it, which yields a `ticket`: the new
 * member's incarnation. It then commits the configuration entry and binds the target, which persists its cluster id
 * and ticket and starts Raft. `join` numbers a join within its cluster. `disk` is the incarnation of the sender's
 * disk: a node that lost its disk is no longer the same member.
 */
export type JoinMessage =
  /**
   * A join request that is forwarded to the leader of `term`, or, if `term` is -1, to a node that may know
   * the leader.
   */
  | {
      readonly kind: 'join-ask';
      readonly ask: number;
      readonly term: number;
      /** The cluster of the leader to which it is addressed. */
      readonly cluster: number;
      readonly question: JoinParams;
      readonly disk: number;
    }
  | ({ readonly kind: 'join-redirect' } & Redirect)
  /**
   * The join has succeeded, as of the configuration at `index`. `repeated` means that the node was already a
   * member, and nothing has changed.
   */
  | { readonly kind: 'join-done'; readonly ask: number; readonly index: number; readonly repeated: boolean }
  | {
      readonly kind: 'join-refused';
      readonly ask: number;
      readonly term: number;
      readonly refusal: JoinRefusal;
    }
  | {
      readonly kind: 'join-check';
      readonly cluster: ClusterId;
      readonly join: number;
      readonly layer: JoinLayer;
    }
  | {
      readonly kind: 'join-finding';
      readonly join: number;
      readonly finding: JoinCheckData;
      readonly disk: number;
    }
  | { readonly kind: 'join-reserve'; readonly cluster: ClusterId; readonly join: number }
  | {
      readonly kind: 'join-reserved';
      readonly cluster: ClusterId;
      readonly join: number;
      readonly ticket: number;
    }
  | {
      readonly kind: 'join-not-reserved';
      readonly join: number;
      readonly why: ReservationRefusal;
      readonly disk: number;
    }
  | { readonly kind: 'join-release'; readonly cluster: ClusterId; readonly ticket: number }
  /**
   * Tells the joining node to persist the cluster id and start Raft as the member with incarnation `ticket`,
   * whose addition is committed at or before `index`. `members` are the nodes that it can later query about
   * its membership.
   */
  | {
      readonly kind: 'join-bind';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly index: number;
      readonly members: readonly NodeId[];
    }
  | {
      readonly kind: 'join-bound';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly address: string;
    }
  | {
      readonly kind: 'join-not-bound';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly why: BindingRefusal;
      readonly disk: number;
    }
  /**
   * Queries whether the sender, which was added with incarnation `ticket` at or before `index`, is still a
   * member.
   */
  | {
      readonly kind: 'join-standing';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly index: number;
    }
  /** Notifies a node that its removal from the cluster is committed. */
  | { readonly kind: 'join-removed'; readonly cluster: ClusterId; readonly ticket: number };

/** A node's promise to join one cluster, with the ticket (member incarnation) that it will have there. */
export interface Reservation {
  readonly cluster: ClusterId;
  readonly ticket: number;
  /**
   * The id of the join for which the node is reserved. A later join by the same cluster replaces the
   * reservation.
   */
  readonly join: number;
  /** The local time at which the reservation expires. */
  readonly expiresAt: Micros;
}

/** A node's persistent join state. */
export interface JoinDurable {
  /** The incarnation of the disk, assigned when it was empty. */
  readonly incarnation: number;
  /**
   * The number of join reservations that this disk has granted. It makes the member incarnation of each
   * reservation unique.
   */
  readonly serial: number;
  readonly reservation: Reservation | null;
  /** The cluster that this node joined; 0 for none. */
  readonly cluster: ClusterId;
  /** This node's incarnation as a member of the cluster that it joined. */
  readonly ticket: number;
  /** Index of a committed configuration that includes this member. */
  readonly index: number;
  /** The nodes that this node queries to find out whether it is still a member. */
  readonly contacts: readonly NodeId[];
  /**
   * Whether the node has voted or become a voter as this member. If so, it no longer resets itself after a
   * removal.
   */
  readonly voted: boolean;
}

/** The join state of an empty disk. */
export function blankJoinDurable(incarnation: number): JoinDurable {
  return makeJoinDurable(incarnation, 0, null);
}

/** The join state of a node that belongs to no cluster. */
export function makeJoinDurable(
  incarnation: number,
  serial: number,
  reservation: Reservation | null,
): JoinDurable {
  return { incarnation, serial, reservation, cluster: 0, ticket: 0, index: 0, contacts: [], voted: false };
}

/** The error code with which a join request is refused. */
export type JoinRefusalCode =
  | 'UNREACHABLE'
  | 'ALREADY_INITIALIZED'
  | 'TOPOLOGY_CONFLICT'
  | 'JOIN_IN_PROGRESS'
  | 'NO_LEADER'
  | 'CHANGE_IN_PROGRESS'
  | 'TIMEOUT'
  | 'INVALID_ADDRESS';

/**
 * The refusal of a join (requirement S2.6), with its cause (`found`) and a hint for the fix (`remedy`). The
 * codes `TIMEOUT` and `NO_LEADER` mean that the outcome is unknown. All other codes mean that nothing has
 * changed.
 */
export interface JoinRefusal {
  readonly code: JoinRefusalCode;
  readonly found: string;
  readonly remedy: string;
}

const HINTS: Readonly<Record<JoinRefusalCode, string>> = {
  UNREACHABLE: 'Start the controller, open its address to the leader, and ask again.',
  ALREADY_INITIALIZED: `${LEAVE_OR_RECOVER} ${KEEP_DATA} Then ask again.`,
  TOPOLOGY_CONFLICT:
    'Make id, address, version and deployment name of the controller fit the cluster, or remove the member in its way, then ask again.',
  JOIN_IN_PROGRESS: 'Wait until the other join has ended, then ask again.',
  NO_LEADER: 'The outcome is unknown: ask again once the cluster has a leader; repeating is safe.',
  CHANGE_IN_PROGRESS: 'Wait until the other change of the membership is committed, then ask again.',
  TIMEOUT: 'The outcome is unknown: list the controllers, or ask again; repeating is safe.',
  INVALID_ADDRESS: 'Write the address as tls:<host>:<port>, for example tls:ctrl1.example:1280.',
};

/** Builds a refusal, by default with the standard hint for its code. */
export function refusal(code: JoinRefusalCode, found: string, hint: string = HINTS[code]): JoinRefusal {
  return { code, found, remedy: hint };
}

/** A join request, sent to any member or to the joining node itself. */
export interface JoinRequest {
  readonly kind: 'join';
  /** A number chosen by the client, which the response echoes. */
  readonly tag: number;
  readonly node: NodeId;
  readonly address: string;
  readonly suffrage: 'voter' | 'learner';
}

/** The response to a join request. */
export interface JoinResponse {
  readonly kind: 'joined';
  readonly tag: number;
  readonly outcome: JoinOutcome;
}

/**
 * The result of a join request. `joined` means that the node is a member, has persisted the cluster id, and
 * is listed by the responding controller. `repeated` is set if it was a member already, so that nothing has
 * changed.
 */
export type JoinOutcome =
  | { readonly kind: 'joined'; readonly index: number; readonly repeated: boolean }
  | { readonly kind: 'refused'; readonly refusal: JoinRefusal };

/** The steps of a join, in their order. */
export type JoinStep = JoinLayer | 'reservation' | 'entry' | 'binding';

/** Events that joins log. */
export type JoinNote =
  /**
   * The leader's audit record of one step of a join: whether the step passed, and what the leader found
   * (requirement S2.6). `remedy` is a hint for the fix, and is empty if the step passed.
   */
  | {
      readonly kind: 'join-audit';
      readonly cluster: ClusterId;
      readonly join: number;
      readonly node: NodeId;
      readonly layer: JoinStep;
      readonly outcome: 'passed' | 'refused' | 'unknown';
      readonly found: string;
      readonly remedy: string;
    }
  /**
   * The result of a join. The leader logs it, or the forwarding node does if no leader responded. `join` is
   * the join's id, or -1 if the request was refused before a join started.
   */
  | {
      readonly kind: 'join-ended';
      readonly cluster: ClusterId;
      readonly join: number;
      readonly node: NodeId;
      readonly outcome: 'joined' | 'repeated' | JoinRefusalCode;
      readonly found: string;
      readonly remedy: string;
    }
  /** Logged by the joining node when its reservation is granted or ends. */
  | {
      readonly kind: 'join-reservation';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly event: 'granted' | 'superseded' | 'released' | 'expired';
    }
  /**
   * Logged by the joining node when it persists a cluster's id and starts Raft (binds), or discards them
   * again.
   */
  | {
      readonly kind: 'join-binding';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly event: 'bound' | 'unbound';
    }
  /**
   * Logged by the leader when it removes a new member again because its node did not confirm the join.
   * `ticket` is the member's incarnation.
   */
  | {
      readonly kind: 'join-given-up';
      readonly cluster: ClusterId;
      readonly node: NodeId;
      readonly ticket: number;
      readonly found: string;
    };

/** Timeouts and intervals of joins, in microseconds of local time. */
export interface JoinSettings {
  /** The time within which a join request gets a response. */
  readonly timeout: Micros;
  /** Interval between retransmissions. */
  readonly retryInterval: Micros;
  /** The timeout of each step of a join, from the network check to the commit of the configuration entry. */
  readonly stepTimeout: Micros;
  /**
   * The time that a newly committed member has to confirm that it has persisted the cluster id and started
   * Raft. After that, the leader removes it again.
   */
  readonly bindTimeout: Micros;
  /**
   * How long a joining node stays reserved for one cluster, by its own clock. It must exceed the remaining
   * steps of the join, or joins fail needlessly.
   */
  readonly reservationTime: Micros;
  /**
   * The interval at which a node that has joined a cluster but knows no leader queries whether it is still a
   * member.
   */
  readonly standingInterval: Micros;
  /** Returns the canonical form of an address; null if it is malformed. */
  readonly parseAddress: (text: string) => string | null;
}

/**
 * The default timeouts of joins. They are OpenZiti's where it has an equivalent: 5 s per connection attempt,
 * and 15 s in total.
 */
export const DEFAULT_JOIN_TIMES: Omit<JoinSettings, 'parseAddress'> = {
  timeout: 30_000_000,
  retryInterval: 500_000,
  stepTimeout: 5_000_000,
  bindTimeout: 15_000_000,
  reservationTime: 60_000_000,
  standingInterval: 5_000_000,
};

/** A member of the configuration, with its recorded address. */
export interface MemberView {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly suffrage: Suffrage;
  /** The member's address, or an empty string while none is recorded. */
  readonly address: string;
  /**
   * Whether the member's address is in the log (see `JoinOutbox.recordBound`) or in the initial
   * configuration.
   */
  readonly recorded: boolean;
}

/** The node state that joining reads in each step. */
export interface JoinContext extends ForwardingContext {
  readonly settings: JoinSettings;
  readonly self: NodeId;
  readonly address: string;
  readonly version: string;
  readonly deployment: string;
  /** Whether this node's API responds. */
  readonly apiReady: boolean;
  /** The cluster that this node bootstrapped or joined, 0 for none, and its incarnation as a member. */
  readonly cluster: ClusterId;
  readonly incarnation: number;
  /** Whether this node takes part in an undecided bootstrap. */
  readonly isBootstrapping: boolean;
  /** A cluster known from discovery or gossip; 0 for none. */
  readonly clusterInView: ClusterId;
  /** Whether this node is the Raft leader. */
  readonly leads: boolean;
  /**
   * Whether this node is a leader that has committed an entry of its own term. From then on, no entry of an
   * earlier term that is missing from its log can ever commit.
   */
  readonly ready: boolean;
  /** The members of the latest configuration, committed or not. */
  readonly active: readonly MemberView[];
  readonly committed: readonly MemberView[];
  /** Whether Raft has learned that this member was removed. */
  readonly removed: boolean;
}

/** The member with this id, if there is one. */
export function memberOf(members: readonly MemberView[], id: NodeId): MemberView | undefined {
  return members.find((member) => member.id === id);
}

/** Whether `members` has this id with this incarnation. */
export function includes(members: readonly MemberView[], id: NodeId, incarnation: number): boolean {
  return members.some((member) => member.id === id && member.incarnation === incarnation);
}

/**
 * Returns whether the member's node is known to be bound, that is, to have persisted its cluster id and
 * started Raft. A voter is bound, or it could not have caught up. So is an initial member, even if it has
 * since become a learner.
 */
export function isBound(member: MemberView): boolean {
  return member.recorded || member.suffrage === 'voter' || isInitialIncarnation(member.incarnation);
}

/**
 * The data of a log entry which records that a new member's node is bound: it has persisted the cluster id
 * and started Raft.
 */
export interface BoundRecord {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly address: string;
}

/** The outbox through which the join component emits its effects. No method calls back into the component. */
export interface JoinOutbox {
  send(to: NodeId, message: JoinMessage): void;
  /** Sets the timer for `onJoinTimer`, replacing the previous one. */
  joinAfter(delay: Micros): void;
  /**
   * Persists the join state. Messages and other effects that are emitted afterwards happen only once the
   * state is durable.
   */
  saveJoining(joinDurable: JoinDurable): void;
  /** Atomically persists the join state with an empty Raft state of incarnation `ticket`, and starts Raft on it. */
  bind(cluster: ClusterId, ticket: number, joinDurable: JoinDurable): void;
  /** Atomically persists the join state and discards the Raft state: this node is uninitialized again. */
  unbind(joinDurable: JoinDurable): void;
  respond(request: number, body: JoinResponse): void;
  note(observation: JoinNote): void;
  /**
   * Submits a membership change to Raft. `onChangeResponse` receives the result together with `ticket`, the
   * incarnation of the member concerned.
   */
  requestChange(requester: 'joining', ticket: number, change: MembershipChange): void;
  /**
   * Proposes a log entry which records that a new member has persisted the cluster id and started Raft, so
   * that later leaders know it. The caller repeats the proposal until it is applied.
   */
  recordBound(record: BoundRecord): void;
}
