import type { DescribedEvent } from '../failure/described-event.ts';
import { differenceOf } from '../failure/nearest-pass.ts';
import type { NearestPass } from '../failure/nearest-pass.ts';
import type { RunSize, ShrunkReport } from '../run/shrunk-report.ts';
import { decisionCommand, replayCommand } from '../seed.ts';
import { columns, wrapAtCommas, wrapToLines } from './columns.ts';
import type { Cell } from './columns.ts';
import { optionalLine } from './failure-summary.ts';
import { firstScreen } from './first-screen.ts';
import type { Paint } from './paint.ts';
import { capitalize, count, formatCount, duration, moment } from '../../sim/format/text/number-format.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';

/** A shrunk scenario with more lines than this is not printed. */
const LINES_SHOWN = 60;

/** The result of shrinking: how much smaller the run is, its violation and steps, its file, and the command that runs it. */
export function shrunkSummary(shrunk: ShrunkReport, mutant: string | undefined, paint: Paint): string[] {
  const { violation, chain, scenario, report, trace, page, rerun, replay, nearestPass } = shrunk;
  const head = wrapAtCommas(`${paint.bold(capitalize(shrunkLine(shrunk)))} ${formatShrinkEffort(shrunk)}`);
  const foot = summaryFacts(
    [
      ['diverges', nearestPassLines(nearestPass)],
      ['fails', robustnessLines(shrunk)],
      ['scenario', [scenario]],
      ['report', [report]],
      // If the command cannot load the system, it cannot run the shrunk scenario either.
      ['run', replay === undefined ? [rerun] : []],
      ['html', optionalLine(page)],
      ['replay', [replay ?? replayCommand(trace, mutant)]],
      ['why', replay === undefined ? [decisionCommand(trace, mutant)] : []],
      ['keep', keepLines(shrunk)],
    ],
    paint.dim,
  );
  // The summary of the original run has already shown the rest of the violation.
  return firstScreen({ head, violation, isRepeated: true, chain, foot }, paint);
}

/**
 * Formats the details of shrinking that the summary omits: the sizes, and the scenario file. Begins with an
 * empty line.
 */
export function shrunkTables(shrunk: ShrunkReport, paint: Paint): string[] {
  return ['', ...sizeTable(shrunk, paint), '', ...fileShown(shrunk.text, paint)];
}

/** Formats the first event at which the failing run and the most similar passing run differ, with one line for each. */
export function nearestPassLines(nearest: NearestPass | undefined): string[] {
  const difference = nearest === undefined ? null : differenceOf(nearest);
  if (nearest === undefined || difference === null) return [];
  const place = ({ at, node }: DescribedEvent): string => `${moment(at)} ${node ?? 'fault'}`;
  const lines = [
    'from a similar run that passes, at this event:',
    `failing: ${place(nearest.event)} ${difference.failing}`,
    `passing: ${difference.passing === null ? 'no such fault at this time' : `${place(nearest.instead)} ${difference.passing}`}`,
  ];
  return lines.flatMap((line) => wrapToLines(1, line, SUMMARY_WIDTH));
}

/** The command that stores a shrunk run as a test, unless that is done or the command cannot load the system. */
export function keepLines({ replay, kept, rerun }: ShrunkReport): string[] {
  return replay === undefined && kept === undefined ? [`${rerun} --keep`] : [];
}

/** How reliably the shrunk scenario fails. */
export function robustnessLines({ robustness }: ShrunkReport): string[] {
  if (robustness === undefined) return [];
  const { runs, seeds, timings, percent } = robustness;
  return [`with ${seeds} of ${runs} seeds, and ${timings} of ${runs} with timings varied by ${percent} %`];
}

/** Summarises the result of shrinking in one line. It mentions nodes only if some were removed. */
export function shrunkLine({ before, after }: ShrunkReport): string {
  const of = (from: number, to: number, noun: string): string => `${formatCount(to, noun)} of ${count(from)}`;
  const hadOnlyRequests = before.faults === 0 && before.requests > 0;
  const plan = `shrunk to ${hadOnlyRequests ? of(before.requests, after.requests, 'request') : of(before.faults, after.faults, 'fault')}`;
  return after.nodes === before.nodes ? plan : `${plan} and ${of(before.nodes, after.nodes, 'node')}`;
}

/** How many runs shrinking took, how long, and why it ended. */
export function formatShrinkEffort({ attempts, realMs, ending }: ShrunkReport): string {
  const made = `in ${formatCount(attempts, 'run')}, ${duration(realMs)}`;
  switch (ending) {
    case 'nothing-left':
      return made;
    case 'out-of-time':
      return `${made}: time limit reached, a smaller run may exist`;
    case 'out-of-work':
      return `${made}: work limit reached, --shrink-for 5m may find a smaller run`;
    case 'interrupted':
      return `${made}: interrupted, a smaller run may exist`;
  }
}

function sizeTable({ before, after }: ShrunkReport, paint: Paint): string[] {
  const layout = [
    { title: '', align: 'left' },
    { title: 'Faults', align: 'right' },
    { title: 'Requests', align: 'right' },
    { title: 'Nodes', align: 'right' },
    { title: 'Clients', align: 'right' },
    { title: 'Time to violation', align: 'right' },
  ] as const;
  const row = (name: string, size: RunSize): Cell[] => [
    name,
    count(size.faults),
    count(size.requests),
    count(size.nodes),
    count(size.clients),
    duration(size.virtualMs),
  ];
  return columns(layout, [row('before', before), row('after', after)], paint.bold);
}

function fileShown(text: string, paint: Paint): string[] {
  const lines = text.trimEnd().split('\n');
  return lines.length > LINES_SHOWN ? [] : [...lines.map((line) => paint.dim(`    ${line}`.trimEnd())), ''];
}
