import { RunDriver } from '../../programs/runtime/settle.ts';
import type { UnsettledRun } from '../../programs/runtime/settle.ts';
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

/** A run that is executed event by event. */
interface Steps extends UnsettledRun {
  readonly view: RunPosition;
}

/**
 * Events handled without a pause: hundredths of a second, also where each of them is compared or written to a trace.
 */
const SLICE_EVENTS = 1_024;

/**
 * Carries a run out to its end, letting others have a turn now and then, so that Ctrl-C is noticed. `shareOf`: how much of the
 * run it is to have come so far.
 */
export async function inSlices(
  world: Steps,
  yieldNow: YieldNow,
  shareOf?: (reach: RunPosition) => number,
): Promise<void> {
  const settling = new RunDriver(world);
  const { hasPrograms = false } = world;
  try {
    for (;;) {
      let left = SLICE_EVENTS;
      for (; left > 0 && !hasPrograms && !world.unsettled; left -= 1) if (!world.step()) return;
      if ((hasPrograms || world.unsettled) && !(await settling.advance(left))) return;
      const { now, events } = world.view;
      const reach = { now, events };
      await yieldNow(shareOf === undefined ? reach : { ...reach, share: Math.min(1, shareOf(reach)) });
    }
  } finally {
    settling.end();
  }
}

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
