import { parseDuration } from '../../sim/index.ts';
import type { ComparisonRow } from './comparison.ts';

type Row = Pick<ComparisonRow, 'values' | 'verdict'>;

/** Returns the rows that have passed although both a smaller and a larger value of one key have missed an objective. */
export function passesBetweenMisses<R extends Row>(rows: readonly R[]): readonly R[] {
  const misses = rows.filter(({ verdict }) => verdict === 'missed');
  const isBetween = ({ values }: Row, key: number): boolean => {
    const own = amountOf(values[key]);
    const amounts = misses
      .filter((miss) => miss.values.every((value, at) => at === key || value === values[at]))
      .map((miss) => amountOf(miss.values[key]));
    return amounts.some((amount) => amount < own) && amounts.some((amount) => amount > own);
  };
  return rows.filter((row) => row.verdict === 'passed' && row.values.some((_, key) => isBetween(row, key)));
}

/** Returns a duration, a percentage or a number as a number. Any other value gives NaN, and so has no order. */
function amountOf(value = ''): number {
  return parseDuration(value) ?? (value.endsWith('%') ? Number(value.slice(0, -1)) / 100 : Number(value));
}
