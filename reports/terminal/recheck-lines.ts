import { counted } from '../../sim/format/text/number-format.ts';
import type { RecheckReport } from '../run/recheck-report.ts';
import { wrapped } from './columns.ts';

/** Columns of a line. */
const WIDTH = 80;

const REASON = 'This scenario was shrunk with another version of the simulator.';

/** What a campaign of such a scenario says first. */
export const STALE_CAMPAIGN_NOTE: readonly string[] = wrapped(
  `${REASON} A campaign varies only its seed. A single run of it that passes also tries other timings.`,
  WIDTH,
);

/** Why a shrunk scenario was run again, the result, and what to do about its file. Ends with an empty line. */
export function recheckLines({ property, simulator, runs, reproduced }: RecheckReport): string[] {
  if (reproduced)
    return [
      ...wrapped(
        `${REASON} Its own run passes, but the failure is still there: run ${runs} with another seed and timing violates ${property}. Replace the file with a newly shrunk one.`,
        WIDTH,
      ),
      '',
    ];
  return [
    ...wrapped(
      `${REASON} It passes, and ${property} also holds in ${counted(runs, 'run')} with other seeds and timings. If the bug is fixed, set this in the file to skip these runs:`,
      WIDTH,
    ),
    `  shrunkWith: { simulator: '${simulator}', property: ${property} }`,
    '',
  ];
}
