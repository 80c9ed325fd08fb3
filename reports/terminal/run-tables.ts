import { seedText } from '../seed.ts';
import type { PropertyKind, PropertyResult } from '../../sim/index.ts';
import { acceptedOf } from '../campaign/accepted-tally.ts';
import { evidenceOf } from '../campaign/evidence.ts';
import { nothingTested } from '../campaign/nothing-tested.ts';
import type { RunReport } from '../run/run-report.ts';
import { attentionLine, attentionReport } from './attention-report.ts';
import { clientLines, clientTable } from './client-lines.ts';
import { columns, facts, wrapAtCommas } from './columns.ts';
import type { Cell, Column } from './columns.ts';
import { exemptionList } from './exemption-lines.ts';
import { measureTable } from './measure-table.ts';
import { operatorReport } from './operator-section.ts';
import type { Paint } from './paint.ts';
import { count, formatCount, duration } from '../../sim/format/text/number-format.ts';
import { requestTable } from './request-table.ts';
import { untestedLines } from './summary-facts.ts';
import { formatRunSpeed } from './speed.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { formatFaultCounts } from '../text/fault-count.ts';
import { formatSkipped } from '../text/skipped.ts';
import { formatUnserved } from '../text/expected-service.ts';
import { scenarioTitle } from '../text/scenario-title.ts';
import { runInjected } from '../checklist/run-checklist.ts';
import { runVerdict } from '../verdict/run-verdict.ts';
import { outcomeLabel } from '../verdict/verdict-texts.ts';
import { totalsOf } from '../campaign/run-totals.ts';
import { formatDrawnFeatures } from '../text/totals.ts';

/** The report of a run that violated nothing, as lines of at most about 100 columns. */
export function runReport(report: RunReport, paint: Paint): string[] {
  return [passedLine(report, paint), ...attentionLine(report, paint), ...runTables(report, paint)];
}

/**
 * Formats the verdict line of a run without a violation, with its scenario, seed, size and
 * virtual time.
 */
export function passedLine(report: RunReport, paint: Paint): string {
  const { seed, result } = report;
  const accepted = (acceptedOf(result)?.runs ?? 0) > 0 ? ', with an accepted failure' : '';
  const length = `${duration(result.virtualMicros / 1000)} of virtual time${accepted}`;
  const label = outcomeLabel(runVerdict(report).outcome, paint);
  const lineWith = (withSpares: boolean): string =>
    `${paint.bold(label)}  ${scenarioTitle(report)}, seed ${seedText(seed)}: ${formatSize(report, withSpares)}, ${length}`;
  // Naming the spares is not worth a second line.
  return lineWith(wrapAtCommas(lineWith(true)).length === 1);
}

/** Counts the nodes of a run, such as `3 controllers, 1 spare, 2 clients`, or else `4 controllers, 2 clients`. */
export function formatSize(
  report: Pick<RunReport, 'nodes' | 'clientNodes' | 'nodeNoun' | 'clients' | 'initialMembers'>,
  withSpares = true,
): string {
  const { nodes, clientNodes = 0, nodeNoun = 'node', clients, initialMembers = nodes - clientNodes } = report;
  const spares = nodes - clientNodes - initialMembers;
  return [
    formatCount(withSpares ? initialMembers : initialMembers + spares, nodeNoun),
    ...(withSpares && spares > 0 ? [formatCount(spares, 'spare')] : []),
    formatCount(clients + clientNodes, 'client'),
  ].join(', ');
}

/** Formats the tables that support a passing run's verdict, beginning with an empty line. */
export function runTables(report: RunReport, paint: Paint): string[] {
  const { result } = report;
  const ofKind = (kind: PropertyKind): PropertyResult[] =>
    result.properties.filter((each) => each.kind === kind);
  return [
    ...propertyTable(ofKind('always'), 'Invariants (times checked)', paint),
    ...propertyTable(ofKind('eventually'), 'Liveness (times checked)', paint),
    '',
    paint.bold('What happened'),
    ...whatHappened(report, paint),
    ...exemptionList(result.properties, paint),
    ...requestTable(evidenceOf(report), paint),
    ...allClientLines(report, paint),
    ...clientTable(report.service, paint),
    ...measureTable(result.measures, paint),
    ...(report.operator === undefined ? [] : operatorReport(report.operator, result.measures, paint)),
    ...attentionReport(report, paint),
    ...untestedLines(nothingTested(evidenceOf(report))),
    '',
    `${formatRunSpeed(report)}  ${paint.dim('hash')} ${result.hash}`,
  ];
}

/** Formats the figures of all requests, if the summary has the system's own line in their place. */
function allClientLines(report: RunReport, paint: Paint): string[] {
  const isReplaced = report.isRoutine === true && report.counts?.expectedService !== undefined;
  if (!isReplaced && report.account?.().clients === undefined) return [];
  const service = report.counts?.expectedService;
  const phrases = [
    ...clientLines(report.service, evidenceOf(report)).flat(),
    ...(service === undefined ? [] : formatUnserved(service)),
  ];
  return [
    '',
    paint.bold('All requests, including those without a majority'),
    ...phrases.map((phrase) => `  ${phrase}`),
  ];
}

/** Formats the verdict of a run as one line, as `--quiet` prints it. */
export function verdictLine(report: RunReport, paint: Paint): string {
  const { seed, result } = report;
  const run = `${scenarioTitle(report)}, seed ${seedText(seed)}`;
  const { outcome } = runVerdict(report);
  const label = outcomeLabel(outcome, paint, outcome);
  if (result.violation === null) return `${label}  ${run}  ${paint.dim('hash')} ${result.hash}`;
  return `${paint.red('violated')}  ${run}  ${result.violation.property}: ${violationTexts(result.violation).message}`;
}

/**
 * Formats a table of properties with how often each was exercised. To save lines, the second half of the list
 * is printed beside the first.
 */
function propertyTable(properties: readonly PropertyResult[], title: string, paint: Paint): string[] {
  if (properties.length === 0) return [];
  const half = Math.ceil(properties.length / 2);
  const rows = properties.slice(0, half).map((left, i): Cell[] => {
    const right = properties[half + i];
    return [...cells(left, paint), '', ...(right === undefined ? [] : cells(right, paint))];
  });
  return ['', paint.bold(title), ...columns([...PROPERTY, GUTTER, ...PROPERTY], rows, paint.bold)];
}

const PROPERTY: readonly Column[] = [
  { title: '', align: 'left' },
  { title: '', align: 'left' },
  { title: '', align: 'right' },
];
const GUTTER: Column = { title: '', align: 'left' };

function cells({ status, id, exercised, undecided }: PropertyResult, paint: Paint): Cell[] {
  if (undecided !== undefined)
    return [{ text: '?', paint: paint.yellow }, id, { text: 'undecided', paint: paint.yellow }];
  switch (status) {
    case 'held':
      return [{ text: '✓', paint: paint.green }, id, `${count(exercised)} ×`];
    case 'violated':
      return [{ text: '✗', paint: paint.red }, id, `${count(exercised)} ×`];
    case 'not-exercised':
      return [{ text: '–', paint: paint.yellow }, id, { text: 'not exercised', paint: paint.yellow }];
  }
}

/** Formats the counts of a run's faults, messages, crashes and requests, and the states that it reached. */
function whatHappened(report: RunReport, paint: Paint): string[] {
  const { plan, result, requiredOfCampaign = [], isRoutine, account } = report;
  const features = formatDrawnFeatures(totalsOf(report).features);
  const { counts, properties, stalled, waitingFor } = result;
  const sometimes = properties.filter(({ kind }) => kind === 'sometimes');
  const seen = sometimes.filter(({ exercised }) => exercised > 0);
  const unseen = sometimes.filter(({ exercised }) => exercised === 0);
  const faults = formatFaultCounts(runInjected(report).faults);
  const skipped = formatSkipped(plan);
  const lost = `${count(counts.lost)} lost, ${count(counts.dropped)} dropped, ${count(counts.duplicated)} duplicated`;
  const sent = `${formatCount(counts.sent, 'message')} sent, ${count(counts.delivered)} delivered`;
  const stops = `${formatCount(counts.crashes, 'crash', 'crashes')}, ${formatCount(counts.restarts, 'restart')}`;
  const work = `${formatCount(counts.saves, 'save')}, ${formatCount(counts.timers, 'timer')} fired`;
  const rows: [string, string][] = [
    ...(features === null ? [] : [['features', features] satisfies [string, string]]),
    ['faults', faults.length === 0 ? 'none' : faults.join(', ')],
    ...(skipped === null ? [] : [['skipped', skipped] satisfies [string, string]]),
    ['network', `${sent}, ${lost}`],
    ['nodes', `${stops}, ${work}`],
    ['clients', `${formatCount(counts.requests, 'request')}, ${formatCount(counts.responses, 'response')}`],
  ];
  // For a run that is not routine, the summary already shows these facts.
  if (isRoutine === true) {
    for (const [title, lines] of Object.entries(account?.().facts ?? {}))
      if (lines.length > 0) rows.push([title, lines.flat().join('; ')]);
  }
  const missed = properties.filter(({ id, exercised }) => exercised === 0 && requiredOfCampaign.includes(id));
  if (missed.length > 0)
    rows.push(['required', `a campaign must also exercise ${missed.map(({ id }) => id).join(', ')}`]);
  if (seen.length > 0) {
    rows.push(['seen', seen.map(({ id, exercised }) => `${id} ${count(exercised)}×`).join(', ')]);
  }
  if (unseen.length > 0) rows.push(['not seen', unseen.map(({ id }) => id).join(', ')]);
  if (stalled === true) rows.push(['stuck', 'no progress: the run ended early']);
  if (waitingFor !== null) rows.push(['waits for', waitingFor]);
  return facts(rows, paint.dim);
}
