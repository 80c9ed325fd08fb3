import type { Micros, NodeId } from '../../process/process.ts';
import type { DiscoverySettings } from '../discovery/discovery-port.ts';
import type { Ballot, FoundingDurable } from './founding-state.ts';

/** A node that a cluster is founded with. One whose disk is lost comes back as another incarnation and is no founder. */
export interface Founder {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly address: string;
}

/** What a founding decides: a cluster and its first members, all of them voters. */
export interface Charter {
  /** The incarnation of the node that proposed it; never 0. */
  readonly cluster: number;
  /** Sorted by node, no node twice; `bootstrapExpect` of them, or one alone for a cluster that an operator founded. */
  readonly founders: readonly Founder[];
}

/** A charter that an acceptor has accepted, and in which attempt. */
export interface Acceptance {
  readonly ballot: Ballot;
  readonly charter: Charter;
}

/** Whether the charter names this very incarnation of the node. */
export function isFounder(charter: Charter, node: NodeId, incarnation: number): boolean {
  for (const founder of charter.founders) {
    if (founder.node === node && founder.incarnation === incarnation) return true;
  }
  return false;
}

/** Asks for a promise to take part in no lower ballot, and for what has been accepted before (Paxos, phase 1). */
export interface FoundingPrepare {
  readonly kind: 'founding-prepare';
  /** The incarnation that it is for: an acceptor is (node, incarnation), and answers for no other. */
  readonly to: number;
  /** The sender's deployment and `bootstrapExpect`: nodes that differ in either found nothing together. */
  readonly deployment: string;
  readonly expect: number;
  readonly ballot: Ballot;
}

/** The promise. It is durable. */
export interface FoundingPromise {
  readonly kind: 'founding-promise';
  readonly ballot: Ballot;
  /** Who promises. */
  readonly incarnation: number;
  readonly address: string;
  /** What it has accepted in the highest ballot so far. */
  readonly accepted: Acceptance | null;
}

/** Asks to accept a charter (phase 2). */
export interface FoundingAccept {
  readonly kind: 'founding-accept';
  readonly to: number;
  readonly deployment: string;
  readonly expect: number;
  readonly ballot: Ballot;
  readonly charter: Charter;
}

/** The charter of this ballot has been accepted. It is durable. */
export interface FoundingAccepted {
  readonly kind: 'founding-accepted';
  readonly ballot: Ballot;
  readonly incarnation: number;
}

/** The answer to a ballot that is too low. */
export interface FoundingOutbid {
  readonly kind: 'founding-outbid';
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/** The chosen charter: sent to its founders until they acknowledge it, and to each node that still asks. */
export interface FoundingChosen {
  readonly kind: 'founding-chosen';
  readonly to: number;
  readonly charter: Charter;
}

/** `founding-chosen` need not be sent to this node again: it is durable there, or its disk of then is no more. */
export interface FoundingChosenAck {
  readonly kind: 'founding-chosen-ack';
  readonly cluster: number;
  /** Who acknowledges. */
  readonly incarnation: number;
}

/** What nodes send each other to found one cluster. */
export type FoundingMessage =
  | FoundingPrepare
  | FoundingPromise
  | FoundingAccept
  | FoundingAccepted
  | FoundingOutbid
  | FoundingChosen
  | FoundingChosenAck;

/** The operator's `cluster init`: founds a cluster with this node alone. */
export interface InitRequest {
  readonly kind: 'init';
}

/** Why `init` is refused. */
export type InitRefusal = 'ALREADY_INITIALIZED' | 'FOUNDING_UNDECIDED' | 'RESERVED' | 'CLUSTER_EXISTS';

/** What an operator is answered. */
export type FoundingResponse =
  | { readonly kind: 'init-done'; readonly cluster: number }
  /** `message` is a sentence that says what to do. */
  | { readonly kind: 'init-refused'; readonly code: InitRefusal; readonly message: string };

/** What the founding reads of its controller. */
export interface FoundingContext {
  /** This node; its incarnation is that of its disk, not of any reservation. */
  readonly self: Founder;
  /** The cluster that it belongs to or belonged to; 0 for a blank node. */
  readonly cluster: number;
  /** Reserved for a cluster that wants it to join: takes part in no founding meanwhile. */
  readonly reserved: boolean;
  /** A node in reach belongs to a cluster of the deployment: that one is to be joined, none to be founded. */
  readonly connected: boolean;
  /** The blank nodes of the deployment that are believed to be there, without this one, no node twice. */
  readonly contacts: readonly Founder[];
  readonly settings: DiscoverySettings;
}

/** What the founding wants done. */
export interface FoundingOutbox {
  send(to: NodeId, message: FoundingMessage): void;
  /** What follows is released only when this is durable. */
  saveFounding(durable: FoundingDurable): void;
  /** Calls `foundingDue` after a time from `[min, max]`, drawn at random, instead of whatever was asked for before. */
  foundingAfter(min: Micros, max: Micros): void;
  /** This node is a founder: formats its disk for that cluster. May be said again after a crash. */
  found(charter: Charter): void;
  /** The cluster was founded without this node: joins it, through any of its founders. */
  joinFounded(charter: Charter): void;
  respond(request: number, body: FoundingResponse): void;
  note(observation: FoundingNote): void;
}

/** What a node observes of the founding. */
export type FoundingNote =
  /** A quorum has accepted it, or it was told so. */
  | { readonly kind: 'founding-chosen'; readonly charter: Charter }
  /** A node with another deployment name or another `bootstrapExpect` wants to found a cluster with this one. */
  | {
      readonly kind: 'founding-mismatch';
      readonly from: NodeId;
      readonly deployment: string;
      readonly expect: number;
    }
  /** Another cluster was founded in this deployment than the one this node knows: more nodes than allowed for. */
  | { readonly kind: 'founding-conflict'; readonly known: number; readonly told: number };
