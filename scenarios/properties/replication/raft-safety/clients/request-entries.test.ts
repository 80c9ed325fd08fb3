import { expect, it } from 'vitest';
import { configure, noop, openSession, put } from '../../../testing/builders.ts';
import { partial } from '../../../testing/checker-cases.ts';
import { isChangeInForce, isEntryFor } from './request-entries.ts';

it.each([
  ['command', [put(2, 1, 1)]],
  ['open-session', [openSession(2)]],
  ['change', [configure(2, [])]],
  ['read', []],
  ['transfer', []],
])('finds the entry of a %s request', (kind, expected) => {
  const entries = [
    undefined,
    noop(2),
    openSession(2),
    configure(2, []),
    put(2, 1, 1),
    put(2, 1, 1, 3),
    put(2, 1, 1, 2, 2),
  ];
  expect(entries.filter((entry) => isEntryFor(partial({ kind, session: 2, sequence: 1 }), entry))).toEqual(
    expected,
  );
});

it.each([
  ['add', [false, true, false, true]],
  ['promote', [false, true, true, false]],
  ['demote', [false, false, false, true]],
  ['remove', [true, false, false, false]],
])('knows when the change "%s" is in force', (kind, expected) => {
  const members = [
    undefined,
    { incarnation: 1, suffrage: 'voter' },
    { incarnation: 2, suffrage: 'staging' },
    { incarnation: 1, suffrage: 'learner' },
  ];
  expect(
    members.map((member) => isChangeInForce(partial({ kind, incarnation: 1 }), partial(member))),
  ).toEqual(expected);
});
