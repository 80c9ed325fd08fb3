import type { Micros, NodeId } from '../../process/process.ts';
import type { LoweredLimits } from '../limits.ts';

/** A node of the deployment, as reported by the node itself. */
export interface Contact {
  readonly node: NodeId;
  readonly address: string;
  /** The incarnation of its disk, assigned when the disk was empty. */
  readonly incarnation: number;
  /** The node's cluster id; 0 for a blank (uninitialized) node. */
  readonly cluster: number;
}

/** The identity that a node sends in a discovery hello or in the response to one. */
export interface Introduction {
  readonly deployment: string;
  readonly address: string;
  /** The incarnation of the sender's disk. */
  readonly incarnation: number;
  /** The sender's cluster id; 0 for a blank (uninitialized) node. */
  readonly cluster: number;
}

/** Introduces the sender and requests the receiver's contacts. */
export interface Hello extends Introduction {
  readonly kind: 'hello';
}

/** Response to a hello. Its contacts are only hints, trusted once those nodes respond themselves. */
export interface HelloResponse extends Introduction {
  readonly kind: 'hello-answer';
  readonly contacts: readonly Hint[];
}

/** Queries a DNS resolver or a registry for the nodes of a deployment. */
export interface Lookup {
  readonly kind: 'lookup';
  readonly deployment: string;
}

/**
 * Registers the sender's address. Entries expire, so it is sent periodically; a DNS resolver, whose records are managed
 * elsewhere, ignores it.
 */
export interface Register {
  readonly kind: 'register';
  readonly deployment: string;
  readonly address: string;
}

/** Response to a lookup; may be stale, partial, empty or wrong. */
export interface LookupResponse {
  readonly kind: 'lookup-answer';
  readonly contacts: readonly Hint[];
}

/**
 * An unverified address of a node, as reported by a lookup service or another node. The node becomes a
 * contact only when it responds itself.
 */
export interface Hint {
  readonly node: NodeId;
  readonly address: string;
  readonly deployment: string;
}

/** Discovery messages between nodes and lookup services. */
export type DiscoveryMessage = Hello | HelloResponse | Lookup | LookupResponse | Register;

/**
 * The discovery settings, which are a node's only cluster settings (requirement S0.1). They specify where to
 * look for the cluster, and never list its members.
 */
export interface DiscoverySettings {
  /** The deployment's name. Nodes with another name are rejected, whatever hints claim. */
  readonly deployment: string;
  /** The nodes that discovery contacts first, and retries forever. */
  readonly seeds: readonly NodeId[];
  /**
   * The DNS resolvers and registries that discovery queries. Their results are treated as unverified hints.
   */
  readonly services: readonly NodeId[];
  /** Number of nodes that bootstrap a cluster together; 0 disables automatic bootstrap. */
  readonly bootstrapExpect: number;
  /** Backoff for all retries: delays start at `min` and grow up to `max`, which is at least twice `min`. */
  readonly retry: { readonly min: Micros; readonly max: Micros };
}

/** The controller state that discovery reads. */
export interface DiscoveryContext extends LoweredLimits {
  /** This node's identity. */
  readonly self: Contact;
  readonly settings: DiscoverySettings;
}

/** The outbox through which discovery emits its effects. */
export interface DiscoveryOutbox {
  send(to: NodeId, message: DiscoveryMessage): void;
  /** Sets the timer for `onDiscoveryTimer` to a random delay in `[min, max]`, replacing the previous one. */
  discoverAfter(min: Micros, max: Micros): void;
  /**
   * Notifies the controller that a node of the deployment has sent a valid hello or hello response. The
   * discovery state that the handler returns lists this node as a contact.
   */
  contacted(contact: Contact): void;
  /** Called whenever this node is uninitialized and a contact belongs to a cluster, which this node should join. */
  joinThrough(contact: Contact): void;
  note(observation: DiscoveryNote): void;
}

/** Events that discovery logs. */
export type DiscoveryNote =
  /**
   * A node's hello or hello response was rejected, for example because it belongs to another deployment. It
   * is logged again for that node only if the reason changes.
   */
  | {
      readonly kind: 'contact-refused';
      readonly node: NodeId;
      readonly code: ContactRefusal;
      readonly message: string;
    }
  /** A lookup service or another node has returned invalid addresses of nodes (hints). */
  | {
      readonly kind: 'hints-refused';
      readonly from: NodeId;
      readonly count: number;
      readonly message: string;
    }
  /**
   * Discovery has found two clusters in one deployment: `node` belongs to `cluster`, while this node already
   * knows of the cluster `known`.
   */
  | {
      readonly kind: 'rival-cluster';
      readonly node: NodeId;
      readonly known: number;
      readonly cluster: number;
    };

/** Why a node's introduction is rejected. */
export type ContactRefusal =
  | 'OTHER_DEPLOYMENT'
  | 'MALFORMED_ADDRESS'
  | 'MALFORMED_IDENTITY'
  | 'ADDRESS_TAKEN';
