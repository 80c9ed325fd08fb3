/** The constructor of the machine that simulates: `Intl` may be another one for programs. */
const { DateTimeFormat } = Intl;

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
/** Clocks are changed at a quarter of an hour. */
const STEP_MS = 15 * MINUTE_MS;
/** The last time that a `Date` can have. */
const LAST = 8.64e15;
/** So many steps are remembered. */
const MAX_OFFSETS = 10_000;

/** A time zone. Times are in milliseconds since 1970, and local ones are what a clock in the zone shows, counted in the same way. */
export class TimeZone {
  readonly name: string;
  readonly isUtc: boolean;
  /** Null for UTC, which needs none: the first one takes long to make. */
  private readonly format: Intl.DateTimeFormat | null;
  private readonly offsets = new Map<number, number>();

  /** `name`: as the variable `TZ` has it. One that nobody knows is UTC, as on Linux. */
  constructor(name: string) {
    this.format = name === 'UTC' ? null : formatIn(name.replace(/^:/, ''));
    this.name = this.format?.resolvedOptions().timeZone ?? 'UTC';
    this.isUtc = this.name === 'UTC';
  }

  /** How far the clocks are ahead of UTC. */
  offsetAt(time: number): number {
    if (this.isUtc || this.format === null || !(Math.abs(time) <= LAST)) return 0;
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

  /** When clocks show this: the first time if they do so twice, and as if they had not been changed if they skip it. */
  timeOf(local: number): number {
    if (this.isUtc) return local;
    const before = this.offsetAt(local - DAY_MS);
    const after = this.offsetAt(local + DAY_MS);
    const isAfter = this.offsetAt(local - before) !== before && this.offsetAt(local - after) === after;
    return local - (isAfter ? after : before);
  }

  /** What the zone is called at a time, such as _Central European Summer Time_. */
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

function formatIn(zone: string): Intl.DateTimeFormat | null {
  try {
    return new DateTimeFormat('en-US', optionsFor(zone));
  } catch {
    return null;
  }
}
