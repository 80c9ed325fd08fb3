import type { Checksums } from '../data-guard.ts';
import { CopyRefusal } from '../database-server.ts';
import type { RedisSession } from './redis-copy.ts';
import { READ_REGISTRY } from './redis-registry.ts';

/** All keys are read before each request. So the copy of a database with more keys than this starts empty. */
export const MAX_KEYS = 2000;

/** The share of `maxmemory` that must not be exceeded. The rest is left for buffers, and for what scripts write. */
const MAX_MEMORY_SHARE = 0.8;
/** Each byte of a copy takes about this many, because the reply that holds a snapshot counts towards `maxmemory`, too. */
const MEMORY_PER_BYTE = 8;

/** A Lua script that returns the number of keys outside of copies. */
const COUNT_ORIGINAL_KEYS = `${READ_REGISTRY}
local keys = 0
for index = 0, count - 1 do
  redis.call('SELECT', index)
  if not isTaken(index) then keys = keys + redis.call('DBSIZE') end
end
return keys`;
/** A Lua script that returns the number of bytes that a copy of database `ARGV[1]` starts with. */
const MEASURE = `redis.call('SELECT', ARGV[1])
local bytes = 0
for _, key in ipairs(redis.call('DBSIZE') > ${MAX_KEYS} and {} or redis.call('KEYS', '*')) do
  bytes = bytes + (redis.call('MEMORY', 'USAGE', key) or 0)
end
return bytes`;
/**
 * A Lua script that returns the name, a hash and the TTL of each key in database `ARGV[1]`, unless that has become a copy.
 * For a large database, it returns only the number of keys without a TTL.
 */
const HASH_KEYS = `${READ_REGISTRY}
if isTaken(ARGV[1]) then return {} end
redis.call('SELECT', ARGV[1])
if redis.call('DBSIZE') > ${MAX_KEYS} then
  local keys, expiring = redis.call('INFO', 'keyspace'):match('db' .. ARGV[1] .. ':keys=(%d+),expires=(%d+)')
  return { { 'its number of keys', tostring(keys - expiring), -1 } }
end
local found = {}
for at, key in ipairs(redis.call('KEYS', '*')) do
  found[at] = { key, redis.sha1hex(redis.call('DUMP', key) or ''), redis.call('PTTL', key) }
end
return found`;

/** An idle worker of Bull or BullMQ renews these keys of its queue. They hold no job. */
const WORKER_KEY = /^[^:]+:.+:stalled-check$|^\{?bull\}?:[^:]+:(?:meta|stalled|marker)$/;

/** Returns a function that reads the checksums of a database. A key that has expired on time still counts as present. */
export function checksumReader(session: RedisSession, index: number): () => Promise<Checksums> {
  let known: readonly { readonly key: string; readonly hash: string; readonly expiresAt: number }[] = [];
  return async () => {
    const now = Date.now();
    const found = (await session.evaluate(HASH_KEYS, String(index))) as readonly (readonly [
      string,
      string,
      number,
    ])[];
    known = [
      ...known.filter(({ expiresAt }) => expiresAt <= Date.now()),
      ...found.map(([key, hash, ttl]) => ({ key, hash, expiresAt: ttl === -1 ? Infinity : now + ttl })),
    ];
    return new Map(known.flatMap(({ key, hash }) => (WORKER_KEY.test(key) ? [] : [[key, hash]])));
  };
}

/** Keeps the copies from filling a server that would then evict keys of the originals. */
export class EvictionGuard {
  private readonly session: RedisSession;
  /** The number of bytes that may still be written before the server is asked again. */
  private allowance = 0;
  /** The number of bytes that the server has used when it was first asked. */
  private initiallyUsed: number | undefined;

  constructor(session: RedisSession) {
    this.session = session;
  }

  /** @throws {CopyRefusal} if there is no room for a copy of this database */
  async reserveCopy(source: number): Promise<void> {
    await this.reserve(1);
    if (this.allowance < Infinity)
      await this.reserve(Number(await this.session.evaluate(MEASURE, String(source))));
  }

  /** @throws {CopyRefusal} if there is no room for this many further bytes */
  async reserve(bytes: number): Promise<void> {
    if (bytes > this.allowance) this.allowance = await this.room();
    if (bytes > this.allowance)
      throw new CopyRefusal(
        'the copy would bring Redis close to its maxmemory, where it evicts keys of the original',
        ['Raise maxmemory, or set maxmemory-policy to noeviction.'],
      );
    this.allowance -= bytes;
  }

  private async room(): Promise<number> {
    const info = (await this.session.command('INFO', 'memory')) as string;
    const field = (name: string): string | undefined => new RegExp(`^${name}:(.*)`, 'm').exec(info)?.[1];
    const [max, used] = [Number(field('maxmemory')), Number(field('used_memory'))];
    const evicts = max > 0 && field('maxmemory_policy') !== 'noeviction';
    if (!evicts || (await this.session.evaluate(COUNT_ORIGINAL_KEYS)) === 0) return Infinity;
    this.initiallyUsed ??= used;
    return (max * MAX_MEMORY_SHARE - this.initiallyUsed) / MEMORY_PER_BYTE - (used - this.initiallyUsed);
  }
}
