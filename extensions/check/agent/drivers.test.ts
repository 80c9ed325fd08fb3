import { expect, it } from 'vitest';
import { encodeCommand as encodeMongodb } from '../../programs/api/mongodb.ts';
import { encodeStartupMessage } from '../../programs/api/postgres.ts';
import { encodeCommand as encodeRedis } from '../../programs/api/redis.ts';
import { encodeLogin } from '../../programs/databases/mariadb/protocol.ts';
import { databaseKindOf, isOpenedByPool, protocolOf, unsupportedDriverOf } from './drivers.ts';

it.each([
  ['pg/lib/client.js', 'postgres', false],
  ['postgres/src/connection.js', 'postgres', true],
  ['postgres/cjs/src/connection.js', 'postgres', true],
  ['mysql/lib/Pool.js', 'mariadb', true],
  ['mysql2/lib/base/pool.js', 'mariadb', true],
  ['mariadb/lib/connection.js', 'mariadb', false],
  ['mariadb/lib/pool.js', 'mariadb', true],
  ['mariadb/dist/promise.cjs connect', 'mariadb', false],
  ['mariadb/dist/promise.cjs _createPoolConnection', 'mariadb', true],
  ['mongodb/lib/connect.js', 'mongodb', true],
  ['@redis/client/socket.js', 'redis', false],
  ['@node-redis/client/socket.js', 'redis', false],
  ['sequelize/index.js', undefined, true],
  ['neo4j-driver-bolt-connection/index.js', 'neo4j-driver-bolt-connection', false],
  ['rethinkdbdash/index.js', 'rethinkdbdash', false],
])('takes a connection from %s for %s (pooled: %s)', (file, kind, isPooled) => {
  const files = [
    'node:net',
    '/node_modules/dd-trace/net.js',
    `/node_modules/${file}`,
    '/node_modules/ioredis/index.js',
  ];
  expect(databaseKindOf(files, { path: '/socket' }, {}) ?? unsupportedDriverOf(files)).toEqual(kind);
  expect(isOpenedByPool(files)).toEqual(isPooled);
});

it('recognises an unknown driver by a usual port, or by one from a variable', () => {
  const env = { A: 'redis://db:7', B: 'mysql://db:8/shop' };
  expect([5432, 7, 8, 9].map((port) => databaseKindOf([], { host: 'db', port }, env))).toEqual([
    'postgres',
    'redis',
    'mariadb',
    undefined,
  ]);
});

it.each([
  ['Redis', encodeRedis(Array.from({ length: 10 }, () => 'a long word')), [0, 5]],
  ['PostgreSQL', encodeStartupMessage({ user: 'app' }), [3, 5]],
  ['PostgreSQL', Buffer.from('0000000804d2162f', 'hex'), [3, 5]],
  ['MongoDB', encodeMongodb({ hello: 1, $db: 'admin' }), [0, 12]],
  ['MySQL', encodeLogin('app', 0), [0, 3, 20]],
])('recognises the first message of %s, but not with a wrong header', (name, message, positions) => {
  expect(protocolOf(message)).toBe(name);
  const damaged = positions.map((at) => Buffer.from(message).fill(0x7f, at, at + 1));
  expect(
    [...damaged, message.subarray(0, 3), Buffer.concat([Buffer.of(1), message])].filter(protocolOf),
  ).toEqual([]);
});
