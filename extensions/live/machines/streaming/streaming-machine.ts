import type { MachineTypes } from '../../../../core/raft/index.ts';

/** The types of a {@link StreamingMachine}. `State` can be anything, such as a `Map`; all others must be plain JSON. */
export interface StreamingMachineTypes extends MachineTypes {
  /** One item of a snapshot, such as a key with its value. */
  readonly Item: unknown;
}

/**
 * A state machine that mutates its state in place and streams its snapshots, for large states. It must be
 * deterministic, also across a `restore`: no clock, no randomness.
 */
export interface StreamingMachine<M extends StreamingMachineTypes> {
  /** Builds a state from the items of a snapshot, in order. Without items, it builds the state of a new cluster. */
  restore(items: AsyncIterable<M['Item']>): Promise<M['State']>;
  /**
   * Mutates the state, and returns the result. Changes are not rolled back if it throws, so validate the command first.
   */
  apply(state: M['State'], command: M['Command']): M['Result'];
  query(state: M['State'], query: M['Query']): M['Answer'];
  /**
   * The items of the current state. A synchronous iterable is copied at once, which blocks the member. While it
   * reads an async iterable, the member applies no commands, but still exchanges heartbeats.
   */
  snapshot(state: M['State']): Iterable<M['Item']> | AsyncIterable<M['Item']>;
  /**
   * Declares that the items of an async `snapshot` show the state at the time of the call, despite later commands, as
   * those of a copy-on-write structure do. The member then keeps applying commands. Default: false.
   */
  readonly hasFrozenItems?: boolean;
}
