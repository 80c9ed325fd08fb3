import type { Micros } from '../../primitives/clock/micros.ts';

/** Summary statistics of a measure's observations. Percentiles use the nearest-rank method. */
export interface Summary {
  readonly n: number;
  readonly min: number;
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
  readonly mean: number;
}

/** The number of successes (`right`) in `n` observations, and their ratio (`share`). */
export interface Share {
  readonly n: number;
  readonly right: number;
  readonly share: number;
}

/** The result of a measure: summary statistics of its values, or a share of successes. */
export type Measure = Summary | Share;

/** One value of a measure, with the true time and the number of the event at which it was recorded. */
export interface Observation {
  readonly value: number;
  readonly at: Micros;
  readonly event: number;
  /** Set if the value is only a lower bound; see `Reporter.measureOpen`. */
  readonly isOpen?: true;
}

/** The highest observation of a measure, and the true time at which it ended. */
export interface Peak {
  readonly measure: string;
  readonly value: number;
  readonly at: Micros;
}

/** A measure during a run. A share has no single observations. */
export interface MeasuredSoFar {
  readonly measure: Measure;
  readonly lowest?: Observation;
  readonly highest?: Observation;
  /** The last observation that is only a lower bound, if any. */
  readonly open?: Observation;
}

/**
 * Limits on the statistics of a measure in each run. `min` and `share` are lower limits, and the others are upper ones.
 * If the measure's name ends in `Ms` or `Micros`, they are times in microseconds.
 */
export type MeasureLimits = { readonly [S in 'max' | 'p99' | 'p50' | 'mean' | 'min' | 'share']?: number };

/** Whether a measure is a {@link Share} and not a {@link Summary}. */
export function isShare(measure: Measure): measure is Share {
  return 'share' in measure;
}

/** Returns the share of `right` successes in `n` observations, or null if there are none. */
export function shareOf(right: number, n: number): Share | null {
  return n === 0 ? null : { n, right, share: right / n };
}
