import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { isPending } from './client-waits.ts';
import type { ObjectiveReport, ObjectiveWatch } from './objective-report.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';

/**
 * A request that is still pending at the end of the run counts as failed after this long. Younger ones are
 * not counted, because their outcome is unknown.
 */
const PENDING_TIMEOUT: Micros = 10 * SECOND;

/**
 * Checks the `served` objective. It reports a violation as soon as the required share of requests can no
 * longer be served.
 */
export class ServedShareWatch implements ObjectiveWatch {
  private readonly report: ObjectiveReport;
  private readonly minShare: number;
  private readonly planned: number;
  private readonly refused: ClientWait[] = [];
  private slowest: Micros = 0;

  /** `planned` is the maximum number of requests in the run, or Infinity if that is unknown. */
  constructor(report: ObjectiveReport, minShare: number, planned: number) {
    this.report = report;
    this.minShare = minShare;
    this.planned = planned;
  }

  onWaitEnd(wait: ClientWait): void {
    this.report.exercise();
    const length = this.report.lengthOf(wait);
    if (wait.isServed) this.slowest = Math.max(this.slowest, length);
    else if (this.report.isCounted(wait)) {
      this.refused.push(wait);
      // An immediate rejection by a full client queue is only a symptom. Wait for the earlier requests to
      // fail, because they show the cause.
      if (length > 0) this.check(this.refused, this.planned, 'at most ');
    }
  }

  onEnd(): void {
    const { report, slowest } = this;
    const isKnown = (wait: ClientWait): boolean =>
      !isPending(wait) || (report.lengthOf(wait) >= PENDING_TIMEOUT && report.lengthOf(wait) > slowest);
    const counted = report.countedWaits(({ isServed }) => !isServed);
    const known = counted.filter(isKnown);
    const unserved = known.filter(({ isServed }) => !isServed);
    this.check(unserved, known.length);
    const { minOpenWait } = report;
    const open = counted.filter((wait) => !isKnown(wait) && report.lengthOf(wait) >= minOpenWait);
    if (open.length > 0 && (known.length - unserved.length) / (known.length + open.length) < this.minShare)
      report.reportOpen(`${report.describeRequests(open)}, had no response`);
  }

  private check(unserved: readonly ClientWait[], all: number, atMost = ''): void {
    const { report, minShare } = this;
    const share = (all - unserved.length) / all;
    if (all === Infinity || unserved.length === 0 || share >= minShare) return;
    const worst = unserved.reduce((longest, wait) =>
      report.lengthOf(wait) > report.lengthOf(longest) ? wait : longest,
    );
    report.reportMiss(unserved, worst.from, {
      message: 'Too few requests were served.',
      expected: `at least ${Number((minShare * 100).toPrecision(12))} % of the requests served`,
      seen: `${atMost}${Math.floor(share * 1000) / 10} %, ${all - unserved.length} of ${all}; missed: ${report.describeRequests(unserved)}`,
      // An immediate rejection, as by a full queue, is a different failure from a missing response.
      cause: report.lengthOf(worst) === 0 ? 'rejected immediately' : 'after a wait',
    });
  }
}
