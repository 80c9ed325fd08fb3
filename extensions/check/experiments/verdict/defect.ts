import type { Call } from '../lab/actor.ts';
import type { FindingKind } from './finding.ts';

/** How a finding comes about. An `ignored` call has failed, although its request has reported success. */
export type Mechanism = FindingKind | 'ignored-error' | 'ignored-commit';

/** What one experiment shows about the cause of a finding. */
export interface Defect {
  readonly mechanism: Mechanism;
  /** The tables that differ, sorted. There are none if the mechanism does not depend on them. */
  readonly tables: readonly string[];
  /**
   * The two calls between which the defect lies, such as a stale read and the write that relies on it, or a write that
   * stays and the one that fails. There are none if the defect belongs to the whole route.
   */
  readonly calls: readonly Pick<Call, 'shape' | 'stack' | 'createdAt'>[];
  /** The route that makes these calls, if the id of the finding may name another. */
  readonly route?: string;
  /** If these calls omit a lock: the same race as it appears in the request that holds the lock. */
  readonly inLockHolder?: Defect;
}

/** Describes a defect. It has no calls unless both are known. */
export function defectOf(
  mechanism: Mechanism,
  tables: readonly string[] = [],
  first?: Call,
  second?: Call,
): Defect {
  const calls = first === undefined || second === undefined ? [] : [first, second];
  return {
    mechanism,
    tables: [...new Set(tables)].sort(),
    calls: calls.map(({ shape, stack, createdAt }) => ({
      shape,
      stack,
      ...(createdAt !== undefined && { createdAt }),
    })),
  };
}

/** Describes a defect of the code that begins and ends the transaction of a call, whatever its tables are. */
export function inTransaction(mechanism: Mechanism, calls: readonly Call[], at: number): Defect {
  const isOwn = (call: Call): boolean => call.connection === calls[at]?.connection;
  const start = calls.findLastIndex((call, index) => index < at && isOwn(call) && !call.isInTransaction);
  const own = calls.slice(start + 1).filter(isOwn);
  return own[0]?.isInTransaction === true
    ? defectOf(
        mechanism,
        [],
        own[0],
        own.find(({ isInTransaction }) => !isInTransaction),
      )
    : defectOf(mechanism);
}
