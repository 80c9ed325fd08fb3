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

it.each(['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'] as const)(
  'gives %s without options the text that Node has for the same time zone',
  (method) => {
    const cases = [undefined, 'de-DE', 'ja-JP', 'ar-EG', 'th-TH', 'en-GB'].flatMap((language) =>
      [0, 1.7e12, -1e14, NaN].map((time) => ({ language, date: new Date(time) })),
    );
    const end = useNeutralLocale();
    const texts = cases.map(({ language, date }) => date[method](language));
    end();
    expect(texts).toEqual(
      cases.map(({ language = 'en-US', date }) => date[method](language, { timeZone: 'UTC' })),
    );
  },
);
