import { moment } from '../../primitives/clock/duration.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { OutageFault } from '../../runs/results/outage.ts';
import { isPending, outagesIn } from './client-waits.ts';
import type { FaultPeriod } from './fault-periods.ts';
import type { ObjectiveReport, ObjectiveWatch } from './objective-report.ts';
import { faultBefore } from './outage-fault.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';

/**
 * Checks the `outage` objective. It reports a violation as soon as no client has been served for the maximum
 * time.
 */
export class OutageWatch implements ObjectiveWatch {
  private readonly report: ObjectiveReport;
  private readonly maxOutage: Micros;
  private readonly faults: readonly FaultPeriod[];
  /** The last served request and those sent since, which determine whether there is an outage now. */
  private recent: ClientWait[] = [];
  /** A lower bound on the start of the current outage. */
  private earliest: Micros = 0;
  /** The time of the next check, or Infinity if no client is waiting. */
  private dueAt = Infinity;

  /** `faults` is the list of the run's faults, which grows as the run continues. */
  constructor(report: ObjectiveReport, maxOutage: Micros, faults: readonly FaultPeriod[]) {
    this.faults = faults;
    this.report = report;
    this.maxOutage = maxOutage;
  }

  onWaitStart(wait: ClientWait): void {
    this.report.exercise();
    if (this.recent.length === 0) this.earliest = wait.from;
    this.recent.push(wait);
    this.scheduleCheck(wait.from + this.maxOutage);
  }

  onWaitEnd(wait: ClientWait): void {
    const { now } = this.report;
    if (wait.isServed) {
      // A request that is still pending although later ones were served is lost. That is not an outage.
      this.recent = [wait, ...this.recent.filter((each) => isPending(each) && each.from >= wait.from)];
      this.earliest = now;
    } else if (now - this.earliest >= this.maxOutage) {
      // A refusal shows that the gap before the request was also part of the outage.
      this.check();
    }
  }

  onWake(): void {
    if (this.report.now < this.dueAt) return;
    this.dueAt = Infinity;
    this.check();
  }

  onEnd(): void {
    const length = this.report.now - this.outageFrom(true);
    if (length >= this.report.minOpenWait)
      this.report.reportOpen(`no client had been served for ${length} µs`);
  }

  /** The start of the current outage, or the current time if there is none. */
  private outageFrom(isLastCheck = false): Micros {
    const { report } = this;
    const { now } = report;
    this.recent = this.recent.filter((wait) => report.waits.has(wait));
    // A pending request may still be served, in which case the gap before it was no outage.
    const waits = this.recent.map((wait) => (isPending(wait) ? { ...wait, isServed: true } : wait));
    const outage = outagesIn(waits, now + 1).at(-1);
    if (outage === undefined) return now;
    // If the last request has failed, nothing shows that the outage has ended.
    const isUnended = isLastCheck && this.recent.at(-1)?.isServed === false;
    return outage.until >= now || isUnended ? outage.from : now;
  }

  private scheduleCheck(at: Micros): void {
    if (at >= this.dueAt) return;
    this.dueAt = at;
    this.report.wakeAt(at);
  }

  private check(): void {
    const { report, maxOutage } = this;
    const { now } = report;
    const from = this.outageFrom();
    if (now - from >= maxOutage) {
      const unserved = this.recent.filter(({ isServed, until }) => !isServed && until > from);
      report.reportMiss(unserved, from, {
        message: 'An outage lasted too long.',
        since: from,
        expected: `some client is served within ${maxOutage} µs`,
        seen: `no client for ${now - from} µs, from ${moment(from)}: ${report.formatClients(unserved)} waited${formatFault(faultBefore({ from, until: now }, this.faults))}`,
      });
    } else if (this.recent.some(isPending)) this.scheduleCheck(from + maxOutage);
  }
}

function formatFault(fault: OutageFault | undefined): string {
  if (fault === undefined) return '';
  return fault.outlastedBy === 0
    ? ', during a fault'
    : `, for ${fault.outlastedBy} µs while no fault was active`;
}
