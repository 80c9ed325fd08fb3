import { formatCount } from '../../sim/format/text/number-format.ts';
import { isStale } from '../run/recheck-report.ts';
import type { RecheckReport } from '../run/recheck-report.ts';
import { wrapped } from './columns.ts';
import { printable } from './printable.ts';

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
  return [...wrapped(resultOf(report), WIDTH), ...newSeedsLines(report)];
}

/** Explains why nearby runs of a shrunk scenario were made, and gives the result. Ends with an empty line. */
export function recheckLines(report: RecheckReport): string[] {
  const { go, reproduced } = report;
  const change = isStale(report) ? REASON : 'This scenario was shrunk from a failure.';
  const advice = reproduced ? ' --keep stores a newly shrunk scenario.' : '';
  return [
    ...wrapped(`${go === undefined ? change : otherGoNote(go)} ${resultOf(report)}${advice}`, WIDTH),
    ...newSeedsLines(report),
    '',
  ];
}

function resultOf(report: RecheckReport): string {
  const { property, runs, failedIn, otherProperty } = report;
  if (failedIn === undefined && report.accepted !== undefined)
    return `The run passes, but ${formatCount(report.accepted, 'similar run')} had an accepted failure of ${property}.`;
  if (failedIn === undefined) return passedResult(report);
  const run = {
    nearby: `nearby run ${runs}`,
    original: 'the run that it was shrunk from',
    addedFault: 'a nearby run with one more fault',
    largerClusters: 'a nearby run in a larger cluster',
    otherLengths: 'a nearby run with another length of a fault',
    variants: 'a variant of the run that it was shrunk from',
    newPlans: 'a run with a new plan',
  }[failedIn];
  return otherProperty === undefined
    ? `The run passes, but the bug is still there: ${run} violates ${property}.`
    : `The run passes, but ${run} violates ${otherProperty}.`;
}

/** Says which runs were made, and claims nothing about others. */
function passedResult({ property, runs, decided, before, origin }: RecheckReport): string {
  if (runs === 0) return 'The run passes, but no nearby run was made.';
  const {
    addedFault = 0,
    largerClusters = 0,
    maxNodes = 0,
    otherLengths = 0,
    variants = 0,
    newPlans = 0,
  } = origin ?? {};
  const series = (
    [
      [runs, `${formatCount(runs, 'nearby run')} with other seeds and timings`],
      [addedFault, `${addedFault} with one more fault`],
      [largerClusters, `${largerClusters} with up to ${formatCount(maxNodes, 'node')}`],
      [otherLengths, `${otherLengths} with another length of a fault`],
      [origin === undefined ? 0 : 1, 'the run that it was shrunk from'],
      [variants, `${formatCount(variants, 'variant')} of that run`],
      [newPlans, formatCount(newPlans, 'new plan')],
    ] as const
  ).filter(([made]) => made > 0);
  const total = series.reduce((sum, [made]) => sum + made, 0);
  const tried = series.map(([, text]) => text).join(', ');
  return [
    `The run passes, and the failure was not reproduced in ${series.length === 1 ? '' : `${formatCount(total, 'more run')}: `}${tried}.`,
    ...(decided === runs ? [] : [`Of the nearby runs, ${runs - decided} did not decide ${property}.`]),
    before === undefined
      ? 'It is not known how often nearby runs failed before.'
      : `Before, ${before.failures} of ${before.runs} nearby runs failed.`,
  ].join(' ');
}

/** A command is never wrapped, so that it can be copied. */
function newSeedsLines({ failedIn, runs, newSeeds, accepted }: RecheckReport): string[] {
  if (failedIn !== undefined || runs === 0 || accepted !== undefined) return [];
  const caution = 'That does not prove a fix.';
  if (newSeeds === undefined) return [`${caution} Run new seeds of the campaign that found the bug.`];
  const advice = `With a probability of 95 %, these new seeds would find a bug that fails 1 in ${formatCount(newSeeds.oneIn, 'seed')}:`;
  return [...wrapped(`${caution} ${advice}`, WIDTH), `  ${printable(newSeeds.command)}`];
}
