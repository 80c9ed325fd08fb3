import { missing } from '../../../../sim/errors/missing.ts';
import type { Fault } from '../../../../sim/index.ts';
import type { View } from '../../cluster.ts';
import type { Connectivity } from '../../tracking/connectivity.ts';

/**
 * The condition of a node, a link or a pair of nodes. `unclear` means degraded but not broken: a bad link, a
 * slow disk or a drifting clock.
 */
export type Condition = 'works' | 'broken' | 'unclear';

const RANKS: Readonly<Record<Condition, number>> = { broken: 0, unclear: 1, works: 2 };

/**
 * The number of values that {@link LinkStates.conditions} can return: 9 for a node with itself, and 81 for
 * two nodes.
 */
export const CONDITION_CODES = 90;

/** The connection from one node to another, as of the last refresh. */
interface PairLink {
  /** The condition of the link in this direction. */
  oneWay: Condition;
  /** The worst condition among both nodes and both directions. */
  bothWays: Condition;
  /** The true time at which `bothWays` last changed. */
  changedAt: number;
}

/**
 * A snapshot of the condition of every node and link, as of the last refresh. The simulator is not read
 * between refreshes: a resumed node takes a step before the change of conditions is announced, and a mixture
 * of old and new values would hide that change.
 */
export class LinkStates {
  private readonly view: View;
  private readonly connectivity: Connectivity;
  private readonly count: number;
  /**
   * The {@link View.conditionVersion} at the last refresh, or -1 if the next refresh must not be skipped.
   * `stuck` can change without a new version of the conditions, so its writers reset this.
   */
  private version = -1;
  /** By node: whether it still waits for a save that began while its disk was slow. */
  private readonly stuck: boolean[] = [];
  /** The condition of each node. */
  private readonly nodes: Condition[] = [];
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

  /** Handles the start or end of a fault. Only the end of a slow disk matters here. */
  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'diskSlow' || !ended) return;
    const node = this.connectivity.nodeNamed(fault.node);
    // A save that began on the slow disk can still take a long time.
    if (node >= 0) this.stuck[node] = this.view.savingSince(node) >= 0;
    this.version = -1;
  }

  /**
   * Records that a node has completed a save or stopped. Returns whether it had been waiting for a save on a
   * slow disk.
   */
  onSaveEnd(node: number): boolean {
    const wasStuck = this.stuck[node] === true;
    this.stuck[node] = false;
    if (wasStuck || !this.view.isUp(node)) this.version = -1;
    return wasStuck;
  }

  /** Reads the condition of every node and link from the simulator, unless nothing has changed. */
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
        const reach = this.pairConditionOf(a, b);
        if (reach === forward.bothWays) continue;
        for (const pair of [forward, backward]) {
          pair.bothWays = reach;
          pair.changedAt = this.view.now;
        }
      }
    }
  }

  condition(node: number): Condition {
    return this.nodes[node] ?? 'broken';
  }

  between(a: number, b: number): Condition {
    return this.pairs[a * this.count + b]?.bothWays ?? 'broken';
  }

  /** Returns the true time at which the condition of a pair last changed. */
  since(a: number, b: number): number {
    return this.pairs[a * this.count + b]?.changedAt ?? 0;
  }

  /**
   * Encodes the conditions of two nodes and of the links between them as one number below {@link CONDITION_CODES}.
   */
  conditions(a: number, b: number): number {
    const runs = RANKS[this.condition(a)] * 3 + RANKS[this.condition(b)];
    return a === b ? runs : (runs * 3 + RANKS[this.oneWay(a, b)]) * 3 + RANKS[this.oneWay(b, a)] + 9;
  }

  private pairConditionOf(a: number, b: number): Condition {
    if (a === b) return this.condition(a);
    const ends = worse(this.condition(a), this.condition(b));
    if (ends === 'broken') return 'broken';
    return worse(ends, worse(this.oneWay(a, b), this.oneWay(b, a)));
  }

  private conditionNow(node: number): Condition {
    const { view, connectivity } = this;
    if (!view.isUp(node) || view.isPaused(node)) return 'broken';
    const punctual = !connectivity.hasSlowDisk(node) && this.stuck[node] !== true;
    return connectivity.hasAccurateClock(node) && punctual ? 'works' : 'unclear';
  }

  private oneWay(from: number, to: number): Condition {
    return this.pairs[from * this.count + to]?.oneWay ?? missing('link');
  }

  private linkNow(from: number, to: number): Condition {
    if (this.view.link(from, to).cut) return 'broken';
    return this.connectivity.linkWorks(from, to) ? 'works' : 'unclear';
  }
}

/** Returns the worse of two conditions: `broken` is worse than `unclear`, which is worse than `works`. */
function worse(a: Condition, b: Condition): Condition {
  if (a === 'broken' || b === 'broken') return 'broken';
  return a === 'unclear' || b === 'unclear' ? 'unclear' : 'works';
}
