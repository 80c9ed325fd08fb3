import type { FailureList } from '../../reports/index.ts';
import type { Violation } from '../../sim/index.ts';

/** The number of failures of each property whose files are written. For further ones, the seed is enough. */
const FILES_PER_PROPERTY = 5;

/** The number of failure kinds of each property whose first failure also gets files. */
const KINDS_PER_PROPERTY = 20;

/** Whether the trace and the report of a campaign's next failure are written. */
export function deservesFiles(violation: Violation, earlier: FailureList): boolean {
  if (earlier.of(violation.property) < FILES_PER_PROPERTY) return true;
  return earlier.isNew(violation) && earlier.kindsOf(violation.property) < KINDS_PER_PROPERTY;
}
