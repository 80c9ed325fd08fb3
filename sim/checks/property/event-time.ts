import type { Micros } from '../../primitives/clock/micros.ts';

/** When something has begun or ended. Many events can share a time, so reports show only an event that is named here. */
export interface EventTime {
  /** The true time. */
  readonly at: Micros;
  /** The number of the event. Absent if it is unknown, or if only time has passed. */
  readonly event?: number | undefined;
}

/** Returns the present time of a view, with the event that is being handled. */
export function eventTimeOf(view: {
  readonly now: Micros;
  readonly currentEvent?: number | undefined;
}): EventTime {
  return { at: view.now, event: view.currentEvent };
}
