import { expect, it } from 'vitest';
import { START_OF_RUN, withRunTimes } from './run-times.ts';

it.each([
  ['until becomes 1767268807508', 'until becomes 0:07.508000'],
  ['{"until":1767268800000.25}', '{"until":0:00.000250}'],
  [`"${new Date(START_OF_RUN + 61_500).toISOString()}"`, '"1:01.500000"'],
  ['booked for 2026-01-01T19:30:00.000Z', 'booked for 2026-01-01T19:30:00.000Z'],
  ['order 917672688075081', 'order 917672688075081'],
  ['at 2026-01-01T11:59:59.999Z', 'at 2026-01-01T11:59:59.999Z'],
  ['at 1767299999999999', 'at 1767299999999999'],
])('replaces only wall-clock timestamps with run times: %s', (text, expected) => {
  expect(withRunTimes(text)).toBe(expected);
});
