import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONGEST_DURATION, formatDuration, parseDuration } from '../../index.ts';
import { readWith } from '../testing/read-with.ts';
import { bandwidths, durations, partsPerMillion, percentages, range, rates, single } from './quantity.ts';
import type { Quantity } from './quantity.ts';

describe('a duration in Go notation', () => {
  it.each([
    ['0s', 0],
    ['500us', 500],
    ['500µs', 500],
    ['200ms', 200_000],
    ['1.5s', 1_500_000],
    ['1m30s', 90_000_000],
    ['1h', 3_600_000_000],
    ['1h0m0.000001s', 3_600_000_001],
    ['0.1ms', 100],
    ['.5s', 500_000],
    ['1.s', 1_000_000],
    ['+1s', 1_000_000],
    ['-0s', 0],
    ['1500ns0.5us', 2],
    ['500\u03bcs', 500],
    ['30s1m', 90_000_000],
    ['1s1s', 2_000_000],
    ['1.00000000000000s', 1_000_000],
    ['00000000000000001s', 1_000_000],
    ['0.000000000000h', 0],
  ])('parses %s', (text, micros) => {
    expect(parseDuration(text)).toBe(micros);
  });

  it.each([
    '',
    '5',
    's',
    '-1s',
    '+-1s',
    '--1s',
    '1 s',
    ' 1s',
    '1s ',
    '1_000s',
    '0x1s',
    '1,5s',
    '1m 30s',
    '1m-30s',
    '.s',
    '1..5s',
    '1..2s',
    '500ns',
    '0',
    '١s',
    '1ｓ',
    '-1us',
    `${'9'.repeat(150)}s`,
    `0${'.0'.repeat(300)}s`,
    '1d',
    '1e3s',
    '0.5us',
    '1s.',
    '+',
    '-',
    '.',
    '1sm',
    '9999999h',
    'Infinitys',
    '1S',
  ])('rejects the invalid text %j', (text) => {
    expect(parseDuration(text)).toBeNull();
  });

  it('is formatted as Go formats it', () => {
    expect(
      [0, 1, 1_250, 200_000, 1_500_000, 90_000_000, 3_600_000_000, 5_400_000_001].map(formatDuration),
    ).toEqual(['0s', '1us', '1.25ms', '200ms', '1.5s', '1m30s', '1h', '1h30m0.000001s']);
  });

  it('survives a round trip to the microsecond', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: LONGEST_DURATION }), (micros) => {
        expect(parseDuration(formatDuration(micros))).toBe(micros);
      }),
      { seed: 1 },
    );
  });

  it('sums exactly, however it is split into components', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 99 }),
        fc.integer({ min: 0, max: 59 }),
        fc.integer({ min: 0, max: 59_999_999 }),
        (h, m, us) => {
          const seconds = `${Math.floor(us / 1_000_000)}.${String(us % 1_000_000).padStart(6, '0')}s`;
          expect(parseDuration(`${h}h${m}m${seconds}`)).toBe((h * 60 + m) * 60_000_000 + us);
        },
      ),
      { seed: 1 },
    );
  });
});

describe('quantities', () => {
  it.each<[string, Quantity, string, number]>([
    ['a share', percentages, '5%', 0.05],
    ['a share', percentages, '0.001%', 0.00001],
    ['a share', percentages, '100%', 1],
    ['a clock error', partsPerMillion, '-500ppm', -500],
    ['a clock error', partsPerMillion, '-0ppm', 0],
    ['a rate', rates, '5/s', 5],
    ['a rate', rates, '30/m', 0.5],
    ['a bandwidth', bandwidths, '64kB/s', 64_000],
    ['a bandwidth', bandwidths, '10MB/s', 10_000_000],
  ])('such as %s are parsed to their value', (_what, quantity, text, value) => {
    expect(quantity.parse(text)).toBe(value);
  });

  it.each<[string, Quantity]>([
    ['100.1%', percentages],
    ['5', percentages],
    ['-1%', percentages],
    ['0.5ppm', partsPerMillion],
    ['100001ppm', partsPerMillion],
    ['1001/s', rates],
    ['5/h', rates],
    ['0B/s', bandwidths],
    ['1KB/s', bandwidths],
  ])('reject the invalid text %s', (text, quantity) => {
    expect(quantity.parse(text)).toBeNull();
  });

  const samples: readonly (readonly [string, Quantity, fc.Arbitrary<number>])[] = [
    ['durations', durations, fc.integer({ min: 0, max: LONGEST_DURATION })],
    [
      'shares',
      percentages,
      fc.integer({ min: 0, max: 100_000_000 }).map((n) => Number((n / 1e8).toPrecision(12))),
    ],
    ['clock errors', partsPerMillion, fc.integer({ min: -100_000, max: 100_000 })],
    ['rates', rates, fc.integer({ min: 0, max: 10_000_000 }).map((n) => n / 10_000)],
    ['bandwidths', bandwidths, fc.integer({ min: 1, max: 100_000_000_000 })],
  ];

  it.each(samples)(
    'of the kind "%s" survive formatting and parsing, and match their regular expression',
    async (_what, quantity, values) => {
      await fc.assert(
        fc.property(values, (value) => {
          const text = quantity.print(value);
          expect(quantity.parse(text)).toBe(value);
          expect(text).toMatch(new RegExp(`^${quantity.pattern}$`));
        }),
        { seed: 1 },
      );
    },
  );
});

describe('the schema of a quantity', () => {
  const [one, two] = [single(durations, [2e6, 20e6]), range(durations, [2e6, 20e6])];

  it('includes both bounds', () => {
    expect(readWith(one, '2s')).toBe(2e6);
    expect(readWith(one, '20s')).toBe(20e6);
    expect(readWith(two, '2s..20s')).toEqual([2e6, 20e6]);
    expect(readWith(two, '3s')).toEqual([3e6, 3e6]);
    expect(two.print([2e6, 3e6])).toBe('2s..3s');
    expect(two.print([2e6, 2e6])).toBe('2s');
  });

  it.each([
    ['1s', null],
    ['21s', null],
    ['1', null],
    ['2', '2s'],
    ['20', '20s'],
    ['21', null],
    ['3000m', null],
    ['[]', null],
  ])('rejects %s, and suggests %s', (text, nearest) => {
    expect(readWith(one, text)).toMatchObject([{ nearest }]);
    expect(readWith(two, text)).toMatchObject([{ nearest }]);
  });

  it.each([
    ['3s..2s', '2s..3s'],
    ['2..20', '2s..20s'],
    ['2500..3000ms', '2500ms..3000ms'],
    ['2s..3', '2s..3s'],
    ['2..2.5s', '2s..2.5s'],
    ['2..2.5', '2s..2.5s'],
    ['1..3', null],
    ['2..21', null],
    ['2s..', null],
    ['..3s', null],
    ['2s5..9s', null],
  ])('rejects the range %s, and suggests %s', (text, nearest) => {
    expect(readWith(two, text)).toMatchObject([{ nearest }]);
  });

  it.each([
    ['0.05', '5%'],
    ['.125', '12.5%'],
    ['0.50', '50%'],
    ['10.5', '10.5%'],
    ['0.1..0.2', '10%..20%'],
    ['0.5x', null],
    ['x..5%', null],
    ['0%..x', null],
  ])('suggests for the share %s: %s', (text, nearest) => {
    expect(readWith(range(percentages), text)).toMatchObject([{ nearest }]);
  });

  it.each([
    [durations, -5, 9, ' (from 0s to 9us)'],
    [durations, 0, Infinity, ''],
    [durations, 1, Infinity, ' (above 0)'],
    [durations, 2, Infinity, ' (at least 2us)'],
    [partsPerMillion, 0, 9, ''],
  ])('names the bounds that restrict it (%#)', (quantity, min, max, text) => {
    expect(single(quantity, [min, max]).expected).toBe(quantity.expected + text);
  });

  it.each([
    [percentages, '100%', '100.01%'],
    [partsPerMillion, '-100000ppm', '-100001ppm'],
    [rates, '1000/s', '1000.01/s'],
    [bandwidths, '1B/s', '0B/s'],
    [bandwidths, '100GB/s', '101GB/s'],
  ])('accepts the limit, but nothing beyond or around it (%#)', (quantity, limit, beyond) => {
    expect(quantity.print(quantity.parse(limit) ?? NaN)).toBe(limit);
    for (const text of [beyond, `x${limit}`, `${limit}x`])
      expect(readWith(single(quantity), text)).toMatchObject([{ found: text, nearest: null }]);
  });
});
