import { expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { conflictingSteps } from './conflicts.ts';

type Uses = Readonly<Record<'reads' | 'changes', readonly string[]>>;

/** Steps of a database, each of a transaction. */
const steps = (...all: readonly (readonly [of: number, uses: Partial<Uses>])[]): TraceEvent[] =>
  all.map(([of, uses], at) => ({
    n: at,
    t: at,
    e: 'deliver',
    node: 'db',
    effects: [{ did: {}, of: `transaction ${of}`, ...uses }],
  }));

it('includes both transactions of a race, but no earlier steps and no steps on other rows', () => {
  const ofMember = ['bookings where member = 1'];
  const events = steps(
    [1, { changes: ofMember }],
    [2, { reads: ofMember }],
    [2, { reads: ['courts'] }],
    [3, { reads: ofMember }],
    [4, { changes: ['bookings where member = 2'] }],
    [3, { changes: ['bookings where member = 1 and hour = 18'] }],
    [3, {}],
    [2, { changes: ['bookings where member = 1 and hour = 19'] }],
    [2, {}],
  );
  expect([...conflictingSteps(events, [8], 8)].sort((a, b) => a - b)).toEqual([1, 3, 5, 7]);
});

it('finds no conflicts if the chain neither reads nor changes anything', () => {
  expect(conflictingSteps(steps([1, { changes: ['bookings'] }], [2, {}]), [1], 1)).toEqual([]);
});

/** A step outside any transaction for each letter. A capital letter writes its resource, and a small one reads it. */
const accesses = (letters: string): TraceEvent[] =>
  [...letters].map((letter, n) => ({
    n,
    t: n,
    e: 'timer',
    node: 'a',
    effects: [{ [letter < 'a' ? 'changes' : 'reads']: [letter.toLowerCase()] }],
  }));

it.each([
  ['aaaAaaaA', '.aaA.aaA'],
  ['aa', '..'],
  ['A'.repeat(17), `.${'A'.repeat(16)}`],
  [`A${'B'.repeat(16)}a`, `A${'.'.repeat(16)}a`],
  ['Abcdefghijklmnopqa', 'A................a'],
])('selects from %s at most 16 steps, with two reads between writes', (letters, expected) => {
  const found = conflictingSteps(accesses(letters), [letters.length - 1], letters.length - 1);
  expect(letters.replace(/./g, (letter, at: number) => (found.includes(at) ? letter : '.'))).toBe(expected);
});

it('includes no step of a transaction after the end of the chain', () => {
  expect(conflictingSteps(steps([1, { changes: ['a'] }], [1, { changes: ['a'] }]), [0], 0)).toEqual([0]);
});
