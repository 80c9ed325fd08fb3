/** Observations counted in bins of equal width. A bin includes its upper edge, so a value equal to a limit is within it. */
export interface Histogram {
  /** The lower edge of the first bin, inclusive. It is 0 unless there are negative values. */
  readonly from: number;
  readonly binWidth: number;
  readonly counts: readonly number[];
}

const MAX_BINS = 40;

/**
 * The extra room that a histogram shows beyond the measure's limit, as a fraction of the distance from its
 * lower edge to that limit.
 */
const MARGIN = 0.1;

/** The histogram of values with their frequencies. Its range includes 0 and the limit. */
export function histogramOf(
  frequencies: readonly (readonly [value: number, times: number])[],
  limit: number,
): Histogram {
  const min = frequencies.reduce((least, [value]) => Math.min(least, value), Math.min(0, limit));
  const max = frequencies.reduce((most, [value]) => Math.max(most, value), limit + (limit - min) * MARGIN);
  const binWidth = roundStep((max - min) / MAX_BINS);
  const from = Math.floor(min / binWidth) * binWidth;
  const binOf = (value: number): number => Math.max(0, Math.ceil((value - from) / binWidth) - 1);
  const counts = Array.from({ length: binOf(max) + 1 }, () => 0);
  for (const [value, times] of frequencies) counts[binOf(value)] = (counts[binOf(value)] ?? 0) + times;
  return { from, binWidth, counts };
}

/**
 * Returns the smallest number of the form 1, 2 or 5 times a power of ten that is at least `min`, or 1 if
 * `min` is not positive.
 */
export function roundStep(min: number): number {
  if (min <= 0) return 1;
  const power = 10 ** Math.floor(Math.log10(min));
  return power * ([1, 2, 5].find((factor) => factor * power >= min) ?? 10);
}
