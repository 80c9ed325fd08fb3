import type { Micros } from '../../process/process.ts';

const SECOND = 1_000_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;

/** Severity of a log line. */
type LogLevel = 'INFO' | 'WARNING' | 'CRITICAL';

/** One line of a controller's log. */
export interface LogLine {
  readonly level: LogLevel;
  readonly component: string;
  /**
   * The line's structured fields. They are printed in braces before the message, with each value in brackets.
   */
  readonly fields: Readonly<Record<string, string>>;
  readonly message: string;
}

/** The log line for a leaderless episode that has exceeded a threshold (requirement S4.2). */
export function leaderlessLine(level: 'warning' | 'critical', timeSinceLeader: Micros): LogLine {
  return {
    level: level === 'warning' ? 'WARNING' : 'CRITICAL',
    component: 'raft',
    fields: { timeSinceLeader: goDuration(timeSinceLeader) },
    message: 'cluster running without leader for longer than configured threshold',
  };
}

/** The line after a leaderless warning that names the leaders which did not stay. The warning's own text is fixed. */
export function briefLeadersLine(names: readonly string[]): LogLine {
  const message = 'these leaders were known since then, but none stayed for leaderlessEndsAfter';
  return { level: 'INFO', component: 'raft', fields: { leaders: names.join(' ') }, message };
}

/** Formats the line as OpenZiti does. `at` is local time, printed in seconds. */
export function printLogLine(line: LogLine, at: Micros): string {
  const milliseconds = Math.floor(at / 1000);
  const seconds = Math.floor(milliseconds / 1000);
  const rest = String(milliseconds % 1000).padStart(3, '0');
  const time = `${String(seconds)}.${rest}`.padStart(8);
  return `[${time}] ${logLineText(line)}`;
}

/** The part of a log line after the time. */
export function logLineText(line: LogLine): string {
  const fields = Object.keys(line.fields)
    .sort()
    .map((name) => `${name}=[${line.fields[name] ?? ''}]`);
  const prefix = fields.length === 0 ? '' : `{${fields.join(' ')}} `;
  return `${line.level} ${line.component}: ${prefix}${line.message}`;
}

const DAY = 86_400;

/**
 * Formats Unix time in microseconds as RFC 3339 in UTC, to the second: `2025-01-14T19:42:13Z`. The date is computed
 * here because `core` does not use `Date`.
 */
export function timestamp(micros: Micros): string {
  const seconds = Math.floor(micros / SECOND);
  const day = Math.floor(seconds / DAY);
  const rest = seconds - day * DAY;
  // Days since 0000-03-01 of the proleptic Gregorian calendar: the leap day is then the last of its year.
  const shifted = day + 719_468;
  const era = Math.floor(shifted / 146_097);
  const ofEra = shifted - era * 146_097;
  const yearOfEra = Math.floor(
    (ofEra - Math.floor(ofEra / 1460) + Math.floor(ofEra / 36_524) - Math.floor(ofEra / 146_096)) / 365,
  );
  const ofYear = ofEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100));
  const shiftedMonth = Math.floor((5 * ofYear + 2) / 153);
  const date = ofYear - Math.floor((153 * shiftedMonth + 2) / 5) + 1;
  const month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9;
  const year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
  const two = (value: number): string => String(value).padStart(2, '0');
  const time = `${two(Math.floor(rest / 3600))}:${two(Math.floor((rest % 3600) / 60))}:${two(rest % 60)}`;
  return `${String(year).padStart(4, '0')}-${two(month)}-${two(date)}T${time}Z`;
}

/** Like {@link timestamp}, with any fractional seconds, without trailing zeros: `2025-01-14T19:42:13.0625Z`. */
export function exactTimestamp(micros: Micros): string {
  const rest = micros - Math.floor(micros / SECOND) * SECOND;
  if (rest === 0) return timestamp(micros);
  const fraction = String(rest).padStart(6, '0').replace(/0+$/, '');
  return `${timestamp(micros).slice(0, -1)}.${fraction}Z`;
}

/**
 * A duration as Go prints it (`time.Duration.String`), which is how OpenZiti's logs have it: `1m30s`, `10.497482s`,
 * `1.5ms`, `0s`.
 */
export function goDuration(duration: Micros): string {
  if (duration < 0) return `-${goDuration(-duration)}`;
  if (duration === 0) return '0s';
  if (duration < 1000) return `${String(duration)}µs`;
  if (duration < SECOND) return `${decimal(duration, 3)}ms`;
  const hours = Math.floor(duration / HOUR);
  const minutes = Math.floor((duration % HOUR) / MINUTE);
  const seconds = `${decimal(duration % MINUTE, 6)}s`;
  if (hours > 0) return `${String(hours)}h${String(minutes)}m${seconds}`;
  return minutes > 0 ? `${String(minutes)}m${seconds}` : seconds;
}

/** Formats `value / 10 ** places` as a decimal number without trailing zeros. */
function decimal(value: number, places: number): string {
  const digits = String(value).padStart(places + 1, '0');
  const whole = digits.slice(0, -places);
  const rest = digits.slice(-places).replace(/0+$/, '');
  return rest === '' ? whole : `${whole}.${rest}`;
}
