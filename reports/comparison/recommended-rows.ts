import type { ComparisonRow } from './comparison.ts';

/** Whether a real node cannot use the values of a row, although the simulation can. */
export function isInvalid({ advice }: Pick<ComparisonRow, 'advice'>): boolean {
  return advice.errors.length > 0;
}

/** Whether a row has passed with values that a real node can use. */
export function isRecommended(row: Pick<ComparisonRow, 'advice' | 'verdict'>): boolean {
  return row.verdict === 'passed' && !isInvalid(row);
}
