import { count, duration, formatCount, printable } from '../../../reports/index.ts';
import type { Paint } from '../../../reports/index.ts';
import { entryLiteral } from '../../../reports/text/accepted-texts.ts';
import { outcomeLabel } from '../../../reports/verdict/verdict-texts.ts';
import { UNMET } from '../../../sim/checks/property/claim.ts';
import type { Claim } from '../../../sim/index.ts';
import { gapsOf, wideEntries } from '../check-report.ts';
import type { CheckReport } from '../check-report.ts';
import { checkVerdict } from '../check-verdict.ts';
import { NOT_CHECKED } from '../experiments/lab/gap.ts';
import { groupFindings } from './finding-groups.ts';
import { findingLines, table } from './finding-lines.ts';

const SOURCES: Readonly<Record<CheckReport['source'], string>> = {
  tests: 'of the tests',
  recording: 'of the last recording',
  'in-place': 'of the tests',
  flow: 'of the flow',
  requests: 'of the system',
};

/** The maximum number of gaps of one kind that the summary lists without `--verbose`. */
const MAX_GAPS = 8;

/** Likewise, for the entries that would accept gaps. */
const MAX_ENTRIES = 3;

/** The end of the heading: ` in 5 routes` if the check is complete, or else `; checked 3 of 5 routes and 12 of 40 combinations`. */
function extentOf(report: CheckReport): string {
  const { checkedRoutes, unchecked, untestedRoutes = [], probes } = report;
  if (checkVerdict(report).isComplete) return ` in ${formatCount(checkedRoutes.length, 'route')}`;
  const routes = formatCount(checkedRoutes.length + unchecked.length + untestedRoutes.length, 'route');
  const combinations = formatCount(probes.done + probes.skipped + probes.left, 'combination');
  return `; checked ${count(checkedRoutes.length)} of ${routes} and ${count(probes.done)} of ${combinations}`;
}

/** Names the routes that run changed code, and says whether all of their combinations have run. */
function changeLines(report: CheckReport): string[] {
  if (report.changes === undefined) return [];
  const { triedFirst } = report.changes;
  if (triedFirst.length === 0)
    return ['no route that changes data has run a changed file, so none had priority'];
  const gaps = gapsOf(report).flatMap(({ route }) => (triedFirst.includes(route) ? route : []));
  return [
    `these routes run changed files, and had priority: ${triedFirst.join(', ')}`,
    gaps.length === 0
      ? 'all of their combinations have run'
      : `not all combinations have run for ${gaps.join(', ')}`,
  ];
}

/** Returns the first lines, and says how many more `--verbose` has. */
function firstLines(lines: readonly string[], max: number, isVerbose: boolean): readonly string[] {
  return isVerbose || lines.length <= max
    ? lines
    : [...lines.slice(0, max), `${count(lines.length - max)} more (--verbose)`];
}

/** Describes the gaps of one kind. Without `isVerbose`, those with the same reason share a line. */
function gapLines(gaps: readonly Claim[], isVerbose: boolean): readonly string[] {
  const groups = Map.groupBy(gaps, (gap) => (isVerbose ? gap : (gap.reason ?? gap)));
  const lines = [...groups.values()].flatMap(([first, ...others]) => {
    const { text = '', reason, remedy } = first ?? {};
    const names = others.length === 0 ? text : `${text} and ${count(others.length)} more`;
    return [
      reason === undefined ? text : `${names}: ${reason}`,
      ...(remedy === undefined ? [] : [`  ${remedy}`]),
    ];
  });
  return firstLines(
    lines.map((line) => printable(line)),
    MAX_GAPS,
    isVerbose,
  );
}

function notComparedLines({ backgroundTables, ignored, uncompared, acceptFile }: CheckReport): string[] {
  return [
    ...(backgroundTables.length === 0
      ? []
      : [`tables that change without requests: ${backgroundTables.join(', ')}`]),
    ...(ignored.length === 0 ? [] : [`ignored in ${acceptFile}: ${ignored.join(', ')}`]),
    ...(uncompared.length === 0 ? [] : [uncompared.join(', ')]),
  ];
}

/** Formats the warnings about the user's data, which precede everything else. */
export function warningLines({ warnings = [] }: CheckReport, paint: Paint): string[] {
  return warnings.flatMap((warning) => [`${paint.bold(paint.yellow('WARNING'))}  ${printable(warning)}`, '']);
}

/** Formats the heading of the summary. */
export function checkVerdictLine(report: CheckReport, paint: Paint): string {
  const extent = extentOf(report);
  const { outcome, untested } = checkVerdict(report);
  switch (outcome) {
    case 'violated': {
      const damage = report.hasChangedOriginal === true ? 'an original database has changed; ' : '';
      return `${paint.bold(paint.red('FAILED'))}  ${damage}${formatCount(groupFindings(report.findings).length, 'finding')}${extent}`;
    }
    case 'interrupted':
      return `${paint.bold(paint.yellow('INTERRUPTED'))}  nothing was proven${extent}`;
    case 'vacuous':
      return `${paint.bold(outcomeLabel(outcome, paint))}  ${untested[0]?.text}`;
    case 'incomplete':
    case 'passed':
      return `${paint.bold(outcomeLabel(outcome, paint))}  no new major finding${extent}`;
  }
}

/** The entries that would accept the gaps of a check. */
function entryLines({ acceptFile }: CheckReport, gaps: readonly Claim[], isVerbose: boolean): string[] {
  const entries = [...new Set(gaps.flatMap(({ id }) => (id === undefined ? [] : `- ${entryLiteral(id)}`)))];
  const advice = `to accept a case, add its entry with a reason under accept in ${acceptFile}:`;
  return entries.length === 0 ? [] : [advice, ...firstLines(entries, MAX_ENTRIES, isVerbose)];
}

/** What the accept file has set aside, what `--accept` has added to it, and what it no longer needs. */
function acceptedLines(report: CheckReport): string[] {
  const { accepted, covered, acceptFile, addedEntries = [], unusedEntries = [] } = report;
  const gaps = new Set(checkVerdict(report).accepted.map(({ id }) => id));
  return [
    ...(accepted.length === 0 ? [] : [`${formatCount(accepted.length, 'finding')} in ${acceptFile}`]),
    ...addedEntries.map((entry) => `added: ${entry}`),
    ...covered
      .filter((each) => !wideEntries(report).includes(each))
      .map(({ entry, causeIds }) => `the id ${entry} has covered: ${causeIds.join('; ')}`),
    ...[...gaps].map((entry) => `the gap '${entry}'`),
    ...unusedEntries.map(
      (entry) => `'${entry}' has matched nothing. If it is fixed, remove it from ${acceptFile}`,
    ),
  ];
}

/** Formats the findings and the heading. What counts against the check follows first, and then what does not. */
export function checkSummary(report: CheckReport, paint: Paint, isVerbose: boolean): string[] {
  const { findings, minor, shard, testRun, logTables, acceptFile } = report;
  const { undecided } = checkVerdict(report);
  const gaps = Map.groupBy(undecided, ({ kind }) => (kind === UNMET ? NOT_CHECKED : kind));
  const others = formatCount(shard?.probesElsewhere ?? 0, 'combination');
  const logs =
    logTables.length === 0 ? [] : [`taken for logs, because no request reads them: ${logTables.join(', ')}`];
  const exit = `${testRun?.exit ?? 'ended by Lockstep'}, see ${testRun?.log}`;
  const rows: readonly (readonly [string, readonly string[]])[] = [
    ...[...gaps].map(([kind, alike]) => {
      // A long list of routes must not crowd out the other gaps.
      const parts = [...Map.groupBy(alike, ({ reason }) => reason === undefined).values()];
      return [kind, parts.flatMap((part) => gapLines(part, isVerbose))] as const;
    }),
    ['stalled', report.stalls ?? []],
    ['accept', entryLines(report, undecided, isVerbose)],
    [
      'next',
      findings.length === 0
        ? []
        : [`fix them, or add their causes to ${acceptFile} with: check --last --accept`],
    ],
    [
      'tried',
      [
        `${formatCount(report.experiments, 'experiment')} with the ${formatCount(report.requests, 'request')} ${SOURCES[report.source]}, in ${duration(report.realMs)}`,
      ],
    ],
    ['changed', changeLines(report)],
    ['shard', shard === null ? [] : [`${shard.number}/${shard.of}; the others start with ${others}`]],
    [
      'minor',
      minor.length === 0
        ? []
        : [`${formatCount(minor.length, 'finding')}${isVerbose ? '' : ' (--verbose)'}`, ...logs],
    ],
    ['accepted', acceptedLines(report)],
    [
      'tests',
      testRun === undefined
        ? []
        : [`their result is ignored, because experiments can make a correct test fail (${exit})`],
    ],
    ['not compared', notComparedLines(report)],
    ['notes', report.notes],
  ];
  return [
    ...warningLines(report, paint),
    ...[...groupFindings(findings), ...groupFindings(isVerbose ? minor : [])].flatMap(([finding, ...alike]) =>
      findingLines(finding, paint, isVerbose, alike),
    ),
    checkVerdictLine(report, paint),
    ...table(
      rows.flatMap(([name, texts]) => texts.map((text, at) => [at === 0 ? name : '', text])),
      paint,
    ),
  ];
}
