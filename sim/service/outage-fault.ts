import { moment } from '../clock/duration.ts';
import { SECOND } from '../clock/micros.ts';
import type { Micros } from '../clock/micros.ts';
import type { Finding } from '../results/finding.ts';
import type { Outage, OutageFault } from '../results/outage.ts';
import type { Span } from './client-waits.ts';
import type { FaultPeriod } from './fault-periods.ts';

/** A request that is sent this shortly before a fault can be delayed by it, so that the outage begins before its fault. */
const LEAD = SECOND;

/** An outage that outlasts its fault by this much gets a warning: the system recovers slowly, or not at all. */
const SLOW_RECOVERY = 10 * SECOND;

/**
 * The fault before an outage. If there was a time in the outage when no fault was active, it is the one that ended before the
 * longest such time. Otherwise it is the one that began closest to the outage. Undefined if no fault began before the outage ended.
 */
export function faultBefore(outage: Span, periods: readonly FaultPeriod[]): OutageFault | undefined {
  const begun = periods.filter(({ from }) => from < outage.until);
  let outlasted: OutageFault | undefined;
  let lastToEnd: FaultPeriod | undefined;
  for (const next of [...begun, undefined]) {
    if (lastToEnd !== undefined) {
      const outlastedBy = (next?.from ?? outage.until) - Math.max(lastToEnd.until, outage.from);
      const isLead = next !== undefined && lastToEnd.until <= outage.from && outlastedBy < LEAD;
      if (!isLead && outlastedBy > (outlasted?.outlastedBy ?? 0))
        outlasted = { name: lastToEnd.name, at: lastToEnd.from, outlastedBy };
    }
    if (next !== undefined && next.until >= (lastToEnd?.until ?? 0)) lastToEnd = next;
  }
  if (outlasted !== undefined) return outlasted;
  const distance = ({ from }: FaultPeriod): Micros => Math.abs(from - outage.from);
  const [closest] = begun
    .filter(({ until }) => until > outage.from)
    .sort((a, b) => distance(a) - distance(b));
  return closest && { name: closest.name, at: closest.from, outlastedBy: 0 };
}

/** A fault with its time: `crash stock at 0:05`. */
export function formatOutageFault({ name, at }: OutageFault): string {
  return `${name} at ${moment(at).replace(/\..*/, '')}`;
}

/** The warning about outages that went on long after their faults had ended, if there were any. It describes the worst. */
export function slowRecoveries(outages: readonly Outage[]): readonly Finding[] {
  const faults = outages.flatMap(({ fault }) =>
    fault !== undefined && fault.outlastedBy >= SLOW_RECOVERY ? [fault] : [],
  );
  const [worst] = faults.sort((a, b) => b.outlastedBy - a.outlastedBy);
  if (worst === undefined) return [];
  const seconds = Math.floor(worst.outlastedBy / SECOND);
  const text = `an outage went on for ${seconds} s after the last fault had ended: ${formatOutageFault(worst)}`;
  return [{ kind: 'slow-recovery', subjects: [], text, times: faults.length }];
}
