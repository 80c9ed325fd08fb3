import { moment } from './number-format.ts';

/** What every machine's clock has shown at the start of a run with programs, in milliseconds since 1970: 2026-01-01, 12:00 UTC. */
export const START_OF_RUN = 1_767_268_800_000;

/** Later times of day do not come from a clock of the run. */
const MAX_RUN = 24 * 60 * 60_000;

const MILLISECONDS = /(?<![\d.])17672\d{8}(?:\.\d+)?(?![\d.]*\d)/g;
const DATES = /2026-01-0([12])T(\d\d):(\d\d):(\d\d(?:\.\d+)?)Z/g;

/**
 * A text in which times of day that programs have read from their clocks are times of the run: `0:07.508000`. A clock hardly ever shows
 * a whole second: those are dates that people have written, such as that of a booking.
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
