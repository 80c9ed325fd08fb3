import type { Micros } from '../clock/micros.ts';
import { isOpen } from './client-waits.ts';
import type { ObjectiveReport, ObjectiveWatch } from './objective-report.ts';
import type { ClientWait } from '../results/client-wait.ts';

/** Whether so many requests in a hundred are answered in time: reported as soon as too few can be. */
export class LateWatch implements ObjectiveWatch {
  private readonly report: ObjectiveReport;
  private readonly percent: number;
  private readonly longest: Micros;
  private readonly planned: number;
  /** All that have begun, in this order, and how many of them are known to be in time or late. */
  private readonly begun: ClientWait[] = [];
  private known = 0;
  private readonly late: ClientWait[] = [];

  /** `planned`: how many requests there can be; Infinity: nobody knows. */
  constructor(report: ObjectiveReport, percent: number, longest: Micros, planned: number) {
    this.report = report;
    this.percent = percent;
    this.longest = longest;
    this.planned = planned;
  }

  began(wait: ClientWait): void {
    this.begun.push(wait);
    if (this.known === this.begun.length - 1) this.report.wakeAt(this.lateAt(wait));
  }

  ended(): void {
    this.report.exercise();
  }

  onWake(): void {
    const { begun, late, report } = this;
    const before = late.length;
    let next = begun[this.known];
    while (next !== undefined && this.lateAt(next) <= report.now) {
      if (this.isLate(next) && report.counts(next) && report.waits.has(next)) late.push(next);
      this.known += 1;
      next = begun[this.known];
      if (next !== undefined) report.wakeAt(this.lateAt(next));
    }
    if (late.length > before) this.judge(late, this.planned, 'at most ');
  }

  onEnd(): void {
    // Who has not waited for so long, and still does, may be answered in time.
    const known = this.report
      .counted((wait) => this.isLate(wait))
      .filter((wait) => !isOpen(wait) || this.isLate(wait));
    this.judge(
      known.filter((wait) => this.isLate(wait)),
      known.length,
    );
  }

  private judge(late: readonly ClientWait[], all: number, atMost = ''): void {
    const { report, percent, longest } = this;
    if (all === Infinity || all - late.length >= Math.ceil((all * percent) / 100)) return;
    report.miss(late, late[0]?.from ?? 0, {
      message: 'Request latency was too high.',
      expected: `${percent} % of the requests completed within ${longest} µs`,
      seen: `${atMost}${all - late.length} of ${all}; missed: ${report.askedBy(late)}`,
    });
  }

  private isLate(wait: ClientWait): boolean {
    return this.report.lengthOf(wait) > this.longest;
  }

  private lateAt({ from }: ClientWait): Micros {
    return from + this.longest + 1;
  }
}
