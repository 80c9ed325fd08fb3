/** The types of a replicated state machine. All values are immutable. */
export interface MachineTypes {
  readonly State: unknown;
  /** An operation that changes the state. */
  readonly Command: unknown;
  /** The result of a command. */
  readonly Result: unknown;
  /** A read-only operation. */
  readonly Query: unknown;
  /** The result of a query. */
  readonly Answer: unknown;
}

/** The new state and the result after applying one command. */
export interface Applied<M extends MachineTypes> {
  readonly state: M['State'];
  readonly result: M['Result'];
}

/**
 * A deterministic state machine for Raft to replicate (Raft paper, section 2): the same commands in the same order give
 * the same states and results on every member. It must be pure: no clock, no randomness, no undefined order.
 */
export interface Machine<M extends MachineTypes> {
  /** The state of a new cluster. */
  readonly initial: M['State'];
  /** Returns the next state and the command's result, without mutating `state`. */
  apply(state: M['State'], command: M['Command']): Applied<M>;
  /** Evaluates a read-only query. */
  query(state: M['State'], query: M['Query']): M['Answer'];
}
