import type { Micros, NodeId } from '../../process/process.ts';
import type { MembershipChange, Suffrage } from '../../raft/index.ts';
import type { AskingContext, Redirect } from '../asking/asked.ts';
import { KEEP_DATA, LEAVE_OR_RECOVER } from '../data-advice.ts';
import { isFounders } from './target.ts';

/** Names a cluster: the incarnation of the node that proposed it; 0 for none. */
export type ClusterId = number;

/** What an operator, or the joiner itself, asks for. */
export interface JoinQuestion {
  readonly node: NodeId;
  readonly address: string;
  readonly suffrage: 'voter' | 'learner';
}

/** The three layers of validation, in their order (requirements S2.1 to S2.4). */
export type JoinLayer = 'network' | 'state' | 'consistency';

/** What a target says of itself. */
export type JoinFinding =
  /** It answers, and whether its API does too. */
  | { readonly layer: 'network'; readonly api: boolean }
  /** The cluster that it belongs to, 0 for none, and its incarnation as a member of it. */
  | { readonly layer: 'state'; readonly cluster: ClusterId; readonly incarnation: number }
  | {
      readonly layer: 'consistency';
      readonly address: string;
      readonly version: string;
      readonly deployment: string;
      /** It has accepted a list of founders: a cluster of its own may be about to begin. */
      readonly founding: boolean;
      /** A cluster that it knows of; 0 for none. */
      readonly clusterInView: ClusterId;
    };

/** Why a target grants no reservation. */
export type NotReserved = 'initialised' | 'founding' | 'reserved' | 'exhausted';

/** Why a target is not bound, and never will be by that ticket. */
export type NotBound = 'elsewhere' | 'expired';

/**
 * What controllers say to each other about joins. `join` numbers a join within its cluster. `disk` is the incarnation of
 * the sender's disk: a node that lost its disk is not the member that it was.
 */
export type JoinMessage =
  /** To the leader of `term`, or with term -1 to a node that may know the leader. */
  | {
      readonly kind: 'join-ask';
      readonly ask: number;
      readonly term: number;
      readonly question: JoinQuestion;
      readonly disk: number;
    }
  | ({ readonly kind: 'join-redirect' } & Redirect)
  /** Joined, as of the configuration at `index`; `repeated`: it was a member already, and nothing has changed. */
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
      readonly finding: JoinFinding;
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
      readonly why: NotReserved;
      readonly disk: number;
    }
  | { readonly kind: 'join-release'; readonly cluster: ClusterId; readonly ticket: number }
  /** The entry that adds the ticket's member is committed, at or before `index`; `members` are the nodes to ask about it later. */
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
      readonly why: NotBound;
      readonly disk: number;
    }
  /** Is the ticket's member, added at or before `index`, still one? */
  | {
      readonly kind: 'join-standing';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly index: number;
    }
  /** It was removed, which is committed. */
  | { readonly kind: 'join-removed'; readonly cluster: ClusterId; readonly ticket: number };

/** A promise to one cluster to become its member. */
export interface Reservation {
  readonly cluster: ClusterId;
  readonly ticket: number;
  /** The join that it was granted to; a later join of the same cluster takes its place. */
  readonly join: number;
  /** Own clock. */
  readonly expiresAt: Micros;
}

/** What a node keeps of joining across crashes. */
export interface JoinSlice {
  /** Of the disk: drawn when it was blank. */
  readonly incarnation: number;
  /** How many reservations this disk has granted. */
  readonly serial: number;
  readonly reservation: Reservation | null;
  /** The cluster that this node joined; 0 for none. */
  readonly cluster: ClusterId;
  /** Its incarnation as a member of that cluster. */
  readonly ticket: number;
  /** Its member was in the committed configuration at this index. */
  readonly index: number;
  /** The nodes to ask whether it still is. */
  readonly contacts: readonly NodeId[];
  /** It has voted as that member: it does not leave of itself any more. */
  readonly voted: boolean;
}

/** Of a blank disk. */
export function blankSlice(incarnation: number): JoinSlice {
  return makeSlice(incarnation, 0, null);
}

/** Of a node that belongs to no cluster. */
export function makeSlice(incarnation: number, serial: number, reservation: Reservation | null): JoinSlice {
  return { incarnation, serial, reservation, cluster: 0, ticket: 0, index: 0, contacts: [], voted: false };
}

/** Why a node was not joined (property `join-validation`, bounded). */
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
 * A refusal (requirement S2.6): what was found, and what to do about it. `TIMEOUT` and `NO_LEADER` mean that the outcome is
 * unknown; all others that everything is as it was before.
 */
export interface JoinRefusal {
  readonly code: JoinRefusalCode;
  readonly found: string;
  readonly remedy: string;
}

const REMEDIES: Readonly<Record<JoinRefusalCode, string>> = {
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

/** A refusal, with the usual remedy unless a better one is known. */
export function refusal(code: JoinRefusalCode, found: string, remedy: string = REMEDIES[code]): JoinRefusal {
  return { code, found, remedy };
}

/** Asked of any member, or of the joiner itself. */
export interface JoinRequest {
  readonly kind: 'join';
  /** Echoed in the response. */
  readonly tag: number;
  readonly node: NodeId;
  readonly address: string;
  readonly suffrage: 'voter' | 'learner';
}

/** How a join has ended. */
export interface JoinResponse {
  readonly kind: 'joined';
  readonly tag: number;
  readonly outcome: JoinOutcome;
}

/** `joined`: it is a bound member, and the answering node lists it; `repeated`: it was one before, and nothing has changed. */
export type JoinOutcome =
  | { readonly kind: 'joined'; readonly index: number; readonly repeated: boolean }
  | { readonly kind: 'refused'; readonly refusal: JoinRefusal };

/** The steps of a join, in their order. */
export type JoinStep = JoinLayer | 'reservation' | 'entry' | 'binding';

/** What is observed about joins. */
export type JoinNote =
  /** A step of a join, at the leader (requirement S2.6). `remedy` is empty for a step that was passed. */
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
  /** How a join ended, at the leader, or at the asked node if it learned of no end; `join` is -1 for one that never began. */
  | {
      readonly kind: 'join-ended';
      readonly cluster: ClusterId;
      readonly join: number;
      readonly node: NodeId;
      readonly outcome: 'joined' | 'repeated' | JoinRefusalCode;
      readonly found: string;
      readonly remedy: string;
    }
  /** At the target. */
  | {
      readonly kind: 'join-reservation';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly event: 'granted' | 'superseded' | 'released' | 'expired';
    }
  /** At the target. */
  | {
      readonly kind: 'join-binding';
      readonly cluster: ClusterId;
      readonly ticket: number;
      readonly event: 'bound' | 'unbound';
    }
  /** At the leader: the member of this ticket cannot be bound, and is being removed. */
  | {
      readonly kind: 'join-given-up';
      readonly cluster: ClusterId;
      readonly node: NodeId;
      readonly ticket: number;
      readonly found: string;
    };

/** How joins are timed. Microseconds of the own clock. */
export interface JoinSettings {
  /** Requests are answered within this time. */
  readonly timeout: Micros;
  /** Between two attempts of anything that may get lost. */
  readonly retryInterval: Micros;
  /** Each step of a join up to the entry takes at most this long. */
  readonly stepTimeout: Micros;
  /** A committed member that is still not bound after this time is removed again. */
  readonly bindTimeout: Micros;
  /** A reservation lasts this long by the target's own clock; longer than all steps together, or joins fail for nothing. */
  readonly reservationTime: Micros;
  /** A bound node that knows no leader asks this often whether it is still a member. */
  readonly standingInterval: Micros;
  /** The address in its canonical form; null if it is none. */
  readonly parseAddress: (text: string) => string | null;
}

/** OpenZiti's times where it has them: dials take 5 s, or 15 s in all. Without the parser. */
export const DEFAULT_JOIN_TIMES: Omit<JoinSettings, 'parseAddress'> = {
  timeout: 30_000_000,
  retryInterval: 500_000,
  stepTimeout: 5_000_000,
  bindTimeout: 15_000_000,
  reservationTime: 60_000_000,
  standingInterval: 5_000_000,
};

/** A member, with what the cluster has recorded of it beside its place in the configuration. */
export interface MemberView {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly suffrage: Suffrage;
  /** Empty while none is recorded. */
  readonly address: string;
  /** The log says at which address its node is bound (see `JoinOutbox.recordBound`). */
  readonly recorded: boolean;
}

/** What joining must know of the rest of the node, at each step. */
export interface JoinContext extends AskingContext {
  readonly settings: JoinSettings;
  readonly self: NodeId;
  readonly address: string;
  readonly version: string;
  readonly deployment: string;
  /** Whether the own API answers. */
  readonly apiReady: boolean;
  /** The cluster that this node founded or is bound to, 0 for none, and its incarnation as a member of it. */
  readonly cluster: ClusterId;
  readonly incarnation: number;
  /** A list of founders was accepted here. */
  readonly founding: boolean;
  /** A cluster that discovery or gossip told of; 0 for none. */
  readonly clusterInView: ClusterId;
  /** Whether Raft leads here. */
  readonly leads: boolean;
  /** The leader has committed in its own term: nothing of an earlier term that is not in its log can ever be committed. */
  readonly ready: boolean;
  /** The members of the configuration in force, committed or not. */
  readonly active: readonly MemberView[];
  readonly committed: readonly MemberView[];
  /** Raft has learned that this member was removed. */
  readonly removed: boolean;
}

/** The member with this id, if there is one. */
export function memberOf(members: readonly MemberView[], id: NodeId): MemberView | undefined {
  return members.find((member) => member.id === id);
}

/** Whether this very member is among them. */
export function includes(members: readonly MemberView[], id: NodeId, incarnation: number): boolean {
  return members.some((member) => member.id === id && member.incarnation === incarnation);
}

/**
 * Whether the node of this member is known to be bound. A voter is, or it would not have caught up; so is a founder, which no join
 * has added, even if it has become a learner since.
 */
export function isBound(member: MemberView): boolean {
  return member.recorded || member.suffrage === 'voter' || isFounders(member.incarnation);
}

/** What the log is to say of a member whose node is bound. */
export interface BoundRecord {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly address: string;
}

/** Where joining says what it wants done. Nothing here calls back before the step has ended. */
export interface JoinOutbox {
  send(to: NodeId, message: JoinMessage): void;
  /** Calls `onJoinTimer` after `delay`, instead of whatever was asked for before. */
  joinAfter(delay: Micros): void;
  /** What follows happens once this is durable. */
  saveJoining(slice: JoinSlice): void;
  /** Saves the slice together with a blank Raft disk of incarnation `ticket`, in one image, and starts Raft with it. */
  bind(cluster: ClusterId, ticket: number, slice: JoinSlice): void;
  /** Saves the slice without any Raft disk, in one image, and stops Raft: this node is blank again. */
  unbind(slice: JoinSlice): void;
  respond(request: number, body: JoinResponse): void;
  note(observation: JoinNote): void;
  /** Asks Raft for a change; its answer comes back with the ticket, through `onChangeAnswer`. */
  askChange(asker: 'joining', ticket: number, change: MembershipChange): void;
  /** Proposes this record, so that every later leader knows that the member is bound; asked for again until it is in force. */
  recordBound(record: BoundRecord): void;
}
