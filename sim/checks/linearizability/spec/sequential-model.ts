/**
 * The sequential specification of an object, against which histories are checked (Herlihy and Wing, 1990, section 2).
 * States are immutable, and a step that changes nothing returns the same object. An `undefined` output means an unknown
 * result. Only `name`, `initial` and `step` are required.
 */
export interface SequentialModel<State, Input, Output> {
  readonly name: string;
  /**
   * The object that an operation accesses. Objects are checked independently (locality: Herlihy and Wing, theorem 1).
   * Default: one object.
   */
  partition?(input: Input): string | number;
  /** Initial state of each object. */
  readonly initial: State;
  /**
   * The state after an operation with this output, or undefined if that output is impossible. The new state must depend
   * only on the old state and the input. An unknown output matches any.
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  /** A key that is equal for equal states. Default: states are compared with `===`. */
  keyOf?(state: State): string | number;
  /** Optimization: whether the operation never changes any state. It prunes most of the search. */
  observes?(input: Input, output: Output | undefined): boolean;
  /** Optimization: whether the operation is possible in every state. */
  isTotal?(input: Input, output: Output | undefined): boolean;
  /** Optimization: whether the operation is possible in every state, and always leads to the same one. */
  overwrites?(input: Input, output: Output | undefined): boolean;
  /**
   * Optimization: an equivalence class of operations that are possible in the same states and have the same effect. One
   * with an unknown result may be in the class of successful ones.
   */
  kindOf?(input: Input, output: Output | undefined): string | number;
  /**
   * Optimization: whether this operation is possible in `state`, either directly or after further operations
   * that build on the previous state, such as appends (see {@link beginning}). If not, the search detects
   * early that the operation cannot take effect.
   */
  leadsTo?(state: State, input: Input, output: Output): boolean;
  /** The state after a write that does not depend on the previous state; otherwise undefined. */
  beginning?(input: Input): State | undefined;
  /**
   * The state that an operation with this output observed, if that is known. With it, a check can suggest another
   * {@link initial} state.
   */
  finds?(input: Input, output: Output): State | undefined;
  /**
   * A wildcard state, in which every operation is possible that is possible in any state. With it, a reported window
   * can start in the middle of the history.
   */
  readonly anything?: State;
}

/** Returns the model with another initial state. */
export function withInitialState<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  initial: State | undefined,
): SequentialModel<State, Input, Output> {
  if (initial === undefined || initial === model.initial) return model;
  // A spread would lose the methods of a model that is a class instance.
  return Object.create(model, { initial: { value: initial, enumerable: true } }) as typeof model;
}
