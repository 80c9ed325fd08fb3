import { missing } from '../primitives/values/missing.ts';

/**
 * The storage of {@link SeenStates}, which threads can share. Pages that are never written use no physical
 * memory.
 */
export interface SeenMemory {
  /**
   * Four 32-bit words for each state, in order of discovery: two for its fingerprint, its parent's index, and
   * the move from the parent.
   */
  readonly log: Int32Array;
  /** A hash table of the fingerprints. Its first word is the current number of slots. */
  readonly table: Int32Array;
}

/** The number of 32-bit words for each state in {@link SeenMemory.log}. */
export const WORDS_PER_STATE = 4;

const INITIAL_SLOTS = 2 ** 12;
const MAX_SLOTS = 2 ** 29;
const MAX_LOAD = 0.8;

/**
 * Returns the lengths, in 32-bit words, of the log and the table that hold the most states within the given
 * number of bytes.
 */
export function wordsWithin(bytes: number): { readonly log: number; readonly table: number } {
  let best = { log: WORDS_PER_STATE, table: 2 + 2 * INITIAL_SLOTS };
  for (let slots = INITIAL_SLOTS; slots <= MAX_SLOTS; slots *= 2) {
    const states = Math.floor(Math.min(slots * MAX_LOAD, (bytes - 8 * slots) / (4 * WORDS_PER_STATE)));
    if (states * WORDS_PER_STATE > best.log) best = { log: states * WORDS_PER_STATE, table: 2 + 2 * slots };
  }
  return best;
}

/**
 * The set of states that a search has found. Each is stored as a 64-bit fingerprint with its parent and move,
 * and is reconstructed on demand. One thread adds states. Others may read concurrently: they can then miss a
 * state, but never see one that was not added.
 */
export class SeenStates {
  size = 0;
  private readonly log: Int32Array;
  private readonly table: Int32Array;

  constructor({ log, table }: SeenMemory) {
    this.log = log;
    this.table = table;
  }

  get isFull(): boolean {
    return this.size * WORDS_PER_STATE >= this.log.length;
  }

  clear(): void {
    this.size = 0;
    this.rebuild(INITIAL_SLOTS);
  }

  has(low: number, high: number): boolean {
    return this.table[this.indexOf(low, high) + 1] === (high | 1);
  }

  /** Adds a state unless it is already present. The memory must not be full. */
  add(low: number, high: number, parent: number, move: number): void {
    const { log, table } = this;
    const index = this.indexOf(low, high);
    if (table[index + 1] !== 0) return;
    table[index] = low;
    table[index + 1] = high | 1;
    const at = this.size * WORDS_PER_STATE;
    log[at] = low;
    log[at + 1] = high;
    log[at + 2] = parent;
    log[at + 3] = move;
    this.size += 1;
    const slots = table[0] ?? missing('table size');
    if (this.size > slots * MAX_LOAD && 4 * slots < table.length) this.rebuild(2 * slots);
  }

  parentOf(state: number): number {
    return this.log[state * WORDS_PER_STATE + 2] ?? missing('state');
  }

  moveTo(state: number): number {
    return this.log[state * WORDS_PER_STATE + 3] ?? missing('state');
  }

  isAt(state: number, low: number, high: number): boolean {
    return this.log[state * WORDS_PER_STATE] === low && this.log[state * WORDS_PER_STATE + 1] === high;
  }

  /**
   * Returns the table index of a fingerprint, or of the empty slot for it. The lowest bit of the stored
   * `high` word marks a slot as occupied.
   */
  private indexOf(low: number, high: number): number {
    const { table } = this;
    const mask = (table[0] ?? missing('table size')) - 1;
    for (let slot = low & mask; ; slot = (slot + 1) & mask) {
      const index = 2 + 2 * slot;
      const found = table[index + 1];
      if (found === 0 || (found === (high | 1) && table[index] === low)) return index;
    }
  }

  private rebuild(slots: number): void {
    const { log, table } = this;
    table.fill(0, 2, 2 + 2 * slots);
    table[0] = slots;
    for (let at = 0; at < this.size * WORDS_PER_STATE; at += WORDS_PER_STATE) {
      const low = log[at] ?? missing('state');
      const high = log[at + 1] ?? missing('state');
      const index = this.indexOf(low, high);
      table[index] = low;
      table[index + 1] = high | 1;
    }
  }
}
