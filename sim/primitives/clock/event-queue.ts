import { missing } from '../values/missing.ts';
import type { Micros } from './micros.ts';
import { OverflowHeap } from './overflow-heap.ts';

/**
 * An entry of an {@link EventQueue}. The queue links its entries through `next`, and owns that field while
 * the entry is queued.
 */
export interface Queued<E> {
  /**
   * The time at which the entry is due. It is an integer, and not earlier than the most recently popped
   * entry.
   */
  time: Micros;
  next: E | null;
}

const SLOT_BITS = 10;
const SLOTS = 1 << SLOT_BITS;
const SLOT_MASK = SLOTS - 1;
const LEVELS = 3;
const WORDS = SLOTS >>> 5;
/** The time span that the wheel covers: 2^30 µs, so that offsets within it are small integers. */
const WINDOW = 2 ** (SLOT_BITS * LEVELS);

/**
 * A priority queue ordered by time, with ties in insertion order. It is a hierarchical timing wheel of three
 * levels (slots of 1 µs, 1.024 ms and 1.05 s), with a heap for entries beyond the wheel's current window of
 * about 18 minutes.
 *
 * An entry is stored on the lowest level on which it shares all higher digits with the cursor, which is the
 * most recently popped time. A slot cascades to the level below as soon as the cursor enters it. Entries that
 * are pushed later therefore land behind earlier ones, which keeps ties in order.
 */
export class EventQueue<E extends Queued<E>> {
  private readonly heads: (E | null)[] = new Array<E | null>(SLOTS * LEVELS).fill(null);
  private readonly tails: (E | null)[] = new Array<E | null>(SLOTS * LEVELS).fill(null);
  /** One bit for each slot that is not empty. */
  private readonly bits = new Int32Array(WORDS * LEVELS);
  /**
   * For each level of the timing wheel, a bit mask that marks the nonzero words of `bits`. It speeds up the
   * search for an occupied slot.
   */
  private readonly summary = new Int32Array(LEVELS);
  private readonly overflow = new OverflowHeap<E>();
  /** The start of the wheel's window, which is a multiple of `WINDOW`. */
  private base: Micros = 0;
  /**
   * The time of the most recently popped entry, as an offset from the start of the timing wheel's window
   * (`base`).
   */
  private cursor = 0;
  private entries = 0;

  /** The number of queued entries. */
  get size(): number {
    return this.entries;
  }

  /**
   * Adds an entry, which must not be in any queue. Its time must not be earlier than that of the most
   * recently popped entry.
   */
  push(entry: E): void {
    const offset = entry.time - this.base;
    this.entries += 1;
    if (offset >= WINDOW) {
      this.overflow.push(entry);
    } else {
      this.insert(entry, offset | 0);
    }
  }

  /** Removes and returns the earliest entry, or null when there is none. */
  pop(): E | null {
    if (this.entries === 0) return null;
    for (;;) {
      const slot = this.nextOccupiedSlot(0, this.cursor & SLOT_MASK);
      if (slot >= 0) {
        const entry = this.heads[slot];
        if (entry === null || entry === undefined) throw new Error('event queue: a marked slot is empty');
        const next = entry.next;
        this.heads[slot] = next;
        if (next === null) this.markEmpty(slot);
        entry.next = null;
        this.cursor = (this.cursor & ~SLOT_MASK) | slot;
        this.entries -= 1;
        return entry;
      }
      const only = this.advance();
      if (only !== null) return only;
    }
  }

  /**
   * Moves the cursor to the next occupied slot of a higher level, and cascades that slot. As a fast path for
   * the common case, an entry that is alone in a slot of the middle level is returned directly; otherwise the
   * result is null.
   */
  private advance(): E | null {
    const middle = this.nextOccupiedSlot(1, ((this.cursor >>> SLOT_BITS) & SLOT_MASK) + 1);
    if (middle >= 0) {
      const index = SLOTS | middle;
      const entry = this.heads[index];
      if (entry !== null && entry !== undefined && entry.next === null) {
        this.heads[index] = null;
        this.markEmpty(index);
        this.cursor = (entry.time - this.base) | 0;
        this.entries -= 1;
        return entry;
      }
      this.cursor = (this.cursor & ~(SLOTS * SLOTS - 1)) | (middle << SLOT_BITS);
      this.cascade(index);
      return null;
    }
    const top = this.nextOccupiedSlot(2, (this.cursor >>> (2 * SLOT_BITS)) + 1);
    if (top >= 0) {
      this.cursor = top << (2 * SLOT_BITS);
      this.cascade((2 * SLOTS) | top);
      return null;
    }
    const first = this.overflow.peek();
    if (first === null) throw new Error('event queue: entries were counted but cannot be found');
    this.base = first.time - (first.time % WINDOW);
    this.cursor = 0;
    const end = this.base + WINDOW;
    for (let entry = this.overflow.peek(); entry !== null && entry.time < end; entry = this.overflow.peek()) {
      this.overflow.pop();
      this.insert(entry, (entry.time - this.base) | 0);
    }
    return null;
  }

  /** Moves the entries of a higher level's slot to the levels below, and preserves their order. */
  private cascade(index: number): void {
    let entry = this.heads[index] ?? null;
    this.heads[index] = null;
    this.markEmpty(index);
    while (entry !== null) {
      const next: E | null = entry.next;
      this.insert(entry, (entry.time - this.base) | 0);
      entry = next;
    }
  }

  private insert(entry: E, offset: number): void {
    const apart = offset ^ this.cursor;
    if (offset < this.cursor) throw new Error(`event queue: time ${entry.time} is in the past`);
    let index: number;
    if (apart < SLOTS) {
      index = offset & SLOT_MASK;
    } else if (apart < SLOTS * SLOTS) {
      index = SLOTS | ((offset >>> SLOT_BITS) & SLOT_MASK);
    } else {
      index = (2 * SLOTS) | (offset >>> (2 * SLOT_BITS));
    }
    entry.next = null;
    const tail = this.tails[index] ?? null;
    if (this.heads[index] === null || tail === null) {
      this.heads[index] = entry;
      const word = index >>> 5;
      this.bits[word] = (this.bits[word] ?? missing('word')) | (1 << (index & 31));
      const level = index >>> SLOT_BITS;
      this.summary[level] = (this.summary[level] ?? missing('word')) | (1 << (word & 31));
    } else {
      tail.next = entry;
    }
    this.tails[index] = entry;
  }

  private markEmpty(index: number): void {
    const word = index >>> 5;
    const left = (this.bits[word] ?? missing('word')) & ~(1 << (index & 31));
    this.bits[word] = left;
    if (left === 0) {
      const level = index >>> SLOT_BITS;
      this.summary[level] = (this.summary[level] ?? missing('word')) & ~(1 << (word & 31));
    }
  }

  /** Returns the first occupied slot of a level at or after `from`, or -1 if there is none. */
  private nextOccupiedSlot(level: number, from: number): number {
    if (from >= SLOTS) return -1;
    const word = from >>> 5;
    const here = (this.bits[level * WORDS + word] ?? missing('word')) & (-1 << (from & 31));
    if (here !== 0) return (word << 5) | lowestBit(here);
    // Two shifts, because a shift by 32 would be a shift by 0.
    const words = (this.summary[level] ?? missing('word')) & ((-1 << word) << 1);
    if (words === 0) return -1;
    const found = lowestBit(words);
    return (found << 5) | lowestBit(this.bits[level * WORDS + found] ?? missing('word'));
  }
}

function lowestBit(word: number): number {
  return 31 - Math.clz32(word & -word);
}
