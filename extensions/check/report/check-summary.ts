import { shownId } from '../experiments/verdict/finding.ts';
import { count, duration, formatCount, printable } from '../../../reports/index.ts';
import type { Paint } from '../../../reports/index.ts';
import {
  LEFT_BY_STALL,
  OUT_OF_EXPERIMENTS,
  OUT_OF_TIME,
  checkVerdict,
  doubtfulFindings,
  doubtfulTables,
  entriesOfGap,
  gapsOf,
  wideEntries,
} from '../check-report.ts';
import type { CheckReport, UncheckedRoute } from '../check-report.ts';
import { nodeFor } from '../../programs/api/simulation.ts';
import { groupFindings } from './finding-groups.ts';
import { findingLines, table } from './finding-lines.ts';
import { entryLiteral } from '../../../reports/text/accepted-texts.ts';
import { outcomeLabel } from '../../../reports/verdict/verdict-texts.ts';

const SOURCES: Readonly<Record<CheckReport['source'], string>> = {
  tests: 'of the tests',
  recording: 'of the last recording',
  'in-place': 'of the tests',
  flow: 'of the flow',
  requests: 'of the system',
};

/** The maximum number of reasons for unchecked routes that the summary lists without `--verbose`. */
const MAX_UNCHECKED = 8;

/** Likewise, for the entries that would accept gaps. */
const MAX_ENTRIES = 3;

/** The option that raises the budget for which a reason stands. */
const BUDGET_OPTIONS: Readonly<Record<string, string>> = {
  [OUT_OF_TIME]: '--for',
  [OUT_OF_EXPERIMENTS]: '--experiments',
};

function budgetReasonOf(routes: readonly UncheckedRoute[]): string | undefined {
  return routes.find(({ reason }) => Object.hasOwn(BUDGET_OPTIONS, reason))?.reason;
}

function whyVacuous({ unchecked, cutShort }: CheckReport): string {
  if (cutShort !== undefined) return 'the tests did not run to their end';
  if (unchecked.length === 0) return 'no request changes data';
  const reason = budgetReasonOf(unchecked);
  return reason === undefined
    ? 'no route that changes data could be checked'
    : `${reason} before any route was checked: raise ${BUDGET_OPTIONS[reason]}`;
}

/** The end of the heading: ` in 5 routes` if the check is complete, or else `; checked 3 of 5 routes and 12 of 40 combinations`. */
function extentOf(report: CheckReport): string {
  const { checkedRoutes, unchecked, probes } = report;
  if (checkVerdict(report).isComplete) return ` in ${formatCount(checkedRoutes.length, 'route')}`;
  const routes = formatCount(checkedRoutes.length + unchecked.length, 'route');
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

function cutShortLines({ cutShort, filesNotRun = [] }: CheckReport): string[] {
  if (cutShort === undefined) return [];
  return filesNotRun.length === 0
    ? [cutShort]
    : [cutShort, `these test files did not run: ${filesNotRun.join(', ')}`];
}

/** A route or a pair of routes under `not checked`, as the summary names it. */
interface Omission {
  readonly name: string;
  readonly reason: string;
}

/** One line for each reason, or with `isVerbose` for each entry. `noun` says what the names stand for. */
function linesByReason(entries: readonly Omission[], noun: string, isVerbose: boolean): string[] {
  const namesByReason = new Map<string, string[]>();
  for (const { name, reason } of entries) namesByReason.getOrInsert(reason, []).push(name);
  return [...namesByReason].flatMap(([reason, names]) =>
    isVerbose || names.length === 1
      ? names.map((name) => `${name}: ${reason}`)
      : `${names[0]} and ${formatCount(names.length - 1, `more ${noun}`)}: ${reason}`,
  );
}

/** One line for each reason why something was not checked. */
function notCheckedLines(report: CheckReport, isVerbose: boolean): string[] {
  const {
    unchecked,
    partlyChecked,
    possibleLimits = [],
    uninterruptedRoutes = [],
    unracedPairs = [],
    probes,
  } = report;
  const isOpen = (gap: UncheckedRoute): boolean =>
    !entriesOfGap(gap).some((entry) => report.accept?.includes(entry));
  const marked = (routes: readonly UncheckedRoute[], suffix: string): Omission[] =>
    routes.map(({ route, reason }) => ({ name: route + suffix, reason }));
  const routes = [
    ...marked(unchecked.filter(isOpen), ''),
    ...marked(
      partlyChecked.filter(isOpen).filter(({ reason }) => !Object.hasOwn(BUDGET_OPTIONS, reason)),
      ' (in part)',
    ),
    ...marked(possibleLimits, ' (if it has a limit)'),
    ...marked(uninterruptedRoutes, ' (some faults)'),
  ];
  const pairs = unracedPairs.map(({ routes: [a, b], reason }) => ({ name: `${a} against ${b}`, reason }));
  const lines = [...linesByReason(routes, 'route', isVerbose), ...linesByReason(pairs, 'pair', isVerbose)];
  const listed = isVerbose ? lines : lines.slice(0, MAX_UNCHECKED);
  const option = BUDGET_OPTIONS[budgetReasonOf([...unchecked, ...partlyChecked]) ?? OUT_OF_TIME];
  return [
    ...listed,
    ...(listed.length < lines.length
      ? [`${formatCount(lines.length - listed.length, 'more reason')} (--verbose)`]
      : []),
    ...(probes.left === 0 || gapsOf(report).some(({ reason }) => reason === LEFT_BY_STALL)
      ? []
      : [`${formatCount(probes.left, 'combination')}, the least promising: raise ${option}`]),
    ...(report.mayHaveChangedOriginal === true
      ? ['whatever has reached an original database (see the warning)']
      : []),
    ...report.notes,
  ];
}

function missingHostLines({ missingHosts = [], system }: CheckReport): string[] {
  return missingHosts.flatMap((missing) =>
    [
      `${missing.host}:${missing.port} is called, but not simulated; add it to the nodes in ${system}:`,
      `  ${nodeFor(missing)},`,
    ].map((line) => printable(line)),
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
  const { outcome } = checkVerdict(report);
  switch (outcome) {
    case 'violated': {
      const damage = report.hasChangedOriginal === true ? 'an original database has changed; ' : '';
      return `${paint.bold(paint.red('FAILED'))}  ${damage}${formatCount(groupFindings(report.findings).length, 'finding')}${extent}`;
    }
    case 'interrupted':
      return `${paint.bold(paint.yellow('INTERRUPTED'))}  nothing was proven${extent}`;
    case 'vacuous':
      return `${paint.bold(outcomeLabel(outcome, paint))}  ${whyVacuous(report)}`;
    case 'incomplete':
    case 'passed':
      return `${paint.bold(outcomeLabel(outcome, paint))}  no new major finding${extent}`;
  }
}

/** What only the user can decide, each with its declaration. */
function undecidedLines(report: CheckReport): string[] {
  const { acceptFile } = report;
  return [
    ...doubtfulTables(report)
      .filter((name) => checkVerdict(report).undecided.some(({ id }) => id === name))
      .map(
        (name) =>
          `a request reports success although its row in ${name} is lost. If nothing relies on that table, list it under ignore in ${acceptFile}`,
      ),
    ...doubtfulFindings(report).map(
      (finding) =>
        `${shownId(finding)}: ${finding.cause ?? 'a minor finding that clients would notice'} (--verbose). If it is harmless, list this id under accept in ${acceptFile}`,
    ),
    ...wideEntries(report).map(
      ({ entry, causeIds }) =>
        `the entry '${entry}' would also accept a new crash with that error. Replace it in ${acceptFile} with: ${causeIds.join('; ')}`,
    ),
  ];
}

/** The entries that would accept the gaps of a check. */
function entryLines(report: CheckReport, isVerbose: boolean): string[] {
  const entries = [...new Set(checkVerdict(report).undecided.flatMap(({ entry }) => entry ?? []))];
  const listed = isVerbose ? entries : entries.slice(0, MAX_ENTRIES);
  if (entries.length === 0) return [];
  return [
    `to accept a gap, add its entry with a reason under accept in ${report.acceptFile}:`,
    ...listed.map((entry) => `- ${entryLiteral(entry)}`),
    ...(listed.length < entries.length
      ? [`${formatCount(entries.length - listed.length, 'more entry', 'more entries')} (--verbose)`]
      : []),
  ];
}

/** What the accept file has set aside, what `--accept` has added to it, and what it no longer needs. */
function acceptedLines(report: CheckReport): string[] {
  const { accepted, covered, acceptFile, addedEntries = [], unusedEntries = [] } = report;
  const gaps = new Set(checkVerdict(report).accepted.map(({ entry }) => entry));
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

/** Formats the findings, followed by the heading and by what was and was not checked. */
export function checkSummary(report: CheckReport, paint: Paint, isVerbose: boolean): string[] {
  const { findings, minor, unproven, shard, logTables, acceptFile, untestedRoutes = [] } = report;
  const named = (name: string, texts: readonly string[]): string[][] =>
    texts.map((text, at) => [at === 0 ? name : '', text]);
  const rows = [
    ...named('changed', changeLines(report)),
    ...named('stalled', report.stalls ?? []),
    ...named('cut short', cutShortLines(report)),
    [
      'tried',
      `${formatCount(report.experiments, 'experiment')} with the ${formatCount(report.requests, 'request')} ${SOURCES[report.source]}, in ${duration(report.realMs)}`,
    ],
    ...named(
      'shard',
      shard === null
        ? []
        : [
            `${shard.number}/${shard.of}; the others start with ${formatCount(shard.probesElsewhere, 'combination')}`,
          ],
    ),
    ...named(
      'minor',
      minor.length === 0
        ? []
        : [
            `${formatCount(minor.length, 'finding')}${isVerbose ? '' : ' (--verbose)'}`,
            ...(logTables.length === 0
              ? []
              : [`taken for logs, because no request reads them: ${logTables.join(', ')}`]),
          ],
    ),
    ...named('accepted', acceptedLines(report)),
    ...named('undecided', undecidedLines(report)),
    ...named(
      'unproven',
      unproven.map(
        (id) =>
          `${id}: ${report.isInterrupted ? 'no time was left to prove it' : `it did not appear again in a ${report.source === 'in-place' ? 'second run' : 'new world'}`}`,
      ),
    ),
    ...named(
      'tests',
      report.testRun === undefined
        ? []
        : [
            `their result is ignored, because experiments can make a correct test fail (${report.testRun.exit ?? 'ended by Lockstep'}, see ${report.testRun.log})`,
          ],
    ),
    ...named(
      report.cutShort === undefined ? 'no test' : 'not reached',
      untestedRoutes.length === 0 ? [] : [untestedRoutes.join(', ')],
    ),
    ...named('not checked', notCheckedLines(report, isVerbose)),
    ...named('missing host', missingHostLines(report)),
    ...named('accept', entryLines(report, isVerbose)),
    ...named('not compared', notComparedLines(report)),
    ...named(
      'next',
      findings.length === 0 ? [] : [`fix them, or add their causes to ${acceptFile} with --accept`],
    ),
  ];
  return [
    ...warningLines(report, paint),
    ...[...groupFindings(findings), ...groupFindings(isVerbose ? minor : [])].flatMap(
      ([finding, ...others]) => findingLines(finding, paint, isVerbose, others),
    ),
    checkVerdictLine(report, paint),
    ...table(rows, paint),
  ];
}
