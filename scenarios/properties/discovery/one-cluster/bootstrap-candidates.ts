import { asController, asService } from '../../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import type { View } from '../../cluster.ts';
import { bootstrapStateOf } from '../../tracking/bootstrap-history.ts';
import { conditionOfLink } from '../../availability/conditions.ts';

/** Determines which controllers can currently find each other and bootstrap a cluster together. */
export class BootstrapCandidates {
  /** The nodes of all controllers. */
  readonly all: readonly number[];
  private readonly view: View;
  private readonly quorum: number;
  /** Returns whether two nodes have been connected for long enough. */
  private readonly areConnected: (a: number, b: number) => boolean;

  constructor(view: View, quorum: number, areConnected: (a: number, b: number) => boolean) {
    this.view = view;
    this.quorum = quorum;
    this.areConnected = areConnected;
    this.all = memberNodes(view);
  }

  /**
   * Returns a fully connected set of nodes that is large enough for a bootstrap, or null if none is found.
   * The set includes every node that has accepted a proposal or is named in one.
   */
  findQuorum(): readonly number[] | null {
    const required = new Set<number>();
    for (const node of this.all) {
      const accepted = bootstrapStateOf(this.view.durable(node))?.accepted ?? null;
      if (accepted === null) continue;
      required.add(node);
      for (const member of accepted.charter.founders) required.add(member.node);
    }
    const needed = [...required];
    if (!needed.every((node) => this.isConnectedToAll(node, needed))) return null;
    // The greedy search depends on its first node, which may exclude many others, so try each node as the
    // first.
    for (const first of this.all) {
      if (!this.isConnectedToAll(first, needed)) continue;
      const clique = this.extend(new Set([...needed, first]));
      if (clique.length >= this.quorum) return clique;
    }
    return null;
  }

  /** Extends a set of nodes greedily with every node that is connected to all chosen so far. */
  private extend(nodes: Set<number>): readonly number[] {
    for (const node of this.all) if (this.isConnectedToAll(node, [...nodes])) nodes.add(node);
    return [...nodes].sort((a, b) => a - b);
  }

  /**
   * Returns whether all these nodes can discover each other, directly or indirectly, through seeds and
   * truthful services.
   */
  isConnected(nodes: readonly number[]): boolean {
    const reached = new Set<number>(nodes.slice(0, 1));
    for (const node of reached) {
      for (const other of nodes)
        if (this.canDiscover(node, other) || this.canDiscover(other, node)) reached.add(other);
    }
    return reached.size === nodes.length;
  }

  /** Returns whether the node `from` can discover the node `to` through a seed or a service. */
  private canDiscover(from: number, to: number): boolean {
    const state = asController(this.view.state(from));
    if (state === undefined) return false;
    const { seeds, services } = state.fixed.settings.discovery;
    if (seeds.includes(to)) return true;
    return services.some((service) => this.isTruthful(service, from, to));
  }

  private isTruthful(service: number, from: number, to: number): boolean {
    const { view } = this;
    const state = asService(view.state(service));
    if (state === undefined || state.lying !== null) return false;
    const reach = [view.link(from, service), view.link(service, from)];
    // A lookup has no timeout, so a late response still counts.
    if (reach.some((link) => conditionOfLink(link, Infinity) !== 'working')) return false;
    return state.service.kind === 'registry' || to < state.service.named;
  }

  private isConnectedToAll(node: number, others: readonly number[]): boolean {
    return others.every((other) => this.areConnected(node, other));
  }
}

/**
 * Returns the true time since which every discovery service has responded correctly, estimated from their
 * clocks. Returns the current time while one responds wrongly.
 */
export function truthfulSince(view: View): number {
  let since = 0;
  for (let node = 0; node < view.nodeCount; node += 1) {
    const state = asService(view.state(node));
    if (state === undefined) continue;
    if (state.lying !== null) return view.now;
    since = Math.max(since, view.now - (view.localClock(node) - state.truthSince));
  }
  return since;
}
