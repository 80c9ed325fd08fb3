import type { Micros } from '../../primitives/clock/micros.ts';
import type { LinkRef, MicrosRange, NodeRef, Version } from '../../primitives/plan/fault-plan.ts';

/** A node as the end of a link. */
export interface Endpoint {
  readonly name: NodeRef;
  /** Whether it is a member of the system, and not a client or a service. */
  readonly member: boolean;
}

/**
 * The effect of a fault on each of its links. If several faults affect a link, the most severe value of each
 * field applies.
 */
export interface LinkCondition {
  /** The link drops all messages, including those in flight. */
  readonly cut?: true;
  /** Messages are held back until the fault ends. */
  readonly clogged?: true;
  /** The fraction of the link's messages that are lost, from 0 to 1. */
  readonly loss?: number;
  /** The share of messages that arrive twice. */
  readonly duplicate?: number;
  /** The one-way delay that replaces the usual one. */
  readonly latency?: MicrosRange;
}

/** The effect of a network fault. It ends after the fault's `for`, or when its links are healed. */
export interface LinksEffect {
  readonly kind: 'links';
  /** Selects the affected links, given all nodes of the run. */
  readonly links: (nodes: readonly Endpoint[]) => readonly LinkRef[];
  readonly condition: LinkCondition;
  /** If present, the condition alternates: it holds for `down`, and is then lifted for `up`. */
  readonly cycle?: { readonly up: Micros; readonly down: Micros };
}

/**
 * The effect of a fault, as data. The simulator applies it, and reports use it to decide which symptoms the
 * fault can have caused.
 */
export type FaultEffect =
  | LinksEffect
  /** Ends the network faults of a node or a link, or all faults. */
  | { readonly kind: 'heal'; readonly target: NodeRef | LinkRef }
  /** Cuts the node's power until the fault's `for` is over, or sends its program a signal. */
  | { readonly kind: 'crash'; readonly node: NodeRef; readonly signal: string | undefined }
  /** Starts the node if it is down. */
  | { readonly kind: 'start'; readonly node: NodeRef }
  /** Restarts the node with the given version, once the earlier steps of the deployment are complete. */
  | { readonly kind: 'deploy'; readonly node: NodeRef; readonly version: Version }
  /** Stalls the node, whose inputs queue up. */
  | { readonly kind: 'pause'; readonly node: NodeRef; readonly for: Micros; readonly stopsClock: boolean }
  /** Sets the error of the node's clock rate. */
  | { readonly kind: 'drift'; readonly node: NodeRef; readonly ppm: number }
  /** Replaces the latency of the node's saves until the fault's `for` is over. */
  | { readonly kind: 'slowDisk'; readonly node: NodeRef; readonly latency: MicrosRange }
  /** Makes the node's saves fail until the fault's `for` is over. */
  | { readonly kind: 'fullDisk'; readonly node: NodeRef }
  /** Makes the syncs of the node's programs fail until the fault's `for` is over. */
  | { readonly kind: 'failingDisk'; readonly node: NodeRef }
  /** Crashes the node, and restarts it after `for` on a blank or corrupt disk. */
  | {
      readonly kind: 'loseDisk';
      readonly node: NodeRef;
      readonly disk: 'blank' | 'corrupt';
      readonly for: Micros;
    }
  /** Delivers one earlier message of each kind on each link to the node again. */
  | { readonly kind: 'redeliver'; readonly node: NodeRef; readonly messages: 'first' | 'last' }
  /** Sends the node's program one signal now, and another at the end of the fault. */
  | { readonly kind: 'signals'; readonly node: NodeRef; readonly begin: string; readonly end: string }
  /** Makes the node's program end one connection, in the way that `signal` specifies. */
  | { readonly kind: 'endConnection'; readonly node: NodeRef; readonly signal: string };

/** Returns the links between a node and each of the others, in both directions. */
export function linksOfNode(node: NodeRef, others: readonly Endpoint[]): readonly LinkRef[] {
  return others.flatMap(({ name }) =>
    name === node
      ? []
      : [
          { from: node, to: name },
          { from: name, to: node },
        ],
  );
}

/** Whether a link is the target, or has the target node at one end. */
export function isLinkOf(target: NodeRef | LinkRef, { from, to }: LinkRef): boolean {
  return typeof target === 'string'
    ? target === from || target === to
    : target.from === from && target.to === to;
}
