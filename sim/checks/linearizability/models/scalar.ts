/** A value that can be compared with `===`. Null means that nothing was written. */
export type Scalar = string | number | boolean | null;

/**
 * The state of an object whose value is unknown, and can therefore be anything: see
 * {@link SequentialModel.anything}.
 */
export const ANYTHING: unique symbol = Symbol('anything');

/** The state of a register or key: a value, or {@link ANYTHING} if it is unknown. */
export type ScalarState = Scalar | typeof ANYTHING;

/**
 * Returns the state after a read with the given result, or undefined if that result is impossible. A read of
 * an unknown state determines it.
 */
export function afterRead(state: ScalarState, output: Scalar | undefined): ScalarState | undefined {
  if (output === undefined || output === state) return state;
  return state === ANYTHING ? output : undefined;
}

/** Returns a key that is unique for each scalar, and distinguishes the string `'1'` from the number 1. */
export function keyOfScalar(value: Scalar): string | number {
  return typeof value === 'number' ? value : typeof value === 'string' ? `"${value}` : String(value);
}

/**
 * Returns the equivalence class of a read. Only reads of the same value are equivalent, because a read
 * determines an unknown state.
 */
export function kindOfRead(output: Scalar | undefined): string {
  return output === undefined ? 'read' : `read ${keyOfScalar(output)}`;
}
