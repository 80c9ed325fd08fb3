import { expect, it } from 'vitest';
import { haproxy } from './haproxy/haproxy.ts';
import { pgbouncer } from './pgbouncer/pgbouncer.ts';
import { standbySettings } from './postgres/replication/options.ts';
import { redis } from './redis/redis.ts';
import { redisSentinel } from './redis/sentinel.ts';

it.each<[object, string, (options: never) => unknown]>([
  [{}, 'name its configuration', haproxy],
  [{}, "name the database's node", pgbouncer],
  [{ to: 'db', mode: 'query' }, 'mode must be', pgbouncer],
  [{ to: 'db', settings: { listen_port: 1 } }, 'sets listen_port itself', pgbouncer],
  [{ to: 'db', settings: { a: '1\nb=2' } }, 'must be one line', pgbouncer],
  [{ to: 'db', settings: { 'a\nb': 1 } }, 'must be one line', pgbouncer],
  [{ monitor: 'a', downAfter: '0.5ms' }, 'must be a duration', redisSentinel],
  [{ lag: '1s' }, 'an option of a standby', standbySettings],
  [{ replicaOf: 1 }, 'name of a node', standbySettings],
  [{ replicaOf: 'db', schema: 'a.sql' }, 'an option of the primary', standbySettings],
  [{ replicaOf: 'db', failover: 'soon' }, 'must be a duration', standbySettings],
  [{ replicaOf: 1 }, 'name of a node', redis],
  [{ appendOnly: true }, "and not 'true'", redis],
  [{}, "name the primary's node", redisSentinel],
  [{ monitor: 'a', name: 'a b' }, 'one word', redisSentinel],
  [{ monitor: 'a', quorum: 0 }, 'positive integer', redisSentinel],
  [{ monitor: 'a', quorum: 1.5 }, 'positive integer', redisSentinel],
  [{ monitor: 'a', downAfter: '0ms' }, 'must be a duration', redisSentinel],
])('refuses the options %j: %s', (options, message, create) => {
  expect(() => create(options as never)).toThrow(message);
});

it('accepts valid options', () => {
  expect(standbySettings({ replicaOf: 'db' })).toEqual({
    replicaOf: 'db',
    maxLag: 100_000,
    isSynchronous: false,
    failoverAfter: null,
  });
  expect(pgbouncer({ to: 'db', settings: { pool_size: 10 } })).toMatchObject({ isDatabase: true });
  expect(redis({ replicaOf: 'a' })).toMatchObject({ isDatabase: true, follows: 'a' });
  expect(redisSentinel({ monitor: 'a', quorum: 1, downAfter: '1ms' })).toMatchObject({
    isDatabase: true,
    isSentinel: true,
  });
});
