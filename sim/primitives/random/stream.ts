import alea from 'seedrandom/lib/alea.js';

const TWO_32 = 2 ** 32;
const TWO_53 = 2 ** 53;
/** The largest range that can be multiplied by a 32-bit draw without rounding. */
const SMALL_RANGE = 2 ** 21;

/**
 * A seeded stream of random numbers. All distributions are exact: it uses integer arithmetic and rejection sampling.
 */
export class Stream {
  private seed: string;
  /** Null until the first draw. A run opens many streams that it never draws from, and seeding is slow. */
  private generator: (() => number) | null = null;

  constructor(seed: string) {
    this.seed = seed;
  }

  /** Reseeds the stream. */
  restart(seed: string): void {
    this.seed = seed;
    this.generator = null;
  }

  /** Returns a uniform integer in `[min, max]`. The range may hold at most 2^53 integers. */
  int(min: number, max: number): number {
    const range = max - min + 1;
    if (range <= SMALL_RANGE && range > 0) {
      // Lemire's method: take the integer part of draw × range, unless the fractional part shows that the
      // draw may be biased.
      const product = this.next() * range;
      const whole = Math.floor(product);
      return (product - whole) * TWO_32 < range ? this.rejectBiased(min, range, product) : min + whole;
    }
    return this.wideInt(min, range);
  }

  /** Returns true with probability `p`, from 0 to 1, rounded up to a multiple of 2^-32. */
  chance(p: number): boolean {
    return this.next() < p;
  }

  /** Returns a uniformly chosen item. The list must not be empty. */
  pick<A>(items: readonly A[]): A {
    if (items.length === 0) throw new Error('random stream: nothing to pick from');
    return items[this.int(0, items.length - 1)] as A;
  }

  /**
   * Returns an item chosen with a probability proportional to its integer weight. An item of weight 0 is
   * never chosen.
   */
  weighted<A>(items: readonly (readonly [item: A, weight: number])[]): A {
    let sum = 0;
    for (const [, weight] of items) {
      if (!Number.isSafeInteger(weight) || weight < 0) {
        throw new Error(`random stream: a weight must be a non-negative integer, found ${weight}`);
      }
      sum += weight;
    }
    if (sum === 0) throw new Error('random stream: the weights add up to 0');
    let left = this.int(0, sum - 1);
    for (const [item, weight] of items) {
      if (left < weight) return item;
      left -= weight;
    }
    throw new Error('random stream: a draw lies outside the weights');
  }

  /** Returns a uniformly shuffled copy of the list. */
  shuffle<A>(items: readonly A[]): A[] {
    const order: A[] = [];
    for (const item of items) {
      const at = this.int(0, order.length);
      if (at === order.length) {
        order.push(item);
      } else {
        order.push(order[at] as A);
        order[at] = item;
      }
    }
    return order;
  }

  /** Returns the next multiple of 2^-32 in [0, 1). */
  private next(): number {
    this.generator ??= alea(this.seed);
    return this.generator();
  }

  private rejectBiased(min: number, range: number, first: number): number {
    const surplus = TWO_32 % range;
    let product = first;
    while ((product - Math.floor(product)) * TWO_32 < surplus) product = this.next() * range;
    return min + Math.floor(product);
  }

  private wideInt(min: number, range: number): number {
    if (!(range >= 1 && range <= TWO_53) || !Number.isSafeInteger(min)) {
      throw new Error(`random stream: no integers to draw from between ${min} and ${min + range - 1}`);
    }
    const limit = TWO_53 - (TWO_53 % range);
    for (;;) {
      const draw = Math.floor(this.next() * SMALL_RANGE) * TWO_32 + this.next() * TWO_32;
      // The quotient, not the remainder: a larger draw gives a larger value, as it does for small ranges.
      if (draw < limit) return min + Math.floor(draw / (limit / range));
    }
  }
}
