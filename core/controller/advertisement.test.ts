import { expect, it } from 'vitest';
import { NOT_ADVERTISED, advertisedIn, reasonToHandOver } from './advertisement.ts';

it('keeps only the advertised fields of a heartbeat', () => {
  expect(advertisedIn({ kind: 'heartbeat', preferred: true }, NOT_ADVERTISED)).toEqual({
    ...NOT_ADVERTISED,
    preferred: true,
  });
});

it('keeps the known object while nothing changes', () => {
  const known = { ...NOT_ADVERTISED, preferred: true };
  expect(advertisedIn({ ...known }, known)).toBe(known);
});

it('assumes the default for a field that an earlier version does not send', () => {
  expect(advertisedIn({}, { ...NOT_ADVERTISED, preferred: true })).toEqual(NOT_ADVERTISED);
});

it.each([
  [false, true, 'preferred'],
  [true, true, null],
  [true, false, null],
  [false, false, null],
])('a leader with the preference %s, beside a voter with %s, has the reason %s', (leader, voter, reason) => {
  expect(
    reasonToHandOver({ ...NOT_ADVERTISED, preferred: leader }, { ...NOT_ADVERTISED, preferred: voter }),
  ).toBe(reason);
});
