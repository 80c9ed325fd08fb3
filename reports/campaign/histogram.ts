/** Observations counted in bins of equal width. A bin includes its upper edge, so a value equal to a limit is within it. */
export interface Histogram {
  /** The lower edge of the first bin, inclusive. It is 0 unless there are negative values. */
  readonly from: number;
  readonly binWidth: number;
  readonly counts: readonly number[];
  /** The further observations in each bin, to which the limit does not apply. */
  readonly exempt?: readonly number[];
}

type Frequencies = readonly (readonly [value: number, times: number])[];

const MAX_BINS = 40;

/**
 * The extra room that a histogram shows beyond the measure's limit, as a fraction of the distance from its
 * lower edge to that limit.
 */
const MARGIN = 0.1;

/**
 * The histogram of values with their frequencies. Its range includes 0 and the limit. `withExempt` has the same values,
 * and those to which the limit does not apply.
 */
export function histogramOf(frequencies: Frequencies, limit: number, withExempt?: Frequencies): Histogram {
  const shown = [...frequencies, ...(withExempt ?? [])];
  const min = shown.reduce((least, [value]) => Math.min(least, value), Math.min(0, limit));
  const max = shown.reduce((most, [value]) => Math.max(most, value), limit + (limit - min) * MARGIN);
  const binWidth = roundStep((max - min) / MAX_BINS);
  const from = Math.floor(min / binWidth) * binWidth;
  const binOf = (value: number): number => Math.max(0, Math.ceil((value - from) / binWidth) - 1);
  const binned = (values: Frequencies): number[] => {
    const bins = Array.from({ length: binOf(max) + 1 }, () => 0);
    for (const [value, times] of values) bins[binOf(value)] = (bins[binOf(value)] ?? 0) + times;
    return bins;
  };
  const counts = binned(frequencies);
  const exempt = withExempt && binned(withExempt).map((all, bin) => Math.max(0, all - (counts[bin] ?? 0)));
  return { from, binWidth, counts, ...(exempt && { exempt }) };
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
