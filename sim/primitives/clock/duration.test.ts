import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatDuration, microsOf, microsOfText, parseDuration, readDuration } from './duration.ts';

it.each([
  ['0s', 0],
  ['500us', 500],
  ['1m', 60e6],
  ['2min', 120e6],
  ['1 min 30 s', 90e6],
  ['1h30m', 5400e6],
  [`${1 / 3}s`, 333_333],
])('reads %j', (text, micros) => {
  expect(readDuration(text)).toBe(micros);
});

it.each(['', '60', '1d', '-1s', '1 5s', '1e30h', 60, null])('does not read %j', (text) => {
  expect(readDuration(text)).toBeNull();
});

it.each(['10mins', '2minutes', '5 m s', '5m in', '1. 5s', '3secs', '1hr', '1M', '1constructor'])(
  'does not read %j as another unit or number',
  (text) => {
    expect(readDuration(text)).toBeNull();
  },
);

it('reads a sum of components only if the table has each whole unit', async () => {
  const table = new Map(
    Object.entries({ h: 3600e6, m: 60e6, min: 60e6, s: 1e6, ms: 1e3, us: 1, µs: 1, μs: 1 }),
  );
  const unit = fc.oneof(
    fc.constantFrom(...table.keys()),
    fc.string({ unit: fc.constantFrom(...table.keys(), 'in', 'ec', 'r', 'S'), minLength: 1, maxLength: 3 }),
  );
  const space = fc.constantFrom('', ' ', ' \t');
  const components = fc.array(fc.tuple(fc.nat(999), space, unit, space), { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(components, (parts) => {
      const sum = parts.reduce((soFar, [count, , name]) => soFar + count * (table.get(name) ?? NaN), 0);
      expect(readDuration(parts.flat().join(''))).toBe(Number.isNaN(sum) ? null : sum);
    }),
    { seed: 1, numRuns: 3000 },
  );
});

it('reads what it formats', async () => {
  const micros = fc.integer({ min: 0, max: 1e13 });
  await fc.assert(
    fc.property(micros, (value) => readDuration(formatDuration(value)) === value),
    { seed: 1 },
  );
});

it("agrees with Go's notation wherever that has a value", async () => {
  const text = fc.string({
    unit: fc.constantFrom('1', '0', '.', ' ', '-', 'm', 's', 'h', 'in', 'u'),
    maxLength: 5,
  });
  await fc.assert(
    fc.property(text, (value) => readDuration(value) === (parseDuration(value) ?? readDuration(value))),
    { seed: 1, numRuns: 1000 },
  );
});

it('keeps the unit of a number, and names the option of an invalid value', () => {
  expect(microsOf('wait', 5, 1000)).toBe(5000);
  expect(microsOf('wait', '5ms', 1000)).toBe(5000);
  expect(() => microsOfText('wait', 5)).toThrow('wait must be a duration such as');
  expect(() => microsOfText('wait', '0s', 1)).toThrow('above zero');
});
