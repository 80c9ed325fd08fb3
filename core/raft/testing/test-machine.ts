import type { Machine } from '../types/machine.ts';

/**
 * The types of a test state machine that keeps a list of words, so that a test can see which commands were
 * applied, how often and in which order.
 */
export interface WordList {
  readonly State: readonly string[];
  readonly Command: string;
  readonly Result: number;
  readonly Query: null;
  readonly Answer: string;
}

/** A test state machine that appends each command to a list of words, and returns the list's new length. */
export const wordListMachine: Machine<WordList> = {
  initial: [],
  apply: (state, command) => ({ state: [...state, command], result: state.length + 1 }),
  query: (state) => state.join(' '),
};
