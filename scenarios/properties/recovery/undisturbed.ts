import type { Fault, Micros } from '../../../sim/index.ts';
import type { View, ClusterContext } from '../cluster.ts';

/**
 * Since when no fault has acted on any node or link, those of clients included: whatever is slow or lost since then is so by
 * the scenario's own settings.
 */
export class Undisturbed {
  private readonly context: ClusterContext;
  private readonly view: View;
  private readonly slowest: Micros;
  /** Disks that are slow or full. */
  private disks = 0;
  /** True time since when; infinite while something is disturbed. */
  from: Micros = Infinity;

  constructor(context: ClusterContext, view: View) {
    const { latency, clientLatency } = context.profile.network;
    this.context = context;
    this.view = view;
    this.slowest = Math.max(latency[1], clientLatency?.[1] ?? 0);
  }

  /** A fault struck or ended. */
  fault(fault: Fault, ended: boolean): void {
    if (fault.kind === 'diskSlow' || fault.kind === 'diskFull') this.disks += ended ? -1 : 1;
  }

  /** Links, clocks, pauses or disks have changed. */
  refresh(): void {
    if (this.disks > 0 || !this.allRun() || !this.allLinked()) this.from = Infinity;
    else if (this.from === Infinity) this.from = Math.max(this.view.now, this.heldUpUntil());
  }

  /** Nodes that were never started are none yet. */
  private allRun(): boolean {
    const { view, context } = this;
    const drift = Math.max(context.options.clockDriftPpm, context.profile.clocks.driftPpm);
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (view.starts(node) === 0) continue;
      if (!view.isUp(node) || view.isPaused(node) || Math.abs(view.driftPpm(node)) > drift) return false;
    }
    return true;
  }

  private allLinked(): boolean {
    return this.everyLink((from, to) => {
      const { cut, clogged, loss, latency } = this.view.link(from, to);
      return !cut && !clogged && loss <= this.context.profile.network.loss && latency[1] <= this.slowest;
    });
  }

  /** On links that keep order, what was sent while they were slow is still to arrive. */
  private heldUpUntil(): Micros {
    let latest = 0;
    this.everyLink((from, to) => {
      latest = Math.max(latest, this.view.heldUpUntil(from, to));
      return true;
    });
    return latest;
  }

  private everyLink(holds: (from: number, to: number) => boolean): boolean {
    const { nodeCount } = this.view;
    for (let from = 0; from < nodeCount; from += 1) {
      for (let to = 0; to < nodeCount; to += 1) if (from !== to && !holds(from, to)) return false;
    }
    return true;
  }
}
