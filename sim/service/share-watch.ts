import { SECOND } from '../clock/micros.ts';
import type { Micros } from '../clock/micros.ts';
import { isOpen } from './client-waits.ts';
import type { ObjectiveReport, ObjectiveWatch } from './objective-report.ts';
import type { ClientWait } from '../results/client-wait.ts';

/** A request that is open at the end was in vain after this long. What would have become of the others, nobody knows. */
const PATIENCE: Micros = 10 * SECOND;

/** Whether so many requests are served: reported as soon as too few can be. */
export class ShareWatch implements ObjectiveWatch {
  private readonly report: ObjectiveReport;
  private readonly least: number;
  private readonly planned: number;
  private readonly refused: ClientWait[] = [];
  private slowest: Micros = 0;

  /** `planned`: how many requests there can be; Infinity: nobody knows. */
  constructor(report: ObjectiveReport, least: number, planned: number) {
    this.report = report;
    this.least = least;
    this.planned = planned;
  }

  ended(wait: ClientWait): void {
    this.report.exercise();
    const length = this.report.lengthOf(wait);
    if (wait.isServed) this.slowest = Math.max(this.slowest, length);
    else if (this.report.counts(wait)) {
      this.refused.push(wait);
      // A client that refuses to queue one more is not what is wrong: those before it are, and are still to come to nothing.
      if (length > 0) this.judge(this.refused, this.planned, 'at most ');
    }
  }

  onEnd(): void {
    const { report, slowest } = this;
    const isKnown = (wait: ClientWait): boolean =>
      !isOpen(wait) || (report.lengthOf(wait) >= PATIENCE && report.lengthOf(wait) > slowest);
    const known = report.counted(({ isServed }) => !isServed).filter(isKnown);
    this.judge(
      known.filter(({ isServed }) => !isServed),
      known.length,
    );
  }

  private judge(unserved: readonly ClientWait[], all: number, atMost = ''): void {
    const { report, least } = this;
    const share = (all - unserved.length) / all;
    if (all === Infinity || unserved.length === 0 || share >= least) return;
    const worst = unserved.reduce((most, wait) =>
      report.lengthOf(wait) > report.lengthOf(most) ? wait : most,
    );
    report.miss(unserved, worst.from, {
      message: 'Too few requests were served.',
      expected: `at least ${Number((least * 100).toPrecision(12))} % of the requests served`,
      seen: `${atMost}${Math.floor(share * 1000) / 10} %, ${all - unserved.length} of ${all}; missed: ${report.askedBy(unserved)}`,
      // What comes to nothing at once, as with a full queue, is another failure than an answer that does not come.
      cause: report.lengthOf(worst) === 0 ? 'rejected immediately' : 'after a wait',
    });
  }
}
