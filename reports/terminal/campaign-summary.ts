import { signatureOf } from '../../sim/index.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import type { CampaignFailure } from '../campaign/failure-list.ts';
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
import { answerLines } from './response-lines.ts';
import { campaignAttentionLines, campaignClientLines } from './attention-summary.ts';
import { campaignVerdictLine } from './campaign-report.ts';
import { checklistLines } from './checklist-lines.ts';
import { clipped, folded, hanging, headed, wrapped } from './columns.ts';
import { some, violationLines } from './failure-summary.ts';
import type { Paint } from './paint.ts';
import { count, formatCount, duration } from '../../sim/format/text/number-format.ts';
import { robustnessLines, shrunkLine } from './shrunk-tables.ts';
import {
  SUMMARY_WIDTH,
  injectedLines,
  missedLines,
  summaryFacts,
  timeLines,
  vacuousLines,
} from './summary-facts.ts';
import { violationTexts } from '../text/violation-texts.ts';

/** Most kinds of failures that are named, and seeds of each; `--verbose` has more. */
const KINDS = 4;
const SEEDS = 5;

/** Most required properties that are named with what they say. */
const REQUIRED_NAMED = 3;

/** The last lines of a campaign: the verdict, what was checked, what failed or needs attention, the next command. */
export function campaignSummary(summary: CampaignSummary, rerun: Rerun, paint: Paint): string[] {
  const { events, realMs, hash, injected, checklist } = summary;
  const clearest = clearestFailure(summary.failures);
  return [
    ...folded(campaignVerdictLine(summary, paint)),
    ...summaryFacts(
      [
        ['time', timeLines(injected)],
        ['injected', injected === null || summary.seeds.done === 0 ? [] : injectedLines(injected)],
      ],
      paint.dim,
    ),
    ...checklistLines(checklist, paint),
    ...summaryFacts(
      [
        ['coverage', [...statesLines(summary), ...missed(summary)]],
        ['vacuous', vacuousLines(summary.vacuous)],
        ['failed', failedLines(summary, clearest)],
        ['responses', answerLines(summary.measures, summary.evidence)],
        ['clients', campaignClientLines(summary.attention)],
        ['warnings', campaignAttentionLines(untold(summary))],
        ['runs', [`${count(events)} events in ${duration(realMs)}, hash ${hash}`]],
        ['html', some(summary.page)],
        ['next', some(nextCampaign(summary, rerun))],
        ['retest', some(confirmingCampaign(summary, rerun))],
      ],
      paint.dim,
    ),
    ...(clearest === undefined ? [] : failureLines(clearest, summary, rerun, paint)),
  ];
}

/** How many of the states to be seen were, where the checklist does not name them. */
function statesLines({ properties, checklist }: CampaignSummary): string[] {
  const states = statesSeenIn(
    properties.filter(({ id }) => !checklist.rows.some(({ property }) => property === id)),
  );
  return states.states === 0 ? [] : [formatStates(states)];
}

/** A required property that fewer of the runs exercised was hardly tested, if there were enough of them. */
const HARDLY = 0.05;
const RUNS_TO_JUDGE = 20;

/** What was to be exercised, or seen, and was not, or hardly; nothing as long as there is more to come. */
function missed(summary: CampaignSummary): string[] {
  const { end, untilCovered, coverage, properties, sentences } = summary;
  if (end !== 'ended') return [];
  if (untilCovered) return missedLines('not seen', coverage.missing);
  // A violation ends its run before much else can be exercised.
  if (summary.failed > 0) return [];
  const idle = properties.filter(({ required, runs }) => required && runs === 0);
  if (idle.length === 0) return hardlyExercised(summary);
  const more = idle.length - REQUIRED_NAMED;
  return [
    'required, but never exercised:',
    ...idle.slice(0, REQUIRED_NAMED).flatMap(({ id }) => {
      return wrapped(`${id}: ${sentences.get(id) ?? ''}`, SUMMARY_WIDTH - 2).map((line) => `  ${line}`);
    }),
    ...(more > 0 ? [`  and ${count(more)} more`] : []),
  ];
}

function hardlyExercised({ properties, seeds: { done } }: CampaignSummary): string[] {
  if (done < RUNS_TO_JUDGE) return [];
  const rare = properties.filter(({ required, runs }) => required && runs < HARDLY * done);
  const named = rare.map(({ id, runs }) => `${id} in ${formatCount(runs, 'run')}`);
  return missedLines('rarely exercised', named);
}

/**
 * Of each kind of failure: how often and with which seeds, what the clearest was, and what it was shrunk to. `told`: the one whose steps
 * and files follow.
 */
function failedLines({ kinds, failures }: CampaignSummary, told?: CampaignFailure): string[] {
  const shown = kinds.slice(0, KINDS).flatMap(({ signature, property, failures: times }) => {
    const alike = failures.filter(({ violation }) => signatureOf(violation) === signature);
    const seeds = alike.slice(0, SEEDS).map(({ seed }) => String(seed));
    if (times > seeds.length) seeds.push('…');
    const clearest = clearestFailure(alike);
    return [
      ...hanging(
        `${property} in ${formatCount(times, 'run')}: ${times === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}`,
        SUMMARY_WIDTH,
      ),
      ...(clearest === undefined ? [] : [clipped(`  ${messageOf(clearest)}`, SUMMARY_WIDTH)]),
      ...alike.flatMap((failure) => shrunkLines(failure, failure !== told)),
    ];
  });
  const more = kinds.length - KINDS;
  return more > 0 ? [...shown, `and ${formatCount(more, 'more kind')} of failures`] : shown;
}

function messageOf({ violation, shrunk }: CampaignFailure): string {
  return violationTexts(shrunk?.violation ?? violation).message;
}

function shrunkLines({ shrunk }: CampaignFailure, withReport: boolean): string[] {
  if (shrunk === undefined) return [];
  const left = formatCount(shrunk.after.requests, 'request');
  return [
    `  ${shrunkLine(shrunk)}:`,
    `  ${shrunk.scenario}`,
    ...(withReport ? [`  ${shrunk.report}`] : []),
    ...(shrunk.ending === 'out-of-time'
      ? [`  time limit reached at ${left}: --shrink-for 5m may find a smaller run`]
      : []),
  ];
}

/**
 * A failure as the report of a single run shows it; where it was shrunk, the smallest run that fails in the
 * same way.
 */
function failureLines(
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
  return [
    '',
    ...headed(paint.bold(violation.property), `seed ${seed}${size}`),
    ...violationLines(
      { violation: smallest.violation, sentence, waitingFor: null, chain: smallest.chain },
      paint,
    ),
    ...summaryFacts(
      [
        ['fails', shrunk === undefined ? [] : robustnessLines(shrunk)],
        ['report', some(smallest.report)],
        // A test can only replay what shrinking has left.
        ['run', shrunk?.replay === undefined ? [smallest.rerun] : []],
        ['html', some(smallest.page)],
        ['replay', some(replay)],
        // The smallest run gives the clearest answer.
        ['why', shrunk === undefined ? [] : some(decisionRunCommand(shrunk.trace, rerun))],
      ],
      paint.dim,
    ),
  ];
}

/** The findings that the summary lists: not those that another line has, nor the expected effects of generated faults. */
function untold({ attention, evidence, isRoutine }: CampaignSummary): CampaignSummary['attention'] {
  const remarks = withoutRepeatedRemarks(attention.remarks ?? [], evidence);
  if (!isRoutine) return { ...attention, remarks };
  return { refused: [], nonMembers: [], remarks: remarks.filter(({ kind }) => kind === NOTHING_TESTED) };
}

/**
 * After a campaign that violated nothing, the same one over the next seeds; or the page of its first run, if others would test as
 * little as these.
 */
function nextCampaign(summary: CampaignSummary, rerun: Rerun): string | null {
  const { seeds, end, failed, verdict, vacuous, evidence } = summary;
  if (failed > 0 || end !== 'ended' || seeds.done === 0) return null;
  const isLuck = vacuous.length > 0 ? mayBeChance(evidence) : seeds.done < RUNS_TO_JUDGE;
  if (verdict === 'vacuous' && !isLuck) return pageCommand(seeds.from, rerun);
  const first = seeds.from + seeds.done;
  return campaignCommand(first, first + seeds.done - 1, rerun);
}

/** The campaign that shows whether a fix has worked, also for the rarest kind of failure. */
function confirmingCampaign(summary: CampaignSummary, rerun: Rerun): string | null {
  const { kinds, seeds, end, untilFailure } = summary;
  if (kinds.length === 0 || end !== 'ended' || untilFailure === true) return null;
  const rarest = Math.min(...kinds.map(({ failures }) => failures));
  return confirmingCommand(rarest, seeds.done, seeds.from + seeds.done, rerun);
}
