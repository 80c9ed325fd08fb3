import type { DecodedRun } from '../decoded-run.ts';

/** The part of a run that the timeline shows, in microseconds. */
export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}

/** The shortest part that is shown: a few microseconds, in which single events can be told apart. */
const MIN_WINDOW = 10;

/** How many events the end of a failed run has. */
const EVENTS_AT_END = 160;

/** The whole run, with a little room at its end. */
export function wholeRun({ times, eventCount }: DecodedRun): TimeWindow {
  const end = Math.max(times[eventCount] ?? 0, MIN_WINDOW);
  return { from: -end * 0.01, to: end * 1.02 };
}

/** Where the timeline begins: with the end of a run that failed, or with all of one that passed. */
export function firstWindow(run: DecodedRun): TimeWindow {
  const { times, eventCount } = run;
  const violation = run.run.violation?.event;
  if (violation === undefined || eventCount <= EVENTS_AT_END) return wholeRun(run);
  const from = times[eventCount - EVENTS_AT_END] ?? 0;
  const to = times[eventCount] ?? 0;
  return { from, to: to + Math.max(MIN_WINDOW, (to - from) * 0.04) };
}

/** Zooms by a factor, and keeps one moment where it is. */
export function zoomed(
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

/** Moves by a share of the window. */
export function moved(run: DecodedRun, { from, to }: TimeWindow, by: number): TimeWindow {
  return within(wholeRun(run), { from: from + by, to: to + by });
}

/** The window, moved if a moment is outside of it. */
export function showing(run: DecodedRun, window: TimeWindow, at: number): TimeWindow {
  const { from, to } = window;
  const margin = (to - from) * 0.02;
  if (at >= from + margin && at <= to - margin) return window;
  return moved(run, window, at - (from + to) / 2);
}

function within(whole: TimeWindow, { from, to }: TimeWindow): TimeWindow {
  const shift = from < whole.from ? whole.from - from : to > whole.to ? whole.to - to : 0;
  return { from: from + shift, to: to + shift };
}

/** Round moments in the window, `count` of them or fewer. */
export function ticksIn({ from, to }: TimeWindow, count: number): readonly number[] {
  const least = (to - from) / Math.max(1, count);
  const step = STEPS.find((each) => each >= least) ?? 600_000_000;
  const first = Math.max(0, Math.ceil(from / step) * step);
  return Array.from({ length: Math.max(0, Math.floor((to - first) / step) + 1) }, (_, i) => first + i * step);
}

/** 1, 2 and 5 times each power of ten up to a second, and then parts of minutes. */
const STEPS = [
  ...[1, 10, 100, 1e3, 1e4, 1e5].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1, 2, 5, 10, 20, 30, 60, 120, 300].map((seconds) => seconds * 1e6),
];

/** A moment for the axis, as exact as its ticks need. */
export function tickWords(at: number, { from, to }: TimeWindow): string {
  const digits = to - from > 2e7 ? 0 : Math.min(6, Math.max(1, 7 - Math.floor(Math.log10(to - from))));
  const seconds = (at / 1e6) % 60;
  const shown = seconds.toFixed(digits).padStart(digits === 0 ? 2 : digits + 3, '0');
  return `${Math.floor(at / 6e7)}:${shown}`;
}
