import type { Micros } from '../../../sim/index.ts';
import { DOCUMENTED_LATENCY, SLOW_SAVE, longestTransit } from '../bounds.ts';
import type { ClusterContext, View } from '../cluster.ts';
import type { Connections } from './connections.ts';

/** Requirement S1.3 gives no weight for its moving average. The bound holds for every weight between these. */
const MAX_WEIGHT = 1 / 4;
const MIN_WEIGHT = 1 / 12;

/** The record of one directed link. */
interface LinkDelays {
  /** An upper bound on the receiver's average delay. */
  average: Micros;
  /** The arrivals of slow heartbeats, and of the first usual one after them. */
  readonly arrivals: { readonly at: Micros; readonly delay: Micros }[];
}

/** Bounds the average delay of each link from above, from the delays that its heartbeats really had. */
export class HeartbeatDelays {
  private readonly view: View;
  private readonly connections: Connections;
  /** The longest delay without a fault. Shorter ones extend no deadline. */
  private readonly usual: Micros;
  /** At the index `from * nodeCount + to`. A link has no record until it or its reverse has been slow. */
  private readonly links: (LinkDelays | undefined)[];
  /** By node: the true time of its last start. */
  private readonly startedAt: Micros[] = [];

  constructor(context: ClusterContext, view: View, connections: Connections) {
    this.view = view;
    this.connections = connections;
    this.usual = Math.max(DOCUMENTED_LATENCY, longestTransit(context));
    this.links = Array.from({ length: view.nodeCount * view.nodeCount }, () => undefined);
  }

  extra(from: number, to: number): Micros {
    return Math.max(0, (this.links[from * this.view.nodeCount + to]?.average ?? 0) - this.usual);
  }

  /** Forgets the averages of a node that starts. */
  onStart(node: number): void {
    this.startedAt[node] = this.view.now;
    for (let from = 0; from < this.view.nodeCount; from += 1) {
      const link = this.links[from * this.view.nodeCount + node];
      if (link !== undefined) link.average = 0;
    }
  }

  onHeartbeat(from: number, to: number, sentAt: Micros): void {
    const { view, usual } = this;
    const delay = view.now - sentAt;
    const reverse = this.links[to * view.nodeCount + from];
    const known = this.links[from * view.nodeCount + to];
    if (delay <= usual && known === undefined && reverse === undefined) return;
    // A heartbeat that has waited for a paused node says nothing about the network. None waits for one that is down.
    const runsSince = this.connections.runsSince(to);
    if (view.now - runsSince <= SLOW_SAVE && runsSince !== this.startedAt[to]) return;
    const link = known ?? { average: 0, arrivals: [] };
    this.links[from * view.nodeCount + to] = link;
    if (delay > usual || (link.arrivals.at(-1)?.delay ?? 0) > usual)
      link.arrivals.push({ at: view.now, delay });
    // Only a round trip can be measured: this heartbeat, and the last one that had reached its sender.
    const outward = reverse?.arrivals.findLast(({ at }) => at <= sentAt)?.delay ?? 0;
    const sample = (delay + Math.max(outward, usual)) / 2;
    const average = Math.max(link.average, usual);
    // A controller that waits for its disk may ignore samples, so its average need not fall.
    const falls = this.connections.between(from, to).condition === 'works' || delay > usual;
    link.average = Math.floor(
      average + (sample - average) * (sample > average ? MAX_WEIGHT : falls ? MIN_WEIGHT : 0),
    );
  }
}
