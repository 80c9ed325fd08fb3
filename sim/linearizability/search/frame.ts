/**
 * The stages of a search frame, which are the alternatives that the search tries at a configuration, in this
 * order.
 */
export const STAGE = {
  arriving: 0,
  /** Check whether the operation that returns next has already taken effect. */
  done: 1,
  /** Assume that the operation took effect earlier without being observed. */
  unseen: 2,
  /** Let the operation take effect now. */
  now: 3,
  /** Let another pending operation take effect first. */
  others: 4,
  exhausted: 5,
} as const;

const NO_OTHERS: readonly number[] = [];

/**
 * A stack frame of the linearizability search: one configuration, and the alternatives that remain to be
 * tried. Frames are reused.
 */
export class Frame<State> {
  /** The frame's index in the {@link Path}, which stores its sets of pending operations. */
  readonly position: number;
  /** The index of the next return in the timeline. */
  frontier = 0;
  state: State;
  /** The id of the state in the table of dead configurations. */
  stateId = 0;
  /** Whether an operation has taken effect since the previous return. */
  chained = false;
  /**
   * Whether the last operation is total (valid in every state) and its effect has not been observed. The next
   * operation must then not overwrite it.
   */
  unseen = false;
  stage: number = STAGE.arriving;
  /** Whether the operations that are invoked before the next return have been added to the pending sets. */
  arrived = false;
  /** The other pending operations to try first. `tried` counts those that have been tried. */
  others = NO_OTHERS;
  tried = 0;

  constructor(position: number, state: State) {
    this.position = position;
    this.state = state;
  }
}
