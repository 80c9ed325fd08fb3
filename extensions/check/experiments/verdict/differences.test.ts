import { expect, it } from 'vitest';
import type { Row } from '../state/store.ts';
import { describeAll, differencesOf } from './differences.ts';
import { effectsOf } from './effects.ts';
import { GeneratedValues } from './generated-values.ts';
import type { TimedChanges } from './generated-values.ts';
import { NOW } from './testing/outcomes.ts';

/** The changes of an experiment that runs `delay` milliseconds after {@link NOW}. */
const change = (table: string, removed: Row[], added: Row[], delay = 0): TimedChanges => ({
  changes: [{ table, kind: 'sql', removed, added }],
  startedAt: NOW + delay,
  endedAt: NOW + delay + 100,
});
const UNCHANGED = change('none', [], []);

/** What a report says of the significant differences, for the expected and the seen changes. */
function compared(
  expected: TimedChanges,
  seen: TimedChanges,
  generated = new GeneratedValues(),
  ignored: string[] = [],
): string[] {
  const [one, other] = [effectsOf(expected, generated, ignored), effectsOf(seen, generated, ignored)];
  const differences = differencesOf(other, one).filter(({ isOnlyOrder }) => !isOnlyOrder);
  return differences.length === 0 ? [] : [describeAll(differences, one), describeAll(differences, other)];
}

it('takes what differs between two runs for generated, but not the given values of the same column', () => {
  const session = (token: string, owner: string): Row => ({
    token,
    data: { [`key-${token}1`]: true },
    owner,
  });
  const generated = new GeneratedValues();
  const run = (token: string, owner = 'ann'): TimedChanges =>
    change('keys', [], [session(token, `new-${token}`), session(`${token}x`, owner)]);
  expect(compared(run('a'), run('b'), generated)).not.toEqual([]);
  generated.learn(run('a'), run('b'));
  expect(compared(run('a'), run('c'), generated)).toEqual([]);
  generated.learn(run('d', 'bob'), run('e', 'bob'));
  expect(compared(run('a'), run('d', 'bob'), generated)).toEqual([
    "new keys.owner is a new value and 'ann'",
    "new keys.owner is a new value and 'bob'",
  ]);
});

it('ignores the time of the experiment, but not whether it is set', () => {
  const row = (updated: string, archived: string | null): Row => ({
    id: 1,
    touched_at: updated,
    archived_at: archived,
  });
  const [old, now, later] = ['2025-01-01T12:00:00', '2026-01-01 12:00:00+00', '2026-01-01T12:00:09'];
  const archived = change('flags', [row(old, null)], [row(now, now)]);
  expect(compared(archived, change('flags', [row(old, null)], [row(old, later)], 9000))).toEqual([]);
  expect(compared(archived, change('flags', [row(old, null)], [row(now, null)]))).toEqual([
    'flags.archived_at is set',
    'flags.archived_at is null',
  ]);
});

it('sees that a generated value was overwritten with the old one', () => {
  const rehashed = (hash: string): TimedChanges =>
    change('users', [{ id: 1, hash: 'old' }], [{ id: 1, hash }]);
  const generated = new GeneratedValues();
  generated.learn(rehashed('a'), rehashed('b'));
  expect(compared(rehashed('a'), UNCHANGED, generated)).toEqual([
    'users.hash is a new value',
    "users.hash is 'old'",
  ]);
});

it('leaves out positions that follow the order of arrival, but not other swapped values', () => {
  const rows = (column: string, ...values: number[]): TimedChanges =>
    change(
      'steps',
      [],
      values.map((value, at) => ({ title: `step ${at}`, [column]: value })),
    );
  expect(compared(rows('position', 1, 2), rows('position', 2, 1))).toEqual([]);
  expect(compared(rows('price', 10, 25), rows('price', 25, 10))).not.toEqual([]);
});

it('leaves out what is ignored', () => {
  const counted = change('shop.catalog', [{ id: 1, n: 1 }], [{ id: 1, n: 2 }]);
  for (const name of ['shop.catalog', 'catalog', 'catalog.n'])
    expect(compared(counted, UNCHANGED, undefined, [name])).toEqual([]);
  expect(compared(counted, UNCHANGED, undefined, ['log'])).toEqual([
    'shop.catalog.n is 2',
    'shop.catalog.n is 1',
  ]);
});

const DAY = 86_400_000;
const paidUntil = (time: number, delay: number): TimedChanges =>
  change('plans', [{ id: 1, until: null }], [{ id: 1, until: new Date(time).toISOString() }], delay);

it('compares a time exactly if it does not follow the clock', () => {
  const generated = new GeneratedValues();
  generated.learn(paidUntil(NOW + DAY, 0), paidUntil(NOW + DAY, 2000));
  expect(compared(paidUntil(NOW + DAY, 0), paidUntil(NOW + DAY + 1, 0), generated)).toEqual([
    "plans.until is '2026-01-02T12:00:00.000Z'",
    "plans.until is '2026-01-02T12:00:00.001Z'",
  ]);
});

it('sees no change if a time is written back without its microseconds', () => {
  const written = (at: string): TimedChanges =>
    change('users', [{ id: 1, at: '2025-01-01 12:00:00.63445' }], [{ id: 1, at }]);
  expect(compared(UNCHANGED, written('2025-01-01 12:00:00.634'))).toEqual([]);
  expect(compared(UNCHANGED, written('2025-01-01 12:00:00.637'))).not.toEqual([]);
});

it('compares a time that follows the clock by its distance from the clock', () => {
  const after = (days: number, delay: number): TimedChanges => paidUntil(NOW + delay + days * DAY, delay);
  const generated = new GeneratedValues();
  generated.learn(after(60, 0), after(60, 2000));
  expect(compared(after(60, 0), after(60, 500_000), generated)).toEqual([]);
  expect(compared(after(60, 0), after(30, 9000), generated)).toEqual([
    'plans.until is in 60 days',
    'plans.until is in 30 days',
  ]);
  generated.learn(after(3, 0), after(4, 2000));
  expect(compared(after(60, 0), after(30, 9000), generated)).toEqual([]);
});

it('sees that one of two entries with generated keys is lost', () => {
  const entries = (...keys: string[]): TimedChanges =>
    change(
      'carts',
      [{ id: 1, items: {} }],
      [{ id: 1, items: Object.fromEntries(keys.map((key) => [key, 1])) }],
    );
  const generated = new GeneratedValues();
  generated.learn(entries('k1', 'k2'), entries('k3', 'k4'));
  expect(compared(entries('k1', 'k2'), entries('k5', 'k6'), generated)).toEqual([]);
  expect(compared(entries('k1', 'k2'), entries('k7'), generated)).not.toEqual([]);
});

it('shows the part of a long value that differs', () => {
  const about = 'the scores of the evening league, which meets on Mondays';
  const set = (value: unknown): TimedChanges =>
    change('boards', [{ id: 1, value: null }], [{ id: 1, value }]);
  expect(compared(set({ about, teams: [{ goals: 2 }] }), set({ about, teams: [{ goals: 1 }] }))).toEqual([
    'boards.value.teams is [{"goals":2}]',
    'boards.value.teams is [{"goals":1}]',
  ]);
  expect(compared(set([about, about]), set([about]))).toEqual([
    'boards.value is a list of 2',
    'boards.value is a list of 1',
  ]);
  expect(compared(set(`${about}: 2`), set(`${about}: 1`))).toEqual([
    "boards.value is …ening league, which meets on Mondays: 2'",
    "boards.value is …ening league, which meets on Mondays: 1'",
  ]);
});
