/** The real constructor, from before `Intl` is patched. */
const { DateTimeFormat } = Intl;

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
/** The granularity of the offset cache, in milliseconds. UTC offsets change only on a quarter of an hour. */
const STEP_MS = 15 * MINUTE_MS;
/** The max time value of a `Date`. */
const MAX_TIME_MS = 8.64e15;
/** Max cached offsets. */
const MAX_OFFSETS = 10_000;

/**
 * A time zone. All times are in milliseconds since the Unix epoch; a local time is the zone's wall-clock
 * reading, counted as if it were UTC.
 */
export class TimeZone {
  readonly name: string;
  readonly isUtc: boolean;
  /**
   * The formatter that yields the zone's offsets. It is null for UTC, which needs none, because creating the
   * first formatter is slow.
   */
  private readonly format: Intl.DateTimeFormat | null;
  private readonly offsets = new Map<number, number>();

  /** @param name the value of `TZ`. An unknown zone is treated as UTC, as on Linux. */
  constructor(name: string) {
    this.format = name === 'UTC' ? null : createFormatter(name.replace(/^:/, ''));
    this.name = this.format?.resolvedOptions().timeZone ?? 'UTC';
    this.isUtc = this.name === 'UTC';
  }

  /** The offset from UTC at a time, in milliseconds. */
  offsetAt(time: number): number {
    if (this.isUtc || this.format === null || !(Math.abs(time) <= MAX_TIME_MS)) return 0;
    const step = Math.floor(time / STEP_MS);
    const known = this.offsets.get(step);
    if (known !== undefined) return known;
    const [, sign, hours, minutes, seconds = 0] =
      /([+-])(\d\d):(\d\d)(?::(\d\d))?$/.exec(this.format.format(time)) ?? [];
    const ahead = ((Number(hours ?? 0) * 60 + Number(minutes ?? 0)) * 60 + Number(seconds)) * 1000;
    const offset = sign === '-' ? -ahead : ahead;
    if (this.offsets.size === MAX_OFFSETS) this.offsets.clear();
    this.offsets.set(step, offset);
    return offset;
  }

  /**
   * Converts a local time to UTC. An ambiguous time resolves to its first occurrence, and a skipped one with the
   * earlier offset.
   */
  timeOf(local: number): number {
    if (this.isUtc) return local;
    const before = this.offsetAt(local - DAY_MS);
    const after = this.offsetAt(local + DAY_MS);
    const isAfter = this.offsetAt(local - before) !== before && this.offsetAt(local - after) === after;
    return local - (isAfter ? after : before);
  }

  /** The zone's name at a time, such as _Central European Summer Time_. */
  nameAt(time: number, language: string): string {
    const parts = new DateTimeFormat(language, { timeZone: this.name, timeZoneName: 'long' }).formatToParts(
      time,
    );
    return parts.find(({ type }) => type === 'timeZoneName')?.value ?? this.name;
  }
}

function optionsFor(timeZone: string): Intl.DateTimeFormatOptions {
  return { timeZone, timeZoneName: 'longOffset' };
}

function createFormatter(zone: string): Intl.DateTimeFormat | null {
  try {
    return new DateTimeFormat('en-US', optionsFor(zone));
  } catch {
    return null;
  }
}
