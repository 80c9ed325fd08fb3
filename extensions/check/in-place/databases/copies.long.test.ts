import { once } from 'node:events';
import { Redis } from 'ioredis';
import { describe, expect, it, onTestFinished } from 'vitest';
import { recordingServer } from '../testing/recording-server.ts';
import { ShopServers } from '../testing/shop-servers.ts';
import { runSql } from '../testing/sql-clients.ts';
import { throughHub } from '../testing/through-hub.ts';
import type { HubEnd } from '../testing/through-hub.ts';

const servers = new ShopServers();
const CLEAN = { warnings: [], refusals: [] };

describe('a copy in PostgreSQL', () => {
  it('has the empty schemas of the database postgres', async () => {
    servers.sql('create schema app', 'postgres');
    expect(
      await throughHub(servers.url('postgres'), (url) => runSql(url, 'create table app.orders ()')),
    ).toEqual(CLEAN);
  });

  it('follows the setting for backslashes', async () => {
    const work = (url: string): Promise<string> =>
      runSql(
        url,
        'set standard_conforming_strings = off',
        "select '\\''; alter database shop connection limit 5 -- '",
      );
    expect(await throughHub(servers.url('shop'), work)).toEqual(CLEAN);
  });

  it('is refused for a foreign table', async () => {
    servers.sql('create database linked');
    servers.sql(
      'create foreign data wrapper w; create server s foreign data wrapper w; create foreign table far () server s',
      'linked',
    );
    expect((await throughHub(servers.url('linked'), (url) => runSql(url))).refusals).toEqual([
      expect.stringContaining('foreign table far'),
    ]);
  });

  it('is refused for a client that insists on TLS', async () => {
    const { port } = await recordingServer((socket) => socket.on('data', () => socket.write('S')));
    const { refusals } = await throughHub(
      `postgres://app@127.0.0.1:${port}/shop?sslmode=no-verify`,
      async (url, soFar) => {
        await expect(runSql(url)).rejects.toThrow('SSL');
        await expect.poll(() => soFar.length).toBe(1);
      },
    );
    expect(refusals).toEqual([expect.stringContaining('uses TLS')]);
  });

  it.each([
    ['update counters set value = 0', 'counters'],
    ["select nextval('orders_id_seq')", 'orders_id_seq'],
    ['create index on orders (item)', 'its schema'],
    ['revoke temp on database shop from public', 'its privileges'],
    ['alter database shop set work_mem = 900', 'its settings'],
  ])('warns if the original gets: %s', async (statement, part) => {
    const { warnings } = await throughHub(servers.url('shop'), (url) =>
      runSql(url).then(() => servers.sql(statement)),
    );
    expect(warnings).toEqual([
      expect.stringContaining(`database shop has changed during the check (${part})`),
    ]);
  });
});

describe('a copy in Redis', () => {
  function withRedis(work: (redis: Redis, second: Redis) => Promise<unknown>): Promise<HubEnd> {
    onTestFinished(() => void servers.redis('FLUSHALL'));
    return throughHub(servers.redisUrl, (url) => {
      const connect = (): Redis => new Redis(url, { retryStrategy: () => null }).on('error', () => undefined);
      return work(connect(), connect());
    });
  }

  it('has no key of its own', async () => {
    const end = await withRedis(async (redis) => {
      const replies = await redis
        .multi()
        .randomkey()
        .set('a', 1)
        .keys('*')
        .scan(0)
        .dbsize()
        .randomkey()
        .exec();
      expect(replies?.map(([, reply]) => reply)).toEqual([null, 'OK', ['a'], ['0', ['a']], 1, 'a']);
    });
    expect(end).toEqual(CLEAN);
  });

  it('sends keyspace notifications with the number of the original', async () => {
    const end = await withRedis(async (redis, events) => {
      await redis.config('SET', 'notify-keyspace-events', 'Ex');
      await events.psubscribe('__keyevent@0__:*');
      const [message] = await Promise.all([once(events, 'pmessage'), redis.set('hold', 1, 'PX', 10)]);
      expect(message).toEqual(['__keyevent@0__:*', '__keyevent@0__:expired', 'hold']);
    });
    expect(end).toEqual({ refusals: [], warnings: [expect.stringContaining('CONFIG SET')] });
  });

  it('warns of a changed key of the original, but not of one that has expired', async () => {
    servers.redis('SET', 'brief', '1', 'PX', '1500');
    const { warnings } = await withRedis(async (redis) => {
      await redis.get('brief');
      servers.redis('SET', 'added', '1');
      await expect.poll(() => servers.redis('EXISTS', 'brief'), { timeout: 10_000 }).toBe('0');
    });
    expect(warnings).toEqual([expect.stringContaining('(added)')]);
  });

  it.each([
    { keys: 10, writes: 10, isRefused: false },
    { keys: 1000, writes: 1, isRefused: true },
    { keys: 10, writes: 3000, isRefused: true },
  ])('evicts no key of the original: %j', async ({ keys, writes, isRefused }) => {
    servers.redis('CONFIG', 'SET', 'maxmemory', '16mb');
    servers.redis('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru');
    servers.redis('EVAL', `for i = 1, ${keys} do redis.call('set', i, string.rep('x', 10000)) end`, '0');
    const { refusals } = await withRedis(async (redis) => {
      for (let key = 0; key < writes; key += 1) await redis.set(`new:${key}`, 'x'.repeat(10_000));
    });
    expect(refusals.join().includes('maxmemory')).toEqual(isRefused);
    expect(servers.redis('DBSIZE')).toEqual(String(keys));
  });
});
