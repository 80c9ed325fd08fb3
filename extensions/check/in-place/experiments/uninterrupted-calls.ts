import type { ProbeEnd } from '../../experiments/probes/probe.ts';
import type { UncheckedRoute } from '../../check-report.ts';

const IN_SIMULATION = 'check it in the simulation (without --in-place)';
const NO_WRITE = `none of its writes was interrupted, because it uses a connection outside a pool: use a pool, or ${IN_SIMULATION}`;
const OUTSIDE_POOL = `its calls on a connection outside a pool were not interrupted: use a pool, or ${IN_SIMULATION}`;
const TO_REDIS = `its calls to Redis were not interrupted: ${IN_SIMULATION}`;

/**
 * Keeps account of the calls at which a check in place injects no fault, because the tests would not recover from it:
 * those to Redis, and those on a connection outside a pool.
 */
export class UninterruptedCalls {
  private readonly reasons = new Map<string, Set<string>>();

  /** The routes with such calls, apart from the calls that a gap already reports. */
  get routes(): readonly UncheckedRoute[] {
    return [...this.reasons]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([route, reasons]) => [...reasons].map((reason) => ({ route, reason })));
  }

  /** Notes the calls of a probe. Returns its end, with a gap if it could interrupt no write to SQL or MongoDB. */
  record(route: string, end: ProbeEnd): ProbeEnd {
    const { calls = [] } = end;
    const writes = calls.filter(({ server, isWrite }) => isWrite && server !== 'redis');
    const isGap = writes.length > 0 && writes.every(({ isUnbreakable }) => isUnbreakable);
    for (const { server, isUnbreakable } of calls)
      if (isUnbreakable && server === 'redis') this.add(route, TO_REDIS);
      else if (isUnbreakable && !isGap) this.add(route, OUTSIDE_POOL);
    return isGap ? { gap: NO_WRITE, ...end } : end;
  }

  private add(route: string, reason: string): void {
    this.reasons.getOrInsert(route, new Set<string>()).add(reason);
  }
}
