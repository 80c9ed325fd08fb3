import { missing } from '../primitives/values/missing.ts';
import { SeenStates, WORDS_PER_STATE } from './seen-states.ts';
import type { SeenMemory } from './seen-states.ts';
import type { StateRange } from './state-expander.ts';

/**
 * The queue of the breadth-first search. States are numbered in the order of their discovery, so two indices
 * describe it, with `expanded <= levelEnd <= size`:
 *
 * - The successors of the states before `expanded` have been added.
 * - The states from `expanded` to `levelEnd` wait at the current depth.
 * - The states from `levelEnd` on wait at the next depth.
 */
export class StateQueue {
  /** The number of steps from the initial state to the states that are being expanded. */
  depth = 0;
  /** Whether a new state did not fit into memory. The search cannot continue then. */
  hasOverflowed = false;
  private readonly seen: SeenStates;
  private expanded = 0;
  private levelEnd = 0;

  /** Creates an empty queue, which discards the states in `memory`. */
  constructor(memory: SeenMemory) {
    this.seen = new SeenStates(memory);
    this.seen.clear();
  }

  /** The number of distinct states that were added. */
  get size(): number {
    return this.seen.size;
  }

  /** The number of states that are not yet expanded. */
  get waiting(): number {
    return this.size - this.expanded;
  }

  /** Whether every reachable state has been expanded. */
  get isExhausted(): boolean {
    return this.size > 0 && this.waiting === 0;
  }

  /** Divides the first waiting states of the current depth into at most `count` ranges of at most `length` states. */
  nextRanges(count: number, length: number): readonly StateRange[] {
    const ranges: StateRange[] = [];
    for (let from = this.expanded; from < this.levelEnd && ranges.length < count; from += length)
      ranges.push({ depth: this.depth, from, to: Math.min(this.levelEnd, from + length) });
    return ranges;
  }

  /** Adds the initial state, which is the only one at depth 0. */
  addInitial(state: Int32Array): void {
    this.add(state);
    this.levelEnd = this.size;
  }

  /** Adds the states that are new. They have the format of {@link SeenMemory.log}. */
  add(states: Int32Array): void {
    const { seen } = this;
    for (let at = 0; at < states.length; at += WORDS_PER_STATE) {
      const low = states[at] ?? missing('fingerprint');
      const high = states[at + 1] ?? missing('fingerprint');
      const parent = states[at + 2] ?? missing('parent');
      const move = states[at + 3] ?? missing('move');
      if (!seen.isFull) seen.add(low, high, parent, move);
      else if (!seen.has(low, high)) {
        this.hasOverflowed = true;
        return;
      }
    }
  }

  /** Records that the successors of all states before `end` have been added, which may complete a depth. */
  markExpanded(end: number): void {
    this.expanded = end;
    if (end < this.levelEnd || this.isExhausted) return;
    this.depth += 1;
    this.levelEnd = this.size;
  }
}
