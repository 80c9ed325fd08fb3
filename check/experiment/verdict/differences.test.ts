import { expect, it } from 'vitest';
import type { Row } from '../state/store.ts';
import type { TableChange } from '../state/stores.ts';
import { describeAll, differencesOf } from './differences.ts';
import { effectsOf } from './effects.ts';
import { GeneratedValues } from './generated-values.ts';
import { filterSignificant } from './harm.ts';

const change = (table: string, removed: Row[], added: Row[]): TableChange[] => [
  { table, kind: 'sql', removed, added },
];

/** What a report says of the significant differences, for the expected and the seen changes. */
function compared(
  expected: TableChange[],
  seen: TableChange[],
  generated = new GeneratedValues(),
  ignored: string[] = [],
): string[] {
  const [one, other] = [effectsOf(expected, generated, ignored), effectsOf(seen, generated, ignored)];
  const differences = filterSignificant(differencesOf(other, one));
  return differences.length === 0 ? [] : [describeAll(differences, one), describeAll(differences, other)];
}

it('takes what differs between two runs for generated, but not the given values of the same column', () => {
  const session = (token: string, owner: string): Row => ({
    token,
    data: { [`key-${token}1`]: true },
    owner,
  });
  const generated = new GeneratedValues();
  const run = (token: string, owner = 'ann'): TableChange[] =>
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

it('ignores the value of a time, but not whether it is set', () => {
  const row = (updated: string, archived: string | null): Row => ({
    id: 1,
    touched_at: updated,
    archived_at: archived,
  });
  const [old, now, later] = ['2026-01-01T12:00:00', '2026-01-01T12:00:05', '2026-01-01T12:00:09'];
  const archived = change('flags', [row(old, null)], [row(now, now)]);
  expect(compared(archived, change('flags', [row(old, null)], [row(old, later)]))).toEqual([]);
  expect(compared(archived, change('flags', [row(old, null)], [row(now, null)]))).toEqual([
    'flags.archived_at is set',
    'flags.archived_at is null',
  ]);
});

it('sees that a generated value was overwritten with the old one', () => {
  const rehashed = (hash: string): TableChange[] =>
    change('users', [{ id: 1, hash: 'old' }], [{ id: 1, hash }]);
  const generated = new GeneratedValues();
  generated.learn(rehashed('a'), rehashed('b'));
  expect(compared(rehashed('a'), [], generated)).toEqual([
    'users.hash is a new value',
    "users.hash is 'old'",
  ]);
});

it('leaves out positions that follow the order of arrival, but not other swapped values', () => {
  const rows = (column: string, ...values: number[]): TableChange[] =>
    change(
      'steps',
      [],
      values.map((value, at) => ({ title: `step ${at}`, [column]: value })),
    );
  expect(compared(rows('position', 1, 2), rows('position', 2, 1))).toEqual([]);
  expect(compared(rows('price', 1, 2), rows('price', 2, 1))).not.toEqual([]);
});

it('leaves out logs, bookkeeping, and what is ignored', () => {
  const counted = (table: string, column: string): TableChange[] =>
    change(table, [{ id: 1, [column]: 1 }], [{ id: 1, [column]: 2 }]);
  expect(compared(counted('AuditLog', 'n'), [])).toEqual([]);
  expect(compared(counted('items', 'sortOrder'), [])).toEqual([]);
  expect(compared(counted('catalog', 'n'), [])).toEqual(['catalog.n is 2', 'catalog.n is 1']);
  for (const name of ['shop.catalog', 'catalog', 'catalog.n'])
    expect(compared(counted('shop.catalog', 'n'), [], undefined, [name])).toEqual([]);
  expect(compared(counted('shop.catalog', 'n'), [], undefined, ['log'])).not.toEqual([]);
});
