import type { Fault } from '../../sim/index.ts';
import type { ClusterContext, ClusterMonitor, View } from './cluster.ts';
import { SLOW_SAVE, WORKING_LOSS } from './bounds.ts';

/** How well a pair of nodes gets on with each other. */
type Standard =
  /** `works both ways`: for what has to come true in the end. */
  | 'works'
  /** Besides, nothing is lost and no disk is slow: for what must never happen. */
  | 'steady';

const ofRuns = new WeakMap<View, Connectivity>();

/**
 * Who runs and which links work, and since when. Recomputed whenever the
 * conditions change, which is rare; between changes it is constant.
 */
export class Connectivity implements ClusterMonitor {
  private readonly view: View;
  private readonly driftPpm: number;
  private readonly slowest: number;
  private readonly count: number;
  private readonly slowDisks: number[] = [];
  /** By node: when the save began that was under way as its disk ceased to be slow; it may take long yet. */
  private readonly stuckSince: number[] = [];
  /**
   * One record per ordered pair: the true time since which the pair has met each standard, or -1 while it does not. The
   * time is in the future while earlier, delayed messages still hold up a link that preserves order.
   */
  private readonly since: Record<Standard, number>[] = [];

  private constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.driftPpm = context.options.clockDriftPpm;
    this.slowest = context.profile.network.latency[1];
    this.count = view.nodeCount;
    for (let i = 0; i < this.count; i += 1) this.slowDisks.push(0);
    for (let i = 0; i < this.count * this.count; i += 1) {
      this.since.push({ works: -1, steady: -1 });
    }
  }

  /** The one of a run. A monitor that asks it has it among its parts. */
  static of(context: ClusterContext, view: View): Connectivity {
    const known = ofRuns.get(view) ?? new Connectivity(context, view);
    ofRuns.set(view, known);
    return known;
  }

  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'diskSlow') return;
    const node = this.nodeNamed(fault.node);
    if (node < 0) return;
    this.slowDisks[node] = (this.slowDisks[node] ?? 0) + (ended ? -1 : 1);
    if (ended) this.stuckSince[node] = this.view.savingSince(node);
  }

  /** Links, clocks, pauses or disks have changed. */
  onConditions(): void {
    const { view, count } = this;
    for (let a = 0; a < count; a += 1) {
      if (!view.isMember(a)) continue;
      const runs = this.runs(a);
      this.set(a, a, runs, runs && !this.hasSlowDisk(a));
      for (let b = 0; b < a; b += 1) {
        if (!view.isMember(b)) continue;
        const works = runs && this.runs(b) && this.carries(a, b) && this.carries(b, a);
        const steady =
          works &&
          view.link(a, b).loss === 0 &&
          view.link(b, a).loss === 0 &&
          !this.hasSlowDisk(a) &&
          !this.hasSlowDisk(b);
        this.set(a, b, works, steady);
        this.set(b, a, works, steady);
      }
    }
  }

  /** From when on every pair that works at present will have worked: later than now while some links are held up. */
  get clearFrom(): number {
    let latest = 0;
    for (const { works } of this.since) if (works > latest) latest = works;
    return latest;
  }

  /** Whether a fault makes the node's disk slow. */
  hasSlowDisk(node: number): boolean {
    return (this.slowDisks[node] ?? 0) > 0;
  }

  /** Whether the node's clock is within the drift bound. */
  hasRightClock(node: number): boolean {
    const ppm = this.view.driftPpm(node);
    return ppm <= this.driftPpm && ppm >= -this.driftPpm;
  }

  /** Up, not paused, with a disk that keeps up: a node that waits for its disk takes nothing in, and answers nothing. */
  keepsUp(node: number): boolean {
    const { view } = this;
    if (!view.isUp(node) || view.isPaused(node) || this.hasSlowDisk(node)) return false;
    const saving = view.savingSince(node);
    return saving < 0 || (saving !== this.stuckSince[node] && view.now - saving <= SLOW_SAVE);
  }

  /** {@link keepsUp}, with a clock within the drift bound. */
  runs(node: number): boolean {
    return this.keepsUp(node) && this.hasRightClock(node);
  }

  /** Whether two nodes (or one with itself) have met the standard without a break since `from`. */
  heldSince(standard: Standard, a: number, b: number, from: number): boolean {
    const since = this.since[a * this.count + b]?.[standard] ?? -1;
    return since >= 0 && since <= from;
  }

  /** Whether these nodes have all run, and worked with each other, without a break since `from`. */
  allWork(nodes: readonly number[], from: number): boolean {
    return nodes.every((a) => nodes.every((b) => b > a || this.heldSince('works', a, b, from)));
  }

  /**
   * Whether a node has taken in every timer that was due at `from`: it has been steady since, and does not save. While it saves,
   * a timer may wait behind other inputs.
   */
  isUpToDate(node: number, from: number): boolean {
    return this.view.savingSince(node) < 0 && this.heldSince('steady', node, node, from);
  }

  /** Whether what is sent from one to the other arrives as the profile says. */
  carries(from: number, to: number): boolean {
    const link = this.view.link(from, to);
    return !link.cut && !link.clogged && link.loss <= WORKING_LOSS && link.latency[1] <= this.slowest;
  }

  /** From when on what is sent takes no longer than the profile says, in either direction: on links that keep order it may wait. */
  inTimeFrom(a: number, b: number): number {
    const { view } = this;
    if (a === b) return view.now;
    const heldUp = Math.max(view.heldUpUntil(a, b), view.heldUpUntil(b, a));
    return Math.max(view.now, heldUp - this.slowest);
  }

  private set(a: number, b: number, works: boolean, steady: boolean): void {
    const since = this.since[a * this.count + b];
    if (since === undefined) return;
    if (!works) since.works = -1;
    else if (since.works < 0) since.works = this.inTimeFrom(a, b);
    if (!steady) since.steady = -1;
    else if (since.steady < 0) since.steady = this.inTimeFrom(a, b);
  }

  /** -1: there is none of that name. */
  nodeNamed(name: string): number {
    for (let node = 0; node < this.count; node += 1) if (this.view.name(node) === name) return node;
    return -1;
  }
}

/** Whether two nodes cannot reach each other both ways: a link between them is cut, or one of them is down. */
export function parted(view: View, a: number, b: number): boolean {
  return !view.isUp(a) || !view.isUp(b) || view.link(a, b).cut || view.link(b, a).cut;
}
