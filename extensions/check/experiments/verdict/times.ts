/** When an experiment ran on the service's clock, in milliseconds since 1970. */
export interface TimeSpan {
  readonly startedAt: number;
  readonly endedAt: number;
}

const DATE_AND_TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(?:Z|([+-]\d\d):?(\d\d)?)?$/;
const EPOCH = /^(?:([12]\d{9}(?:\.\d+)?)|([12]\d{12}(?:\.\d+)?)|([12]\d{15}))$/;

/** Services round times to whole seconds. */
const TOLERANCE_MS = 1500;
const MINUTE_MS = 60_000;

/** Returns the milliseconds since 1970 that a value may stand for, or null. A time without a zone counts as UTC. */
export function parseTime(value: unknown): number | null {
  if (typeof value !== 'string' && typeof value !== 'number') return null;
  const [, seconds, milliseconds, microseconds] = EPOCH.exec(String(value)) ?? [];
  if (seconds !== undefined) return Number(seconds) * 1000;
  if (milliseconds !== undefined) return Number(milliseconds);
  if (microseconds !== undefined) return Number(microseconds) / 1000;
  const [, date, time, hours = '+00', minutes = '00'] = DATE_AND_TIME.exec(String(value)) ?? [];
  const parsed = date === undefined ? Number.NaN : Date.parse(`${date}T${time}${hours}:${minutes}`);
  return Number.isNaN(parsed) ? null : parsed;
}

/** Whether a time is an earlier one without its microseconds, as an ORM writes it back after reading it into a `Date`. */
export function isRoundedTime(earlier: unknown, later: unknown): boolean {
  if (typeof earlier !== 'string' || typeof later !== 'string' || /\.\d{4}/.test(later)) return false;
  const [one, other] = [parseTime(earlier), parseTime(later)];
  return /\.\d{4}/.test(earlier) && one !== null && other !== null && Math.abs(one - other) <= 1;
}

/** Whether the clock showed this time during an experiment. It may have been truncated to the minute. */
export function isDuring(time: number, { startedAt, endedAt }: TimeSpan): boolean {
  return (
    time >= startedAt - (time % MINUTE_MS === 0 ? MINUTE_MS : TOLERANCE_MS) && time <= endedAt + TOLERANCE_MS
  );
}

/** A time that was found after an experiment. */
export interface ObservedTime extends TimeSpan {
  readonly time: number;
}

/** Whether two times can be the same distance from the clock, such as an hour after their requests, or are almost equal. */
export function areEquivalent(one: ObservedTime, other: ObservedTime): boolean {
  return (
    Math.abs(one.time - other.time) <= TOLERANCE_MS ||
    (one.time - one.endedAt <= other.time - other.startedAt + TOLERANCE_MS &&
      other.time - other.endedAt <= one.time - one.startedAt + TOLERANCE_MS)
  );
}

const UNITS = [
  ['days', 86_400_000],
  ['hours', 3_600_000],
  ['minutes', MINUTE_MS],
  ['seconds', 1000],
] as const;

/** Formats the distance of a time from the clock, such as `in 30 days` or `5 minutes ago`. */
export function formatDistance({ time, startedAt }: ObservedTime): string {
  const distance = Math.abs(time - startedAt);
  const [unit, size] = UNITS.find(([, each]) => distance >= 2 * each) ?? UNITS[3];
  const text = `${Math.round(distance / size)} ${unit}`;
  return time < startedAt ? `${text} ago` : `in ${text}`;
}
