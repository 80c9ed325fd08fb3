import { isDate } from 'node:util/types';
import { defineConstructor } from './constructor-property.ts';
import { DEFAULT_LANGUAGE } from './locale.ts';
import { locale, setProgramLocale } from './current-locale.ts';
import type { Locale } from './locale.ts';
import { DATE_METHODS, createDateClass } from './locale-date.ts';

type Callable = (...values: unknown[]) => unknown;
type Inner = (activeLocale: Locale, self: unknown, values: readonly unknown[]) => unknown;

const RealDate = Date;

/** The `Date` class for code outside programs: it reads the real clock, but uses the neutral locale. */
export const LocaleDate = createDateClass(() => RealDate.now());

/** What programs see in place of the real machine's locale and clock. */
export interface SimulatedMachines {
  /** The locale of the running program; null outside programs. */
  locale(this: void): Locale | null;
  readonly Date: Pick<DateConstructor, 'now'>;
}

let machines: SimulatedMachines | null = null;

/** Cache of whether Node has data for a language tag; if not, it would fall back to the real machine's language. */
const known = new Map<string, boolean>();

/** The `locales` argument with the simulated language as fallback, so that the real machine's is never used. */
function languagesOf(locales: unknown, { language }: Locale): unknown {
  if (locales === undefined) return language;
  if (typeof locales !== 'string') return [...Intl.getCanonicalLocales(locales as string[]), language];
  let isKnown = known.get(locales);
  if (isKnown === undefined) {
    isKnown = Intl.Collator.supportedLocalesOf(locales).length > 0;
    known.set(locales, isKnown);
  }
  // A string is faster than an array: Node caches its formatter.
  return isKnown ? locales : language;
}

/** Date format options, with the locale's time zone as default. */
function inZone(options: unknown, { zone }: Locale): unknown {
  const given = (options ?? {}) as Intl.DateTimeFormatOptions;
  if (given.timeZone !== undefined) return given;
  return Object.create(given, { timeZone: { value: zone.name } }) as unknown;
}

/** Rewrites the `locales` and `options` arguments, which start at index `at`. */
function localizeArguments(
  values: readonly unknown[],
  activeLocale: Locale,
  at: 0 | 1,
  isDated: boolean,
): readonly unknown[] {
  const languages = languagesOf(values[at], activeLocale);
  const options = isDated ? inZone(values[at + 1], activeLocale) : values[at + 1];
  return at === 0 ? [languages, options] : [values[0], languages, options];
}

/** Patches a method, so that `inner` runs wherever a simulated locale is active. */
function patchMethod(owner: object, key: string, inner: (real: Callable) => Inner): void {
  const real = Reflect.get(owner, key) as Callable;
  const inLocale = inner(real);
  const method = {
    [key](this: unknown, ...values: unknown[]): unknown {
      const activeLocale = locale();
      return activeLocale === null ? Reflect.apply(real, this, values) : inLocale(activeLocale, this, values);
    },
  }[key];
  Object.defineProperty(method, 'length', { value: real.length, configurable: true });
  Object.defineProperty(owner, key, { value: method, writable: true, configurable: true });
}

function replaceLocalized(owner: object, key: string, at: 0 | 1 = 0, isDated = false): void {
  patchMethod(
    owner,
    key,
    (real) => (activeLocale, self, values) =>
      Reflect.apply(real, self, localizeArguments(values, activeLocale, at, isDated)),
  );
}

const DAY = { year: 'numeric', month: 'numeric', day: 'numeric' } as const;
const TIME = { hour: 'numeric', minute: 'numeric', second: 'numeric' } as const;
/** The fields that each method of `Date` shows without options. */
const DEFAULT_FIELDS = {
  toLocaleString: { ...DAY, ...TIME },
  toLocaleDateString: DAY,
  toLocaleTimeString: TIME,
};
const { DateTimeFormat } = Intl;

/** V8 builds a new formatter for each call with options, such as the added time zone. Sequelize makes one in each query. */
function replaceDateFormat(key: string, fields: Intl.DateTimeFormatOptions): void {
  const formats = new Map<string, Intl.DateTimeFormat>();
  patchMethod(RealDate.prototype, key, (real) => (activeLocale, self, values) => {
    const given = localizeArguments(values, activeLocale, 0, true);
    const [language, timeZone] = [given[0], activeLocale.zone.name];
    const time = isDate(self) ? RealDate.prototype.getTime.call(self) : NaN;
    if (typeof language !== 'string' || values[1] !== undefined || Number.isNaN(time))
      return Reflect.apply(real, self, given);
    const create = (): Intl.DateTimeFormat => new DateTimeFormat(language, { ...fields, timeZone });
    return formats.getOrInsertComputed(`${language} ${timeZone}`, create).format(time);
  });
}

type Time = Date | number | undefined;

/**
 * Makes a date formatter default to the simulated machine's current time when it is called without a date.
 * Outside programs, it stays as it is.
 */
function defaultToSimulatedNow(format: Intl.DateTimeFormat): Intl.DateTimeFormat {
  if (machines === null || machines.locale() === null) return format;
  const { Date: SimulatedDate } = machines;
  const text = format.format.bind(format);
  const parts = format.formatToParts.bind(format);
  return Object.defineProperties(format, {
    format: { value: (time: Time = SimulatedDate.now()) => text(time) },
    formatToParts: { value: (time: Time = SimulatedDate.now()) => parts(time) },
  });
}

/** Patches the `Intl` constructors to default to the locale's language and time zone. */
function replaceFormats(): void {
  for (const name of Object.getOwnPropertyNames(Intl)) {
    const Real = Reflect.get(Intl, name) as Callable & { readonly prototype: object };
    if (!('supportedLocalesOf' in Real)) continue;
    const isDated = name === 'DateTimeFormat';
    const createFormatter = (values: readonly unknown[], target: Callable): object => {
      const activeLocale = locale();
      const given = activeLocale === null ? values : localizeArguments(values, activeLocale, 0, isDated);
      const format = Reflect.construct(Real, given, target) as object;
      return isDated ? defaultToSimulatedNow(format as Intl.DateTimeFormat) : format;
    };
    const value: unknown = new Proxy(Real, {
      construct: (_real, values: unknown[], target) => createFormatter(values, target as Callable),
      // These three can be called without `new`; the others throw.
      apply: (real, self, values: unknown[]) =>
        /^(?:DateTimeFormat|NumberFormat|Collator)$/.test(name)
          ? createFormatter(values, real)
          : Reflect.apply(real, self, values),
    });
    Object.defineProperty(Intl, name, { value, writable: true, configurable: true });
    Object.defineProperty(Real.prototype, 'constructor', { value, writable: true, configurable: true });
  }
}

/**
 * Patches the `toLocaleString` methods of `Temporal` to use the simulated
 * locale.
 */
function replaceTemporal(): void {
  const temporal = Reflect.get(globalThis, 'Temporal') as Readonly<Record<string, unknown>> | undefined;
  for (const name of Object.getOwnPropertyNames(temporal ?? {})) {
    const { prototype } = temporal?.[name] as { readonly prototype?: object };
    // Only `Instant` needs a default time zone: the other types have their own, or none.
    if (prototype !== undefined) replaceLocalized(prototype, 'toLocaleString', 0, name === 'Instant');
  }
}

/**
 * Patches `navigator.language` and `navigator.languages` to return the simulated
 * language.
 */
function replaceNavigator(): void {
  const navigator = Reflect.get(globalThis, 'navigator') as object | undefined;
  if (navigator === undefined) return;
  const languages = { language: (name: string) => name, languages: (name: string) => [name] };
  for (const [key, from] of Object.entries(languages)) {
    const real = Reflect.get(navigator, key) as unknown;
    const get = (): unknown => {
      const activeLocale = locale();
      return activeLocale === null ? real : from(activeLocale.language);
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
 * Patches every built-in that reads the real language or time zone to use the active simulated locale. While
 * no locale is active, the built-ins behave as before.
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
  // Node uses the machine's language here only when an unsupported one is requested.
  for (const key of ['toLocaleLowerCase', 'toLocaleUpperCase'])
    patchMethod(
      String.prototype,
      key,
      (real) =>
        (activeLocale, self, [locales]) =>
          Reflect.apply(real, self, [
            locales === undefined ? DEFAULT_LANGUAGE : languagesOf(locales, activeLocale),
          ]),
    );
  for (const [key, fields] of Object.entries(DEFAULT_FIELDS)) replaceDateFormat(key, fields);
  for (const [key, inLocale] of DATE_METHODS)
    patchMethod(
      RealDate.prototype,
      key,
      () => (activeLocale, self, values) => inLocale(activeLocale, self as Date, values),
    );
  defineDateConstructor(LocaleDate);
}

/** Like {@link guardLocale}, and gives each program the locale and the clock of its machine. */
export function guardLocaleOfPrograms(simulated: SimulatedMachines): void {
  if (machines !== null) return;
  machines = simulated;
  setProgramLocale(simulated.locale);
  guardLocale();
  defineDateConstructor(simulated.Date);
}

function defineDateConstructor(inPrograms: unknown): void {
  defineConstructor(RealDate.prototype, inPrograms, () => (locale() === null ? RealDate : LocaleDate));
}
