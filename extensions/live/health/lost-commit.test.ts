import { expect, it } from 'vitest';
import { entryMark } from '../admission/entry-mark.ts';
import { lacksCommitted } from './lost-commit.ts';

const command = (term: number, sequence = 1) => ({
  kind: 'command',
  term,
  session: 1,
  sequence,
  command: [],
});

/** A restarted member, whose snapshot ends at 4. It has stored that 6 is committed, and 7 is not. */
const log = { baseIndex: 4, baseTerm: 2, entries: [command(2), command(3), command(3)], length: 3 };
const raft = { durable: { incarnation: 1, term: 3, log }, commit: 4 };
const append = (prevIndex: number, prevTerm: number, ...entries: object[]) => ({
  kind: 'append',
  to: 1,
  term: 4,
  prevIndex,
  prevTerm,
  entries,
});
const snapshot = (index: number, term: number) => ({
  kind: 'snapshot',
  to: 1,
  term: 4,
  snapshot: { index, term },
});

it.each([
  ['the same entries', append(4, 2, command(2), command(3)), false],
  ['another entry after the committed ones', append(6, 3, command(4)), false],
  ['a probe beyond the log', append(9, 4), false],
  ['a heartbeat without a position', append(0, 0), false],
  ['a later snapshot', snapshot(9, 4), false],
  ['a conflict from a deposed leader', { ...append(5, 2, command(2)), term: 2 }, false],
  ['a conflict for another incarnation', { ...append(5, 2, command(4)), to: 2 }, false],
  ['a committed entry with another term', append(5, 2, command(4)), true],
  ['a committed entry with another command', append(5, 2, command(3, 9)), true],
  ['a probe with another term', append(6, 4), true],
  ['a later term within the snapshot', append(2, 1, command(4)), true],
  ['a snapshot with another term', snapshot(6, 4), true],
])('whether a leader lacks a committed entry, if it sends %s', (_, request, expected) => {
  expect(lacksCommitted(request, raft, [6, 3])).toBe(expected);
});

it('a stored commit index does not count once release 0.4.0 has overwritten its entry', () => {
  expect(lacksCommitted(append(5, 2, command(4)), raft, [6, 2])).toBe(false);
});

it.each([
  [
    'the same entries',
    [
      [2, 2, 7],
      [6, 3, entryMark(command(3))],
      [8, 4, 1],
    ],
    false,
  ],
  ['another entry after the committed ones', [[7, 4, 1]], false],
  ['a term that begins among the committed entries', [[6, 4, 1]], true],
  ['another command in the same term', [[6, 3, 1]], true],
  ['another command that both have discarded', [[2, 2, 8]], true],
  ['an earlier term after a discarded entry', [[3, 1, 8]], true],
])(
  "whether a later snapshot's leader lacks a committed entry, if its landmarks show %s",
  (_, landmarks, expected) => {
    expect(lacksCommitted({ ...snapshot(9, 4), landmarks }, raft, [6, 3], [[2, 2, 7]])).toBe(expected);
  },
);
