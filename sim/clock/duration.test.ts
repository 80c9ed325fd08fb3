import fc from 'fast-check';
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

it('reads what it formats', () => {
  const micros = fc.integer({ min: 0, max: 1e13 });
  fc.assert(
    fc.property(micros, (value) => readDuration(formatDuration(value)) === value),
    { seed: 1 },
  );
});

it("agrees with Go's notation wherever that has a value", () => {
  const text = fc.string({
    unit: fc.constantFrom('1', '0', '.', ' ', '-', 'm', 's', 'h', 'in', 'u'),
    maxLength: 5,
  });
  fc.assert(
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
