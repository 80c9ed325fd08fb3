import { locale } from './locale.ts';
import type { Locale } from './locale.ts';

const RealDate = Date;

/** Matches date-only strings, which JavaScript parses as UTC. */
const IS_DAY = /^\s*[+-]?\d{4,6}(?:-\d\d){0,2}\s*$/;
/** Matches a time zone: a name, or an offset after the time. */
const HAS_ZONE = /(?<![a-z])(?:Z|UTC?|GMT|[ECMP][SD]T)(?![a-z])|\d:\d\d.*[+-]\d/i;
/** Matches an ISO 8601 date and time. */
const IS_ISO = /^\s*[+-]?\d{4,6}-\d\d(?:-\d\d)?T/;

/** Parses a date string. Without a time zone, the simulated locale's applies, not the real machine's. */
function parsed(text: string, { zone }: Locale): number {
  const said = text.replace(/\([^)]*\)/g, '');
  if (IS_DAY.test(said) || HAS_ZONE.test(said)) return RealDate.parse(text);
  return zone.timeOf(RealDate.parse(IS_ISO.test(text) ? `${text.trimEnd()}Z` : `${text} UTC`));
}

/** Converts `Date` constructor arguments so that they do not depend on the real time zone. */
function independentOf(values: readonly unknown[], where: Locale): readonly unknown[] {
  const [first] = values;
  if (values.length === 1) return [typeof first === 'string' ? parsed(first, where) : first];
  const [year, month, ...rest] = values.map(Number) as [number, number, ...number[]];
  return [where.zone.timeOf(RealDate.UTC(year, month, ...rest))];
}

/** `Date` with the clock `now` and the current locale's time zone. */
export function dateWith(now: () => number): DateConstructor {
  const parse = (text: unknown): number => {
    const where = locale();
    return where === null ? RealDate.parse(String(text)) : parsed(String(text), where);
  };
  return new Proxy(RealDate, {
    apply: () => new RealDate(now()).toString(),
    construct(real, values: unknown[], made) {
      const where = locale();
      const given = values.length === 0 ? [now()] : where === null ? values : independentOf(values, where);
      return Reflect.construct(real, given, made as typeof Date) as Date;
    },
    get: (real, key) => (key === 'now' ? now : key === 'parse' ? parse : (Reflect.get(real, key) as unknown)),
  });
}

type Method = (this: Date, ...values: unknown[]) => unknown;

/** A `Date` method for a given locale. */
export type MethodIn = (where: Locale, date: Date, values: readonly unknown[]) => unknown;

/** A date whose UTC fields are the locale's local time. */
function shown(date: Date, { zone }: Locale): Date {
  const time = RealDate.prototype.getTime.call(date);
  return new RealDate(time + zone.offsetAt(time));
}

function dayOf(date: Date): string {
  const [day, dayOfMonth, month, year = ''] = date.toUTCString().replace(',', '').split(' ');
  return [day, month, dayOfMonth, year].join(' ');
}

function timeOf(date: Date, where: Locale): string {
  const time = date.getTime();
  const minutes = Math.trunc(where.zone.offsetAt(time) / 60_000);
  const [hour, minute] = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  const digits = [hour, minute].map((part) => String(part).padStart(2, '0')).join('');
  const offset = `GMT${minutes < 0 ? '-' : '+'}${digits}`;
  return `${shown(date, where).toISOString().slice(-13, -5)} ${offset} (${where.zone.nameAt(time, where.language)})`;
}

const valid =
  (text: (date: Date, where: Locale) => string): MethodIn =>
  (where, date) =>
    Number.isNaN(date.getTime()) ? 'Invalid Date' : text(date, where);

/** The `Date` methods that depend on the time zone, by name. */
export const DATE_METHODS: ReadonlyMap<string, MethodIn> = new Map<string, MethodIn>([
  [
    'getTimezoneOffset',
    // Gives 0 rather than -0.
    ({ zone }, date) =>
      Number.isNaN(date.getTime()) ? NaN : 0 - Math.trunc(zone.offsetAt(date.getTime()) / 60_000),
  ],
  ['getYear', (where, date) => shown(date, where).getUTCFullYear() - 1900],
  ['toDateString', valid((date, where) => dayOf(shown(date, where)))],
  ['toTimeString', valid(timeOf)],
  ['toString', valid((date, where) => `${dayOf(shown(date, where))} ${timeOf(date, where)}`)],
  ...['Date', 'Day', 'FullYear', 'Hours', 'Milliseconds', 'Minutes', 'Month', 'Seconds'].flatMap(
    fieldMethods,
  ),
]);

function fieldMethods(field: string): [string, MethodIn][] {
  const get = Reflect.get(RealDate.prototype, `getUTC${field}`) as Method;
  const set = Reflect.get(RealDate.prototype, `setUTC${field}`) as Method | undefined;
  const getter: MethodIn = (where, date) =>
    Reflect.apply(get, where.zone.isUtc ? date : shown(date, where), []);
  if (set === undefined) return [[`get${field}`, getter]];
  const setter: MethodIn = (where, date, values) => {
    const local = shown(date, where);
    Reflect.apply(set, local, values);
    return date.setTime(where.zone.timeOf(local.getTime()));
  };
  return [
    [`get${field}`, getter],
    [`set${field}`, setter],
  ];
}
