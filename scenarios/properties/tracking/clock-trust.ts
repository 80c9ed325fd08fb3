import type { Fault, Micros } from '../../../sim/index.ts';
import type { ClusterContext, ClusterMonitor, View } from '../cluster.ts';

const instances = new WeakMap<View, ClockTrust>();

/**
 * Tracks whether all clocks have recently stayed within the drift bound and kept running, as leader leases
 * assume. Properties about leases are checked only then. Responses to clients are always checked, because a
 * stale read is wrong whatever its cause.
 */
export class ClockTrust implements ClusterMonitor {
  private readonly view: View;
  private readonly options: ClusterContext['options'];
  private readonly recoveryTime: number;
  private trustedFrom = 0;
  /** The node whose clock was last beyond the drift bound, with its drift. */
  private drifting: { readonly node: number; readonly ppm: number } | null = null;
  /** By node name: the true time until which its clock is or was stopped. */
  private readonly stopped = new Map<string, Micros>();

  private constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.options = context.options;
    // No lease and no guard lasts longer than this.
    this.recoveryTime = 2 * context.options.heartbeatTimeout;
  }

  /** Returns the shared instance of a run. A monitor that uses it must list it in its `parts`. */
  static of(context: ClusterContext, view: View): ClockTrust {
    return instances.getOrInsertComputed(view, () => new ClockTrust(context, view));
  }

  /**
   * Whether all clocks have been within the drift bound, and none has been stopped, for longer than any lease
   * or guard lasts.
   */
  get isTrusted(): boolean {
    return this.problem === null;
  }

  /** A sentence to append to the message about a stale read, if a faulty clock can explain it, or else an empty text. */
  get hint(): string {
    const problem = this.options.reads === 'lease' ? this.problem : null;
    if (problem === null) return '';
    return ` Leases rely on clocks, but ${problem}: with \`reads: read-index\`, reads do not depend on them.`;
  }

  /** A description of the clock that has recently broken a lease's assumptions, or null if there is none. */
  private get problem(): string | null {
    if (this.view.now < this.trustedFrom && this.drifting !== null) {
      const { node, ppm } = this.drifting;
      return `the clock of ${this.view.name(node)} runs ${Math.abs(ppm)} ppm too ${ppm > 0 ? 'fast' : 'slow'}, and clockDriftBound is ${this.options.clockDriftPpm} ppm`;
    }
    for (const [name, until] of this.stopped) {
      if (this.view.now < until + this.recoveryTime) return `the clock of ${name} stopped`;
    }
    return null;
  }

  /**
   * Records pauses that stop a clock. If a node stays paused after its clock has resumed, its old lease can
   * outlast that too, so later pauses extend the period.
   */
  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'pause') return;
    const until = this.stopped.get(fault.node);
    if (fault.clock === undefined && until === undefined) return;
    const { now } = this.view;
    this.stopped.set(fault.node, ended ? now : Math.max(until ?? 0, now + fault.for));
  }

  /** Checks whether any clock is beyond the drift bound, after a link, a clock or a node has changed. */
  onConditions(): void {
    const { view } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (!view.isMember(node)) continue;
      const ppm = view.driftPpm(node);
      // A clock beyond the bound stays so until the conditions change again.
      if (Math.abs(ppm) > this.options.clockDriftPpm) {
        this.trustedFrom = Infinity;
        this.drifting = { node, ppm };
        return;
      }
    }
    if (this.trustedFrom === Infinity) this.trustedFrom = view.now + this.recoveryTime;
  }
}
