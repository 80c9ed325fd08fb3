import type { FaultPlan, SkippedItem } from '../../sim/index.ts';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { formatFault } from '../../sim/format/text/fault.ts';

/** The maximum number of skipped items that are listed. */
const MAX_SHOWN = 4;

/**
 * Describes the faults and requests of a plan that were skipped in its run, or returns null if there were
 * none.
 */
export function formatSkipped({ skipped }: FaultPlan): string | null {
  if (skipped === undefined || skipped.length === 0) return null;
  const shown = skipped.slice(0, MAX_SHOWN).map(formatItem);
  const more = skipped.length - shown.length;
  return [...shown, ...(more === 0 ? [] : [`and ${more} more`])].join('; ');
}

function formatItem({ what, why }: SkippedItem): string {
  const name = 'fault' in what ? formatFault(what.fault) : `a request to ${what.node}`;
  const reason = why === 'absent' ? 'this run has no such node' : 'the run has ended by then';
  return `${name} at ${durationOfMicros(what.at)} (${reason})`;
}
