import { expect, it } from 'vitest';
import { locale } from './current-locale.ts';
import { DEFAULT_LOCALE } from './locale.ts';
import { LocaleDate } from './locale-functions.ts';
import { useNeutralLocale } from './neutral-locale.ts';

const state = (): unknown[] => [locale(), Date, new Date(0).constructor];

it('lasts until its last user has ended', () => {
  const original = Date;
  const [endFirst, endSecond] = [useNeutralLocale(), useNeutralLocale()];
  endFirst();
  const between = state();
  endSecond();
  expect({ whileInUse: between, afterLastUser: state() }).toEqual({
    whileInUse: [DEFAULT_LOCALE, LocaleDate, LocaleDate],
    afterLastUser: [null, original, original],
  });
  const local = new Date(2026, 0, 2).getTime();
  expect(new LocaleDate(2026, 0, 2).getTime()).toEqual(local);
  expect(LocaleDate.parse('2026-01-02T00:00')).toEqual(local);
});

it('leaves a `Date` in place that fake timers have installed meanwhile', () => {
  const [original, fake] = [Date, new Proxy(Date, {})];
  const end = useNeutralLocale();
  globalThis.Date = fake;
  end();
  const left = Date;
  globalThis.Date = original;
  expect(left).toBe(fake);
});
