/** Statistics of the clients' waits, in milliseconds. */
export interface WaitSummary {
  readonly median: number;
  readonly p90: number;
  readonly most: number;
}

/** Returns the median, 90th percentile and maximum of a non-empty list of waits. */
export function summaryOf(waits: readonly number[]): WaitSummary {
  const sorted = waits.toSorted((a, b) => a - b);
  const at = (share: number): number => Math.round(sorted[Math.ceil(share * sorted.length) - 1] ?? NaN);
  return { median: at(0.5), p90: at(0.9), most: at(1) };
}
