/** An object enrolled with the legacy timer API. */
export interface Enrolled {
  _idleTimeout?: number;
  _idleStart?: number;
  _idleNext?: object | null;
  _idlePrev?: object | null;
  _onTimeout?: (() => void) | null;
}

/** The timer of each enrolled object that is active. */
export const enrolledTimers = new WeakMap<Enrolled, { close(): unknown }>();

/** Whether a value is an enrolled object with a timer. */
export function isEnrolled(value: unknown): value is Enrolled {
  return typeof value === 'object' && value !== null && enrolledTimers.has(value);
}

/** Cancels the timer of an enrolled object, and marks the object as not scheduled. */
export function cancelEnrolled(item: Enrolled): void {
  enrolledTimers.get(item)?.close();
  enrolledTimers.delete(item);
  item._idleTimeout = -1;
  item._idleNext = null;
  item._idlePrev = null;
}
