import type { MachineTypes } from '../../../core/raft/index.ts';

/** The types of a {@link StreamingMachine}. Its `State` may be anything, such as a `Map`; all others are plain data. */
export interface StreamingMachineTypes extends MachineTypes {
  /** A small piece of the state, such as a key with its value. */
  readonly Item: unknown;
}

/**
 * A state machine that changes its state in place, so that a write costs what it changes. The same commands in the same order have
 * to give the same state and results on every member, also after a `restore`: no clock, no randomness.
 */
export interface StreamingMachine<M extends StreamingMachineTypes> {
  /** Makes a new state of the items of a snapshot, in their order. Without items, it makes the state of a new cluster. */
  restore(items: AsyncIterable<M['Item']>): Promise<M['State']>;
  /** Changes the state. What it has changed stays even if it throws, so it checks a command first. */
  apply(state: M['State'], command: M['Command']): M['Result'];
  query(state: M['State'], query: M['Query']): M['Answer'];
  /**
   * The items of the state as it is now. An iterable is copied at once, and the member does nothing else meanwhile. Of an async
   * iterable, only the first item is asked for at once: the others have to be of that moment, whatever is applied later.
   */
  snapshot(state: M['State']): Iterable<M['Item']> | AsyncIterable<M['Item']>;
}
