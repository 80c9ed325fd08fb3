import { defineConstructor } from '../../runtime/patches/constructor-property.ts';
import { isRunning } from '../../runtime/current.ts';
import { SimulatedDate } from '../../node/timers/date.ts';
import { ENGLISH, locale } from './locale.ts';
import type { Locale } from './locale.ts';
import { DATE_METHODS, dateWith } from './locale-date.ts';

type Callable = (...values: unknown[]) => unknown;
type Inner = (where: Locale, self: unknown, values: readonly unknown[]) => unknown;

const RealDate = Date;

/** `Date` for code that is no program: the time is that of the real machine, where such code may ask for it at all. */
export const LocaleDate = dateWith(() => RealDate.now());

/** The languages that this version of Node has data for, by what was asked for; false: it would take the machine's own instead. */
const known = new Map<string, boolean>();

/** What is asked for, such that the language of the real machine never takes the place of one that is missing. */
function languagesOf(asked: unknown, { language }: Locale): unknown {
  if (asked === undefined) return language;
  if (typeof asked !== 'string') return [...Intl.getCanonicalLocales(asked as string[]), language];
  let isKnown = known.get(asked);
  if (isKnown === undefined) {
    isKnown = Intl.Collator.supportedLocalesOf(asked).length > 0;
    known.set(asked, isKnown);
  }
  // A text is quicker than a list: Node remembers what it has made for it.
  return isKnown ? asked : language;
}

/** The settings of a date format, with the region's time zone if they name none. */
function inZone(options: unknown, { zone }: Locale): unknown {
  const given = (options ?? {}) as Intl.DateTimeFormatOptions;
  if (given.timeZone !== undefined) return given;
  return Object.create(given, { timeZone: { value: zone.name } }) as unknown;
}

/** What a function is given that takes languages and settings, and before them so many other values. */
function localized(
  values: readonly unknown[],
  where: Locale,
  at: 0 | 1,
  isDated: boolean,
): readonly unknown[] {
  const languages = languagesOf(values[at], where);
  const options = isDated ? inZone(values[at + 1], where) : values[at + 1];
  return at === 0 ? [languages, options] : [values[0], languages, options];
}

/** Puts another method in the place of one, where code runs that must not depend on this machine. */
function replace(owner: object, key: string, inner: (real: Callable) => Inner): void {
  const real = Reflect.get(owner, key) as Callable;
  const inLocale = inner(real);
  const method = {
    [key](this: unknown, ...values: unknown[]): unknown {
      const where = locale();
      return where === null ? Reflect.apply(real, this, values) : inLocale(where, this, values);
    },
  }[key];
  Object.defineProperty(method, 'length', { value: real.length, configurable: true });
  Object.defineProperty(owner, key, { value: method, writable: true, configurable: true });
}

function replaceLocalized(owner: object, key: string, at: 0 | 1 = 0, isDated = false): void {
  replace(
    owner,
    key,
    (real) => (where, self, values) => Reflect.apply(real, self, localized(values, where, at, isDated)),
  );
}

type Time = Date | number | undefined;

/** A date format takes the time of the program's machine if none is given. */
function dated(format: Intl.DateTimeFormat): Intl.DateTimeFormat {
  const text = format.format.bind(format);
  const parts = format.formatToParts.bind(format);
  return Object.defineProperties(format, {
    format: { value: (time: Time = SimulatedDate.now()) => text(time) },
    formatToParts: { value: (time: Time = SimulatedDate.now()) => parts(time) },
  });
}

/** Has the constructors of `Intl` take the region's language and time zone if none are given. */
function replaceFormats(): void {
  for (const name of Object.getOwnPropertyNames(Intl)) {
    const Real = Reflect.get(Intl, name) as Callable & { readonly prototype: object };
    if (!('supportedLocalesOf' in Real)) continue;
    const isDated = name === 'DateTimeFormat';
    const made = (values: readonly unknown[], target: Callable): object => {
      const where = locale();
      const given = where === null ? values : localized(values, where, 0, isDated);
      const format = Reflect.construct(Real, given, target) as object;
      return isDated && isRunning() ? dated(format as Intl.DateTimeFormat) : format;
    };
    const value: unknown = new Proxy(Real, {
      construct: (_real, values: unknown[], target) => made(values, target as Callable),
      // Some can be called without `new`, and the others say that they cannot.
      apply: (real, self, values: unknown[]) =>
        /^(?:DateTimeFormat|NumberFormat|Collator)$/.test(name)
          ? made(values, real)
          : Reflect.apply(real, self, values),
    });
    Object.defineProperty(Intl, name, { value, writable: true, configurable: true });
    Object.defineProperty(Real.prototype, 'constructor', { value, writable: true, configurable: true });
  }
}

/** `Temporal`, which Node has since version 26. */
function replaceTemporal(): void {
  const temporal = Reflect.get(globalThis, 'Temporal') as Readonly<Record<string, unknown>> | undefined;
  for (const name of Object.getOwnPropertyNames(temporal ?? {})) {
    const { prototype } = temporal?.[name] as { readonly prototype?: object };
    // Other kinds have a time zone of their own, or none.
    if (prototype !== undefined) replaceLocalized(prototype, 'toLocaleString', 0, name === 'Instant');
  }
}

/** `navigator`, which Node has since version 21. */
function replaceNavigator(): void {
  const navigator = Reflect.get(globalThis, 'navigator') as object | undefined;
  if (navigator === undefined) return;
  const languages = { language: (name: string) => name, languages: (name: string) => [name] };
  for (const [key, from] of Object.entries(languages)) {
    const real = Reflect.get(navigator, key) as unknown;
    const get = (): unknown => {
      const where = locale();
      return where === null ? real : from(where.language);
    };
    Object.defineProperty(Object.getPrototypeOf(navigator), key, {
      get,
      enumerable: true,
      configurable: true,
    });
  }
}

let isReplaced = false;

/**
 * From now on, whatever reads the language or the time zone of the real machine asks for the region first. Without one, it works as
 * before.
 */
export function guardLocale(): void {
  if (isReplaced) return;
  isReplaced = true;
  replaceFormats();
  replaceTemporal();
  replaceNavigator();
  replaceLocalized(Number.prototype, 'toLocaleString');
  replaceLocalized(BigInt.prototype, 'toLocaleString');
  replaceLocalized(String.prototype, 'localeCompare', 1);
  // Node takes the machine's language here only where it is asked for one that is missing.
  for (const key of ['toLocaleLowerCase', 'toLocaleUpperCase'])
    replace(
      String.prototype,
      key,
      (real) =>
        (where, self, [asked]) =>
          Reflect.apply(real, self, [asked === undefined ? ENGLISH : languagesOf(asked, where)]),
    );
  for (const key of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
    replaceLocalized(RealDate.prototype, key, 0, true);
  for (const [key, inLocale] of DATE_METHODS)
    replace(RealDate.prototype, key, () => (where, self, values) => inLocale(where, self as Date, values));
  defineConstructor(RealDate.prototype, SimulatedDate, () => (locale() === null ? RealDate : LocaleDate));
}
