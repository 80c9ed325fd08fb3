import { formatMeasure } from '../../../sim/format/text/measure-name.ts';
import { capitalize } from '../../../sim/format/text/number-format.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import { STATUS_MARKS } from '../../checklist/checklist-entries.ts';
import {
  STATUS_OF,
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
} from '../../comparison/comparison-texts.ts';
import type { Comparison, ComparisonCell, ComparisonRow } from '../../comparison/comparison.ts';
import { formatInvalidRows, formatRowWarnings } from '../../comparison/row-warnings.ts';
import { runCommand } from '../../rerun.ts';
import type { Rerun } from '../../rerun.ts';
import { violationTexts } from '../../text/violation-texts.ts';
import { CAMPAIGN_STYLE } from '../campaign/campaign-style.ts';
import { table } from '../campaign/tables.ts';
import { escapeHtml, pageOpening } from '../html.ts';
import { measureChart } from './measure-chart.ts';

const STYLE = `
.answer { font-size: 16px; }
td a[class=''] { color: inherit; }
.s0 { --series: var(--accent); }
.s1 { --series: light-dark(#00795c, #1fb98f); }
.s2 { --series: light-dark(#b36b00, #f2b84b); }
.s3 { --series: light-dark(#7b3fc4, #c39bff); }
.s4 { --series: light-dark(#00838f, #4dd0e1); }
.s5 { --series: var(--soft); }
line.series { stroke: var(--series); stroke-width: 2; }
line.limit { stroke-dasharray: 6 4; }
circle { fill: var(--series); }
circle.missed { fill: var(--violation); stroke: var(--series); stroke-width: 2; }
a:hover circle, a:focus circle { r: 7px; }
figure .legend i.key { width: 14px; height: 3px; border: 0; vertical-align: 4px; background: var(--series); }
.plot { padding-left: 66px; }
thead th { white-space: normal; overflow-wrap: normal; vertical-align: bottom; }
`;

const FIRST_MISS =
  '<p class="soft">A run with an objective stops at its first miss when it is repeated, which can be before its worst value.</p>';

/** The HTML report of a comparison. `linkTo` converts the path of a run's page to a URL relative to this page. */
export function comparisonPage(comparison: Comparison, linkTo: (path: string) => string): string {
  const { scenario, verdict, keys, columns, rows } = comparison;
  const linkOf = ({ failure }: ComparisonRow): string | undefined =>
    failure?.files.page === undefined ? undefined : linkTo(failure.files.page);
  // A failed run's page ends at its first miss, so it may lack the value of a point.
  const linkOfPoint = (row: ComparisonRow, { seed }: ComparisonCell): string =>
    `#${anchorOf(comparison, row, seed)}`;
  const answer = capitalize(formatAnswer(comparison).join(' '));
  const adjustments = formatAdjustments(comparison).join('; ');
  const warnings = formatRowWarnings(comparison).map((text) => `<p>${escapeHtml(text)}</p>`);
  const failures = rows.flatMap((row) => failureCard(comparison, row, linkOf(row)));
  return [
    ...pageOpening(`${verdict} · ${scenario}, ${keys.join(', ')}`),
    `<style>${CAMPAIGN_STYLE}${STYLE}</style>`,
    '<main>',
    `<p class="about"><strong class="${STATUS_OF[verdict]}">${STATUS_MARKS[STATUS_OF[verdict]]} ${capitalize(verdict)}</strong> ${formatRuns(comparison)}; each figure is that of the worst run</p>`,
    `<h1>${escapeHtml(formatSubject(comparison))}</h1>`,
    ...(answer === '' ? [] : [`<p class="answer">${escapeHtml(answer)}</p>`]),
    ...formatInvalidRows(comparison).map((text) => `<p>Invalid: ${escapeHtml(text)}.</p>`),
    ...formatCaveats(comparison).map((text) => `<p>Caution: ${escapeHtml(text)}.</p>`),
    ...(adjustments === '' ? [] : [`<p>Adjusted: ${escapeHtml(adjustments)}.</p>`]),
    ...formatKeysWithoutEffect(comparison).map((text) => `<p>${escapeHtml(capitalize(text))}.</p>`),
    '<section class="charts">',
    ...columns.flatMap((_, at) =>
      isWorthCharting(comparison, at) ? measureChart(comparison, at, linkOfPoint) : [],
    ),
    '</section>',
    '<h2>Values</h2>',
    ...valueTable(comparison, linkOf, linkOfPoint),
    ...(warnings.length === 0 ? [] : ['<h2>Warnings</h2>', ...warnings]),
    ...(failures.length === 0 ? [] : ['<h2>Failed runs</h2>', FIRST_MISS, ...failures]),
    '<details><summary>The worst run of each value</summary>',
    FIRST_MISS,
    ...rows.flatMap((row) => worstRuns(comparison, row)),
    '</details>',
    '</main>',
    '',
  ].join('\n');
}

/** Whether a column has an objective, or differs between the rows. The table has the others too. */
function isWorthCharting({ rows }: Comparison, column: number): boolean {
  const cells = rows.map((row) => row.cells[column]);
  return cells.some((cell) => cell?.limit !== undefined || cell?.value !== cells[0]?.value);
}

function valueTable(
  comparison: Comparison,
  linkOf: (row: ComparisonRow) => string | undefined,
  linkOfPoint: (row: ComparisonRow, cell: ComparisonCell) => string,
): string[] {
  const { keys, columns, rows } = comparison;
  const titles = columns.map(
    (column, at) =>
      `${formatMeasure(column.measure)}, ${formatObjective(column, commonLimit(comparison, at))}`,
  );
  return table(
    [...keys, 'verdict', ...titles].map(escapeHtml),
    rows.map((row) => {
      const status = statusOfRow(row);
      const verdict = linked(
        `${STATUS_MARKS[status]} ${formatRowVerdict(comparison, row)}`,
        linkOf(row),
        status,
      );
      const cells = columns.map((column, at) => {
        const cell: ComparisonCell = row.cells[at] ?? { value: null, isMissed: false };
        const text = linked(
          formatCell(column, cell),
          cell.seed === undefined ? undefined : linkOfPoint(row, cell),
        );
        return cell.isMissed ? `<b class="violated">${text}</b>` : text;
      });
      return [...row.values.map(escapeHtml), verdict, ...cells];
    }),
  );
}

function failureCard(comparison: Comparison, row: ComparisonRow, link: string | undefined): string[] {
  if (row.failure === undefined) return [];
  const { seed, violation } = row.failure;
  const { message, expected, seen } = violationTexts(violation);
  return [
    `<article><h3>${linked(`${formatValues(comparison, row)}, seed ${seed}`, link)}</h3>`,
    `<p>${escapeHtml(message)} <span class="soft">${escapeHtml(`Expected: ${expected}. Actual: ${seen}.`)}</span></p>`,
    `<p><code>${escapeHtml(runCommand(seed, row.rerun))}</code></p></article>`,
  ];
}

/** Lists the runs from which the cells of a row come, each with its values and a command without `--objective`, which would end it early. */
function worstRuns(comparison: Comparison, row: ComparisonRow): string[] {
  const cells = comparison.columns.flatMap((column, at) => {
    const cell = row.cells[at];
    return cell?.seed === undefined
      ? []
      : [
          {
            seed: cell.seed,
            text: `${formatMeasure(column.measure)}, ${column.statistic} ${formatCell(column, cell)}`,
          },
        ];
  });
  return groupBy(cells, ({ seed }) => String(seed)).map((alike) => {
    const { seed } = alike[0];
    const title = `${formatValues(comparison, row)}, seed ${seed}: ${alike.map(({ text }) => text).join('; ')}`;
    return `<p id="${anchorOf(comparison, row, seed)}">${escapeHtml(title)}<br><code>${escapeHtml(`${runCommand(seed, withoutObjectives(row.rerun))} --report`)}</code></p>`;
  });
}

function withoutObjectives(rerun: Rerun): Rerun {
  return 'test' in rerun ? rerun : rerun.filter((word, at) => ![word, rerun[at - 1]].includes('--objective'));
}

function anchorOf({ rows }: Comparison, row: ComparisonRow, seed: ComparisonCell['seed']): string {
  return `row-${rows.indexOf(row) + 1}-seed-${Number(seed)}`;
}

function linked(text: string, url: string | undefined, kind = ''): string {
  return url === undefined
    ? `<span class="${kind}">${escapeHtml(text)}</span>`
    : `<a class="${kind}" href="${escapeHtml(url)}">${escapeHtml(text)}</a>`;
}
