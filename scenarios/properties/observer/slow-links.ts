import type { Micros } from '../../../sim/index.ts';
import { DOCUMENTED_LATENCY, longestTransit } from '../bounds.ts';
import type { ClusterContext, View } from '../cluster.ts';
import type { Connections } from './connections.ts';

/** The time for which a link must have been slow to count as staying slow. No single fault of a default seed is longer. */
const STAYS_SLOW: Micros = 12_000_001;
/** The same for a controller that has had no working link since its start. */
const STAYS_SLOW_FROM_START: Micros = 500_000;
/** The number of heartbeats over a working link after which a controller has had one. */
const HEARTBEATS_TO_WORK = 8;
/** The number of heartbeats over a working link after which it no longer counts as slow. */
const HEARTBEATS_TO_RECOVER = 24;

/** The record of the link between a controller and one peer. */
interface SlowLink {
  /** Whether the two were connected at the last refresh, and whether the link was slow as well. */
  isConnected: boolean;
  isSlow: boolean;
  /** Whether any heartbeat has arrived over it. Only the members of one cluster exchange them. */
  isUsed: boolean;
  /** The time for which it has been slow, and its longest round trip, since it last recovered. */
  slowFor: Micros;
  roundTrip: Micros;
  /**
   * Its longest round trip while it stayed slow from the controller's start, and the heartbeats that it needs to recover
   * from that. Slowness after the controller has had a working link changes neither.
   */
  fromStart: { readonly roundTrip: Micros; heartbeatsLeft: number } | null;
  /** The number of heartbeats that were sent and have arrived while it worked, since it was last slow. */
  heartbeats: number;
  heartbeatAt: Micros;
  /** The true time one round trip after it last broke while it stayed slow, or 0. */
  extendedUntil: Micros;
}

/**
 * Finds the links that stay slow, from the simulator's record of faults. Such a link must get a longer timeout
 * (requirement S1.3), so nobody can notice within 3 s that it has gone silent.
 */
export class SlowLinks {
  private readonly view: View;
  private readonly connections: Connections;
  private readonly nodes: readonly number[];
  /** The longest round trip without a fault. */
  private readonly usual: Micros;
  /** By controller and peer. */
  private readonly links: SlowLink[][] = [];
  /** By controller: whether it has had a working link since its start. */
  private readonly hasWorked: boolean[] = [];
  private refreshedAt: Micros = 0;

  constructor(context: ClusterContext, view: View, connections: Connections, nodes: readonly number[]) {
    this.view = view;
    this.connections = connections;
    this.nodes = nodes;
    this.usual = 2 * Math.max(DOCUMENTED_LATENCY, longestTransit(context));
  }

  /** Returns the true time one round trip after a controller's link to a peer broke that had stayed slow, or 0. */
  extendedUntil(node: number, peer: number): Micros {
    return this.links[node]?.[peer]?.extendedUntil ?? 0;
  }

  /** Returns the true time at which a node has last received a peer's heartbeat, or 0. */
  heartbeatAt(node: number, peer: number): Micros {
    return this.links[node]?.[peer]?.heartbeatAt ?? 0;
  }

  onStart(node: number): void {
    this.links[node] = this.nodes.map(() => {
      return {
        isConnected: false,
        isSlow: false,
        isUsed: false,
        slowFor: 0,
        roundTrip: 0,
        fromStart: null,
        heartbeats: 0,
        heartbeatAt: 0,
        extendedUntil: 0,
      };
    });
    this.hasWorked[node] = false;
  }

  onHeartbeat(from: number, to: number, sentAt: Micros): void {
    const link = this.links[to]?.[from];
    if (link === undefined) return;
    link.heartbeatAt = this.view.now;
    if (link.heartbeats === HEARTBEATS_TO_RECOVER) return;
    link.isUsed = true;
    const { condition, since } = this.connections.between(from, to);
    // One that was sent before the link worked again is still a sample of its slowness.
    if (condition !== 'works' || sentAt < since) return;
    link.heartbeats += 1;
    if (link.fromStart !== null && --link.fromStart.heartbeatsLeft === 0) link.fromStart = null;
    if (link.heartbeats === HEARTBEATS_TO_WORK) this.hasWorked[to] = true;
    if (link.heartbeats === HEARTBEATS_TO_RECOVER) Object.assign(link, { slowFor: 0, roundTrip: 0 });
  }

  /** Reads all links, after the connections have been refreshed. */
  refresh(): void {
    for (const node of this.nodes) {
      for (const peer of this.nodes) {
        const link = this.links[node]?.[peer];
        if (link !== undefined && peer !== node) this.refreshLink(link, node, peer);
      }
    }
    this.refreshedAt = this.view.now;
  }

  private refreshLink(link: SlowLink, node: number, peer: number): void {
    const { view } = this;
    if (link.isSlow && link.isUsed) link.slowFor += view.now - this.refreshedAt;
    const { condition } = this.connections.between(node, peer);
    if (link.isSlow && this.hasWorked[node] !== true && link.slowFor >= STAYS_SLOW_FROM_START)
      link.fromStart = { roundTrip: link.roundTrip, heartbeatsLeft: HEARTBEATS_TO_RECOVER };
    const extension = link.slowFor >= STAYS_SLOW ? link.roundTrip : link.fromStart?.roundTrip;
    if (extension !== undefined && link.isConnected && condition === 'broken')
      link.extendedUntil = Math.max(link.extendedUntil, view.now + extension);
    link.isConnected = condition !== 'broken';
    const roundTrip =
      condition === 'degraded' ? view.link(node, peer).latency[1] + view.link(peer, node).latency[1] : 0;
    link.isSlow = roundTrip > this.usual;
    if (link.isSlow) Object.assign(link, { heartbeats: 0, roundTrip: Math.max(link.roundTrip, roundTrip) });
  }
}
