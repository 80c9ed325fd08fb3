import type { Fault } from '../../../sim/index.ts';
import type { View } from '../cluster.ts';
import type { Connectivity } from '../connectivity.ts';

/** Whether two nodes work both ways; `unclear` where only worse links exist, or a disk or clock is out of order. */
export type Reach = 'works' | 'broken' | 'unclear';

const RANKS: Readonly<Record<Reach, number>> = { broken: 0, unclear: 1, works: 2 };

/** More than there are conditions of two nodes: 9 of one with itself, 81 of two. */
export const CONDITIONS = 90;

/** The connection from one node to another, as of the last refresh. */
interface PairLink {
  /** The condition of the link in this direction. */
  oneWay: Reach;
  /** The worst condition among both nodes and both directions. */
  bothWays: Reach;
  /** The true time at which `bothWays` last changed. */
  changedAt: number;
}

/**
 * Which nodes run, and which pairs of them work both ways, as of the last refresh. Nothing is read from the world in
 * between: a node that is resumed steps before the change of conditions is announced, and a mixture of old and new would hide it.
 */
export class LinkStates {
  private readonly view: View;
  private readonly connectivity: Connectivity;
  private readonly count: number;
  /** {@link View.conditionVersion} at the last refresh; -1 before, and where a save or a stop has changed something since. */
  private version = -1;
  /** By node: it still waits for a save that it began while its disk was slow. */
  private readonly stuck: boolean[] = [];
  /** By node. */
  private readonly nodes: Reach[] = [];
  /** One record per ordered pair, at the index `from * nodeCount + to`. */
  private readonly pairs: PairLink[] = [];

  constructor(connectivity: Connectivity, view: View) {
    this.view = view;
    this.connectivity = connectivity;
    this.count = view.nodeCount;
    for (let node = 0; node < this.count; node += 1) {
      this.nodes.push('broken');
    }
    for (let pair = 0; pair < this.count * this.count; pair += 1) {
      this.pairs.push({ oneWay: 'broken', bothWays: 'broken', changedAt: 0 });
    }
  }

  /** A fault struck or ended. */
  fault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'diskSlow' || !ended) return;
    const node = this.connectivity.nodeNamed(fault.node);
    // What was begun on the slow disk may take long yet.
    if (node >= 0) this.stuck[node] = this.view.savingSince(node) >= 0;
    this.version = -1;
  }

  /** A save of the node is over, or the node went down. Returns whether that was what kept it from being judged. */
  saved(node: number): boolean {
    const wasStuck = this.stuck[node] === true;
    this.stuck[node] = false;
    if (wasStuck || !this.view.isUp(node)) this.version = -1;
    return wasStuck;
  }

  /** Looks at every node and link. */
  refresh(): void {
    if (this.version === this.view.conditionVersion) return;
    this.version = this.view.conditionVersion;
    for (let node = 0; node < this.count; node += 1) this.nodes[node] = this.conditionNow(node);
    for (let a = 0; a < this.count; a += 1) {
      if (!this.view.isMember(a)) continue;
      for (let b = 0; b <= a; b += 1) {
        const forward = this.pairs[a * this.count + b];
        const backward = this.pairs[b * this.count + a];
        if (!this.view.isMember(b) || forward === undefined || backward === undefined) continue;
        if (b < a) {
          forward.oneWay = this.linkNow(a, b);
          backward.oneWay = this.linkNow(b, a);
        }
        const reach = this.reachOf(a, b);
        if (reach === forward.bothWays) continue;
        for (const pair of [forward, backward]) {
          pair.bothWays = reach;
          pair.changedAt = this.view.now;
        }
      }
    }
  }

  condition(node: number): Reach {
    return this.nodes[node] ?? 'broken';
  }

  between(a: number, b: number): Reach {
    return this.pairs[a * this.count + b]?.bothWays ?? 'broken';
  }

  /** Since when they reach each other as they do now. */
  since(a: number, b: number): number {
    return this.pairs[a * this.count + b]?.changedAt ?? 0;
  }

  /** The condition of two nodes and of the links between them, as one number below {@link CONDITIONS}. */
  conditions(a: number, b: number): number {
    const runs = RANKS[this.condition(a)] * 3 + RANKS[this.condition(b)];
    return a === b ? runs : (runs * 3 + RANKS[this.carries(a, b)]) * 3 + RANKS[this.carries(b, a)] + 9;
  }

  private reachOf(a: number, b: number): Reach {
    if (a === b) return this.condition(a);
    const ends = worse(this.condition(a), this.condition(b));
    if (ends === 'broken') return 'broken';
    return worse(ends, worse(this.carries(a, b), this.carries(b, a)));
  }

  private conditionNow(node: number): Reach {
    const { view, connectivity } = this;
    if (!view.isUp(node) || view.isPaused(node)) return 'broken';
    const punctual = !connectivity.hasSlowDisk(node) && this.stuck[node] !== true;
    return connectivity.hasRightClock(node) && punctual ? 'works' : 'unclear';
  }

  private carries(from: number, to: number): Reach {
    return this.pairs[from * this.count + to]?.oneWay ?? 'broken';
  }

  private linkNow(from: number, to: number): Reach {
    if (this.view.link(from, to).cut) return 'broken';
    return this.connectivity.carries(from, to) ? 'works' : 'unclear';
  }
}

/** What is broken is broken, whatever else is unclear. */
function worse(a: Reach, b: Reach): Reach {
  if (a === 'broken' || b === 'broken') return 'broken';
  return a === 'unclear' || b === 'unclear' ? 'unclear' : 'works';
}
