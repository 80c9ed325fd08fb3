import { BUILT_IN, signatureOf } from '../../sim/index.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import type { CampaignFailure } from '../campaign/failure-list.ts';
import { faultsOf } from '../checklist/injected.ts';
import { formatStates, statesSeenIn } from '../campaign/campaign-coverage.ts';
import { clearestFailure } from '../campaign/clearest-failure.ts';
import { NOTHING_TESTED, withoutRepeatedRemarks, mayBeChance } from '../campaign/nothing-tested.ts';
import {
  campaignCommand,
  confirmingCommand,
  decisionRunCommand,
  pageCommand,
  replayRunCommand,
  runCommand,
} from '../rerun.ts';
import type { Rerun } from '../rerun.ts';
import { responseLines } from './response-lines.ts';
import { workLines } from './work-lines.ts';
import { campaignAttentionLines, campaignOutageLines, unservedLines } from './attention-summary.ts';
import { campaignVerdictLine } from './campaign-report.ts';
import { checklistLines } from './checklist-lines.ts';
import { wrapAtCommas, wrapHanging, formatHeading, wrapped } from './columns.ts';
import { exemptionLines } from './exemption-lines.ts';
import { optionalLine } from './failure-summary.ts';
import { firstScreen } from './first-screen.ts';
import type { Paint } from './paint.ts';
import { count, formatCount, duration } from '../../sim/format/text/number-format.ts';
import { keepLines, robustnessLines, shrunkLine } from './shrunk-tables.ts';
import {
  SUMMARY_WIDTH,
  injectedLines,
  listLines,
  missedLines,
  sentenceLines,
  summaryFacts,
  timeLines,
} from './summary-facts.ts';
import { acceptEntry, formatAbsent, formatAccepted, formatAcceptedRuns } from '../text/accepted-texts.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { blockingRows, splitOpenEnds } from './open-ends.ts';
import { formatExpectedService, formatExpectedServiceBriefly } from '../text/expected-service.ts';
import { formatActivity, formatDurations } from '../text/totals.ts';
import { campaignVerdict } from '../verdict/campaign-verdict.ts';
import { outcomeLabel } from '../verdict/verdict-texts.ts';
import type { Verdict } from '../verdict/verdict.ts';

/** The maximum number of failure kinds that are named, and of seeds for each. `--verbose` shows more. */
const MAX_KINDS = 4;
const MAX_SEEDS = 5;

/** The max length of the summary of a passing campaign whose faults the seeds have generated. */
const MAX_ROUTINE_LINES = 20;

/** The details that such a summary gives up, in this order, until it fits. `--verbose` and `--json` have them all. */
const DETAILS = ['time', 'activity', 'states', 'durations', 'service', 'injected', 'next'] as const;

/** Only `--verbose` has the seeds of the exemptions. */
type Detail = (typeof DETAILS)[number] | 'exempt';

/**
 * Formats the summary of a campaign: its verdict, its clearest failure, its statistics, and the suggested next command.
 * `linesAbove` counts the lines that are already on its screen.
 */
export function campaignSummary(
  summary: CampaignSummary,
  rerun: Rerun,
  paint: Paint,
  linesAbove = 0,
): string[] {
  const isLimited = summary.isRoutine && campaignVerdict(summary).outcome === 'passed';
  for (let omitted = 0; ; omitted += 1) {
    const lines = summaryWith(
      summary,
      rerun,
      paint,
      linesAbove,
      (detail) => detail !== 'exempt' && DETAILS.indexOf(detail) >= omitted,
    );
    if (!isLimited || lines.length <= MAX_ROUTINE_LINES || omitted === DETAILS.length) return lines;
  }
}

/** Like {@link campaignSummary}, with all details. */
export function verboseCampaignSummary(
  summary: CampaignSummary,
  rerun: Rerun,
  paint: Paint,
  linesAbove = 0,
): string[] {
  return summaryWith(summary, rerun, paint, linesAbove, () => true);
}

/**
 * Formats the summary of a gate without a violation: one line with its runs, faults and checks, and then everything
 * that {@link campaignSummary} says against the result.
 */
export function gateSummary(summary: CampaignSummary, verdict: Verdict, paint: Paint): string[] {
  const total = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);
  const figures = [
    formatCount(summary.seeds.done, 'run') + formatAcceptedRuns(summary.accepted),
    formatCount(total(faultsOf(summary.injected?.faults ?? {}).map(([, times]) => times)), 'fault'),
    formatCount(total(summary.properties.filter(isOwnCheck).map(({ exercised }) => exercised)), 'check'),
  ];
  return [
    `${paint.bold(outcomeLabel(verdict.outcome, paint))}  ${summary.scenario}: ${figures.join(', ')}`,
    ...summaryFacts(
      [
        ...blockingRows(verdict),
        ['accepted', sentenceLines([...formatAccepted(summary.accepted), ...formatAbsent(summary)])],
        ['coverage', missedGoalLines(summary)],
        ['warnings', campaignAttentionLines(remainingWarnings(summary))],
      ],
      paint.dim,
    ),
  ];
}

/** The built-in properties are checked in every run, even one that tests nothing. */
function isOwnCheck({ id }: { readonly id: string }): boolean {
  return !BUILT_IN.some((each) => each.id === id);
}

function summaryWith(
  summary: CampaignSummary,
  rerun: Rerun,
  paint: Paint,
  linesAbove: number,
  has: (detail: Detail) => boolean,
): string[] {
  const optional = (detail: Detail, lines: readonly string[]): readonly string[] =>
    has(detail) ? lines : [];
  const { events, realMs, hash, injected, checklist, totals } = summary;
  const clients = campaignClientLines(
    summary,
    has('service') ? formatExpectedService : formatExpectedServiceBriefly,
  );
  const clearest = clearestFailure(summary.failures);
  const warnings = remainingWarnings(summary);
  const { openEnds, others } = splitOpenEnds(warnings.remarks ?? [], campaignVerdict(summary));
  const verdict = wrapAtCommas(campaignVerdictLine(summary, paint));
  return [
    ...(clearest === undefined
      ? verdict
      : [...failureLines({ verdict, linesAbove }, clearest, summary, rerun, paint), '']),
    ...summaryFacts(
      [
        ...blockingRows(campaignVerdict(summary), rerun),
        ['accepted', sentenceLines([...formatAccepted(summary.accepted), ...formatAbsent(summary)])],
        ['warning', campaignAttentionLines({ refused: [], nonMembers: [], remarks: openEnds })],
      ],
      paint.dim,
    ),
    ...checklistLines(checklist, paint),
    ...summaryFacts(
      [
        ['coverage', [...optional('states', statesLines(summary)), ...missedGoalLines(summary)]],
        ['exempt', optional('exempt', exemptionLines(summary.properties))],
        ['failed', failedLines(summary, clearest)],
        ['time', optional('time', timeLines(injected))],
        [
          'injected',
          injected === null || summary.seeds.done === 0 ? [] : optional('injected', injectedLines(injected)),
        ],
        ['happened', optional('activity', listLines(formatActivity(totals.activity)))],
        [
          'durations',
          optional(
            'durations',
            formatDurations(totals.activity, summary.measures, summary.seedsOfMax).flatMap(listLines),
          ),
        ],
        ['responses', responseLines(summary.measures)],
        ['work', workLines(summary.measures)],
        ['clients', clients],
        ['warnings', campaignAttentionLines({ ...warnings, remarks: others })],
        ['runs', [`${count(events)} events in ${duration(realMs)}, hash ${hash}`]],
        ['html', optionalLine(summary.page)],
        ['next', optional('next', optionalLine(nextCampaign(summary, rerun)))],
        ['retest', optionalLine(confirmingCampaign(summary, rerun))],
      ],
      paint.dim,
    ),
  ];
}

/** The expected service replaces the general count of unserved requests, which does not explain them. */
export function campaignClientLines(
  { totals: { expectedService }, attention, isRoutine }: CampaignSummary,
  format: typeof formatExpectedService,
): string[] {
  const outages = campaignOutageLines(attention);
  if (expectedService === undefined) return [...unservedLines(attention), ...outages];
  const served = format(expectedService).flatMap(listLines);
  return isRoutine ? served : [...served, ...outages];
}

const MAX_NAMED_STATES = 3;

/**
 * Formats the count of reached states, for the `sometimes` properties that the checklist does not name. It names
 * a few, because they may be built-in ones that the reader has not declared.
 */
function statesLines({ properties, checklist }: CampaignSummary): string[] {
  const unlisted = properties.filter(
    ({ id, kind }) => kind === 'sometimes' && !checklist.rows.some(({ property }) => property === id),
  );
  if (unlisted.length === 0) return [];
  const reached = unlisted.flatMap(({ id, status }) => (status === 'held' ? [id] : []));
  const names = reached.length === 0 || reached.length > MAX_NAMED_STATES ? '' : `: ${reached.join(', ')}`;
  return wrapHanging(`${formatStates(statesSeenIn(unlisted))}${names}`, SUMMARY_WIDTH);
}

/**
 * A required property is reported as rarely exercised if fewer than this fraction of a campaign's runs
 * exercised it, provided that there were at least `MIN_RUNS_FOR_RATES` runs.
 */
const RARE_FRACTION = 0.05;
const MIN_RUNS_FOR_RATES = 20;

/**
 * Lists the coverage goals that were missed or rarely exercised. It lists nothing for an unfinished campaign.
 */
function missedGoalLines({
  end,
  untilReached,
  coverage,
  properties,
  failed,
  seeds,
}: CampaignSummary): string[] {
  if (end !== 'ended') return [];
  if (untilReached) return missedLines('not seen', coverage.missing);
  // A violation ends its run before much else can be exercised.
  if (failed > 0 || seeds.done < MIN_RUNS_FOR_RATES) return [];
  const rare = properties.filter(
    ({ required, runs }) => required && runs > 0 && runs < RARE_FRACTION * seeds.done,
  );
  const named = rare.map(({ id, runs }) => `${id} in ${formatCount(runs, 'run')}`);
  return missedLines('rarely exercised', named);
}

/**
 * Formats each kind of failure with its count, its seeds, its clearest message, its shrunk run and the entry that accepts it. `detailed`
 * is the failure whose steps and files are shown first.
 */
function failedLines({ kinds, failures, accepted }: CampaignSummary, detailed?: CampaignFailure): string[] {
  const shown = kinds.slice(0, MAX_KINDS).flatMap(({ signature, property, failures: times }) => {
    const alike = failures.filter(({ violation }) => signatureOf(violation) === signature);
    const seeds = alike.slice(0, MAX_SEEDS).map(({ seed }) => String(seed));
    if (times > seeds.length) seeds.push('…');
    const clearest = clearestFailure(alike);
    return [
      ...wrapHanging(
        `${property} in ${formatCount(times, 'run')}: ${times === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}`,
        SUMMARY_WIDTH,
      ),
      ...(clearest === undefined ? [] : messageLines(clearest)),
      ...alike.flatMap((failure) => shrunkLines(failure, failure !== detailed)),
      ...(accepted === null ? [] : [`  ${acceptEntry(signature)}`]),
    ];
  });
  const more = kinds.length - MAX_KINDS;
  return more > 0 ? [...shown, `and ${formatCount(more, 'more kind')} of failures`] : shown;
}

function messageLines({ violation, shrunk }: CampaignFailure): string[] {
  const { message } = violationTexts(shrunk?.violation ?? violation);
  return wrapped(message, SUMMARY_WIDTH - 2).map((line) => `  ${line}`);
}

function shrunkLines({ shrunk }: CampaignFailure, withReport: boolean): string[] {
  if (shrunk === undefined) return [];
  const left = formatCount(shrunk.after.requests, 'request');
  return [
    `  ${shrunkLine(shrunk)}:`,
    `  ${shrunk.scenario}`,
    ...(withReport ? [`  ${shrunk.report}`] : []),
    ...(shrunk.ending === 'out-of-time' || shrunk.ending === 'out-of-work'
      ? [
          `  ${shrunk.ending === 'out-of-time' ? 'time' : 'work'} limit reached at ${left}: --shrink-for 5m may find a smaller run`,
        ]
      : []),
  ];
}

/** Formats a failure below the verdict, as the summary of a single run does, using its shrunk run if there is one. */
function failureLines(
  { verdict, linesAbove }: { readonly verdict: readonly string[]; readonly linesAbove: number },
  { seed, violation, files, chain = [], shrunk }: CampaignFailure,
  { sentences }: CampaignSummary,
  rerun: Rerun,
  paint: Paint,
): string[] {
  const size = shrunk === undefined ? '' : `, ${shrunkLine(shrunk)}`;
  const smallest = shrunk ?? { violation, chain, ...files, rerun: runCommand(seed, rerun) };
  const sentence = sentences.get(violation.property);
  const { trace } = smallest;
  const replay = shrunk?.replay ?? (trace === undefined ? undefined : replayRunCommand(trace, rerun));
  const head = [...verdict, '', ...formatHeading(paint.bold(violation.property), `seed ${seed}${size}`)];
  const foot = summaryFacts(
    [
      ['fails', shrunk === undefined ? [] : robustnessLines(shrunk)],
      ['report', optionalLine(smallest.report)],
      // A test can only replay a shrunk run's trace, not run its scenario.
      ['run', shrunk?.replay === undefined ? [smallest.rerun] : []],
      ['html', optionalLine(smallest.page)],
      ['replay', optionalLine(replay)],
      // The smallest run gives the clearest answer.
      ['why', shrunk === undefined ? [] : optionalLine(decisionRunCommand(shrunk.trace, rerun))],
      ['keep', shrunk === undefined ? [] : keepLines(shrunk)],
    ],
    paint.dim,
  );
  return firstScreen(
    { linesAbove, head, violation: smallest.violation, sentence, chain: smallest.chain, foot },
    paint,
  );
}

/**
 * Returns the warnings that a campaign's summary lists. It omits those that repeat why nothing was tested,
 * and those that are expected effects of generated faults.
 */
function remainingWarnings({
  attention,
  evidence,
  isRoutine,
}: CampaignSummary): CampaignSummary['attention'] {
  const remarks = withoutRepeatedRemarks(attention.remarks ?? [], evidence);
  if (!isRoutine) return { ...attention, remarks };
  return { refused: [], nonMembers: [], remarks: remarks.filter(({ kind }) => kind === NOTHING_TESTED) };
}

/**
 * Returns the command to suggest after a campaign without violations: the same campaign over the next seeds,
 * or the HTML report of its first run if more seeds would test just as little.
 */
function nextCampaign(summary: CampaignSummary, rerun: Rerun): string | null {
  const { seeds, end, verdict, vacuous, evidence } = summary;
  if (verdict === 'violated' || end !== 'ended' || seeds.done === 0) return null;
  const isChance = vacuous.length > 0 ? mayBeChance(evidence) : seeds.done < MIN_RUNS_FOR_RATES;
  if (verdict === 'vacuous' && !isChance) return pageCommand(seeds.from, rerun);
  const first = seeds.from + seeds.done;
  return campaignCommand(first, first + seeds.done - 1, rerun);
}

/** Returns the command of the campaign that confirms a fix, sized for the rarest kind of failure. */
function confirmingCampaign(summary: CampaignSummary, rerun: Rerun): string | null {
  const { kinds, seeds, end, untilFailure } = summary;
  if (kinds.length === 0 || end !== 'ended' || untilFailure === true) return null;
  const rarest = Math.min(...kinds.map(({ failures }) => failures));
  return confirmingCommand(rarest, seeds.done, seeds.from + seeds.done, rerun);
}
