import { isShare } from '../../sim/index.ts';
import type { Measure, Share, Summary } from '../../sim/index.ts';
import { RESPONSE_MEASURE_PREFIX, measureFormatOf } from '../../sim/format/text/measure-name.ts';
import type { Cell } from './columns.ts';
import { columns } from './columns.ts';
import type { Paint } from './paint.ts';
import { count, exactPercentage } from '../../sim/format/text/number-format.ts';

/**
 * Formats the measures of a run or a campaign as tables, with the ratios last. Returns no lines if there are
 * no measures.
 */
export function measureTable(measures: Readonly<Record<string, Measure>>, paint: Paint): string[] {
  const summaries: Cell[][] = [];
  const shares: Cell[][] = [];
  for (const name of Object.keys(measures).sort()) {
    const measure = measures[name];
    // The summary already shows the counts of responses.
    if (measure === undefined || name.startsWith(RESPONSE_MEASURE_PREFIX)) continue;
    if (isShare(measure)) shares.push(shareRow(name, measure));
    else summaries.push(summaryRow(name, measure));
  }
  return [
    ...table(['Measure', 'n', 'min', 'p50', 'p99', 'max', 'mean'], summaries, paint),
    ...table(['Share', 'n', 'wrong', 'right'], shares, paint),
  ];
}

function table(titles: readonly string[], rows: readonly Cell[][], paint: Paint): string[] {
  if (rows.length === 0) return [];
  const layout = titles.map((title, i) => ({ title, align: i === 0 ? 'left' : 'right' }) as const);
  return ['', ...columns(layout, rows, paint.bold)];
}

function summaryRow(name: string, { n, min, p50, p99, max, mean }: Summary): Cell[] {
  const { label, format } = measureFormatOf(name);
  return [label, count(n), format(min), format(p50), format(p99), format(max), format(mean)];
}

function shareRow(name: string, { n, right }: Share): Cell[] {
  return [measureFormatOf(name).label, count(n), count(n - right), exactPercentage(right, n)];
}
