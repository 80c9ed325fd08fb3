import type { Micros, Sliced } from '../../sim/index.ts';

/** How far a run has come. */
export interface RunPosition {
  /** Virtual time, in microseconds. */
  readonly now: Micros;
  /** Events handled. */
  readonly events: number;
  /** How much of the run that is, from 0 to 1; more where it ends early. Absent: not known. */
  readonly share?: number;
}

/** Lets whatever else the process has to do happen; throws where the work is not wanted any more. */
export type YieldNow = (reach: RunPosition) => Promise<void>;

/**
 * Executes work in slices, and yields to the event loop between them.
 *
 * @param yieldNow receives what the work has yielded last; throws to stop the work
 */
export async function inPieces<Result, Known>(
  work: Sliced<Result, Known>,
  yieldNow: (known: Known | undefined) => Promise<void>,
): Promise<Result> {
  let known: Known | undefined;
  for (;;) {
    const piece = work.next();
    if (piece.done === true) return piece.value;
    known = piece.value ?? known;
    await yieldNow(known);
  }
}
