import type { RedisRow } from '../../../programs/databases/shared/contents/contents.ts';
import type { RedisAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import type { Store } from './store.ts';

/** Returns `[database, key, dump, TTL, value]` for each key. Keys and dumps are hexadecimal. */
const READ = `
local function hex(text) return (text:gsub('.', function(c) return string.format('%02x', c:byte()) end)) end
local function sorted(list) table.sort(list) return list end
local readers = {
  string = function(key) return redis.call('GET', key) end,
  list = function(key) return redis.call('LRANGE', key, 0, -1) end,
  set = function(key) return sorted(redis.call('SMEMBERS', key)) end,
  zset = function(key) return redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end,
  stream = function(key) return redis.call('XLEN', key) end,
  hash = function(key)
    local fields, all = {}, redis.call('HGETALL', key)
    for at = 1, #all, 2 do fields[all[at]] = all[at + 1] end
    return fields
  end,
}
local found = {}
for database = 0, 15 do
  redis.call('SELECT', database)
  for _, key in ipairs(sorted(redis.call('KEYS', '*'))) do
    local read = readers[redis.call('TYPE', key).ok]
    if read then found[#found + 1] = { database, hex(key), hex(redis.call('DUMP', key)), redis.call('PTTL', key), read(key) } end
  end
end
return #found == 0 and '[]' or cjson.encode(found)`;

/** Takes `[database, key, dump, TTL]` for each key. An empty dump deletes it. */
const WRITE = `
local function bytes(text) return (text:gsub('..', function(pair) return string.char(tonumber(pair, 16)) end)) end
for _, each in ipairs(cjson.decode(ARGV[1])) do
  redis.call('SELECT', each[1])
  redis.call('DEL', bytes(each[2]))
  if each[3] ~= '' then redis.call('RESTORE', bytes(each[2]), each[4], bytes(each[3])) end
end
return ''`;

/** A restored key lives at least this long, in milliseconds, so that none expires during an experiment. */
const MIN_TTL = 600_000;

/** The keys of Redis. Each is a table named `DATABASE:KEY`, as in recordings. */
export class RedisStore implements Store {
  readonly kind = 'redis';
  readonly hasFixedTables = false;
  private readonly admin: RedisAdmin;
  private readonly node: string;
  private readonly clock: () => number;

  /** `clock`: milliseconds since 1970. */
  constructor(admin: RedisAdmin, node: string, clock: () => number) {
    this.admin = admin;
    this.node = node;
    this.clock = clock;
  }

  async read(): Promise<Tables> {
    const keys = JSON.parse(await this.admin.evaluate(READ, '')) as [
      number,
      string,
      string,
      number,
      unknown,
    ][];
    return Object.fromEntries(
      keys.map(([database, key, dump, ttl, value]) => {
        const expiresAt = ttl < 0 ? null : Math.floor(this.clock()) + ttl;
        const row = { dump: Buffer.from(dump, 'hex').toString('base64'), expiresAt, value };
        return [`${database}:${Buffer.from(key, 'hex').toString('latin1')}`, JSON.stringify([row])];
      }),
    );
  }

  async write(target: Tables, tables: readonly string[]): Promise<void> {
    const keys = tables.map((table) => {
      const [{ dump = '', expiresAt = null } = {}] = JSON.parse(target[table] ?? '[]') as RedisRow[];
      const ttl = expiresAt === null ? 0 : Math.max(MIN_TTL, Math.ceil(expiresAt - this.clock()));
      const key = Buffer.from(table.slice(table.indexOf(':') + 1), 'latin1').toString('hex');
      return [String(Number.parseInt(table)), key, Buffer.from(dump, 'base64').toString('hex'), String(ttl)];
    });
    if (keys.length > 0) await this.admin.evaluate(WRITE, JSON.stringify(keys));
  }

  /** Keys with the same first word form a table, such as `cache.session`. */
  view(table: string, text: string): ReturnType<Store['view']> {
    const key = Buffer.from(table.slice(table.indexOf(':') + 1), 'latin1').toString();
    const [, prefix = 'keys'] = /^([a-z_-]+)(?:$|[:/.])/i.exec(key) ?? [];
    const rows = (JSON.parse(text) as (RedisRow & { readonly value: unknown })[]).map(
      ({ value, expiresAt }) => ({
        key,
        value: parseIfJson(value),
        expires: expiresAt !== null,
      }),
    );
    return { name: `${this.node}.${prefix}`, rows };
  }
}

/** JSON in a value is compared field by field, since only some fields may be generated. */
function parseIfJson(value: unknown): unknown {
  if (typeof value !== 'string' || !/^[[{]/.test(value)) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}
