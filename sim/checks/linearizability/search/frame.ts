/**
 * The stages of a search frame, which are the alternatives that the search tries at a configuration, in this
 * order.
 */
export const STAGE = {
  arriving: 0,
  /** The stage that checks whether the operation that returns next has already taken effect. */
  done: 1,
  /**
   * The stage that assumes that the operation that returns next took effect earlier, without any other
   * operation observing it.
   */
  unseen: 2,
  /** The stage that lets the operation that returns next take effect now. */
  now: 3,
  /** The stage that lets another pending operation take effect before the one that returns next. */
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
  /**
   * The position of the search in the history: the index, among all returns of operations, of the next one to
   * pass.
   */
  frontier = 0;
  state: State;
  /**
   * The integer that stands for `state` in the table of configurations from which no linearization exists.
   */
  stateId = 0;
  /**
   * Whether the search has let an operation take effect since it passed the previous return in the history.
   */
  chained = false;
  /**
   * Whether the operation that took effect last is valid in every state, and no other operation has observed
   * its effect yet. The next operation must then not overwrite that effect.
   */
  unseen = false;
  stage: number = STAGE.arriving;
  /** Whether the operations that are invoked before the next return have been added to the pending sets. */
  arrived = false;
  /**
   * The pending operations that could take effect before the one that returns next, in the order in which
   * they are tried. `tried` counts those that have been tried.
   */
  others = NO_OTHERS;
  tried = 0;

  constructor(position: number, state: State) {
    this.position = position;
    this.state = state;
  }
}
