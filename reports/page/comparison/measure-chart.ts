import { formatMeasure, formatStatistic } from '../../../sim/format/text/measure-name.ts';
import { capitalize } from '../../../sim/format/text/number-format.ts';
import { isLowerLimit } from '../../../sim/index.ts';
import { roundStep } from '../../campaign/histogram.ts';
import { commonLimit, formatCell, formatObjective, formatValues } from '../../comparison/comparison-texts.ts';
import type {
  ComparedMeasure,
  Comparison,
  ComparisonCell,
  ComparisonRow,
} from '../../comparison/comparison.ts';
import { escapeHtml } from '../html.ts';

/** Vertical positions are in pixels, and horizontal ones are percentages, so that text keeps its size at any width. */
const TOP = 14;
const BASELINE = 174;
const HEIGHT = BASELINE + 22;

const MAX_Y_INTERVALS = 4;

/** The number of characters that all labels of the horizontal axis may have together. */
const LABEL_CHARACTERS = 52;

/** The number of colours that the style sheet has for lines. */
const SERIES_COLOURS = 6;

/** A row's value of the charted measure. */
interface Point extends ComparisonCell {
  readonly value: number;
  readonly row: ComparisonRow;
}

/** The vertical axis. */
interface Scale {
  readonly ticks: readonly number[];
  readonly y: (value: number) => number;
}

/**
 * Draws one column of a comparison against the values of its first key, with a line for each combination of the other
 * keys. `linkOf` returns the URL that leads to the run of a point.
 */
export function measureChart(
  comparison: Comparison,
  index: number,
  linkOf: (row: ComparisonRow, cell: ComparisonCell) => string,
): string[] {
  const { keys, rows } = comparison;
  const column = comparison.columns[index];
  const points = rows.flatMap((row): Point[] => {
    const cell = row.cells[index];
    return cell === undefined || cell.value === null ? [] : [{ ...cell, value: cell.value, row }];
  });
  if (column === undefined || points.length === 0) return [];
  const labels = [...new Set(rows.map(({ values }) => values[0] ?? ''))];
  const x = (label = ''): string => `${((100 * (labels.indexOf(label) + 0.5)) / labels.length).toFixed(2)}%`;
  const limit = commonLimit(comparison, index);
  const scale = scaleOf(
    [...points.map(({ value }) => value), ...(limit === undefined ? [] : [limit])],
    column,
  );
  const seriesOf = ({ values }: ComparisonRow): string =>
    keys
      .slice(1)
      .map((key, at) => `${key}=${values[at + 1]}`)
      .join(' ');
  const series = [...new Set(rows.map(seriesOf))];
  const colourOf = (name: string): string => `s${series.indexOf(name) % SERIES_COLOURS}`;
  const lines = series.flatMap((name) =>
    points
      .filter(({ row }) => seriesOf(row) === name)
      .flatMap((to, at, all) => {
        const from = all[at - 1];
        if (from === undefined) return [];
        const ends = `x1="${x(from.row.values[0])}" y1="${scale.y(from.value)}" x2="${x(to.row.values[0])}" y2="${scale.y(to.value)}"`;
        return [`<line class="series ${colourOf(name)}" ${ends}/>`];
      }),
  );
  const dots = points.map((point) => {
    const { row, value, isMissed } = point;
    const title = escapeHtml(`${formatValues(comparison, row)}: ${formatCell(column, point)}`);
    const dot = `<circle class="${colourOf(seriesOf(row))}${isMissed ? ' missed' : ''}" cx="${x(row.values[0])}" cy="${scale.y(value)}" r="5"><title>${title}</title></circle>`;
    return `<a href="${escapeHtml(linkOf(row, point))}">${dot}</a>`;
  });
  const name = capitalize(formatMeasure(column.measure));
  const legend = series.map(
    (each) => `<span><i class="key ${colourOf(each)}"></i> ${escapeHtml(each)}</span>`,
  );
  const every = Math.ceil(labels.reduce((sum, { length }) => sum + length + 1, 0) / LABEL_CHARACTERS);
  return [
    '<figure>',
    `<figcaption><h2>${escapeHtml(name)} <small>${column.statistic} in the worst run</small></h2>`,
    `${keys.length > 1 ? `<p class="legend">${legend.join(' ')}</p>` : ''}</figcaption>`,
    `<div class="plot"><svg height="${HEIGHT}" role="group" aria-label="${escapeHtml(`${name} by ${keys.join(' and ')}`)}">`,
    ...(limit === undefined ? [] : objectiveMarks(column, limit, scale)),
    ...scale.ticks.flatMap((value) => [
      `<line class="grid" x2="100%" y1="${scale.y(value)}" y2="${scale.y(value)}"/>`,
      `<text class="y" x="-8" y="${scale.y(value) + 4}" text-anchor="end">${escapeHtml(formatStatistic(column, value))}</text>`,
    ]),
    ...labels
      .filter((_, at) => at % every === 0)
      .map(
        (label) =>
          `<text class="x" x="${x(label)}" y="${BASELINE + 20}" text-anchor="middle">${escapeHtml(label)}</text>`,
      ),
    ...(limit === undefined
      ? []
      : [`<line class="limit" x2="100%" y1="${scale.y(limit)}" y2="${scale.y(limit)}"/>`]),
    ...lines,
    ...dots,
    '</svg></div>',
    `<p class="axis-title">${escapeHtml(keys[0] ?? '')}</p>`,
    '</figure>',
  ];
}

/** Shades the side of an objective's line that misses it, and labels the line. */
function objectiveMarks(column: ComparedMeasure, limit: number, { y }: Scale): string[] {
  const [top, bottom] = isLowerLimit(column.statistic) ? [y(limit), BASELINE] : [TOP, y(limit)];
  return [
    `<rect class="beyond" width="100%" y="${top}" height="${bottom - top}"/>`,
    `<text class="limit" x="6" y="${y(limit) - 7}">${escapeHtml(formatObjective(column, limit))}</text>`,
  ];
}

/** Returns an axis with round ticks that covers the values. It includes 0, unless they are shares. */
function scaleOf(values: readonly number[], { statistic }: ComparedMeasure): Scale {
  const covered = [...values, statistic === 'share' ? 1 : 0];
  const [min, max] = [Math.min(...covered), Math.max(...covered)];
  const rough = roundStep((max - min || 1) / MAX_Y_INTERVALS);
  const step = statistic !== 'share' && values.every(Number.isInteger) ? Math.max(1, rough) : rough;
  const last = Math.ceil(max / step - 1e-9) + (max === 0 ? 1 : 0);
  const first = Math.min(Math.floor(min / step + 1e-9), last - 1);
  return {
    ticks: Array.from({ length: last - first + 1 }, (_, at) => (first + at) * step),
    y: (value) => Math.round(BASELINE - ((BASELINE - TOP) * (value / step - first)) / (last - first)),
  };
}
