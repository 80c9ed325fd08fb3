import type { Summary } from '../../sim/index.ts';
import { histogramOf } from './histogram.ts';
import type { Histogram } from './histogram.ts';

/** Different values that are distinguished, which bounds the memory of a campaign. */
const MAX_VALUES = 32_768;

/** The finest grid that values are put on, once they are too many: about a microsecond, where they are milliseconds. */
const FINEST_GRID = 2 ** -10;

/** What is kept of a measure, as plain data. */
export interface PooledState {
  readonly n: number;
  readonly sum: number;
  /** What the sum consists of, exactly; absent in older records. */
  readonly sumParts?: readonly number[];
  readonly min: number;
  readonly max: number;
  /** Width of the cells that values are counted in; 0: each value has its own. */
  readonly grid: number;
  /** Lower edge of a cell, and how often its values were observed. */
  readonly counts: readonly (readonly [number, number])[];
}

/**
 * The observations of a measure over all runs of a campaign, in bounded memory. Number, least, greatest and mean are exact
 * always, and percentiles as long as there are no more than 32,768 different values. After that values are counted in cells
 * of equal width, as narrow as that bound allows, and a percentile is the lower edge of its cell: too low by less than a
 * cell, which is at most an 8,192nd of the span from the least to the greatest. Measures can be pooled in parts: the order of the
 * observations makes no difference.
 */
export class PooledMeasure {
  private n = 0;
  private readonly sum = new ExactSum();
  private min = Infinity;
  private max = -Infinity;
  private grid = 0;
  private counts = new Map<number, number>();

  /** Goes on from what was kept before. */
  static from({ n, sum, sumParts = [sum], min, max, grid, counts }: PooledState): PooledMeasure {
    const pooled = new PooledMeasure();
    Object.assign(pooled, { n, min, max, grid, counts: new Map(counts) });
    for (const part of sumParts) pooled.sum.add(part);
    return pooled;
  }

  /** Adds observations. */
  add(values: readonly number[]): void {
    for (const value of values) {
      this.n += 1;
      this.sum.add(value);
      this.min = Math.min(this.min, value);
      this.max = Math.max(this.max, value);
      this.count(value, 1);
      if (this.counts.size > MAX_VALUES) this.coarsen();
    }
  }

  /** Adds the observations that another one has pooled. */
  append({ n, sum, sumParts = [sum], min, max, grid, counts }: PooledState): void {
    this.n += n;
    for (const part of sumParts) this.sum.add(part);
    this.min = Math.min(this.min, min);
    this.max = Math.max(this.max, max);
    this.coarsen(grid);
    for (const [value, times] of counts) this.count(value, times);
    this.coarsen();
  }

  /** What the observations come to; null if there are none. */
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
  histogram(limit: number): Histogram {
    return histogramOf([...this.counts], limit);
  }

  /** What has to be kept, to go on later. */
  state(): PooledState {
    const { n, sum, min, max, grid } = this;
    return { n, sum: sum.value(), sumParts: sum.parts(), min, max, grid, counts: [...this.counts] };
  }

  /** Nearest rank, as for the observations of a single run. */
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
   * Widens the cells until there are few enough, and at least to `grid`. How wide they become follows from the observations alone,
   * not from their order.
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
 * The sum of numbers without any rounding until the end, so that it does not depend on their order: what is lost in each addition
 * is kept as another part (Shewchuk, "Adaptive precision floating-point arithmetic", 1997).
 */
export class ExactSum {
  /** Their exact sum is the sum; ascending, and no two overlap. */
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

  /** The number that is nearest to the sum. */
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

  /** To be added, one by one, to another sum. */
  parts(): readonly number[] {
    return this.kept;
  }
}
