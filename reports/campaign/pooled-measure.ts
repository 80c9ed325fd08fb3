import type { Summary } from '../../sim/index.ts';
import type { Seed } from '../seed.ts';
import { histogramOf } from './histogram.ts';
import type { Histogram } from './histogram.ts';

/** The maximum number of distinct values that are counted, which bounds a campaign's memory. */
const MAX_VALUES = 32_768;

/**
 * The smallest cell width that is used once there are too many distinct values. For values in milliseconds,
 * it is about a microsecond.
 */
const FINEST_GRID = 2 ** -10;

/** The serialisable state of a {@link PooledMeasure}. */
export interface PooledState {
  readonly n: number;
  /** The partial sums whose exact total is the sum. */
  readonly sumParts: readonly number[];
  readonly min: number;
  readonly max: number;
  /** The first run that had the maximum. */
  readonly seedOfMax?: Seed;
  /**
   * The width of the intervals ("cells") into which values are rounded down for counting, or 0 if each
   * distinct value is counted exactly.
   */
  readonly grid: number;
  /**
   * Pairs of a value and the number of its observations. If `grid` is not 0, the value is the lower edge of
   * an interval of that width.
   */
  readonly counts: readonly (readonly [number, number])[];
}

/**
 * Accumulates the observations of one measure over all runs of a campaign, in bounded memory.
 *
 * The count, minimum, maximum and mean are always exact. Percentiles are exact up to 32,768 distinct values.
 * Beyond that, values are counted in cells of equal width, as narrow as the bound allows, and a percentile is
 * the lower edge of its cell. It is then too low by less than one cell, which is at most 1/8,192 of the
 * range. The result does not depend on the order of the observations, so shards can be merged.
 */
export class PooledMeasure {
  /** The first run that had the maximum, if that is known. */
  seedOfMax: Seed | undefined;
  private n = 0;
  private readonly sum = new ExactSum();
  private min = Infinity;
  private max = -Infinity;
  private grid = 0;
  private counts = new Map<number, number>();

  /** Adds the observations of a run. */
  add(values: readonly number[], seed?: Seed): void {
    for (const value of values) {
      this.n += 1;
      this.sum.add(value);
      this.min = Math.min(this.min, value);
      if (value > this.max) this.seedOfMax = seed;
      this.max = Math.max(this.max, value);
      this.count(value, 1);
      if (this.counts.size > MAX_VALUES) this.coarsen();
    }
  }

  /** Merges the observations from another measure's state. */
  append({ n, sumParts, min, max, seedOfMax, grid, counts }: PooledState): void {
    this.n += n;
    for (const part of sumParts) this.sum.add(part);
    this.min = Math.min(this.min, min);
    if (max > this.max) this.seedOfMax = seedOfMax;
    this.max = Math.max(this.max, max);
    this.coarsen(grid);
    for (const [value, times] of counts) this.count(value, times);
    this.coarsen();
  }

  /** Returns the count, minimum, median, p99, maximum and mean, or null if there are no observations. */
  summary(): Summary | null {
    const { n, min, max } = this;
    if (n === 0) return null;
    const cells = [...this.counts].sort(([a], [b]) => a - b);
    return {
      n,
      min,
      p50: this.percentile(cells, 50),
      p99: this.percentile(cells, 99),
      max,
      mean: this.sum.value() / n,
    };
  }

  /** The distribution of the observations, over a range that includes `limit`. */
  histogram(limit: number, withExempt?: PooledMeasure): Histogram {
    return histogramOf([...this.counts], limit, withExempt && [...withExempt.counts]);
  }

  /** Returns the state that {@link PooledMeasure.append} takes. */
  state(): PooledState {
    const { n, sum, min, max, seedOfMax, grid } = this;
    return {
      n,
      sumParts: sum.parts(),
      min,
      max,
      ...(seedOfMax !== undefined && { seedOfMax }),
      grid,
      counts: [...this.counts],
    };
  }

  /** Returns a percentile by the nearest-rank method, which single runs also use. */
  private percentile(cells: readonly (readonly [number, number])[], percent: number): number {
    const rank = Math.max(Math.ceil((this.n * percent) / 100), 1);
    let below = 0;
    for (const [edge, count] of cells) {
      below += count;
      if (below >= rank) return Math.max(edge, this.min);
    }
    return this.max;
  }

  private count(value: number, times: number): void {
    const cell = this.grid === 0 ? value : Math.floor(value / this.grid) * this.grid;
    this.counts.set(cell, (this.counts.get(cell) ?? 0) + times);
  }

  /**
   * Doubles the cell width until it is at least `grid` and there are few enough cells. The final width
   * depends only on the observations, not on their order.
   */
  private coarsen(grid = 0): void {
    while (this.grid < grid || this.counts.size > MAX_VALUES) {
      this.grid = this.grid === 0 ? FINEST_GRID : this.grid * 2;
      const finer = this.counts;
      this.counts = new Map();
      for (const [value, times] of finer) this.count(value, times);
    }
  }
}

/**
 * Sums floating-point numbers without intermediate rounding, so that the result does not depend on their
 * order. The rounding error of each addition is kept as a separate partial sum (Shewchuk, "Adaptive precision
 * floating-point arithmetic", 1997).
 */
export class ExactSum {
  /** The non-overlapping partial sums in ascending magnitude. Their exact total is the sum. */
  private kept: number[] = [];

  add(value: number): void {
    let sum = value;
    const kept: number[] = [];
    for (const part of this.kept) {
      const [larger, smaller] = Math.abs(sum) < Math.abs(part) ? [part, sum] : [sum, part];
      sum = larger + smaller;
      const lost = smaller - (sum - larger);
      if (lost !== 0) kept.push(lost);
    }
    kept.push(sum);
    this.kept = kept;
  }

  /** Returns the exact sum, rounded to the nearest floating-point number. */
  value(): number {
    const rest = [...this.kept];
    let sum = rest.pop() ?? 0;
    let lost = 0;
    while (rest.length > 0 && lost === 0) {
      const before = sum;
      const part = rest.pop() ?? 0;
      sum = before + part;
      lost = part - (sum - before);
    }
    // Where the sum lies halfway between two numbers, a smaller part decides.
    const next = rest.at(-1) ?? 0;
    const further = sum + 2 * lost;
    return lost * next > 0 && further - sum === 2 * lost ? further : sum;
  }

  /** Returns the partial sums. Adding each of them to another `ExactSum` merges the two. */
  parts(): readonly number[] {
    return this.kept;
  }
}
