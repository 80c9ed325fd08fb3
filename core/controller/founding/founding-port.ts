import type { Micros, NodeId } from '../../process/process.ts';
import type { DiscoverySettings } from '../discovery/discovery-port.ts';

/**
 * An initial member of a cluster. A node that loses its disk returns as another incarnation and is no longer a
 * founder.
 */
export interface Founder {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly address: string;
}

/** The value that founding (cluster bootstrap) decides: the cluster id and the initial configuration, all voters. */
export interface Charter {
  /** The cluster id: the incarnation of the proposer; never 0. */
  readonly cluster: number;
  /** Sorted by node, without duplicates: `bootstrapExpect` nodes, or one after an operator's `cluster init`. */
  readonly founders: readonly Founder[];
}

/** An accepted Paxos proposal: its ballot and its value. */
export interface Acceptance {
  readonly ballot: Ballot;
  readonly charter: Charter;
}

/** Whether this incarnation of the node is in the initial configuration. */
export function isFounder(charter: Charter, node: NodeId, incarnation: number): boolean {
  for (const founder of charter.founders) {
    if (founder.node === node && founder.incarnation === incarnation) return true;
  }
  return false;
}

/** Paxos phase 1a: requests a promise to ignore lower ballots, and the previously accepted proposal. */
export interface FoundingPrepare {
  readonly kind: 'founding-prepare';
  /** The addressed incarnation: an acceptor is (node, incarnation), and responds for no other. */
  readonly to: number;
  /** The sender's deployment and `bootstrapExpect`: nodes that differ in either do not bootstrap together. */
  readonly deployment: string;
  readonly expect: number;
  readonly ballot: Ballot;
}

/** Paxos phase 1b: the promise, sent after it is persisted. */
export interface FoundingPromise {
  readonly kind: 'founding-promise';
  readonly ballot: Ballot;
  /** The acceptor's incarnation. */
  readonly incarnation: number;
  readonly address: string;
  /** The acceptor's accepted proposal with the highest ballot. */
  readonly accepted: Acceptance | null;
}

/** Paxos phase 2a: proposes a charter. */
export interface FoundingAccept {
  readonly kind: 'founding-accept';
  readonly to: number;
  readonly deployment: string;
  readonly expect: number;
  readonly ballot: Ballot;
  readonly charter: Charter;
}

/** Paxos phase 2b: the proposal of this ballot is accepted and persisted. */
export interface FoundingAccepted {
  readonly kind: 'founding-accepted';
  readonly ballot: Ballot;
  readonly incarnation: number;
}

/** Rejection of a ballot lower than the promised one. */
export interface FoundingOutbid {
  readonly kind: 'founding-outbid';
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/** Announces the chosen charter: to its founders until they acknowledge it, and to any node that still proposes. */
export interface FoundingChosen {
  readonly kind: 'founding-chosen';
  readonly to: number;
  readonly charter: Charter;
}

/** Stops retransmission of `founding-chosen`: the node has persisted it, or has lost the addressed disk. */
export interface FoundingChosenAck {
  readonly kind: 'founding-chosen-ack';
  readonly cluster: number;
  /** The sender's incarnation. */
  readonly incarnation: number;
}

/** Messages of the cluster bootstrap protocol. */
export type FoundingMessage =
  | FoundingPrepare
  | FoundingPromise
  | FoundingAccept
  | FoundingAccepted
  | FoundingOutbid
  | FoundingChosen
  | FoundingChosenAck;

/** The operator's `cluster init`: bootstraps a single-node cluster. */
export interface InitRequest {
  readonly kind: 'init';
}

/** Why `init` is refused. */
export type InitRefusal = 'ALREADY_INITIALIZED' | 'FOUNDING_UNDECIDED' | 'RESERVED' | 'CLUSTER_EXISTS';

/** Response to `cluster init`. */
export type FoundingResponse =
  | { readonly kind: 'init-done'; readonly cluster: number }
  /** `message` explains the fix. */
  | { readonly kind: 'init-refused'; readonly code: InitRefusal; readonly message: string };

/** The controller state that bootstrap reads. */
export interface FoundingContext {
  /** This node; its incarnation is that of its disk, not of any reservation. */
  readonly self: Founder;
  /** This node's current or former cluster id; 0 for a blank (uninitialized) node. */
  readonly cluster: number;
  /** The node is reserved by a cluster that is adding it, and takes no part in a bootstrap meanwhile. */
  readonly reserved: boolean;
  /** A reachable node belongs to a cluster of the deployment: join that one instead of bootstrapping. */
  readonly connected: boolean;
  /** The other responding uninitialized nodes of the deployment, without duplicates. */
  readonly contacts: readonly Founder[];
  readonly settings: DiscoverySettings;
}

/** Effects of bootstrap. */
export interface FoundingOutbox {
  send(to: NodeId, message: FoundingMessage): void;
  /** Persists the state; later effects are released only once it is durable. */
  saveFounding(durable: FoundingDurable): void;
  /** Sets the timer for `foundingDue` to a random delay in `[min, max]`, replacing the previous one. */
  foundingAfter(min: Micros, max: Micros): void;
  /** This node is a founder: writes the initial Raft state of the cluster. May be called again after a crash. */
  found(charter: Charter): void;
  /** The cluster was bootstrapped without this node: joins it through any founder. */
  joinFounded(charter: Charter): void;
  respond(request: number, body: FoundingResponse): void;
  note(observation: FoundingNote): void;
}

/** Events that bootstrap logs. */
export type FoundingNote =
  /** A quorum has accepted the charter, or another node has announced it. */
  | { readonly kind: 'founding-chosen'; readonly charter: Charter }
  /** A node with another deployment name or `bootstrapExpect` tried to bootstrap a cluster with this one. */
  | {
      readonly kind: 'founding-mismatch';
      readonly from: NodeId;
      readonly deployment: string;
      readonly expect: number;
    }
  /** A second cluster was bootstrapped in this deployment, which has more nodes than `bootstrapExpect` allows for. */
  | { readonly kind: 'founding-conflict'; readonly known: number; readonly told: number };

/**
 * Paxos ballot number. Unique: it identifies its proposer, which persists a promise for each of its ballots before
 * sending it.
 */
export interface Ballot {
  /** Starts at 1; compared first. */
  readonly round: number;
  readonly node: NodeId;
  readonly incarnation: number;
}

/** Persistent state of founding (cluster bootstrap). Never discarded, whatever happens to the node later. */
export interface FoundingDurable {
  /** Lower ballots are rejected. Never decreases. */
  readonly promised: Ballot;
  /** The accepted proposal with the highest ballot; `accepted.ballot <= promised`. */
  readonly accepted: Acceptance | null;
  /** The chosen charter (cluster id and initial configuration), once known. Never changes. */
  readonly decided: Charter | null;
  /** Founders that have not yet acknowledged the chosen charter to this node. */
  readonly untold: readonly NodeId[];
}
