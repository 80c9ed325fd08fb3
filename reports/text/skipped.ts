import type { FaultPlan, SkippedItem } from '../../sim/index.ts';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { faultInWords } from '../../sim/format/text/fault.ts';

/** Skipped items that are listed. */
const MOST_SHOWN = 4;

/** What of a plan could not happen in its run, in words; null if everything could. */
export function skippedInWords({ skipped }: FaultPlan): string | null {
  if (skipped === undefined || skipped.length === 0) return null;
  const shown = skipped.slice(0, MOST_SHOWN).map(itemInWords);
  const more = skipped.length - shown.length;
  return [...shown, ...(more === 0 ? [] : [`and ${more} more`])].join('; ');
}

function itemInWords({ what, why }: SkippedItem): string {
  const name = 'fault' in what ? faultInWords(what.fault) : `a request of ${what.node}`;
  const reason = why === 'absent' ? 'this run has no such node' : 'the run is over by then';
  return `${name} at ${durationOfMicros(what.at)} (${reason})`;
}
