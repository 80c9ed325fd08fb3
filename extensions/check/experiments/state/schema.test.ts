import { expect, it } from 'vitest';
import { sqlOperation } from '../../../programs/calls/protocols/sql.ts';
import { Schema } from './schema.ts';

const schema = new Schema({
  tables: ['entries', 'bank."Accounts"', 'owners', 'logs_2026'],
  definitions: [
    ['balances', 'SELECT sum(amount) FROM entries'],
    ['logs', 'select from logs_2026'],
    ['dynamic', 'begin execute statement; end'],
    ['withdraw', 'begin perform 1 from balances; insert into entries values (1); perform withdraw(); end'],
  ],
  references: [
    ['entries', 'bank."Accounts"'],
    ['bank."Accounts"', 'owners'],
  ],
  uncompared: [],
});

const ALL = ['entries', 'accounts', 'owners', 'logs_2026'];

it.each([
  ['select * from balances', ['entries'], []],
  ['select * from logs', ['logs_2026'], []],
  ['insert into logs values (1)', ['logs_2026'], ['logs_2026']],
  ['execute sell', ALL, ALL],
  ['select dynamic()', ALL, ALL],
  ['select withdraw(5)', ['entries'], ['entries']],
  ['select * from entries, owners', ['entries', 'owners'], []],
  ["insert into entries values ('owners')", [], ['entries']],
])('knows the tables behind %s', (statement, reads, writes) => {
  const access = schema.accessOf(sqlOperation(statement) ?? { shape: '', reads: [], writes: [] });
  const tables = (names: readonly string[]) =>
    names.filter((name) => !['balances', 'logs', '*'].includes(name));
  expect(tables(access.reads)).toEqual(reads);
  expect(tables(access.writes)).toEqual(writes);
});

it('follows foreign keys', () => {
  expect([...schema.withReferenced(['entries'])]).toEqual(['entries', 'accounts', 'owners']);
});
