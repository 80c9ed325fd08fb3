import { missing } from '../../../primitives/values/missing.ts';
import type { BitSets } from './bit-set.ts';

const INITIAL_BUCKETS = 64;

/**
 * The memoization table of the linearizability search (Lowe, 2017): the configurations from which no
 * linearization exists. A configuration consists of its position, its state and its sets of pending
 * operations. It is also dead if a stored one is identical except for having more optional operations.
 */
export class DeadConfigurations {
  /** The number of 32-bit words in one set of operations. */
  readonly setLength: number;
  private readonly rowLength: number;
  /**
   * One row for each configuration: its position, its state id, the required set and the optional set. There
   * is room for as many rows as there are buckets, which is a power of two.
   */
  private rows: Int32Array;
  private count = 0;
  /**
   * The hash chains. `buckets` holds the newest row for each hash, and `nextInChain` the next row for each
   * row. -1 ends a chain.
   */
  private buckets = new Int32Array(INITIAL_BUCKETS).fill(-1);
  private nextInChain: Int32Array;

  constructor(setLength: number) {
    this.setLength = setLength;
    this.rowLength = 2 + 2 * setLength;
    this.rows = new Int32Array(INITIAL_BUCKETS * this.rowLength);
    this.nextInChain = new Int32Array(INITIAL_BUCKETS);
  }

  /** The number of stored configurations. */
  get size(): number {
    return this.count;
  }

  /**
   * Whether this configuration, or one that dominates it, is known to be dead. From index `at`, `sets` holds
   * the required operations, followed by the optional ones.
   */
  has(position: number, state: number, sets: BitSets, at: number): boolean {
    const { rows, setLength, rowLength } = this;
    const hash = hashOf(position, state, sets, at, setLength) & (this.buckets.length - 1);
    for (
      let row = this.buckets[hash] ?? missing('link');
      row >= 0;
      row = this.nextInChain[row] ?? missing('link')
    ) {
      const start = row * rowLength;
      if (rows[start] !== position || rows[start + 1] !== state) continue;
      let isDominated = true;
      for (let offset = 0; offset < setLength && isDominated; offset += 1) {
        isDominated = rows[start + 2 + offset] === sets[at + offset];
        const more =
          (sets[at + setLength + offset] ?? missing('word')) &
          ~(rows[start + 2 + setLength + offset] ?? missing('word'));
        if (more !== 0) isDominated = false;
      }
      if (isDominated) return true;
    }
    return false;
  }

  /** Records a configuration as dead. */
  add(position: number, state: number, sets: BitSets, at: number): void {
    if (this.count === this.buckets.length) this.grow();
    const start = this.count * this.rowLength;
    this.rows[start] = position;
    this.rows[start + 1] = state;
    for (let offset = 0; offset < 2 * this.setLength; offset += 1)
      this.rows[start + 2 + offset] = sets[at + offset] ?? missing('word');
    this.link(this.count, hashOf(position, state, sets, at, this.setLength));
    this.count += 1;
  }

  private link(row: number, hash: number): void {
    const bucket = hash & (this.buckets.length - 1);
    this.nextInChain[row] = this.buckets[bucket] ?? missing('link');
    this.buckets[bucket] = row;
  }

  private grow(): void {
    const { rows, rowLength, count } = this;
    this.rows = new Int32Array(rows.length * 2);
    this.rows.set(rows);
    this.buckets = new Int32Array(count * 2).fill(-1);
    this.nextInChain = new Int32Array(count * 2);
    for (let row = 0; row < count; row += 1) {
      const start = row * rowLength;
      this.link(
        row,
        hashOf(
          rows[start] ?? missing('word'),
          rows[start + 1] ?? missing('word'),
          rows,
          start + 2,
          this.setLength,
        ),
      );
    }
  }
}

/**
 * Hashes a configuration's position, state and required operations. The optional ones are excluded, so that
 * dominating configurations share a bucket.
 */
function hashOf(position: number, state: number, sets: BitSets, at: number, setLength: number): number {
  let hash = Math.imul(position ^ 0x9e3779b9, 0x85ebca6b);
  hash = Math.imul((hash ^ (hash >>> 15)) + state, 0xc2b2ae35);
  for (let offset = 0; offset < setLength; offset += 1) {
    hash = Math.imul((hash ^ (hash >>> 13)) + (sets[at + offset] ?? missing('word')), 0x27d4eb2f);
  }
  return (hash ^ (hash >>> 16)) >>> 0;
}
