import { count, formatCount } from '../../sim/format/text/number-format.ts';
import { TERMINAL_WIDTH, columns, facts, truncate } from '../terminal/columns.ts';
import type { Cell, Column } from '../terminal/columns.ts';
import type { Paint } from '../terminal/paint.ts';
import type { PointKind } from './code-point.ts';
import type { CoverageSummary, ListedPoint, ReachedShare } from './coverage-summary.ts';

/** The paths of the files that `--coverage` writes. */
export interface CoverageFiles {
  readonly report: string;
  readonly lcov: string;
}

/** The number of entries in each list of the short report. */
const MAX_LISTED = 12;

/** The number of unmeasured packages that the short report names. */
const MAX_PACKAGES = 4;

const LABELS: Readonly<Record<PointKind, string>> = {
  function: 'never called',
  catch: 'never entered',
  statement: 'never runs',
  case: 'case never taken',
  true: 'never true',
  false: 'never false',
  'operand-false': 'operand never false',
  'operand-true': 'operand never true',
  equal: 'never equal',
  'off-by-one': 'never off by one',
  unparsed: 'not measured',
};

/**
 * Formats the totals, the folders, the functions that were never called, and the other outermost points that were missed.
 * A `short` report lists only the entries that stand for the most code.
 */
export function coverageReport(summary: CoverageSummary, length: 'short' | 'full', paint: Paint): string[] {
  const { missed, excluded, unparsed = [] } = summary;
  const isFull = length === 'full';
  const section = (title: string, points: readonly ListedPoint[], rowOf: RowOf): string[] =>
    points.length === 0 ? [] : ['', paint.bold(title), ...listLines(points, rowOf, isFull, paint)];
  const uncalled = missed.filter(({ kind }) => kind === 'function');
  const handlers = missed.filter(({ kind }) => kind === 'catch');
  const others = missed.filter(({ kind }) => kind !== 'function' && kind !== 'catch');
  const functionRow: RowOf = (point) => [point.function, sizeOf(point)];
  return [
    `${paint.bold('Code coverage')}  ${formatTotals(summary)}`,
    ...unparsed.map(
      ({ file, reason }) => `  ${LABELS.unparsed}: ${paint.cyan(file)} could not be parsed (${reason})`,
    ),
    ...packageLines(summary, isFull, paint),
    ...pathTable(summary, paint),
    ...section('Functions that no run has called', uncalled, functionRow),
    ...section('Catch blocks that no run has entered', handlers, (point) => [`in ${point.text}`, '']),
    ...section('Branches, operands and boundaries that no run has reached', others, (point) => [
      LABELS[point.kind],
      isFull ? `${point.text}  (in ${point.function})` : truncate(point.text, TERMINAL_WIDTH - 31),
    ]),
    ...(isFull
      ? section('Not counted: only the setup or a property has called these', excluded, functionRow)
      : []),
  ];
}

/** Lists all of these points below the names of their files. */
export function missedLines(points: readonly ListedPoint[], paint: Paint): string[] {
  return listLines(
    points,
    ({ kind, text }) => [LABELS[kind], truncate(text, TERMINAL_WIDTH - 31)],
    true,
    paint,
  );
}

/** Formats the paths of the written files. */
export function coverageFileLines({ report, lcov }: CoverageFiles, paint: Paint): string[] {
  const rows = [
    ['full list', report],
    ['lcov', lcov],
  ] as const;
  return facts(rows, paint.dim, 'copied');
}

function packageLines(
  { unmeasuredPackages: names = [] }: CoverageSummary,
  isFull: boolean,
  paint: Paint,
): string[] {
  const [first] = names;
  if (first === undefined) return [];
  const shown = isFull ? names : names.slice(0, MAX_PACKAGES);
  const more = names.length - shown.length;
  return [
    `  ${LABELS.unparsed}: ${formatCount(names.length, 'package')}: ${shown.join(', ')}${more === 0 ? '' : `, and ${count(more)} more`}`,
    paint.dim(`  To measure one, give its program an option such as coverage: ['${first}'].`),
  ];
}

function formatTotals({ outcomes, functions, catchBlocks, unparsed }: CoverageSummary): string {
  if (functions.total === 0 && catchBlocks === undefined)
    return `nothing was measured${unparsed === undefined ? ': the nodes have no code outside packages' : ''}`;
  const handled = catchBlocks === undefined ? '' : `, ${formatShare(catchBlocks)} catch blocks`;
  const called = `${formatShare(functions)} functions${handled}`;
  return outcomes.total === 0
    ? called
    : `${formatShare(outcomes)} outcomes (${formatPercent(outcomes)}), ${called}`;
}

/** Lists the folders, or the files if they are all in one folder. */
function pathTable(
  { folders, files, outcomes: all, catchBlocks: handlers }: CoverageSummary,
  paint: Paint,
): string[] {
  const [title, paths] = folders.length > 1 ? ['folder', folders] : ['file', files];
  if (paths.length < 2) return [];
  const titles = [
    ...(all.total > 0 ? ['outcomes', ''] : []),
    'functions',
    ...(handlers ? ['catch blocks'] : []),
  ];
  const layout: Column[] = [
    { title, align: 'left' },
    ...titles.map((each) => ({ title: each, align: 'right' }) as const),
  ];
  const rows = paths.map(({ path, outcomes, functions, catchBlocks }) => [
    path,
    ...(all.total > 0 ? [formatShare(outcomes), outcomes.total === 0 ? '' : formatPercent(outcomes)] : []),
    formatShare(functions),
    ...(handlers ? [catchBlocks === undefined ? '' : formatShare(catchBlocks)] : []),
  ]);
  return columns(layout, rows, paint.dim);
}

type RowOf = (point: ListedPoint) => readonly [string, string];

/** Lists points below the names of their files. */
function listLines(points: readonly ListedPoint[], rowOf: RowOf, isFull: boolean, paint: Paint): string[] {
  const largest = new Set([...points].sort((a, b) => b.outcomes - a.outcomes).slice(0, MAX_LISTED));
  const shown = isFull ? points : points.filter((point) => largest.has(point));
  const layout = (['right', 'left', 'left'] as const).map((align) => ({ title: '', align }));
  const lines = [...Map.groupBy(shown, ({ file }) => file)].flatMap(([file, own]) => {
    const rows = own.map((point): Cell[] => [String(point.line).padStart(6), ...rowOf(point)]);
    return [`  ${paint.cyan(file)}`, ...columns(layout, rows, paint.dim)];
  });
  const more = points.length - shown.length;
  return more === 0 ? lines : [...lines, paint.dim(`  … and ${count(more)} more in the full list`)];
}

function sizeOf({ outcomes }: ListedPoint): string {
  return outcomes === 0 ? '' : formatCount(outcomes, 'outcome');
}

function formatShare({ reached, total }: ReachedShare): string {
  return `${count(reached)} of ${count(total)}`;
}

/** Rounds down, so that 100 % means all. */
function formatPercent({ reached, total }: ReachedShare): string {
  return reached === total ? '100 %' : `${(Math.floor((1000 * reached) / total) / 10).toFixed(1)} %`;
}
