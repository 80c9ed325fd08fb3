import type { Fault, Micros } from '../../sim/index.ts';
import type { ClusterContext, ClusterMonitor, View } from './cluster.ts';

const ofRuns = new WeakMap<View, ClockTrust>();

/**
 * Whether every lease and guard in force was measured by clocks that a lease may count on. What members assume about each
 * other's leases is judged only then. Responses to clients are always judged: a stale read is one whatever its cause.
 */
export class ClockTrust implements ClusterMonitor {
  private readonly view: View;
  private readonly driftPpm: number;
  private readonly memory: number;
  private from = 0;
  /** The clock that was last beyond the bound. */
  private wrong: { readonly node: number; readonly ppm: number } | null = null;
  /** By name of its node, until when each clock that was stopped stands still, or has stood. */
  private readonly stopped = new Map<string, Micros>();

  private constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.driftPpm = context.options.clockDriftPpm;
    // No lease and no guard lasts longer than this.
    this.memory = 2 * context.options.heartbeatTimeout;
  }

  /** The one of a run. A monitor that asks it has it among its parts. */
  static of(context: ClusterContext, view: View): ClockTrust {
    const known = ofRuns.get(view) ?? new ClockTrust(context, view);
    ofRuns.set(view, known);
    return known;
  }

  /** Whether the rates of all clocks have been within the bound for long enough. */
  private get intact(): boolean {
    return this.view.now >= this.from;
  }

  /** Whether no clock has stood still for as long, besides. */
  get steady(): boolean {
    if (!this.intact) return false;
    for (const until of this.stopped.values()) if (this.view.now < until + this.memory) return false;
    return true;
  }

  /** Which clock a lease could not count on of late; null for none. */
  get doubt(): string | null {
    if (!this.intact && this.wrong !== null) {
      const { node, ppm } = this.wrong;
      return `the clock of ${this.view.name(node)} runs ${Math.abs(ppm)} ppm too ${ppm > 0 ? 'fast' : 'slow'}, and clockDriftBound is ${this.driftPpm} ppm`;
    }
    for (const [name, until] of this.stopped) {
      if (this.view.now < until + this.memory) return `the clock of ${name} stopped`;
    }
    return null;
  }

  /** A fault struck or ended. A node that is paused beyond the standstill of its clock wakes with its old lease later. */
  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'pause') return;
    const until = this.stopped.get(fault.node);
    if (fault.clock === undefined && until === undefined) return;
    const { now } = this.view;
    this.stopped.set(fault.node, ended ? now : Math.max(until ?? 0, now + fault.for));
  }

  /** Clocks may have changed. */
  onConditions(): void {
    const { view } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (!view.isMember(node)) continue;
      const ppm = view.driftPpm(node);
      // A clock beyond the bound stays so until the conditions change again.
      if (ppm > this.driftPpm || ppm < -this.driftPpm) {
        this.from = Infinity;
        this.wrong = { node, ppm };
        return;
      }
    }
    if (this.from === Infinity) this.from = view.now + this.memory;
  }
}

/** What to add to the message of a stale read that rests on such a clock. */
export function leaseHint(trust: ClockTrust, byLease: boolean): string {
  const doubt = byLease ? trust.doubt : null;
  return doubt === null
    ? ''
    : ` Leases rely on clocks, but ${doubt}: with \`reads: read-index\`, reads do not depend on them.`;
}
