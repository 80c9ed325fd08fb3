import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeIndex } from '../../sim/index.ts';
import { StartError } from '../start-error.ts';
import { replaceFile } from '../storage/durable-folder.ts';
import { areInDifferentClusters, clusterIdentityFor, yieldsTo } from './cluster-identity.ts';
import type { ClusterIdentity, Membership } from './cluster-identity.ts';
import type { ConnectedPeer } from './peer-network.ts';

/**
 * The prefix of the marker file that says that a node has bootstrapped a second cluster. The node's incarnation follows
 * it, so the marker does not concern the state of a recovery or of a new member.
 */
const MARKER_FILE = 'second-cluster-';

/** The node that a {@link SplitGuard} watches. */
export interface GuardedNode {
  /** The absolute path of its data directory. */
  readonly folder: string;
  /** How an operator makes it join instead of bootstrapping, such as `with the option join`. */
  readonly howToJoin: string;
  /** Returns its current membership, or undefined before it has started. */
  membership(): Membership | undefined;
  halt(reason: string): void;
  warn(line: string): void;
}

/**
 * Stops a node that has bootstrapped a cluster from an empty data directory, once it finds that an older cluster lists
 * it. Before that, a node whose settings let it bootstrap alone cannot know whether it is new.
 */
export class SplitGuard {
  /**
   * Resolves when the marker file, if there is one, has been written. The node closes its connections only then, so that
   * its own hello still reaches the peer, which logs a warning.
   */
  marked: Promise<void> = Promise.resolve();
  private readonly node: GuardedNode;
  /** The last cluster identity that each peer has sent. */
  private readonly peers = new Map<NodeIndex, { readonly id: string; readonly cluster: ClusterIdentity }>();
  /** The incarnations of the peers about which a warning has been logged. */
  private readonly reported = new Set<number>();
  private hasHalted = false;

  constructor(node: GuardedNode) {
    this.node = node;
  }

  /**
   * Refuses the start of an incarnation that has been stopped before. It would serve until it meets a peer again.
   *
   * @throws {StartError} with instructions for the operator
   */
  checkStart(incarnation: number | undefined): void {
    if (incarnation !== undefined && existsSync(this.markerOf(incarnation)))
      throw new StartError(this.explanation('an older cluster'));
  }

  /** Returns what this node tells a peer about its cluster, or null if it belongs to none. */
  identityFor(peer: NodeIndex): ClusterIdentity | null {
    const membership = this.node.membership();
    return membership === undefined ? null : clusterIdentityFor(peer, membership);
  }

  /** Compares a peer's cluster with this node's. A peer without a cluster identity is no conflict. */
  onHello({ node, id }: ConnectedPeer, cluster: ClusterIdentity | null): void {
    if (cluster === null) this.peers.delete(node);
    else this.peers.set(node, { id, cluster });
    this.check();
  }

  /** Compares all peers' clusters with this node's. Call it after a bootstrap, which can end after a peer's hello. */
  check(): void {
    for (const [node, { id, cluster }] of this.peers) {
      const own = this.identityFor(node);
      if (own === null || this.hasHalted) return;
      // Several founders can be a real cluster that has met a leftover member of an abandoned one.
      const isAlone = this.node.membership()?.decided?.founders.length === 1;
      if (isAlone && yieldsTo(own, cluster)) this.halt(own.incarnation, id);
      else if (areInDifferentClusters(own, cluster)) this.report(id, cluster, yieldsTo(cluster, own));
    }
  }

  private halt(incarnation: number, peer: string): void {
    this.hasHalted = true;
    const reason = this.explanation(`the older cluster of ${peer}`);
    // A failure is ignored, because the node then halts again when it next meets that peer.
    this.marked = replaceFile(this.markerOf(incarnation), `${reason}\n`).catch(() => undefined);
    this.node.halt(reason);
  }

  private report(peer: string, { incarnation }: ClusterIdentity, isYielding: boolean): void {
    if (this.reported.has(incarnation)) return;
    this.reported.add(incarnation);
    this.node.warn(
      isYielding
        ? `${peer} has started a second cluster from an empty folder: if it did so alone, it stops; replace it (docs/repair.md)`
        : `${peer} belongs to a second cluster, which shares no writes with this one: stop one of the clusters, and replace its members (docs/repair.md)`,
    );
  }

  private markerOf(incarnation: number): string {
    return join(this.node.folder, `${MARKER_FILE}${incarnation}`);
  }

  private explanation(older: string): string {
    const { folder, howToJoin } = this.node;
    return `${folder} holds a second cluster, which began with an empty folder although ${older} lists this member. Keep the folder: it may hold writes that the older cluster lacks. To join that cluster, give the folder another name and start again ${howToJoin} (docs/repair.md)`;
  }
}
