import { formatMiss } from '../mutants/mutants-summary.ts';
import type { MutantFinding, MutantsSummary } from '../mutants/mutants-summary.ts';
import type { Cell } from './columns.ts';
import { columns } from './columns.ts';
import { count, formatCount, duration } from '../../sim/format/text/number-format.ts';
import type { Paint } from './paint.ts';

const LAYOUT = [
  { title: 'Mutant', align: 'left' },
  { title: '', align: 'left' },
  { title: 'Scenario', align: 'left' },
  { title: 'First seed', align: 'right' },
  { title: 'Share', align: 'right' },
  { title: 'Events', align: 'right' },
  { title: 'Shrunk to', align: 'left' },
  { title: 'Caught by', align: 'left' },
] as const;

/** The results of a search for mutants, as lines: a table, and the missed bugs. */
export function mutantsReport(
  { seeds, findings, realMs, interrupted }: MutantsSummary,
  quiet: boolean,
  paint: Paint,
): string[] {
  const missed = findings.filter(({ first }) => first === null);
  const rows = findings.map((finding): Cell[] => rowOf(finding, paint));
  const good = interrupted === true ? paint.yellow('INTERRUPTED') : paint.green('FOUND');
  const label = missed.length === 0 ? good : paint.red('MISSED');
  const bugs = interrupted === true ? 'mutants that were tried' : 'mutants';
  const range = `seeds ${count(seeds.from)}..${count(seeds.to)}, ${duration(realMs)}`;
  const verdict = `${label}  ${count(findings.length - missed.length)} of ${count(findings.length)} ${bugs} are found (${range})`;
  if (quiet) return [verdict];
  const missedLines = missed.flatMap(({ id, summary, miss }) => [
    `  ${id}: ${summary}`,
    ...(miss === undefined ? [] : [`    ${formatMiss(miss)}`]),
  ]);
  const shrunk = findings.some(({ first }) => first?.shrunk !== undefined);
  const shown = LAYOUT.map((_, at) => at).filter((at) => shrunk || LAYOUT[at]?.title !== 'Shrunk to');
  const layout = shown.flatMap((at) => LAYOUT[at] ?? []);
  const cells = rows.map((row) => shown.map((at) => row[at] ?? ''));
  return [...columns(layout, cells, paint.bold), '', verdict, ...missedLines];
}

function rowOf({ id, scenario, share, first }: MutantFinding, paint: Paint): Cell[] {
  if (first === null) return [id, { text: 'missed', paint: paint.red }, scenario, '', '0 %', '', '', ''];
  const { seed, events, property, shrunk } = first;
  const found = { text: 'found', paint: paint.green };
  return [
    id,
    found,
    scenario,
    count(seed),
    `${String(Math.round(share * 1000) / 10)} %`,
    count(events),
    shrunk === undefined
      ? ''
      : `${formatCount(shrunk.faults, 'fault')}, ${formatCount(shrunk.nodes, 'node')}`,
    property,
  ];
}
