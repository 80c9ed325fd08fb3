import { isAwake } from '../availability/conditions.ts';
import type { View } from '../cluster.ts';
import type { Condition, Connection } from '../documented/observation.ts';
import type { Connectivity } from '../availability/connectivity.ts';

const CONDITIONS: readonly Condition[] = ['broken', 'degraded', 'works'];
const [BROKEN, DEGRADED, WORKS] = [0, 1, 2];

/** A connection, with the conditions of its two nodes and two links as one number. */
interface KnownConnection extends Connection {
  readonly parts: number;
}

const UNSTARTED: KnownConnection = { condition: 'broken', since: 0, parts: -1 };

/**
 * The simulator's record of the connections between controllers, as of the last refresh. A resumed node takes a step
 * before the change of conditions is announced, so reading the simulator in between would mix old and new values.
 */
export class Connections {
  private readonly view: View;
  private readonly connectivity: Connectivity;
  private readonly nodes: readonly number[];
  /** At the index `a * nodes.length + b`. */
  private readonly known: KnownConnection[];

  constructor(view: View, connectivity: Connectivity, nodes: readonly number[]) {
    this.view = view;
    this.connectivity = connectivity;
    this.nodes = nodes;
    this.known = Array.from({ length: nodes.length * nodes.length }, () => UNSTARTED);
  }

  between(a: number, b: number): Connection {
    return this.known[a * this.nodes.length + b] ?? UNSTARTED;
  }

  /** Returns the present condition of a link. */
  link(from: number, to: number): Condition {
    return CONDITIONS[this.conditionOfLink(from, to)] ?? 'broken';
  }

  /** Returns whether a link holds its messages back. A cut drops them, also those that were held. */
  isClogged(from: number, to: number): boolean {
    const { clogged, cut, loss } = this.view.link(from, to);
    return clogged && !cut && loss < 1;
  }

  /** Reads the conditions of all nodes and links, and returns whether any has changed. */
  refresh(): boolean {
    const { nodes, known } = this;
    const own = nodes.map((node) => this.conditionOfNode(node));
    let hasChanged = false;
    for (const a of nodes) {
      for (let b = 0; b <= a; b += 1) {
        const [ofA = BROKEN, ofB = BROKEN] = [own[a], own[b]];
        const [forward, backward] = [this.conditionOfLink(a, b), this.conditionOfLink(b, a)];
        const parts = ((ofA * 3 + ofB) * 3 + forward) * 3 + backward;
        if (known[a * nodes.length + b]?.parts === parts) continue;
        const condition = CONDITIONS[Math.min(ofA, ofB, forward, backward)] ?? 'broken';
        const connection = {
          condition,
          since: this.connectivity.inTimeFrom(a, b),
          event: this.view.currentEvent,
          parts,
        };
        known[a * nodes.length + b] = connection;
        known[b * nodes.length + a] = connection;
        hasChanged = true;
      }
    }
    return hasChanged;
  }

  private conditionOfNode(node: number): number {
    const { view, connectivity } = this;
    if (!isAwake(view, node)) return BROKEN;
    const isSlow = connectivity.hasSlowDisk(node) || connectivity.waitsForSlowSave(node);
    return isSlow || !connectivity.hasAccurateClock(node) ? DEGRADED : WORKS;
  }

  private conditionOfLink(from: number, to: number): number {
    if (from === to) return WORKS;
    return { broken: BROKEN, degraded: DEGRADED, working: WORKS }[this.connectivity.linkCondition(from, to)];
  }
}
