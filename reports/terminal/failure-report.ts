import { signatureOf } from '../../sim/index.ts';
import type { Violation } from '../../sim/index.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import type { DescribedEvent } from '../failure/described-event.ts';
import type { FinalNodeState } from '../run/final-node-state.ts';
import type { RunReport } from '../run/run-report.ts';
import { replayCommand, seedText } from '../seed.ts';
import { acceptEntry } from '../text/accepted-texts.ts';
import { formatSkipped } from '../text/skipped.ts';
import { attentionReport } from './attention-report.ts';
import { chainLines } from './chain-lines.ts';
import { withFacts } from './first-screen.ts';
import { stackLines } from './code-lines.ts';
import type { Cell } from './columns.ts';
import { columns, facts } from './columns.ts';
import { operatorReport } from './operator-section.ts';
import type { Ink, Paint } from './paint.ts';
import { capitalize, count, formatCount, moment } from '../../sim/format/text/number-format.ts';
import { formatRunSpeed } from './speed.ts';
import { formatVersions } from '../text/versions.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

/** Formats the full report of a failed run: the violation, its causal chain, the last events and the replay command. */
export function failureReport(report: RunReport, context: FailureContext, paint: Paint): string[] {
  const { violation } = report.result;
  if (violation === null) throw new Error('a failure report needs a violation');
  const { chain } = context;
  return [
    `${paint.bold(paint.red('VIOLATED'))}  ${paint.bold(violation.property)}`,
    ...violationDetails(report, withFacts(violation, chain), paint),
    ...(chain.length === 0 ? [] : ['', paint.bold('Causal chain'), ...chainLines(chain, paint)]),
    ...detailSections(report, context, paint),
  ];
}

/** Formats the details of a failed run that its summary omits, beginning with an empty line. */
export function failureTables(report: RunReport, context: FailureContext, paint: Paint): string[] {
  const { violation } = report.result;
  return [
    ...(violation === null ? [] : violationDetails(report, violation, paint)),
    ...detailSections(report, context, paint),
  ];
}

function detailSections(report: RunReport, context: FailureContext, paint: Paint): string[] {
  const { operator } = report;
  return [
    ...stackLines(context.chain.at(-1)?.code ?? [], paint),
    '',
    paint.bold(eventsTitle(context)),
    ...eventTable(context.events, paint),
    ...nodeStateTable(context.nodeStates, paint),
    ...faultTable(context, paint),
    ...(operator === undefined ? [] : operatorReport(operator, report.result.measures, paint)),
    ...attentionReport(report, paint),
    '',
    ...fileLines(report, paint),
    '',
    `${formatRunSpeed(report)}  ${paint.dim('hash')} ${report.result.hash}`,
  ];
}

/** A label and its value. */
type Fact = [name: string, text: string];

function violationDetails(report: RunReport, violation: Violation, paint: Paint): string[] {
  const { stalled, waitingFor } = report.result;
  const sentence = report.properties.find(({ id }) => id === violation.property)?.sentence;
  const skipped = formatSkipped(report.plan);
  const where = `${scenarioTitle(report)}, seed ${seedText(report.seed)}, ${formatCount(report.nodes, 'node')}`;
  const when = `${moment(violation.atMicros)}, event ${count(violation.event)}`;
  const nodes = [violation.node, ...violation.others].filter((node) => node !== null);
  const { message, expected, seen } = violationTexts(violation);
  const versions = formatVersions(violation);
  const rows: Fact[] = [
    ...(sentence === undefined ? [] : [['property', sentence] satisfies Fact]),
    ['found', message],
    ['expected', expected],
    ['actual', seen],
    ...(nodes.length === 0 ? [] : [['nodes', [...new Set(nodes)].join(', ')] satisfies Fact]),
    ...(versions === null ? [] : [['versions', versions] satisfies Fact]),
    ['when', when],
    ['run', where],
    ...(skipped === null ? [] : [['skipped', skipped] satisfies Fact]),
    ...(stalled === true ? [['stuck', 'no progress: the run ended early'] satisfies Fact] : []),
    ...(waitingFor === null ? [] : [['waits for', waitingFor] satisfies Fact]),
    ...(violation.clues ?? []).flatMap(({ label, lines }) =>
      lines.map((line, at): Fact => [at === 0 ? label : '', line]),
    ),
  ];
  return ['', ...facts(rows, paint.dim)];
}

function eventsTitle({ nodes }: FailureContext): string {
  return `Last relevant events of ${nodes.length === 0 ? 'the cluster' : nodes.join(', ')}`;
}

function eventTable(detailSections: readonly DescribedEvent[], paint: Paint): string[] {
  if (detailSections.length === 0) return ['  none'];
  const layout = [
    { title: 'Time', align: 'right' },
    { title: 'Event', align: 'right' },
    { title: 'Node', align: 'left' },
    { title: 'What happened', align: 'left', maxWidth: 66 },
  ] as const;
  const rows = detailSections.map((event): Cell[] => [
    { text: moment(event.at), paint: paint.dim },
    { text: count(event.n), paint: paint.dim },
    event.node ?? '',
    event.weight === 'routine' ? event.words : { text: event.words, paint: paintOf(event, paint) },
  ]);
  return columns(layout, rows, paint.bold);
}

function paintOf({ weight }: DescribedEvent, paint: Paint): Ink {
  return weight === 'fault' ? paint.yellow : paint.cyan;
}

function nodeStateTable(nodeStates: readonly FinalNodeState[], paint: Paint): string[] {
  if (nodeStates.length === 0) return [];
  const facts = [...new Set(nodeStates.flatMap((state) => Object.keys(state.facts)))];
  const layout = ['Node', 'Status', ...facts.map(capitalize)].map(
    (title) => ({ title, align: 'left' }) as const,
  );
  const rows = nodeStates.map(({ node, condition, facts: known }): Cell[] => [
    node,
    condition === 'running' ? condition : { text: condition, paint: paint.yellow },
    ...facts.map((fact) => known[fact] ?? ''),
  ]);
  return ['', paint.bold('Node states at the failure'), ...columns(layout, rows, paint.bold)];
}

function faultTable({ faults, faultCount }: FailureContext, paint: Paint): string[] {
  if (faults.length === 0) return ['', paint.bold('No faults injected')];
  const title =
    faultCount > faults.length
      ? `Faults injected (the last ${faults.length} of ${count(faultCount)})`
      : 'Faults injected';
  const layout = [
    { title: '', align: 'right' },
    { title: '', align: 'left', maxWidth: 80 },
  ] as const;
  const rows = faults.map((fault): Cell[] => [
    { text: moment(fault.at), paint: paint.dim },
    fault.words.replace(/^FAULT /, ''),
  ]);
  return ['', paint.bold(title), ...columns(layout, rows, paint.bold)];
}

function fileLines({ result, files, replay, rerun, mutant }: RunReport, paint: Paint): string[] {
  const rows: Fact[] = [];
  if (files.trace !== undefined) {
    rows.push(['replay it', replay ?? replayCommand(files.trace, mutant)]);
  }
  if (rerun !== null) rows.push(['run it again', rerun]);
  if (files.trace !== undefined) rows.push(['trace', files.trace]);
  if (files.report !== undefined) rows.push(['report', files.report]);
  if (result.violation !== null && result.accepted !== undefined)
    rows.push(['set it aside', acceptEntry(signatureOf(result.violation))]);
  return facts(rows, paint.dim, 'copied');
}
