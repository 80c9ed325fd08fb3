import { formatCount } from '../../sim/format/text/number-format.ts';
import type { RecheckReport } from '../run/recheck-report.ts';
import { wrapped } from './columns.ts';

/** The maximum width of a line. */
const WIDTH = 80;

const REASON = 'The code has changed since this scenario was shrunk.';

/** The note that a campaign prints first if its scenario was shrunk with different code. */
export const STALE_CAMPAIGN_NOTE: readonly string[] = wrapped(
  `${REASON} A campaign varies only its seed. A single run of it that passes also tries other timings.`,
  WIDTH,
);

/** Says that a failure was found with another version of Go. */
export function otherGoNote({ recorded, current }: NonNullable<RecheckReport['go']>): string {
  return `This failure was found with ${recorded}, and this is ${current}, with which runs differ.`;
}

/** Gives the result of rerunning a stored failure with other timings. */
export function recheckResult({ property, runs, reproduced }: RecheckReport): string {
  return reproduced
    ? `Its own run passes, but the bug is still there: run ${runs} with another seed and timing violates ${property}.`
    : `It passes, and ${property} also holds in ${formatCount(runs, 'run')} with other seeds and timings.`;
}

/**
 * Explains why a shrunk scenario was rerun with other timings, and gives the result. Ends with an empty line.
 */
export function recheckLines(report: RecheckReport): string[] {
  const reason = report.go === undefined ? REASON : otherGoNote(report.go);
  const advice = report.reproduced ? ' --keep stores a newly shrunk scenario.' : '';
  return [...wrapped(`${reason} ${recheckResult(report)}${advice}`, WIDTH), ''];
}
