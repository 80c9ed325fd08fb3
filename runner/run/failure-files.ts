import type { CampaignTally } from '../../reports/index.ts';
import type { Violation } from '../../sim/index.ts';

/** For each property, this many failures are written to files; for the others the seed is enough. */
const FILES_PER_PROPERTY = 5;

/** In addition, the first failure of each kind, for this many kinds per property. */
const KINDS_PER_PROPERTY = 20;

/** Whether the trace and the report of a campaign's next failure are written. */
export function deservesFiles(
  violation: Violation,
  tally: Pick<CampaignTally, 'failuresOf' | 'newKindOf'>,
): boolean {
  if (tally.failuresOf(violation.property) < FILES_PER_PROPERTY) return true;
  return (tally.newKindOf(violation) ?? Infinity) < KINDS_PER_PROPERTY;
}
