import type { Micros, NodeId } from '../../process/process.ts';
import type { DiscoverySettings } from '../discovery/discovery-port.ts';

/**
 * An initial member of a cluster. A node that loses its disk returns as another incarnation, which is not an
 * initial member.
 */
export interface InitialMember {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly address: string;
}

/**
 * The value on which a cluster bootstrap agrees: the cluster id and the initial members, who are all voters.
 */
export interface InitialConfiguration {
  /** The cluster id: the incarnation of the proposer; never 0. */
  readonly cluster: number;
  /**
   * The initial members, sorted by node id and without duplicates. There are `bootstrapExpect` of them, or
   * one after an operator's `cluster init`.
   */
  readonly founders: readonly InitialMember[];
}

/** An accepted Paxos proposal: its ballot and its value. */
export interface Acceptance {
  readonly ballot: Ballot;
  readonly charter: InitialConfiguration;
}

/** Whether this incarnation of the node is in the initial configuration. */
export function isInitialMember(
  initialConfig: InitialConfiguration,
  node: NodeId,
  incarnation: number,
): boolean {
  for (const initialMember of initialConfig.founders) {
    if (initialMember.node === node && initialMember.incarnation === incarnation) return true;
  }
  return false;
}

/** Paxos phase 1a: requests a promise to ignore lower ballots, and the previously accepted proposal. */
export interface BootstrapPrepare {
  readonly kind: 'founding-prepare';
  /**
   * The disk incarnation of the receiver. An acceptor is identified by node id and incarnation, so a node
   * with another disk ignores the message.
   */
  readonly to: number;
  /** The sender's deployment and `bootstrapExpect`: nodes that differ in either do not bootstrap together. */
  readonly deployment: string;
  readonly expect: number;
  readonly ballot: Ballot;
}

/** Paxos phase 1b: the promise, sent after it is persisted. */
export interface BootstrapPromise {
  readonly kind: 'founding-promise';
  readonly ballot: Ballot;
  /** The acceptor's incarnation. */
  readonly incarnation: number;
  readonly address: string;
  /** The acceptor's accepted proposal with the highest ballot. */
  readonly accepted: Acceptance | null;
}

/** Paxos phase 2a: proposes an initial configuration. */
export interface BootstrapAccept {
  readonly kind: 'founding-accept';
  readonly to: number;
  readonly deployment: string;
  readonly expect: number;
  readonly ballot: Ballot;
  readonly charter: InitialConfiguration;
}

/** Paxos phase 2b: the proposal of this ballot is accepted and persisted. */
export interface BootstrapAccepted {
  readonly kind: 'founding-accepted';
  readonly ballot: Ballot;
  readonly incarnation: number;
}

/** A Paxos acceptor's rejection of a ballot that is lower than the one it has promised. */
export interface BootstrapRejection {
  readonly kind: 'founding-outbid';
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/**
 * Announces the chosen initial configuration. It is sent to the initial members until they acknowledge it,
 * and to any node that still proposes.
 */
export interface BootstrapChosen {
  readonly kind: 'founding-chosen';
  readonly to: number;
  readonly charter: InitialConfiguration;
}

/**
 * Acknowledges `founding-chosen` and stops its retransmission. The sender has persisted the configuration, or
 * has lost the addressed disk.
 */
export interface BootstrapChosenAck {
  readonly kind: 'founding-chosen-ack';
  readonly cluster: number;
  /** The sender's incarnation. */
  readonly incarnation: number;
}

/** Messages of the cluster bootstrap protocol. */
export type BootstrapMessage =
  | BootstrapPrepare
  | BootstrapPromise
  | BootstrapAccept
  | BootstrapAccepted
  | BootstrapRejection
  | BootstrapChosen
  | BootstrapChosenAck;

/** The operator's `cluster init`: bootstraps a single-node cluster. */
export interface InitRequest {
  readonly kind: 'init';
}

/** Why `init` is refused. */
export type InitRefusal = 'ALREADY_INITIALIZED' | 'FOUNDING_UNDECIDED' | 'RESERVED' | 'CLUSTER_EXISTS';

/** Response to `cluster init`. */
export type BootstrapResponse =
  | { readonly kind: 'init-done'; readonly cluster: number }
  /** The `init` request was refused. `message` explains the fix. */
  | { readonly kind: 'init-refused'; readonly code: InitRefusal; readonly message: string };

/** The controller state that bootstrap reads. */
export interface BootstrapContext {
  /**
   * This node's id and the incarnation of its disk. It is never a ticket, the incarnation that a join assigns
   * to a new member.
   */
  readonly self: InitialMember;
  /** This node's current or former cluster id; 0 for a blank (uninitialized) node. */
  readonly cluster: number;
  /**
   * Whether an existing cluster is adding this node and has reserved it. A reserved node takes no part in a
   * bootstrap.
   */
  readonly reserved: boolean;
  /**
   * Whether a reachable node belongs to a cluster of the deployment. If so, this node joins that cluster
   * instead of bootstrapping.
   */
  readonly connected: boolean;
  /** The other responding uninitialized nodes of the deployment, without duplicates. */
  readonly contacts: readonly InitialMember[];
  readonly settings: DiscoverySettings;
}

/** The outbox through which bootstrap emits its effects. */
export interface BootstrapOutbox {
  send(to: NodeId, message: BootstrapMessage): void;
  /**
   * Persists the bootstrap state. Messages and other effects that are emitted afterwards happen only once the
   * state is durable.
   */
  saveBootstrap(durable: BootstrapDurable): void;
  /** Sets the timer for `onBootstrapTimer` to a random delay in `[min, max]`, replacing the previous one. */
  bootstrapAfter(min: Micros, max: Micros): void;
  /**
   * Writes the initial Raft state of the cluster on an initial member. It may be called again after a crash.
   */
  initializeCluster(initialConfig: InitialConfiguration): void;
  /** Joins a cluster that was bootstrapped without this node, through any of its initial members. */
  joinBootstrappedCluster(initialConfig: InitialConfiguration): void;
  respond(request: number, body: BootstrapResponse): void;
  note(observation: BootstrapNote): void;
}

/** Events that bootstrap logs. */
export type BootstrapNote =
  /** A quorum has accepted the initial configuration, or another node has announced it. */
  | { readonly kind: 'founding-chosen'; readonly charter: InitialConfiguration }
  /** A node with another deployment name or `bootstrapExpect` tried to bootstrap a cluster with this one. */
  | {
      readonly kind: 'founding-mismatch';
      readonly from: NodeId;
      readonly deployment: string;
      readonly expect: number;
    }
  /**
   * Logged when a node learns of a second cluster in its deployment. That can happen if the deployment has
   * had at least twice `bootstrapExpect` nodes.
   */
  | { readonly kind: 'founding-conflict'; readonly known: number; readonly told: number };

/**
 * Paxos ballot number. Unique: it identifies its proposer, which persists a promise for each of its ballots before
 * sending it.
 */
export interface Ballot {
  /** The ballot's round, which starts at 1. Ballots are compared by round first. */
  readonly round: number;
  readonly node: NodeId;
  readonly incarnation: number;
}

/**
 * The persistent state of the cluster bootstrap protocol. It is never discarded, whatever happens to the node
 * later.
 */
export interface BootstrapDurable {
  /**
   * The highest ballot that this acceptor has promised. Lower ballots are rejected, and it never decreases.
   */
  readonly promised: Ballot;
  /** The accepted proposal with the highest ballot; `accepted.ballot <= promised`. */
  readonly accepted: Acceptance | null;
  /**
   * The chosen cluster id and initial configuration, or null until they are known. Once set, it never
   * changes.
   */
  readonly decided: InitialConfiguration | null;
  /** The initial members that have not yet acknowledged the chosen configuration to this node. */
  readonly untold: readonly NodeId[];
}
