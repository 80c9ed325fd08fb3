import type { Micros } from '../../../../sim/index.ts';
import { lengthOf, overlapOf } from '../../../../sim/checks/service/client-waits.ts';
import type { Span } from '../../../../sim/checks/service/client-waits.ts';
import { clipped, isInjectedOutage } from '../../../properties/availability/availability.ts';
import type { Period } from '../../../properties/availability/availability.ts';
import type { FailureCause } from './failure-causes.ts';

/** A span in which a client was held up by something that does not depend on whether the cluster has a leader. */
export interface Delay extends Span {
  readonly cause: FailureCause;
}

/** Where the time of a wait went. An `outage` includes the election after it, and `unknown` is the rest. */
export type Breakdown = ReadonlyMap<FailureCause | 'outage' | 'unknown', Micros>;

/**
 * Divides a wait among its causes. The periods of the service come first, and the client's delays explain only the
 * time in which it could reach a leader with a working majority. An outage that ended before the wait counts for
 * nothing. The election after an outage counts for at most `maxElection`. If the leader was lost before the outage, the
 * election is needed anyway, and counts for no longer than the outage itself.
 */
export function breakDown(
  wait: Span,
  periods: readonly Period[],
  delays: readonly Delay[],
  maxElection: Micros,
): Breakdown {
  const times = new Map<FailureCause | 'outage' | 'unknown', Micros>();
  const add = (cause: FailureCause | 'outage' | 'unknown', time: Micros): void => {
    if (time > 0) times.set(cause, (times.get(cause) ?? 0) + time);
  };
  let electedBy = 0;
  for (const [index, whole] of periods.entries()) {
    const [period] = clipped([whole], wait);
    if (period === undefined) continue;
    if (isInjectedOutage(period)) {
      const election =
        periods[index - 1]?.hasLeader === true ? maxElection : Math.min(lengthOf(whole), maxElection);
      electedBy = Math.max(electedBy, period.until + election);
    } else if (period.hasLeader || period.cause === 'cutOff') electedBy = 0;
    const lost = overlapOf(period, { from: 0, until: electedBy });
    let rest = lengthOf(period) - lost;
    add('outage', lost);
    if (period.cause !== undefined) add(period.cause, rest);
    else if (period.majority === 'degraded') add('degraded', rest);
    else if (!period.hasLeader) add('election', rest);
    else {
      for (const delay of delays) {
        add(delay.cause, overlapOf(period, delay));
        rest -= overlapOf(period, delay);
      }
      add('unknown', rest);
    }
  }
  return times;
}

/**
 * Returns whether outages left too little time to serve a request: they took most of its wait, and less than `needed`
 * remained in which the client neither served its earlier requests nor searched for the new leader.
 */
export function leftTooLittleTime(times: Breakdown, needed: Micros): boolean {
  const wait = [...times.values()].reduce((sum, time) => sum + time, 0);
  const lost = times.get('outage') ?? 0;
  const busy = (times.get('backlog') ?? 0) + (times.get('search') ?? 0);
  return 2 * lost > wait && wait - lost - busy < needed;
}

/** Returns the cause that took the most time beside outages, or undefined if more time than that is unexplained. */
export function mainCause(times: Breakdown): FailureCause | undefined {
  const [cause] = [...times].filter(([each]) => each !== 'outage').sort(([, a], [, b]) => b - a)[0] ?? [];
  return cause === 'outage' || cause === 'unknown' ? undefined : cause;
}
