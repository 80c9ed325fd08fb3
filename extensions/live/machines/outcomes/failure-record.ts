/**
 * Which commands have thrown in a range of batches. A batch is identified by its *key*, which is the same on all
 * members: its log index with a plain machine, and its position with a streaming one.
 */
export interface Failures {
  /** The keys from `from` up to, but excluding, `to` are covered. */
  readonly from: number;
  readonly to: number;
  /**
   * Each batch in which commands have thrown, in the order of the keys, with the offsets of those commands. It can also
   * have some from before `from`.
   */
  readonly batches: readonly FailedBatch[];
}

/** The key of a batch, and the offsets of its commands that have thrown. */
export type FailedBatch = readonly [key: number, offsets: readonly number[]];

/** The number of failed commands that a member remembers. Beyond it, it forgets those that it no longer needs. */
const MAX_FAILURES = 100_000;

/** The number of failed commands in one message, which may be exceeded by one batch. */
const MAX_SENT_FAILURES = 2_000;

const NONE: readonly number[] = [];

/** Returns the offsets of the commands that have thrown in a batch, or undefined if it is not covered. */
export function failuresAt({ from, to, batches }: Failures, key: number): readonly number[] | undefined {
  const found = batches[firstFrom(batches, key)];
  if (found?.[0] === key) return found[1];
  return key < from || key >= to ? undefined : NONE;
}

/** Returns the position of the first batch whose key is at least `key`. */
function firstFrom(batches: readonly FailedBatch[], key: number): number {
  let [low, high] = [0, batches.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((batches[middle]?.[0] ?? key) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The {@link Failures} of the latest batches whose outcome a member has settled. */
export class FailureRecord implements Failures {
  from: number;
  to: number;
  batches: FailedBatch[];
  private count: number;
  /** The key before which batches may be passed without being run, because a snapshot covers them. */
  private skipped = 0;

  constructor({ from, to, batches }: Failures = { from: 0, to: 0, batches: [] }) {
    this.from = from;
    this.to = to;
    this.batches = [...batches];
    this.count = countOf(batches);
  }

  /** Announces that the batches before a key may never be added. */
  skipTo(key: number): void {
    this.skipped = Math.max(this.skipped, key);
  }

  /** Covers the keys before `next`, which have no further failures. After a gap, the covered range begins again. */
  advance(next: number): void {
    if (this.skipped > this.to && next >= this.skipped) this.from = this.skipped;
    this.to = Math.max(this.to, next);
  }

  /** Adds a batch, unless a later one has been added. */
  add(key: number, offsets: readonly number[]): void {
    if (key < this.to) return;
    this.advance(key);
    this.to = key + 1;
    if (offsets.length === 0) return;
    this.batches.push([key, offsets]);
    this.count += offsets.length;
  }

  /** Corrects a batch that is covered. */
  replace(key: number, offsets: readonly number[]): void {
    const at = firstFrom(this.batches, key);
    this.batches.splice(at, this.batches[at]?.[0] === key ? 1 : 0, [key, offsets]);
    this.count = countOf(this.batches);
  }

  /** Forgets up to the older half of a record that has grown too large, but no batch from the key `needed` on. */
  trim(needed: number): void {
    if (this.count <= MAX_FAILURES) return;
    const key = Math.min(this.batches[this.batches.length >>> 1]?.[0] ?? needed, needed);
    this.from = Math.max(this.from, key);
    this.batches = this.batches.slice(firstFrom(this.batches, key));
    this.count = countOf(this.batches);
  }

  /** Returns the part from a key on, as far as it fits into a message. */
  excerpt(key: number): Failures {
    const first = firstFrom(this.batches, key);
    let end = first;
    for (let count = 0; end < this.batches.length && count < MAX_SENT_FAILURES; end += 1)
      count += this.batches[end]?.[1].length ?? 0;
    const to = this.batches[end]?.[0] ?? this.to;
    return { from: Math.max(key, this.from), to, batches: this.batches.slice(first, end) };
  }

  /** Returns the part before a key. */
  before(key: number): Failures {
    const to = Math.min(key, this.to);
    return { from: Math.min(this.from, to), to, batches: this.batches.slice(0, firstFrom(this.batches, to)) };
  }

  /** Forgets the batches from a key on. */
  forgetFrom(key: number): void {
    if (key >= this.to) return;
    this.batches = this.batches.slice(0, firstFrom(this.batches, key));
    this.count = countOf(this.batches);
    this.from = Math.min(this.from, key);
    this.to = key;
  }
}

function countOf(batches: readonly FailedBatch[]): number {
  return batches.reduce((sum, [, offsets]) => sum + offsets.length, 0);
}
