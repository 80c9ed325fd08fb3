import type { DecodedRun } from '../decoded-run.ts';

/** The part of a run that the timeline shows, in microseconds. */
export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}

/** The minimum width of the visible window in microseconds, at which single events can be distinguished. */
const MIN_WINDOW = 10;

/** The number of final events that the timeline initially shows of a failed run. */
const EVENTS_AT_END = 160;

/** Returns the window that shows the whole run, with a small margin. */
export function wholeRun({ times, eventCount }: DecodedRun): TimeWindow {
  const end = Math.max(times[eventCount] ?? 0, MIN_WINDOW);
  return { from: -end * 0.01, to: end * 1.02 };
}

/** Returns the initial window: the end of a failed run, or the part of a passing one in which something happens. */
export function firstWindow(run: DecodedRun): TimeWindow {
  const { times, eventCount } = run;
  const violation = run.run.violation?.event;
  if (eventCount <= EVENTS_AT_END) return wholeRun(run);
  if (violation === undefined) return eventfulPart(run);
  const from = times[eventCount - EVENTS_AT_END] ?? 0;
  const to = times[eventCount] ?? 0;
  return { from, to: to + Math.max(MIN_WINDOW, (to - from) * 0.04) };
}

/** Returns the time from the first fault to the end of the last one or of its story, with a margin. */
function eventfulPart(run: DecodedRun): TimeWindow {
  const whole = wholeRun(run);
  const { lines } = run.story;
  const from = run.faultSpans[0]?.from;
  if (from === undefined) return whole;
  // A line without nodes, such as the start of the recovery, is no event of the system.
  const told = lines.filter(({ nodes }) => nodes.length > 0).map(({ at }) => at);
  const to = [...told, ...run.faultSpans.map(({ until }) => until)].reduce((a, b) => Math.max(a, b), from);
  const margin = Math.max((to - from) * 0.1, (whole.to - whole.from) * 0.02);
  return { from: Math.max(whole.from, from - margin), to: Math.min(whole.to, to + margin) };
}

/** Returns the window scaled by a factor, with the time `around` kept in place. */
export function zoomWindow(
  run: DecodedRun,
  { from, to }: TimeWindow,
  factor: number,
  around: number,
): TimeWindow {
  const whole = wholeRun(run);
  const width = Math.min(whole.to - whole.from, Math.max(MIN_WINDOW, (to - from) * factor));
  const share = (around - from) / (to - from);
  return within(whole, { from: around - width * share, to: around + width * (1 - share) });
}

/** Returns the window shifted by `by` microseconds, within the bounds of the run. */
export function panWindow(run: DecodedRun, { from, to }: TimeWindow, by: number): TimeWindow {
  return within(wholeRun(run), { from: from + by, to: to + by });
}

/** Returns the window, centred on the time `at` if that time is not already visible. */
export function revealTime(run: DecodedRun, window: TimeWindow, at: number): TimeWindow {
  const { from, to } = window;
  const margin = (to - from) * 0.02;
  if (at >= from + margin && at <= to - margin) return window;
  return panWindow(run, window, at - (from + to) / 2);
}

function within(whole: TimeWindow, { from, to }: TimeWindow): TimeWindow {
  const shift = from < whole.from ? whole.from - from : to > whole.to ? whole.to - to : 0;
  return { from: from + shift, to: to + shift };
}

/** Returns the round times within the window for the axis ticks, at most `count` of them. */
export function ticksIn({ from, to }: TimeWindow, count: number): readonly number[] {
  const minStep = (to - from) / Math.max(1, count);
  const step = STEPS.find((each) => each >= minStep) ?? 600_000_000;
  const first = Math.max(0, Math.ceil(from / step) * step);
  return Array.from({ length: Math.max(0, Math.floor((to - first) / step) + 1) }, (_, i) => first + i * step);
}

/**
 * The possible tick intervals in microseconds: 1, 2 and 5 times each power of ten up to a second, and then
 * round parts of minutes.
 */
const STEPS = [
  ...[1, 10, 100, 1e3, 1e4, 1e5].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1, 2, 5, 10, 20, 30, 60, 120, 300].map((seconds) => seconds * 1e6),
];

/** Formats a time for the axis, with as many decimals as the window's ticks need. */
export function formatTick(at: number, { from, to }: TimeWindow): string {
  const digits = to - from > 2e7 ? 0 : Math.min(6, Math.max(1, 7 - Math.floor(Math.log10(to - from))));
  const seconds = (at / 1e6) % 60;
  const shown = seconds.toFixed(digits).padStart(digits === 0 ? 2 : digits + 3, '0');
  return `${Math.floor(at / 6e7)}:${shown}`;
}
