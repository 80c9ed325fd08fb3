import { expect, it } from 'vitest';
import { mongodb } from './mongodb.ts';

const names = (length: number) => Array.from({ length }, (_, at) => `m${at}`);

it.each([
  [{ database: 'shop', state: 'items' }, 'a query is an object'],
  [{ database: 'shop', invariants: { holds: { collection: 'a', where: {} } } }, "'where'"],
  [{ state: { collection: 'a' } }, 'name the database'],
  ...['m1', [], names(8)].map((members) => [{ members }, 'one to seven']),
  ...['-rs', 'rs 0', ''].map((replicaSet) => [{ replicaSet }, 'one word']),
])('refuses the options %j', (options, message) => {
  expect(() => mongodb(options)).toThrow(message);
});

it('is a database with its invariants, and has a test server unless it has members', () => {
  const single = mongodb({ database: 'shop', invariants: { 'it holds': { collection: 'a' } } });
  expect(single).toMatchObject({
    isDatabase: true,
    invariants: [{ name: 'it-holds' }],
    testServer: expect.any(Function) as unknown,
  });
  expect(mongodb({ members: names(7), replicaSet: 'my-set' })).not.toHaveProperty('testServer');
});
