/**
 * A long computation as a generator that yields between slices of work, so that the caller can do something
 * else or stop.
 */
export type Sliced<Result, Known = undefined> = Generator<Known | undefined, Result>;

/** Runs a sliced computation to completion, and returns its result. */
export function atOnce<Result>(work: Sliced<Result, unknown>): Result {
  let piece = work.next();
  while (piece.done !== true) piece = work.next();
  return piece.value;
}
