import { eventTimeOf, measureTime } from '../../../sim/index.ts';
import type { EventTime, Micros } from '../../../sim/index.ts';
import { lengthOf } from '../../../sim/checks/service/client-waits.ts';
import { Availability, clipped } from '../availability/availability.ts';
import type { Period } from '../availability/availability.ts';
import type { ClusterContext, ClusterMonitor, Reporter, View } from '../cluster.ts';

/** The measures of failovers, each with the measure of its part in which there was a majority. */
const FAILOVERS = [
  ['failoverMs', 'failoverWithMajorityMs'],
  ['loadBalancerFailoverMs', 'balancerFailoverWithMajorityMs'],
] as const;

/**
 * Measures the periods without a connected majority since the cluster's first leader (`majorityLostMs`), and subtracts
 * them from the failover times. Slow disks and lossy links leave a majority, so the time that they cost remains part of
 * a failover.
 */
export class MajorityOutages implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly report: Reporter;
  private readonly periods: readonly Period[];
  private hasHadLeader = false;
  /** The start of the current outage, or null if there is a majority. */
  private lost: EventTime | null = null;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    const availability = Availability.of(context, view);
    this.parts = [availability];
    this.periods = availability.periods;
    availability.onPeriod(() => this.onPeriod());
    for (const [whole, part] of FAILOVERS) {
      // A failover is recorded at its end.
      report.onMeasure?.(whole, ({ value, isOpen, began }) => {
        const rest = Math.max(0, value - Math.round(this.lostSince(view.now - value * 1000) / 1000));
        if (isOpen === true) report.measureOpen?.(part, rest, began);
        else report.measure(part, rest, view.now, began);
      });
    }
  }

  onEnd(): void {
    const { lost, view } = this;
    if (lost !== null)
      this.report.measureOpen?.('majorityLostMs', Math.round((view.now - lost.at) / 1000), lost);
  }

  private onPeriod(): void {
    const { lost, view } = this;
    const period = this.periods.at(-1);
    this.hasHadLeader ||= period?.hasLeader === true;
    this.lost = this.hasHadLeader && period?.majority === 'broken' ? eventTimeOf(view) : null;
    if (lost !== null && lost.at < view.now)
      measureTime(this.report, 'majorityLostMs', lost, eventTimeOf(view));
  }

  /** Returns the total time without a majority since a true time. */
  private lostSince(from: Micros): Micros {
    return clipped(this.periods, { from, until: this.view.now })
      .filter(({ majority }) => majority === 'broken')
      .reduce((sum, outage) => sum + lengthOf(outage), 0);
  }
}
