import { moment } from './number-format.ts';

/**
 * The wall-clock time on every machine at the start of a run with programs, in milliseconds since the Unix
 * epoch: 2026-01-01, 12:00 UTC.
 */
export const START_OF_RUN = 1_767_268_800_000;

/**
 * A timestamp that is this many milliseconds or more after the start is assumed not to come from a simulated
 * clock.
 */
const MAX_RUN = 24 * 60 * 60_000;

const MILLISECONDS = /(?<![\d.])17672\d{8}(?:\.\d+)?(?![\d.]*\d)/g;
const DATES = /2026-01-0([12])T(\d\d):(\d\d):(\d\d(?:\.\d+)?)Z/g;

/**
 * Replaces the wall-clock timestamps in a text with times of the run, such as `0:07.508000`. Timestamps on a
 * whole second are kept, because they are almost always literal dates, such as that of a booking, and not
 * clock readings.
 */
export function withRunTimes(text: string): string {
  if (!text.includes('17672') && !text.includes('2026-01-0')) return text;
  return text
    .replace(MILLISECONDS, (found) => timeOfRun(Number(found) - START_OF_RUN) ?? found)
    .replace(DATES, (found, ...parts: string[]) => {
      const [day = 0, hour = 0, minute = 0, second = 0] = parts.slice(0, 4).map(Number);
      const hours = 24 * (day - 1) + hour - 12;
      return timeOfRun(((hours * 60 + minute) * 60 + second) * 1000) ?? found;
    });
}

function timeOfRun(since: number): string | null {
  return since >= 0 && since < MAX_RUN && since % 1000 !== 0 ? moment(Math.round(since * 1000)) : null;
}
