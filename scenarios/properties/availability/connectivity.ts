import type { Fault } from '../../../sim/index.ts';
import type { ClusterContext, ClusterMonitor, View } from '../cluster.ts';
import { SLOW_SAVE } from '../bounds.ts';
import { NodeTime } from '../time/node-time.ts';
import { conditionOfLink, isAwake } from './conditions.ts';
import type { Condition } from './conditions.ts';

/**
 * A level of connection quality between two nodes that a property can require: working, or entirely
 * undisturbed.
 */
type Standard =
  /**
   * The connection works: both nodes run, and messages arrive in both directions. Liveness properties require
   * this level.
   */
  | 'works'
  /**
   * The connection is undisturbed: it works, no message is lost, and no disk is slow. Properties that forbid
   * any disruption require this level.
   */
  | 'steady';

const instances = new WeakMap<View, Connectivity>();

/**
 * Tracks which nodes run and which links work, and since when. It is recomputed only when a link, a clock or
 * a node changes, which is rare.
 */
export class Connectivity implements ClusterMonitor {
  readonly time: NodeTime;
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly driftPpm: number;
  private readonly maxLatency: number;
  /** The longest delay of a working link to a client, a balancer or a service. */
  private readonly maxClientLatency: number;
  private readonly count: number;
  private readonly slowDisks: number[] = [];
  /**
   * By node: the start of the save that was in progress when its disk stopped being slow. That save can still
   * take a long time.
   */
  private readonly stuckSince: number[] = [];
  /**
   * For each ordered pair of nodes and each level of connection quality: the true time since which the pair
   * has had that level, or -1 while it does not. The time is in the future while earlier, delayed messages
   * still hold up a link that preserves order.
   */
  private readonly since: Record<Standard, number>[] = [];

  private constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.time = new NodeTime(view);
    this.parts = [this.time];
    this.driftPpm = context.options.clockDriftPpm;
    this.maxLatency = context.profile.network.latency[1];
    this.maxClientLatency = Math.max(this.maxLatency, context.profile.network.clientLatency?.[1] ?? 0);
    this.count = view.nodeCount;
    for (let i = 0; i < this.count; i += 1) this.slowDisks.push(0);
    for (let i = 0; i < this.count * this.count; i += 1) {
      this.since.push({ works: -1, steady: -1 });
    }
  }

  /** Returns the shared instance of a run. A monitor that uses it must list it in its `parts`. */
  static of(context: ClusterContext, view: View): Connectivity {
    const known = instances.get(view) ?? new Connectivity(context, view);
    instances.set(view, known);
    return known;
  }

  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'diskSlow') return;
    const node = this.nodeNamed(fault.node);
    if (node < 0) return;
    this.slowDisks[node] = (this.slowDisks[node] ?? 0) + (ended ? -1 : 1);
    if (ended) this.stuckSince[node] = this.view.savingSince(node);
  }

  /** Updates every pair after a change of links, clocks, pauses or disks. */
  onConditions(): void {
    const { view, count } = this;
    for (let a = 0; a < count; a += 1) {
      if (!view.isMember(a)) continue;
      const runs = this.runs(a);
      this.set(a, a, runs, runs);
      for (let b = 0; b < a; b += 1) {
        if (!view.isMember(b)) continue;
        const works = runs && this.runs(b) && this.linkWorks(a, b) && this.linkWorks(b, a);
        const steady = works && this.linkIsSteady(a, b) && this.linkIsSteady(b, a);
        this.set(a, b, works, steady);
        this.set(b, a, works, steady);
      }
    }
  }

  /**
   * The true time from which all currently connected pairs count as working. It is in the future while
   * delayed messages hold up a link.
   */
  get clearFrom(): number {
    let latest = 0;
    for (const { works } of this.since) if (works > latest) latest = works;
    return latest;
  }

  /** Returns whether a fault currently slows the node's disk. */
  hasSlowDisk(node: number): boolean {
    return (this.slowDisks[node] ?? 0) > 0;
  }

  /** Returns whether the node still waits for a save that began while its disk was slow. */
  waitsForSlowSave(node: number): boolean {
    const saving = this.view.savingSince(node);
    return saving >= 0 && saving === this.stuckSince[node];
  }

  /** Returns whether the node's clock is within the drift bound. */
  hasAccurateClock(node: number): boolean {
    const ppm = this.view.driftPpm(node);
    return ppm <= this.driftPpm && ppm >= -this.driftPpm;
  }

  /**
   * Returns whether a node is up, is not paused, and has a disk that keeps up. A node that waits for its disk
   * processes no input.
   */
  keepsUp(node: number): boolean {
    const { view } = this;
    if (!isAwake(view, node) || this.hasSlowDisk(node)) return false;
    const saving = view.savingSince(node);
    return saving < 0 || (!this.waitsForSlowSave(node) && view.now - saving <= SLOW_SAVE);
  }

  /** Returns whether a node {@link keepsUp} and has a clock within the drift bound. */
  runs(node: number): boolean {
    return this.keepsUp(node) && this.hasAccurateClock(node);
  }

  /**
   * Returns whether two nodes have had the given level of connection quality without interruption since the
   * true time `from`. If both are the same node, only that node's own condition counts.
   */
  heldSince(standard: Standard, a: number, b: number, from: number): boolean {
    const since = this.since[a * this.count + b]?.[standard] ?? -1;
    return since >= 0 && since <= from;
  }

  /**
   * Returns whether these nodes have all been running and connected to each other without interruption since
   * the true time `from`.
   */
  allWork(nodes: readonly number[], from: number): boolean {
    return nodes.every((a) => nodes.every((b) => b > a || this.heldSince('works', a, b, from)));
  }

  /** Returns the condition of the link from one node to another, for the slowest network that the limits allow for. */
  linkCondition(from: number, to: number): Condition {
    const { view } = this;
    const isBetweenMembers = view.isMember(from) && view.isMember(to);
    return conditionOfLink(view.link(from, to), isBetweenMembers ? this.maxLatency : this.maxClientLatency);
  }

  /** Returns whether the link from one node to another is `working`. */
  linkWorks(from: number, to: number): boolean {
    return this.linkCondition(from, to) === 'working';
  }

  /** Returns whether a link works, and loses no message at all. */
  linkIsSteady(from: number, to: number): boolean {
    return this.linkWorks(from, to) && this.view.link(from, to).loss === 0;
  }

  /**
   * Returns the present condition of a connection, which is the worst of its two nodes and two links. A node is
   * degraded while a fault slows its disk, or its clock is outside the drift bound.
   */
  condition(a: number, b: number): Condition {
    const { view } = this;
    if (!isAwake(view, a) || !isAwake(view, b)) return 'broken';
    const there = a === b ? 'working' : this.linkCondition(a, b);
    const back = a === b ? 'working' : this.linkCondition(b, a);
    if (there === 'broken' || back === 'broken') return 'broken';
    const isSound = (node: number): boolean => !this.hasSlowDisk(node) && this.hasAccurateClock(node);
    return there === 'working' && back === 'working' && isSound(a) && isSound(b) ? 'working' : 'degraded';
  }

  /**
   * Returns the true time from which messages between two nodes take no longer than the profile allows. On
   * ordered links, earlier delayed messages can put it in the future.
   */
  inTimeFrom(a: number, b: number): number {
    const { view } = this;
    if (a === b) return view.now;
    const heldUp = Math.max(view.heldUpUntil(a, b), view.heldUpUntil(b, a));
    return Math.max(view.now, heldUp - this.maxLatency);
  }

  private set(a: number, b: number, works: boolean, steady: boolean): void {
    const since = this.since[a * this.count + b];
    if (since === undefined) return;
    if (!works) since.works = -1;
    else if (since.works < 0) since.works = this.inTimeFrom(a, b);
    if (!steady) since.steady = -1;
    else if (since.steady < 0) since.steady = this.inTimeFrom(a, b);
  }

  /** Returns the index of the node with this name, or -1 if there is none. */
  nodeNamed(name: string): number {
    for (let node = 0; node < this.count; node += 1) if (this.view.name(node) === name) return node;
    return -1;
  }
}
