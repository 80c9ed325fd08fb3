import type { Micros, ProcessTypes, WorldView } from 'lockstep';
import { RAFT_DEFAULTS } from '../../../../../core/raft/index.ts';
import { Connectivity } from '../../../../../scenarios/properties/availability/connectivity.ts';
import { DOCUMENTED_LATENCY } from '../../../../../scenarios/properties/bounds.ts';
import type { ClusterContext, View } from '../../../../../scenarios/properties/cluster.ts';
import { Connections } from '../../../../../scenarios/properties/observer/connections.ts';
import { SlowLinks } from '../../../../../scenarios/properties/observer/slow-links.ts';

const range = (max: Micros): readonly [Micros, Micros] => [0, max];

/** The parts of a run's description that the model's records of connections read. */
export const CONTEXT = {
  options: RAFT_DEFAULTS,
  profile: { network: { latency: range(DOCUMENTED_LATENCY) }, disk: { latency: range(0) } },
} as ClusterContext;

/**
 * The simulator's record of the connections between real controllers. It consists of the model's own classes, so the same
 * conditions count as broken or slow. A controller is up from its first response, whatever its machine does.
 */
export class LiveConditions {
  readonly connectivity: Connectivity;
  readonly connections: Connections;
  readonly slowLinks: SlowLinks;
  private readonly view: View;
  private readonly nodes: readonly number[];
  /** The node of which a single connection is being broken, or -1. */
  private hit = -1;
  /** At `from * nodes.length + to`: the time after which nothing more arrives, or Infinity while the link carries data. */
  private readonly lastArrival: Micros[] = [];

  constructor(world: WorldView<ProcessTypes>, nodes: readonly number[], responds: (node: number) => boolean) {
    const overrides: Partial<WorldView<ProcessTypes>> = {
      isUp: responds,
      savingSince: () => -1,
      link: (from, to) => ({ ...world.link(from, to), ...([from, to].includes(this.hit) && { cut: true }) }),
    };
    this.view = new Proxy(world, {
      get(target, key: keyof typeof world) {
        const value: unknown = overrides[key] ?? target[key];
        return typeof value === 'function' ? (value.bind(target) as unknown) : value;
      },
    }) as View;
    this.nodes = nodes;
    this.connectivity = Connectivity.of(CONTEXT, this.view);
    this.connections = new Connections(this.view, this.connectivity, nodes);
    this.slowLinks = new SlowLinks(CONTEXT, this.view, this.connections, nodes);
  }

  /** Reads all nodes and links, and returns whether the condition of one has changed. */
  refresh(): boolean {
    const { view, nodes } = this;
    const hasChanged = this.connections.refresh();
    this.slowLinks.refresh();
    for (const from of nodes)
      for (const to of nodes) {
        const at = from * nodes.length + to;
        const { cut, latency } = view.link(from, to);
        const end = Math.max(view.now + latency[1], view.heldUpUntil(from, to));
        const carries = view.isUp(from) && !view.isPaused(from) && !cut;
        this.lastArrival[at] = carries ? Infinity : Math.min(this.lastArrival[at] ?? 0, end);
      }
    return hasChanged;
  }

  /** A connection of the node has been reset, or has gone silent. That counts as a cut that heals at once. */
  onBrokenConnection(node: number): void {
    this.hit = node;
    this.connections.refresh();
    this.hit = -1;
  }

  /** Returns the last time at which a message from a peer can have arrived. The simulator cannot see into TLS. */
  heardAt(peer: number, node: number): Micros {
    return peer === node
      ? 0
      : Math.min(this.view.now, this.lastArrival[peer * this.nodes.length + node] ?? 0);
  }
}
