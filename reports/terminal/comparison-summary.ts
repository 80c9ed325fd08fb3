import { formatMeasure } from '../../sim/format/text/measure-name.ts';
import { count, duration } from '../../sim/format/text/number-format.ts';
import { STATUS_MARKS } from '../checklist/checklist-entries.ts';
import {
  STATUS_OF,
  VERDICT_LABELS,
  commonLimit,
  formatAdjustments,
  formatAnswer,
  formatCaveats,
  formatCell,
  formatKeysWithoutEffect,
  formatObjective,
  formatRowVerdict,
  formatRuns,
  formatSubject,
  formatValues,
  statusOfRow,
} from '../comparison/comparison-texts.ts';
import type { Comparison, ComparisonRow } from '../comparison/comparison.ts';
import { formatInvalidRows, formatRowWarnings } from '../comparison/row-warnings.ts';
import { runCommand } from '../rerun.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { columns, wrapAtCommas, wrapHanging, wrapped } from './columns.ts';
import type { Cell, Column } from './columns.ts';
import { optionalLine } from './failure-summary.ts';
import type { Ink, Paint } from './paint.ts';
import { SUMMARY_WIDTH, listLines, summaryFacts } from './summary-facts.ts';
import { statusInk } from './checklist-lines.ts';

/** The width at which the name of a measure wraps in the table's head. */
const TITLE_WIDTH = 11;

/** The max number of violations, warnings or missing results that are described below the table. */
const MAX_DESCRIBED = 3;

function inkOf(verdict: Comparison['verdict'], paint: Paint): Ink {
  return statusInk(STATUS_OF[verdict], paint);
}

/** One line that says how a comparison ended. */
export function comparisonVerdictLine(comparison: Comparison, paint: Paint): string {
  const { verdict } = comparison;
  return `${paint.bold(inkOf(verdict, paint)(VERDICT_LABELS[verdict]))}  ${formatSubject(comparison)}`;
}

/** Formats a comparison: its verdict, a table with a row for each value, and the values that meet the objectives. */
export function comparisonSummary(comparison: Comparison, paint: Paint): string[] {
  const { rows, realMs, page } = comparison;
  const withVerdict = (wanted: ComparisonRow['verdict']): ComparisonRow[] =>
    rows.filter(({ verdict, runs }) => verdict === wanted && runs > 0).slice(0, MAX_DESCRIBED);
  const untested = rows
    .filter((row) => row.runs > 0 && row.untested.length > 0)
    .slice(0, MAX_DESCRIBED)
    .map((row) => `${formatValues(comparison, row)}: ${row.untested.join('; ')}`);
  const undecided = rows
    .filter((row) => row.undecided.length > 0)
    .slice(0, MAX_DESCRIBED)
    .flatMap((row) =>
      row.undecided.map((text, at) => (at === 0 ? `${formatValues(comparison, row)}: ${text}` : text)),
    );
  return [
    ...wrapAtCommas(comparisonVerdictLine(comparison, paint)),
    '',
    ...table(comparison, paint),
    '',
    ...summaryFacts(
      [
        ['answer', formatAnswer(comparison).flatMap(listLines)],
        ['invalid', firstLines(formatInvalidRows(comparison))],
        ['caution', textLines(formatCaveats(comparison))],
        ['adjusted', textLines(formatAdjustments(comparison))],
        ['no effect', textLines(formatKeysWithoutEffect(comparison))],
        ['violated', withVerdict('violated').flatMap((row) => failureLines(comparison, row))],
        [
          'missed',
          withVerdict('missed')
            .slice(0, 1)
            .flatMap((row) => failureLines(comparison, row)),
        ],
        ['warnings', firstLines(formatRowWarnings(comparison))],
        ['undecided', textLines([...new Set(undecided)])],
        ['untested', textLines(untested)],
        ['runs', [`${formatRuns(comparison)} in ${duration(realMs)}; each figure is that of the worst run`]],
        ['html', optionalLine(page)],
      ],
      paint.dim,
    ),
  ];
}

function textLines(texts: readonly string[]): string[] {
  return texts.flatMap((text) => wrapHanging(text, SUMMARY_WIDTH));
}

function firstLines(texts: readonly string[]): string[] {
  const more = texts.length - MAX_DESCRIBED;
  return textLines([
    ...texts.slice(0, MAX_DESCRIBED),
    ...(more > 0 ? [`and ${count(more)} more, with --report or --json`] : []),
  ]);
}

function table(comparison: Comparison, paint: Paint): string[] {
  const { keys, columns: measures, rows } = comparison;
  const titles = [
    ...keys.map((key) => [key]),
    ['verdict'],
    ...measures.map((column, at) => [
      ...wrapped(formatMeasure(column.measure), TITLE_WIDTH),
      formatObjective(column, commonLimit(comparison, at)),
    ]),
  ];
  const height = Math.max(...titles.map(({ length }) => length));
  const head = Array.from({ length: height }, (_, line) =>
    titles.map((title): Cell => ({ text: title[line - height + title.length] ?? '', paint: paint.bold })),
  );
  const body = rows.map((row): Cell[] => [
    ...row.values,
    {
      text: `${STATUS_MARKS[statusOfRow(row)]} ${formatRowVerdict(comparison, row)}`,
      paint: statusInk(statusOfRow(row), paint),
    },
    ...measures.map((column, at): Cell => {
      const cell = row.cells[at] ?? { value: null, isMissed: false };
      const text = formatCell(column, cell);
      return cell.isMissed ? { text: `${STATUS_MARKS.violated} ${text}`, paint: paint.red } : text;
    }),
  ]);
  const layout = titles.map((_, at): Column => ({ title: '', align: at > keys.length ? 'right' : 'left' }));
  return columns(layout, [...head, ...body], paint.bold);
}

/** Describes the failed run of a row, with the command that repeats and shrinks it. */
function failureLines(comparison: Comparison, row: ComparisonRow): string[] {
  if (row.failure === undefined) return [];
  const { seed, violation } = row.failure;
  const what = row.verdict === 'violated' ? `${violation.property}: ` : '';
  return [
    ...wrapHanging(
      `${formatValues(comparison, row)}, seed ${seed}: ${what}${violationTexts(violation).message}`,
      SUMMARY_WIDTH,
    ),
    runCommand(seed, row.rerun),
  ];
}
