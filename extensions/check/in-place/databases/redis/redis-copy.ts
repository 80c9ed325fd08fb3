import { ErrorReply, encodeCommand, parseValue } from '../../../../programs/api/redis.ts';
import type { Value } from '../../../../programs/api/redis.ts';
import { RedisStore } from '../../../experiments/state/redis-store.ts';
import type { Address } from '../../../agent/messages/messages.ts';
import type { DatabaseCopy } from '../database-server.ts';
import { Peer, TaskQueue } from '../peer.ts';
import type { Parser } from '../peer.ts';

/** The name that reports use for the server. */
export const REDIS_NODE = 'redis';

/** Parses one value, and returns it with its bytes. */
export const parseReply: Parser<{ readonly value: Value; readonly bytes: Buffer }> = (bytes) => {
  const parsed = parseValue(bytes, 0);
  return parsed === null ? null : [{ value: parsed.value, bytes: bytes.subarray(0, parsed.end) }, parsed.end];
};

/** Lockstep's own connection to a Redis server. It connects on first use. */
export class RedisSession {
  private readonly address: Address;
  private readonly credentials: readonly string[];
  private readonly queue = new TaskQueue();
  private peer: Peer | null = null;

  /** `credentials` are the arguments of AUTH, if the server needs any. */
  constructor(address: Address, credentials: readonly string[]) {
    this.address = address;
    this.credentials = credentials;
  }

  /** @throws {Error} with the server's error */
  command(...args: readonly string[]): Promise<Value> {
    return this.queue.run(async () => {
      if (this.peer?.socket.writable !== true) {
        this.peer = await Peer.connect(this.address);
        if (this.credentials.length > 0) await exchange(this.peer, ['AUTH', ...this.credentials]);
      }
      return exchange(this.peer, args);
    });
  }

  evaluate(script: string, ...args: readonly string[]): Promise<Value> {
    return this.command('EVAL', script, '0', ...args);
  }

  close(): void {
    this.peer?.socket.end();
  }
}

/**
 * Sends a command, and returns its reply.
 *
 * @throws {Error} with the server's error
 */
export async function exchange(server: Peer, args: readonly string[]): Promise<Value> {
  server.write(encodeCommand(args));
  const { value } = await server.read(parseReply);
  if (value instanceof ErrorReply) throw new Error(value.message);
  return value;
}

/** A Lua script that returns the TTL of each expiring key, by the key's name in hexadecimal. */
const READ_EXPIRY = `redis.call('SELECT', ARGV[1])
local times = {}
for _, key in ipairs(redis.call('KEYS', '*')) do
  local time = redis.call('PTTL', key)
  if time > 0 then times[key:gsub('.', function(c) return string.format('%02x', c:byte()) end)] = string.format('%d', time) end
end
return cjson.encode(times)`;
const WRITE_EXPIRY = `redis.call('SELECT', ARGV[1])
for key, time in pairs(cjson.decode(ARGV[2])) do
  redis.call('PEXPIRE', (key:gsub('..', function(pair) return string.char(tonumber(pair, 16)) end)), time)
end`;

/** A numbered Redis database that is disposable, or that was empty and now holds the copy of another one. */
export class RedisCopy implements DatabaseCopy {
  readonly kind = 'redis';
  readonly key: string;
  readonly index: number;
  readonly store: RedisStore;
  private readonly session: RedisSession;

  constructor(session: RedisSession, index: number, name: string) {
    this.session = session;
    this.index = index;
    this.key = `redis ${name}`;
    const evaluate = async (script: string, argument: string): Promise<string> =>
      (await session.evaluate(script, argument)) as string;
    this.store = new RedisStore({ kind: 'redis', evaluate }, REDIS_NODE, Date.now, [index]);
  }

  /** Saves the TTLs, so that the test continues with those that it had before the experiments. */
  async saveCounters(): Promise<() => Promise<void>> {
    const index = String(this.index);
    const times = (await this.session.evaluate(READ_EXPIRY, index)) as string;
    return async () => void (await this.session.evaluate(WRITE_EXPIRY, index, times));
  }

  /** Always returns false, because Redis has no locks. A blocking command is detected by a timeout instead. */
  hasLockWait(): Promise<boolean> {
    return Promise.resolve(false);
  }

  /** Does nothing, because all copies of a server share one connection. */
  disconnect(): void {}
}
