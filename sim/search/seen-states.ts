/** The memory of {@link SeenStates}, which threads can share. Pages that are never written take no room. */
export interface SeenMemory {
  /** Four words for each state, in the order in which they were found: its fingerprint, its parent, and the move from there. */
  readonly log: Int32Array;
  /** A hash table of the fingerprints. Its first word says how many slots are in use. */
  readonly table: Int32Array;
}

/** Words for each state in {@link SeenMemory.log}. */
export const ENTRY = 4;

const FIRST_SLOTS = 2 ** 12;
const MAX_SLOTS = 2 ** 29;
const MAX_LOAD = 0.8;

/** How many words of a log and of a table hold the most states within so many bytes. */
export function wordsWithin(bytes: number): { readonly log: number; readonly table: number } {
  let best = { log: ENTRY, table: 2 + 2 * FIRST_SLOTS };
  for (let slots = FIRST_SLOTS; slots <= MAX_SLOTS; slots *= 2) {
    const states = Math.floor(Math.min(slots * MAX_LOAD, (bytes - 8 * slots) / (4 * ENTRY)));
    if (states * ENTRY > best.log) best = { log: states * ENTRY, table: 2 + 2 * slots };
  }
  return best;
}

/**
 * The states that a search has found, each as a fingerprint of 64 bits and the way to it: the state itself is made again when
 * it is needed. One thread adds states. Others may look while it does: they can miss a state then, but never see one that is not
 * there.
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
    return this.size * ENTRY >= this.log.length;
  }

  clear(): void {
    this.size = 0;
    this.rebuild(FIRST_SLOTS);
  }

  has(low: number, high: number): boolean {
    return this.table[this.placeOf(low, high) + 1] === (high | 1);
  }

  /** Adds a state unless it is there. The memory must not be full. */
  add(low: number, high: number, parent: number, move: number): void {
    const { log, table } = this;
    const place = this.placeOf(low, high);
    if (table[place + 1] !== 0) return;
    table[place] = low;
    table[place + 1] = high | 1;
    const at = this.size * ENTRY;
    log[at] = low;
    log[at + 1] = high;
    log[at + 2] = parent;
    log[at + 3] = move;
    this.size += 1;
    const slots = table[0] ?? 0;
    if (this.size > slots * MAX_LOAD && 4 * slots < table.length) this.rebuild(2 * slots);
  }

  parentOf(state: number): number {
    return this.log[state * ENTRY + 2] ?? 0;
  }

  moveTo(state: number): number {
    return this.log[state * ENTRY + 3] ?? 0;
  }

  isAt(state: number, low: number, high: number): boolean {
    return this.log[state * ENTRY] === low && this.log[state * ENTRY + 1] === high;
  }

  /** The position of a fingerprint in the table, or of the empty slot for it. The lowest bit of `high` says that a slot is taken. */
  private placeOf(low: number, high: number): number {
    const { table } = this;
    const mask = (table[0] ?? 0) - 1;
    for (let slot = low & mask; ; slot = (slot + 1) & mask) {
      const place = 2 + 2 * slot;
      const found = table[place + 1];
      if (found === 0 || (found === (high | 1) && table[place] === low)) return place;
    }
  }

  private rebuild(slots: number): void {
    const { log, table } = this;
    table.fill(0, 2, 2 + 2 * slots);
    table[0] = slots;
    for (let at = 0; at < this.size * ENTRY; at += ENTRY) {
      const low = log[at] ?? 0;
      const high = log[at + 1] ?? 0;
      const place = this.placeOf(low, high);
      table[place] = low;
      table[place + 1] = high | 1;
    }
  }
}
