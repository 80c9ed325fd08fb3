import type { EventTime } from './event-time.ts';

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

/** One value of a measure, with the time at which it has ended. */
export interface Observation extends EventTime {
  readonly value: number;
  /** The start of a measured time, if its monitor has named that. */
  readonly began?: EventTime | undefined;
  /** Set if the value is only a lower bound; see `Reporter.measureOpen`. */
  readonly isOpen?: true;
}

/** The highest observation of a measure. */
export interface Peak extends Observation {
  readonly measure: string;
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

/** Records the time from one event to another, in whole milliseconds. */
export function measureTime(
  report: { measure(name: string, value: number, ended: EventTime, began: EventTime): void },
  name: string,
  began: EventTime,
  ended: EventTime,
): void {
  report.measure(name, Math.round((ended.at - began.at) / 1000), ended, began);
}
