import { locale } from './current-locale.ts';
import type { Locale } from './locale.ts';

const RealDate = Date;

/** Matches date-only strings, which JavaScript parses as UTC. */
const IS_DAY = /^\s*[+-]?\d{4,6}(?:-\d\d){0,2}\s*$/;
/** Matches a time zone: a name, or an offset after the time. */
const HAS_ZONE = /(?<![a-z])(?:Z|UTC?|GMT|[ECMP][SD]T)(?![a-z])|\d:\d\d.*[+-]\d/i;
/** Matches an ISO 8601 date and time. */
const IS_ISO = /^\s*[+-]?\d{4,6}-\d\d(?:-\d\d)?T/;

/** Parses a date string. Without a time zone, the simulated locale's applies, not the real machine's. */
function parseDate(text: string, { zone }: Locale): number {
  const withoutComments = text.replace(/\([^)]*\)/g, '');
  if (IS_DAY.test(withoutComments) || HAS_ZONE.test(withoutComments)) return RealDate.parse(text);
  return zone.timeOf(RealDate.parse(IS_ISO.test(text) ? `${text.trimEnd()}Z` : `${text} UTC`));
}

/** Converts `Date` constructor arguments so that they do not depend on the real time zone. */
function resolveDateArguments(values: readonly unknown[], activeLocale: Locale): readonly unknown[] {
  const [first] = values;
  if (values.length === 1) return [typeof first === 'string' ? parseDate(first, activeLocale) : first];
  const [year, month, ...rest] = values.map(Number) as [number, number, ...number[]];
  return [activeLocale.zone.timeOf(RealDate.UTC(year, month, ...rest))];
}

/** Creates a `Date` class that reads the clock `now` and uses the current locale's time zone. */
export function createDateClass(now: () => number): DateConstructor {
  const parse = (text: unknown): number => {
    const activeLocale = locale();
    return activeLocale === null ? RealDate.parse(String(text)) : parseDate(String(text), activeLocale);
  };
  return new Proxy(RealDate, {
    apply: () => new RealDate(now()).toString(),
    construct(real, values: unknown[], newTarget) {
      const activeLocale = locale();
      const given =
        values.length === 0
          ? [now()]
          : activeLocale === null
            ? values
            : resolveDateArguments(values, activeLocale);
      return Reflect.construct(real, given, newTarget as typeof Date) as Date;
    },
    get: (real, key) => (key === 'now' ? now : key === 'parse' ? parse : (Reflect.get(real, key) as unknown)),
  });
}

type Method = (this: Date, ...values: unknown[]) => unknown;

/** A `Date` method for a given locale. */
export type MethodIn = (activeLocale: Locale, date: Date, values: readonly unknown[]) => unknown;

/** A date whose UTC fields are the locale's local time. */
function toLocalTime(date: Date, { zone }: Locale): Date {
  const time = RealDate.prototype.getTime.call(date);
  return new RealDate(time + zone.offsetAt(time));
}

function formatDate(date: Date): string {
  const [day, dayOfMonth, month, year = ''] = date.toUTCString().replace(',', '').split(' ');
  return [day, month, dayOfMonth, year].join(' ');
}

function formatTime(date: Date, activeLocale: Locale): string {
  const time = date.getTime();
  const minutes = Math.trunc(activeLocale.zone.offsetAt(time) / 60_000);
  const [hour, minute] = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  const digits = [hour, minute].map((part) => String(part).padStart(2, '0')).join('');
  const offset = `GMT${minutes < 0 ? '-' : '+'}${digits}`;
  return `${toLocalTime(date, activeLocale).toISOString().slice(-13, -5)} ${offset} (${activeLocale.zone.nameAt(time, activeLocale.language)})`;
}

const orInvalidDate =
  (text: (date: Date, activeLocale: Locale) => string): MethodIn =>
  (activeLocale, date) =>
    Number.isNaN(date.getTime()) ? 'Invalid Date' : text(date, activeLocale);

/** The `Date` methods that depend on the time zone, by name. */
export const DATE_METHODS: ReadonlyMap<string, MethodIn> = new Map<string, MethodIn>([
  [
    'getTimezoneOffset',
    // Gives 0 rather than -0.
    ({ zone }, date) =>
      Number.isNaN(date.getTime()) ? NaN : 0 - Math.trunc(zone.offsetAt(date.getTime()) / 60_000),
  ],
  ['getYear', (activeLocale, date) => toLocalTime(date, activeLocale).getUTCFullYear() - 1900],
  ['toDateString', orInvalidDate((date, activeLocale) => formatDate(toLocalTime(date, activeLocale)))],
  ['toTimeString', orInvalidDate(formatTime)],
  [
    'toString',
    orInvalidDate(
      (date, activeLocale) =>
        `${formatDate(toLocalTime(date, activeLocale))} ${formatTime(date, activeLocale)}`,
    ),
  ],
  ...['Date', 'Day', 'FullYear', 'Hours', 'Milliseconds', 'Minutes', 'Month', 'Seconds'].flatMap(
    fieldMethods,
  ),
]);

function fieldMethods(field: string): [string, MethodIn][] {
  const get = Reflect.get(RealDate.prototype, `getUTC${field}`) as Method;
  const set = Reflect.get(RealDate.prototype, `setUTC${field}`) as Method | undefined;
  const getter: MethodIn = (activeLocale, date) =>
    Reflect.apply(get, activeLocale.zone.isUtc ? date : toLocalTime(date, activeLocale), []);
  if (set === undefined) return [[`get${field}`, getter]];
  const setter: MethodIn = (activeLocale, date, values) => {
    const local = toLocalTime(date, activeLocale);
    Reflect.apply(set, local, values);
    return date.setTime(activeLocale.zone.timeOf(local.getTime()));
  };
  return [
    [`get${field}`, getter],
    [`set${field}`, setter],
  ];
}
