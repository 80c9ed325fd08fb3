import type { Fault, Micros } from '../../../sim/index.ts';
import type { View, ClusterContext } from '../cluster.ts';
import { isAwake, isBroken } from './conditions.ts';

/**
 * Tracks the time since which no fault has affected any node or link, including those of clients. Any later
 * delay or loss comes from the scenario's own profile.
 */
export class UndisturbedPeriod {
  private readonly context: ClusterContext;
  private readonly view: View;
  private readonly maxLatency: Micros;
  /** The number of active faults that make a disk slow or full. */
  private disks = 0;
  /** The true time since which the cluster has been undisturbed, or Infinity during a fault. */
  from: Micros = Infinity;

  constructor(context: ClusterContext, view: View) {
    const { latency, clientLatency } = context.profile.network;
    this.context = context;
    this.view = view;
    this.maxLatency = Math.max(latency[1], clientLatency?.[1] ?? 0);
  }

  /** Counts the start or end of a disk fault. */
  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind === 'diskSlow' || fault.kind === 'diskFull') this.disks += ended ? -1 : 1;
  }

  /** Updates the start of the undisturbed period after a change of links, clocks, pauses or disks. */
  refresh(): void {
    if (!this.holdsWithout(-1)) this.from = Infinity;
    else if (this.from === Infinity) this.from = Math.max(this.view.now, this.heldUpUntil());
  }

  /** Returns whether nothing is disturbed now, except that this node may be down. */
  holdsWithout(excepted: number): boolean {
    return this.disks === 0 && this.allRun(excepted) && this.allLinked();
  }

  /** Returns whether all other nodes that were ever started are running with accurate clocks. */
  private allRun(excepted: number): boolean {
    const { view, context } = this;
    const drift = Math.max(context.options.clockDriftPpm, context.profile.clocks.driftPpm);
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (node === excepted || view.starts(node) === 0) continue;
      if (!isAwake(view, node) || Math.abs(view.driftPpm(node)) > drift) return false;
    }
    return true;
  }

  private allLinked(): boolean {
    return this.everyLink((from, to) => {
      const link = this.view.link(from, to);
      const { loss } = this.context.profile.network;
      return !isBroken(link) && link.loss <= loss && link.latency[1] <= this.maxLatency;
    });
  }

  /** Returns the true time until which messages that were sent on slow, ordered links are still in flight. */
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
