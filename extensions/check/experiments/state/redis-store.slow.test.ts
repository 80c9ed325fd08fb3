import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import { expect, it, onTestFinished } from 'vitest';
import { redis } from '../../../programs/databases/redis/redis.ts';
import { RedisStore } from './redis-store.ts';
import { HEX, expectRoundTrips, serve } from './testing/round-trip.ts';
import { typeOf } from './redis-values.ts';

const BYTES = HEX.map((hex) => Buffer.from(hex, 'hex'));
/** The command that writes a type, with the arguments before its value, and the command that reads it. */
const TYPES = [
  [['set'], ['get']],
  [
    ['rpush', 'a'],
    ['lrange', '0', '-1'],
  ],
  [['sadd'], ['smembers']],
  [['hset', 'field'], ['hgetall']],
  [
    ['zadd', '0.1'],
    ['zrange', '0', '-1', 'withscores'],
  ],
  [
    ['xadd', '1-1', 'field'],
    ['xrange', '-', '+'],
  ],
] as const;

it('saves, changes and restores random keys of every type, with their expiry times', async () => {
  const client = new Redis(await serve(redis()), '127.0.0.1').on('error', () => {});
  onTestFinished(() => client.disconnect());
  const admin = {
    kind: 'redis',
    evaluate: async (script: string, argument: string) => String(await client.eval(script, 0, argument)),
  } as const;
  const key = fc.option(fc.tuple(BYTES, fc.option(fc.integer({ min: 4e12, max: 4e12 + 3 }))));
  const nameOf = (at: number): Buffer => Buffer.from([0xff, at]);
  await expectRoundTrips(
    new RedisStore(admin, 'cache', Date.now),
    fc.array(key, { maxLength: TYPES.length, size: 'max' }),
    {
      async fill(keys) {
        await client.flushall();
        for (const [at, [[write, ...args]]] of TYPES.entries()) {
          const [value, expiry = null] = keys[at] ?? [];
          if (value !== undefined) await client.call(write, nameOf(at), ...args, value);
          if (expiry !== null) await client.pexpireat(nameOf(at), expiry);
        }
      },
      dump: () =>
        Promise.all(
          TYPES.flatMap(([, [read, ...args]], at) => [
            client.callBuffer(read, nameOf(at), ...args),
            client.pexpiretime(nameOf(at)),
          ]),
        ),
    },
  );
});

it('restores a key of every type from its value alone, with its expiry time', async () => {
  const client = new Redis(await serve(redis()), '127.0.0.1').on('error', () => {});
  onTestFinished(() => client.disconnect());
  const evaluate = async (script: string, argument: string) => String(await client.eval(script, 0, argument));
  const store = new RedisStore({ kind: 'redis', evaluate }, 'cache', Date.now);
  for (const [at, [[write, ...args]]] of TYPES.entries())
    for (const [index, value] of ['Zoë 0x41', Buffer.from([0xff, 0])].entries()) {
      await client.call(write, `key:${at}:${index}`, ...args, value);
      await client.pexpireat(`key:${at}:0`, 4e12);
    }
  const before = await store.read();
  const withoutDumps = Object.entries(before).map(([table, text]) => {
    const [{ dump, ...row }] = JSON.parse(text) as [{ dump: string; value: unknown }];
    return [table, JSON.stringify([{ type: typeOf(dump, row.value), ...row }])] as const;
  });
  await client.flushall();
  await store.write(Object.fromEntries(withoutDumps), Object.keys(before));
  expect(Object.keys(before)).toHaveLength(2 * TYPES.length);
  expect(await store.read()).toEqual(before);
});
