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

/**
 * Explains why a shrunk scenario was rerun with other timings, and gives the result. Ends with an empty line.
 */
export function recheckLines({ property, runs, reproduced }: RecheckReport): string[] {
  const result = reproduced
    ? `Its own run passes, but the bug is still there: run ${runs} with another seed and timing violates ${property}. --keep stores a newly shrunk scenario.`
    : `It passes, and ${property} also holds in ${formatCount(runs, 'run')} with other seeds and timings.`;
  return [...wrapped(`${REASON} ${result}`, WIDTH), ''];
}
