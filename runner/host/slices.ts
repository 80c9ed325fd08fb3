import type { Micros, Sliced } from '../../sim/index.ts';

/** The progress of a run. */
export interface RunPosition {
  /** Virtual time, in microseconds. */
  readonly now: Micros;
  /** The number of events handled so far. */
  readonly events: number;
  /** The completed fraction of the run, from 0 to 1, if known. The run may end before it reaches 1. */
  readonly share?: number;
  /** What a run waits for after its planned end, if its system says so. */
  readonly waitingFor?: string;
}

/** Yields to the event loop and reports a run's progress. It throws if the work should stop. */
export type YieldNow = (position: RunPosition) => Promise<void>;

/**
 * Executes work in slices, and yields to the event loop between them.
 *
 * @param yieldNow receives what the work has yielded last; throws to stop the work
 */
export async function runSliced<Result, Known>(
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
