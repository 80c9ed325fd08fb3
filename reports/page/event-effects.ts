import type { DecodedRun } from './decoded-run.ts';

/**
 * A cached index for each run, from an event to the events that it caused: `effects` lists them all, and
 * `starts` has each event's offset.
 */
const INDEXES = new WeakMap<DecodedRun, { readonly starts: Int32Array; readonly effects: Int32Array }>();

/** Returns the numbers of the events that an event directly caused, ascending. */
export function effectsOfEvent(run: DecodedRun, event: number): Int32Array {
  const { starts, effects } = INDEXES.get(run) ?? buildIndex(run);
  return effects.subarray(starts[event] ?? 0, starts[event + 1] ?? 0);
}

function buildIndex(run: DecodedRun): { readonly starts: Int32Array; readonly effects: Int32Array } {
  const { causes, eventCount } = run;
  const starts = new Int32Array(eventCount + 2);
  for (let n = 1; n <= eventCount; n += 1) {
    const cause = causes[n] ?? 0;
    starts[cause + 1] = (starts[cause + 1] ?? 0) + 1;
  }
  for (let n = 1; n < starts.length; n += 1) starts[n] = (starts[n] ?? 0) + (starts[n - 1] ?? 0);
  const next = starts.slice();
  const effects = new Int32Array(eventCount);
  for (let n = 1; n <= eventCount; n += 1) {
    const cause = causes[n] ?? 0;
    const at = next[cause] ?? 0;
    effects[at] = n;
    next[cause] = at + 1;
  }
  const index = { starts, effects };
  INDEXES.set(run, index);
  return index;
}

/** Returns the messages that are in flight after an event, as the numbers of the events that deliver them. */
export function inFlight(run: DecodedRun, event: number, limit: number): readonly number[] {
  const found: number[] = [];
  // Almost every message arrives soon, so the search is bounded.
  const until = Math.min(run.eventCount, event + 20_000);
  for (let n = event + 1; n <= until && found.length < limit; n += 1) {
    const cause = run.causes[n] ?? 0;
    if (cause > 0 && cause <= event && (run.fromOf[n] ?? -1) >= 0) found.push(n);
  }
  return found;
}
