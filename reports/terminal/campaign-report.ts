import { runsWith } from '../../sim/checks/property/claim.ts';
import { signatureOf } from '../../sim/index.ts';
import { formatStates } from '../campaign/campaign-coverage.ts';
import type { Coverage, CampaignProperty } from '../campaign/campaign-coverage.ts';
import type { CampaignEnd, CampaignSummary } from '../campaign/campaign-summary.ts';
import type { CampaignFailure } from '../campaign/failure-list.ts';
import { replayRunCommand, runCommand } from '../rerun.ts';
import type { Rerun } from '../rerun.ts';
import { attentionTable, remarkList } from './attention-report.ts';
import { wrapAtCommas, columns, facts } from './columns.ts';
import type { Cell } from './columns.ts';
import { measureTable } from './measure-table.ts';
import type { Paint } from './paint.ts';
import { capitalize, count, formatCount, duration } from '../../sim/format/text/number-format.ts';
import { requestTable } from './request-table.ts';
import { shrunkLine } from './shrunk-tables.ts';
import { formatSpeed } from './speed.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';
import { formatAbsent, formatAccepted, formatAcceptedRuns } from '../text/accepted-texts.ts';
import { inlineText } from '../text/inline-text.ts';
import { campaignVerdict } from '../verdict/campaign-verdict.ts';
import { blockingGroups, outcomeLabel } from '../verdict/verdict-texts.ts';
import { formatMissedFeatures } from '../text/totals.ts';

/** The maximum number of failures that are listed for each kind. */
const FAILURES_LISTED = 5;

/** The report of a campaign, as lines of at most about 100 columns. */
export function campaignReport(summary: CampaignSummary, rerun: Rerun, paint: Paint): string[] {
  return [campaignVerdictLine(summary, paint), ...campaignTables(summary, rerun, paint)];
}

/** Formats the tables that support a campaign's verdict, beginning with an empty line. */
export function campaignTables(summary: CampaignSummary, rerun: Rerun, paint: Paint): string[] {
  return [
    '',
    ...propertyTable(summary, paint),
    ...coverageTable(summary, paint),
    ...featureLines(summary),
    ...untilReachedLines(summary, paint),
    ...claimTables(summary),
    ...failureLists(summary, rerun, paint),
    ...requestTable(summary.evidence, paint),
    ...measureTable(summary.measures, paint, summary.seedsOfMax),
    ...attentionTable(summary.attention, paint),
    ...remarkList(summary.attention, paint),
    ...skippedLines(summary),
    '',
    `${formatSpeed(summary.events, summary.virtualMs, summary.realMs)}  ${paint.dim('hash')} ${summary.hash}`,
  ];
}

function featureLines({ totals }: CampaignSummary): string[] {
  const features = formatMissedFeatures(totals.features);
  return features === null ? [] : ['', ...wrapAtCommas(`Features: ${features}`)];
}

/** Formats what counts against the result, and what would without the entries of `accept`. */
function claimTables(summary: CampaignSummary): string[] {
  const texts = [...formatAccepted(summary.accepted), ...formatAbsent(summary)];
  const groups = [...blockingGroups(campaignVerdict(summary)), { label: 'accepted', texts, entries: [] }];
  return groups.flatMap((group) => {
    const lines = [...group.texts.map((text) => inlineText(text)), ...group.entries];
    return lines.length === 0 ? [] : ['', `${capitalize(group.label)}:`, ...lines.map((line) => `  ${line}`)];
  });
}

/** Reports the scenario's faults and requests that had to be skipped. */
function skippedLines({ skipped: { items, runs } }: CampaignSummary): string[] {
  if (items === 0) return [];
  const what = `${formatCount(items, 'fault or request', 'faults and requests')} of the scenario`;
  const where = formatCount(runs, 'run');
  return ['', `Skipped in ${where}: ${what}, for a node that this run does not have, or after its end.`];
}

/** One line that says how a campaign ended. */
export function campaignVerdictLine(summary: CampaignSummary, paint: Paint): string {
  const { seeds, failed, virtualMs } = summary;
  const scenario = scenarioTitle(summary);
  const acceptedRuns = formatAcceptedRuns(summary.accepted);
  const none = acceptedRuns === '' ? 'no failure' : 'no new failure';
  const { observed } = campaignVerdict(summary);
  const observedSeeds = new Set(observed.flatMap((claim) => claim.seeds ?? []));
  const found =
    failed + runsWith(observed) - summary.failures.filter(({ seed }) => observedSeeds.has(seed)).length;
  const failures = (found === 0 ? none : formatCount(found, 'failure')) + acceptedRuns;
  const seen = summary.untilReached ? `, ${formatSeen(summary.coverage)}` : '';
  const shown = `${failures}, ${duration(virtualMs)} of virtual time${seen}`;
  const label = paint.bold(verdictLabel(summary, paint));
  if (summary.end !== 'ended') return `${label}  ${scenario}: ${describeInterruption(summary)}: ${shown}`;
  const last = seeds.from + Math.max(seeds.done - 1, 0);
  return `${label}  ${scenario}: ${formatCount(seeds.done, 'run')} (seeds ${seeds.from}..${last}), ${shown}`;
}

function formatSeen({ seen, wanted }: Coverage): string {
  return seen === wanted ? `all of ${count(wanted)} seen` : `${count(seen)} of ${count(wanted)} seen`;
}

/** Describes how far an interrupted campaign got, with its verdict so far, which is never vacuous. */
function describeInterruption(summary: CampaignSummary): string {
  const { end, seeds, ranged } = summary;
  const { outcome, undecided } = campaignVerdict(summary);
  const verdict = outcome === 'violated' ? outcome : undecided.length > 0 ? 'incomplete' : 'passed';
  const how = end === 'interrupted' ? 'interrupted' : 'aborted by an error';
  const of = ranged
    ? `${count(seeds.done)} of ${formatCount(seeds.to - seeds.from + 1, 'seed')}`
    : formatCount(seeds.done, 'seed');
  return `${how} after ${of}, ${seeds.done === 0 ? 'no results' : `${verdict} so far`}`;
}

function verdictLabel(summary: CampaignSummary, paint: Paint): string {
  const { outcome } = campaignVerdict(summary);
  return outcome === 'interrupted' && summary.end === 'broken-off'
    ? paint.yellow('ABORTED')
    : outcomeLabel(outcome, paint);
}

function propertyTable({ properties, end }: CampaignSummary, paint: Paint): string[] {
  const checked = properties.filter(({ kind }) => kind !== 'sometimes');
  if (checked.length === 0) return [];
  const rows = checked.map((property): Cell[] => [
    mark(property, end, paint),
    property.id,
    { text: property.kind, paint: paint.dim },
    ...exercised(property, end, paint),
  ]);
  const layout = [
    { title: '', align: 'left' },
    { title: 'Property', align: 'left' },
    { title: 'Kind', align: 'left' },
    { title: 'Exercised', align: 'right' },
    { title: 'In runs', align: 'right' },
    { title: '', align: 'left' },
  ] as const;
  return columns(layout, rows, paint.bold);
}

function mark({ status, required, undecidedRuns }: CampaignProperty, end: CampaignEnd, paint: Paint): Cell {
  if (status !== 'violated' && undecidedRuns !== undefined) return { text: '?', paint: paint.yellow };
  switch (status) {
    case 'held':
      return { text: '✓', paint: paint.green };
    case 'violated':
      return { text: '✗', paint: paint.red };
    case 'not-exercised':
      return { text: required && end === 'ended' ? '!' : '–', paint: paint.yellow };
  }
}

function exercised(
  { exercised: times, runs, required, undecidedRuns }: CampaignProperty,
  end: CampaignEnd,
  paint: Paint,
): Cell[] {
  if (undecidedRuns !== undefined)
    return [
      `${count(times)} ×`,
      count(runs),
      { text: `undecided in ${count(undecidedRuns)}`, paint: paint.yellow },
    ];
  if (runs > 0) return [`${count(times)} ×`, count(runs)];
  const cell: Cell = { text: 'not exercised', paint: paint.yellow };
  return required && end === 'ended'
    ? [cell, '0', { text: 'but required', paint: paint.yellow }]
    : [cell, '0'];
}

function failureLists(summary: CampaignSummary, rerun: Rerun, paint: Paint): string[] {
  const { kinds } = summary;
  return kinds.flatMap(({ signature, property, failures: times }) => {
    const failures = summary.failures.filter(({ violation }) => signatureOf(violation) === signature);
    const sentence = summary.sentences.get(property);
    const listed = failures.slice(0, FAILURES_LISTED);
    const more = failures.slice(FAILURES_LISTED).map(({ seed }) => String(seed));
    const ofProperty = kinds.filter((kind) => kind.property === property);
    const at = ofProperty.findIndex((kind) => kind.signature === signature) + 1;
    const which = ofProperty.length === 1 ? '' : ` (kind ${at} of ${ofProperty.length})`;
    return [
      '',
      `${paint.red(paint.bold(property))}${which}: ${formatCount(times, 'failure')} in ${formatCount(summary.seeds.done, 'run')}`,
      ...(sentence === undefined ? [] : [paint.dim(`  ${inlineText(sentence)}`)]),
      ...failureTable(listed, paint),
      ...(more.length === 0 ? [] : [`  also seeds ${seedList(more)}`]),
      ...listed.slice(0, 1).flatMap((first) => failureCommands(first, rerun, paint)),
      ...failures.flatMap((failure) => shrunkLines(failure, paint)),
    ];
  });
}

function failureTable(failures: readonly CampaignFailure[], paint: Paint): string[] {
  const layout = [
    { title: 'Seed', align: 'right' },
    { title: 'Violation', align: 'left', maxWidth: 76 },
  ] as const;
  const rows = failures.map(({ seed, violation }): Cell[] => [
    String(seed),
    violationTexts(violation).message,
  ]);
  return columns(layout, rows, paint.dim);
}

/** Summarises the shrunk form of a failure, with its scenario file and command. */
function shrunkLines({ seed, shrunk }: CampaignFailure, paint: Paint): string[] {
  if (shrunk === undefined) return [];
  return [
    `  seed ${seed}, ${shrunkLine(shrunk)}`,
    ...facts(
      [
        ['scenario', shrunk.scenario],
        ['run it', shrunk.rerun],
      ],
      paint.dim,
      'copied',
    ),
  ];
}

/** Formats the commands that repeat a failure, and the path of its report. */
export function failureCommands({ seed, files }: CampaignFailure, rerun: Rerun, paint: Paint): string[] {
  const rows: [string, string][] = [['run it again', runCommand(seed, rerun)]];
  if (files.trace !== undefined) rows.push(['replay it', replayRunCommand(files.trace, rerun)]);
  if (files.report !== undefined) rows.push(['report', files.report]);
  return facts(rows, paint.dim, 'copied');
}

function seedList(seeds: readonly string[]): string {
  const shown = seeds.slice(0, 12);
  return seeds.length > shown.length
    ? `${shown.join(', ')} and ${seeds.length - shown.length} more`
    : shown.join(', ');
}

/**
 * Formats a table of the `sometimes` properties, with how often and in how many runs each was reached. It is
 * empty if there are none.
 */
function coverageTable({ properties, end }: CampaignSummary, paint: Paint): string[] {
  const states = properties.filter(({ kind }) => kind === 'sometimes');
  if (states.length === 0) return [];
  const seen = states.filter(({ runs }) => runs > 0);
  const layout = [
    { title: '', align: 'left' },
    { title: 'State', align: 'left' },
    { title: 'Seen', align: 'right' },
    { title: 'In runs', align: 'right' },
    { title: '', align: 'left' },
  ] as const;
  return [
    '',
    paint.bold(`Coverage: ${formatStates({ states: states.length, seen: seen.length })}`),
    ...columns(
      layout,
      states.map((state) => row(state, end === 'ended', paint)),
      paint.bold,
    ),
  ];
}

function row({ id, exercised, runs, required }: CampaignProperty, ended: boolean, paint: Paint): Cell[] {
  if (runs > 0) return [{ text: '✓', paint: paint.green }, id, `${count(exercised)} ×`, count(runs)];
  const missed = required && ended;
  return [
    { text: missed ? '!' : '–', paint: paint.yellow },
    id,
    { text: 'never', paint: paint.yellow },
    '0',
    ...(missed ? [{ text: 'but required', paint: paint.yellow }] : []),
  ];
}

/** The result of a campaign that was to continue until every state was seen. */
function untilReachedLines({ coverage, untilReached, seeds, end }: CampaignSummary, paint: Paint): string[] {
  if (!untilReached || seeds.done === 0) return [];
  const { wanted, seen, missing } = coverage;
  const last = seeds.from + seeds.done - 1;
  if (missing.length === 0) {
    return ['', `All ${count(wanted)} target states were seen by seed ${last}.`];
  }
  const yet = end === 'ended' ? '' : ' yet';
  return [
    '',
    `Up to seed ${last}, of ${count(wanted)} target states ${count(seen)} ${seen === 1 ? 'was' : 'were'} seen.`,
    ...facts([[`not seen${yet}`, missing.join(', ')]], paint.dim),
  ];
}

/** Names each kind of failure in one line, for an error that ends a campaign. */
export function formatFailureKinds({ kinds }: CampaignSummary): string[] {
  return kinds.map(
    ({ property, failures, first: { seed, violation } }) =>
      `${property} was violated in ${formatCount(failures, 'run')}, first by seed ${seed}: ${violationTexts(violation).message}`,
  );
}
