import { expect, it } from 'vitest';
import { PostgresError } from '../databases/postgres/postgres-session.ts';
import { SharedTransaction } from './shared-transaction.ts';

const connectionTo = (kind: string) => ({ opener: { kind }, transaction: { owner: null } });
const NO_EFFECT = 'its own locks and transactions have no effect';

it.each([
  ['update items set stock = 0', null],
  ['select my_currval, lastvalue, no_pg_advisory_lock from items', null],
  ['select 1; savepoint a', NO_EFFECT],
  ['select * from items for no key update', NO_EFFECT],
  ['select pg_advisory_xact_lock(1)', NO_EFFECT],
  ['select pg_try_advisory_lock(1)', NO_EFFECT],
  ['select lastval()', NO_EFFECT],
])('knows whether two requests can share a session for: %s', (shape, obstacle) => {
  const connection = connectionTo('postgres');
  const calls = [
    { server: 'redis', shape: 'SET a', isError: true },
    { server: 'postgres', shape: 'select 1' },
    { server: 'postgres', shape },
  ];
  expect(
    new SharedTransaction(connection).obstacleOf(calls, new Set([connection, connectionTo('redis')])),
  ).toBe(obstacle);
});

it('rules out a second connection, and a transaction that has been replaced', () => {
  const connection = connectionTo('postgres');
  const shared = new SharedTransaction(connection);
  expect(shared.obstacleOf([], new Set([connection, connectionTo('postgres')]))).toContain(
    'other connections',
  );
  connection.transaction = { owner: null };
  expect(shared.obstacleOf([], new Set())).toBe(NO_EFFECT);
});

it('takes only the error 25P02 as a sign of an aborted transaction', async () => {
  const isAborted = (code: string) =>
    new SharedTransaction({
      borrow: () => Promise.reject(new PostgresError(Buffer.from(`C${code}\0Mfailed\0\0`))),
    }).isAborted();
  expect(await isAborted('25P02')).toBe(true);
  await expect(isAborted('57P01')).rejects.toThrow('failed');
});

it.each([
  [['begin'], true],
  [['commit', 'begin'], true],
  [['select 1', 'begin', 'commit'], false],
  [['begin; commit'], false],
])('knows whether a transaction that ends during %j has ended on its own: %s', (shapes, isOwnEnd) => {
  const connection = connectionTo('postgres');
  const shared = new SharedTransaction(connection);
  const calls = shapes.map((shape) => ({ shape, ends: shape.endsWith('commit') ? 'commit' : undefined }));
  expect(shared.hasEndedOnItsOwn(calls)).toBe(false);
  connection.transaction = { owner: null };
  expect(shared.hasEndedOnItsOwn(calls)).toBe(isOwnEnd);
});
