import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';
import type { Outage, Recovery } from '../../runs/results/outage.ts';
import { joined, lengthOf } from './client-waits.ts';
import type { FaultPeriod } from './fault-periods.ts';

/** The time after the start of a fault in which responses can arrive that it did not affect. */
const IN_FLIGHT = SECOND;

/**
 * Measures the recovery from each fault. A fault is skipped if another one is active when it ends, or if no client wants
 * service before the next one. `end` is the time up to which the run is known.
 */
export function recoveriesOf(
  waits: readonly ClientWait[],
  end: Micros,
  faults: readonly FaultPeriod[],
): readonly Recovery[] {
  const recoveries: Recovery[] = [];
  let lastToEnd: FaultPeriod | undefined;
  for (const next of [...faults, undefined]) {
    const limit = Math.min(next?.from ?? end, end);
    if (lastToEnd !== undefined && lastToEnd.until < limit) {
      const recovery = recoveryFrom(lastToEnd, limit, waits);
      if (recovery.length > 0) recoveries.push(recovery);
    }
    if (next !== undefined && next.until >= (lastToEnd?.until ?? 0)) lastToEnd = next;
  }
  return recoveries;
}

/**
 * Returns the longest recovery, or the first of equally long ones. A response does not end one if an outage follows that no
 * later response ends, as when only a health check still succeeds.
 */
export function slowestRecovery(
  waits: readonly ClientWait[],
  end: Micros,
  faults: readonly FaultPeriod[],
  lastOutage: Outage | undefined,
): Recovery | undefined {
  const recoveries = [...recoveriesOf(waits, end, faults)];
  const { from = end, fault: { name, at, outlastedBy: length = 0 } = {} } = lastOutage ?? {};
  const fault = faults.findLast((each) => each.name === name && each.from === at);
  if (fault !== undefined && length > 0 && !waits.some(({ isServed, until }) => isServed && until > from))
    recoveries.push({ fault: fault.name, at: fault.from, from: fault.until, length, isComplete: false });
  return recoveries.sort((a, b) => b.length - a.length)[0];
}

/** Returns the requests that a recovery kept waiting or refused. */
export function waitsDuring(
  waits: readonly ClientWait[],
  from: Micros,
  until: Micros,
): readonly ClientWait[] {
  // A request that is still pending although a later one was served is lost. It does not wait for this recovery.
  let overtakenAt = 0;
  for (const wait of waits)
    if (wait.isServed && wait.until < from) overtakenAt = Math.max(overtakenAt, wait.from);
  return waits.filter(
    (wait) => wait.from < until && wait.until >= from && (wait.from >= overtakenAt || wait.until <= until),
  );
}

function recoveryFrom(fault: FaultPeriod, limit: Micros, waits: readonly ClientWait[]): Recovery {
  const { name, from: at, until: from } = fault;
  // A response to an earlier request may already have been on its way when a short fault struck.
  const earliest = (wait: ClientWait): Micros => (wait.from >= at ? from : Math.max(from, at + IN_FLIGHT));
  let servedAt = Infinity;
  for (const wait of waits)
    if (wait.isServed && wait.until >= earliest(wait)) servedAt = Math.min(servedAt, wait.until);
  const until = Math.min(servedAt, limit);
  const spans = waitsDuring(waits, from, until).map((wait) => ({
    from: Math.max(wait.from, from),
    until: Math.min(wait.until, until),
    isServed: wait.isServed,
  }));
  // The system was also down between two requests that failed.
  const failed = spans.filter(({ isServed }) => !isServed);
  const failing = { from: failed[0]?.from ?? from, until: failed.at(-1)?.from ?? from };
  const length = joined([...spans, failing]).reduce((sum, span) => sum + lengthOf(span), 0);
  return { fault: name, at, from, length, isComplete: servedAt <= limit };
}
