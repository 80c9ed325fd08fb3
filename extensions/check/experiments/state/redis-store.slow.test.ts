import fc from 'fast-check';
import { Redis } from 'ioredis';
import { it, onTestFinished } from 'vitest';
import { redis } from '../../../programs/databases/redis/redis.ts';
import { RedisStore } from './redis-store.ts';
import { HEX, expectRoundTrips, serve } from './testing/round-trip.ts';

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
