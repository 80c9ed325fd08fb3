import { formatCount } from '../../sim/format/text/number-format.ts';
import { isStale } from '../run/recheck-report.ts';
import type { RecheckReport } from '../run/recheck-report.ts';
import { wrapped } from './columns.ts';

/** The maximum width of a line. */
const WIDTH = 80;

const REASON = 'The code has changed since this scenario was shrunk.';

/** The note that a campaign prints first if its scenario was shrunk with different code. */
export const STALE_CAMPAIGN_NOTE: readonly string[] = wrapped(
  `${REASON} A campaign varies only its seed. A single run of it that passes also tries nearby runs.`,
  WIDTH,
);

/** Says that a failure was found with another version of Go. */
export function otherGoNote({ recorded, current }: NonNullable<RecheckReport['go']>): string {
  return `This failure was found with ${recorded}, and this is ${current}, with which runs differ.`;
}

/** Gives the result of the search in nearby runs. */
export function recheckResult(report: RecheckReport): string[] {
  return wrapped(resultOf(report), WIDTH);
}

/** Explains why nearby runs of a shrunk scenario were made, and gives the result. Ends with an empty line. */
export function recheckLines(report: RecheckReport): string[] {
  const { go, reproduced } = report;
  const change = isStale(report) ? REASON : 'This scenario was shrunk from a failure.';
  const advice = reproduced ? ' --keep stores a newly shrunk scenario.' : '';
  return [
    ...wrapped(`${go === undefined ? change : otherGoNote(go)} ${resultOf(report)}${advice}`, WIDTH),
    '',
  ];
}

function resultOf({ property, runs, decided, reproduced, otherProperty, before }: RecheckReport): string {
  if (reproduced)
    return `The run passes, but the bug is still there: nearby run ${runs} violates ${property}.`;
  if (otherProperty !== undefined) return `The run passes, but nearby run ${runs} violates ${otherProperty}.`;
  if (decided === 0)
    return `The run passes, but ${formatCount(runs, 'nearby run')} did not decide ${property}.`;
  const others = decided === runs ? '' : ` Another ${runs - decided} did not decide it.`;
  const rate =
    before === undefined
      ? 'It is not known how often they failed before.'
      : `Before, ${before.failures} of ${before.runs} failed.`;
  return `The run passes, and ${property} also holds in ${formatCount(decided, 'nearby run')}, which have other seeds and timings.${others} ${rate}`;
}
