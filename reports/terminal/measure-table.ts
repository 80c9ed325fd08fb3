import { isShare } from '../../sim/index.ts';
import type { Measure, Share, Summary } from '../../sim/index.ts';
import {
  RESPONSE_MEASURE_PREFIX,
  isWorkMeasure,
  measureFormatOf,
} from '../../sim/format/text/measure-name.ts';
import { seedText } from '../seed.ts';
import type { Seed } from '../seed.ts';
import type { Cell } from './columns.ts';
import { columns } from './columns.ts';
import type { Paint } from './paint.ts';
import { count, exactPercentage } from '../../sim/format/text/number-format.ts';

/**
 * Formats the measures of a run or a campaign as tables, with the ratios last. Returns no lines if there are
 * no measures. A campaign has `seedsOfMax`, by measure.
 */
export function measureTable(
  measures: Readonly<Record<string, Measure>>,
  paint: Paint,
  seedsOfMax: Readonly<Record<string, Seed>> = {},
): string[] {
  const seeds = new Map(Object.entries(seedsOfMax).map(([name, seed]) => [name, seedText(seed)]));
  const summaries: Cell[][] = [];
  const shares: Cell[][] = [];
  for (const name of Object.keys(measures).sort()) {
    const measure = measures[name];
    // The summary already shows the counts of responses and of work.
    if (measure === undefined || name.startsWith(RESPONSE_MEASURE_PREFIX) || isWorkMeasure(name)) continue;
    if (isShare(measure)) shares.push(shareRow(name, measure));
    else summaries.push([...summaryRow(name, measure), ...(seeds.size === 0 ? [] : [seeds.get(name) ?? ''])]);
  }
  return [
    ...table(
      ['Measure', 'n', 'min', 'p50', 'p99', 'max', 'mean', ...(seeds.size === 0 ? [] : ['seed of max'])],
      summaries,
      paint,
    ),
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
