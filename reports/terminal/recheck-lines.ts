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

function resultOf(report: RecheckReport): string {
  const { property, runs, failedIn, otherProperty, origin } = report;
  if (failedIn === undefined)
    return nearbyResult(report) + (origin === undefined ? '' : originResult(origin));
  const run = {
    nearby: `nearby run ${runs}`,
    original: 'the run that it was shrunk from',
    addedFault: 'a nearby run with one more fault',
    variants: 'a variant of the run that it was shrunk from',
    newPlans: 'a run with a new plan',
  }[failedIn];
  return otherProperty === undefined
    ? `The run passes, but the bug is still there: ${run} violates ${property}.`
    : `The run passes, but ${run} violates ${otherProperty}.`;
}

function originResult({ variants, addedFault, newPlans = 0 }: NonNullable<RecheckReport['origin']>): string {
  const others = [
    ...(variants === 0 ? [] : [`${formatCount(variants, 'variant')} of it`]),
    ...(addedFault === 0 ? [] : [`${formatCount(addedFault, 'nearby run')} with one more fault`]),
    ...(newPlans === 0 ? [] : [formatCount(newPlans, 'new plan')]),
  ];
  const more = others.length === 0 ? '' : ` The failure does not return in ${others.join(', or in ')}.`;
  return ` The run that it was shrunk from passes too.${more}`;
}

function nearbyResult({ property, runs, decided, before }: RecheckReport): string {
  if (runs === 0) return 'The run passes, but no nearby run was made.';
  if (decided === 0)
    return `The run passes, but ${formatCount(runs, 'nearby run')} did not decide ${property}.`;
  const others = decided === runs ? '' : ` Another ${runs - decided} did not decide it.`;
  const rate =
    before === undefined
      ? 'It is not known how often they failed before.'
      : `Before, ${before.failures} of ${before.runs} failed.`;
  return `The run passes, and ${property} also holds in ${formatCount(decided, 'nearby run')}, which have other seeds and timings.${others} ${rate}`;
}
