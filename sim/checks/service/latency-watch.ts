import type { Micros } from '../../primitives/clock/micros.ts';
import { isPending } from './client-waits.ts';
import type { ObjectiveReport, ObjectiveWatch } from './objective-report.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';

/**
 * Checks a latency objective: that a given percentage of requests completes in time. It reports a violation
 * as soon as the objective can no longer be met.
 */
export class LatencyWatch implements ObjectiveWatch {
  private readonly report: ObjectiveReport;
  private readonly percent: number;
  private readonly maxLatency: Micros;
  private readonly planned: number;
  /**
   * All waits in the order in which they began. The first `known` of them are classified as on time or late.
   */
  private readonly begun: ClientWait[] = [];
  private known = 0;
  private readonly late: ClientWait[] = [];

  /** `planned` is the maximum number of requests in the run, or Infinity if that is unknown. */
  constructor(report: ObjectiveReport, percent: number, maxLatency: Micros, planned: number) {
    this.report = report;
    this.percent = percent;
    this.maxLatency = maxLatency;
    this.planned = planned;
  }

  onWaitStart(wait: ClientWait): void {
    this.begun.push(wait);
    if (this.known === this.begun.length - 1) this.report.wakeAt(this.lateAt(wait));
  }

  onWaitEnd(): void {
    this.report.exercise();
  }

  onWake(): void {
    const { begun, late, report } = this;
    const before = late.length;
    let next = begun[this.known];
    while (next !== undefined && this.lateAt(next) <= report.now) {
      if (this.isLate(next) && report.isCounted(next) && report.waits.has(next)) late.push(next);
      this.known += 1;
      next = begun[this.known];
      if (next !== undefined) report.wakeAt(this.lateAt(next));
    }
    if (late.length > before) this.check(late, this.planned, 'at most ');
  }

  onEnd(): void {
    const { report } = this;
    const counted = report.countedWaits((wait) => this.isLate(wait));
    const late = counted.filter((wait) => this.isLate(wait));
    // Pending requests that have not reached the limit could still complete in time.
    const pending = counted.filter((wait) => isPending(wait) && !this.isLate(wait));
    const known = counted.length - pending.length;
    this.check(late, known);
    const { minOpenWait } = report;
    const open = pending.filter((wait) => report.lengthOf(wait) >= minOpenWait);
    if (open.length > 0 && !this.isMet(late.length + open.length, known + open.length))
      report.reportOpen(`${report.describeRequests(open)}, had no response`);
  }

  private isMet(late: number, all: number): boolean {
    return all === Infinity || all - late >= Math.ceil((all * this.percent) / 100);
  }

  private check(late: readonly ClientWait[], all: number, atMost = ''): void {
    const { report, percent, maxLatency } = this;
    if (this.isMet(late.length, all)) return;
    report.reportMiss(late, late[0]?.from ?? 0, {
      message: 'Request latency was too high.',
      expected: `${percent} % of the requests completed within ${maxLatency} µs`,
      seen: `${atMost}${all - late.length} of ${all}; missed: ${report.describeRequests(late)}`,
    });
  }

  private isLate(wait: ClientWait): boolean {
    return this.report.lengthOf(wait) > this.maxLatency;
  }

  private lateAt({ from }: ClientWait): Micros {
    return from + this.maxLatency + 1;
  }
}
