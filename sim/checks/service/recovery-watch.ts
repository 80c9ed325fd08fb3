import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultPeriod } from './fault-periods.ts';
import type { ObjectiveReport, ObjectiveWatch } from './objective-report.ts';
import { formatSecond } from './outage-fault.ts';
import { recoveriesOf, waitsDuring } from './recoveries.ts';

/**
 * Checks the `recovery` objective: whenever a request is served after a long time without service, and at the end of the
 * run. `faults` is the list of the run's faults, which grows as the run continues.
 */
export function recoveryWatch(
  report: ObjectiveReport,
  maxRecovery: Micros,
  faults: readonly FaultPeriod[],
): ObjectiveWatch {
  let servedAt: Micros = 0;
  const check = (): void => {
    const { all } = report.waits;
    const recoveries = recoveriesOf(all, report.now, faults);
    if (recoveries.length > 0) report.exercise();
    const slow = recoveries.find(({ length }) => length > maxRecovery);
    if (slow === undefined) return;
    const { from, length, isComplete } = slow;
    const waits = waitsDuring(all, from, report.now).filter((wait) => wait.from <= from + length);
    report.reportMiss(waits.length > 0 ? waits : waitsDuring(all, from, report.now), from, {
      message: 'The recovery from a fault took too long.',
      expected: `a request is served within ${maxRecovery} µs after a fault has ended`,
      seen: `${isComplete ? '' : 'at least '}${length} µs after the end of a fault at ${formatSecond(from)}`,
    });
  };
  return {
    onWaitEnd({ isServed }) {
      if (!isServed) return;
      if (report.now - servedAt > maxRecovery) check();
      servedAt = report.now;
    },
    onEnd() {
      check();
      const open = recoveriesOf(report.waits.all, report.now, faults).at(-1);
      if (open !== undefined && servedAt < open.from && open.length >= report.minOpenWait)
        report.reportOpen(
          `no request had been served for ${open.length} µs after the end of a fault at ${formatSecond(open.from)}`,
        );
    },
  };
}
