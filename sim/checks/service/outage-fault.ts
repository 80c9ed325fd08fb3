import { moment } from '../../primitives/clock/duration.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { SLOW_RECOVERY } from '../../runs/results/finding.ts';
import type { Finding } from '../property/claim.ts';
import type { Outage, OutageFault } from '../../runs/results/outage.ts';
import type { Span } from './client-waits.ts';
import type { FaultPeriod } from './fault-periods.ts';

/**
 * A request that is sent up to this long before a fault can be delayed by it, so an outage can begin before
 * its fault.
 */
const LEAD = SECOND;

/** An outage that outlasts its fault by this much gets a warning: the system recovers slowly, or not at all. */
const MIN_SLOW_RECOVERY = 10 * SECOND;

/**
 * Returns the fault that precedes an outage, or undefined if none began before the outage ended. If the
 * outage had periods without an active fault, it is the fault that ended before the longest such period.
 * Otherwise it is the one that began closest to the outage. A period counts only if one of the `waits` falls into it,
 * because nothing else shows that the outage went on.
 */
export function faultBefore(
  outage: Span,
  periods: readonly FaultPeriod[],
  waits: readonly Span[] = [outage],
): OutageFault | undefined {
  const begun = periods.filter(({ from }) => from < outage.until);
  let outlasted: OutageFault | undefined;
  let lastToEnd: FaultPeriod | undefined;
  for (const next of [...begun, undefined]) {
    if (lastToEnd !== undefined) {
      const [from, until] = [Math.max(lastToEnd.until, outage.from), next?.from ?? outage.until];
      const outlastedBy = until - from;
      const isUnseen = (): boolean =>
        outlastedBy > 2 * LEAD && !waits.some((wait) => wait.until > from + LEAD && wait.from < until - LEAD);
      const isLead = next !== undefined && lastToEnd.until <= outage.from && outlastedBy < LEAD;
      if (!isLead && outlastedBy > (outlasted?.outlastedBy ?? 0) && !isUnseen())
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

/** Formats a time of the run in whole seconds: `0:05`. */
export function formatSecond(at: Micros): string {
  return moment(at).replace(/\..*/, '');
}

/**
 * Returns a warning if any outage continued long after all faults had ended. The warning describes the worst one. It names
 * no fault, because the latest need not be the cause.
 */
export function slowRecoveries(outages: readonly Outage[]): readonly Finding[] {
  // Noticing a silent connection takes a heartbeat's timeout by design. That fault has its own warning.
  const slow = outages.flatMap(({ from, fault }) =>
    fault !== undefined && fault.outlastedBy >= MIN_SLOW_RECOVERY && !fault.name.startsWith('blackhole ')
      ? [{ from, outlastedBy: fault.outlastedBy }]
      : [],
  );
  const [worst] = slow.sort((a, b) => b.outlastedBy - a.outlastedBy);
  if (worst === undefined) return [];
  const seconds = Math.floor(worst.outlastedBy / SECOND);
  const text = `an outage that began at ${formatSecond(worst.from)} went on for ${seconds} s while no fault was active`;
  return [{ kind: SLOW_RECOVERY, text, times: slow.length }];
}
