import { isUtf8 } from 'node:buffer';
import type { RedisRow } from '../../../programs/databases/shared/contents/contents.ts';
import type { RedisAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import type { Store, TableView } from './store.ts';
import { commandsOf } from './redis-values.ts';
import type { RedisValueRow } from './redis-values.ts';

/**
 * Takes the numbers of the databases and the hashes of the known dumps, and returns a {@link ReadKey} for each key. Keys
 * and dumps are hexadecimal. Each string in a value has the prefix `t`, or `x` if it is hexadecimal. Servers before
 * version 7 report no expiry time.
 */
const READ = `
local function hex(text) return (text:gsub('.', function(c) return string.format('%02x', c:byte()) end)) end
local function sorted(list) table.sort(list) return list end
local function encode(value)
  if type(value) == 'string' then return value:find('[^ -~]') and 'x' .. hex(value) or 't' .. value end
  local encoded = {}
  for key, item in pairs(value) do encoded[type(key) == 'string' and encode(key) or key] = encode(item) end
  return encoded
end
local function fields(list)
  local all = {}
  for at = 1, #list, 2 do all[list[at]] = list[at + 1] end
  return all
end
local readers = {
  string = function(key) return redis.call('GET', key) end,
  list = function(key) return redis.call('LRANGE', key, 0, -1) end,
  set = function(key) return sorted(redis.call('SMEMBERS', key)) end,
  hash = function(key) return fields(redis.call('HGETALL', key)) end,
  zset = function(key)
    local members, all = {}, redis.call('ZRANGE', key, 0, -1, 'WITHSCORES')
    for at = 1, #all, 2 do members[#members + 1] = { member = all[at], score = all[at + 1] } end
    return members
  end,
  stream = function(key)
    local entries = {}
    for at, entry in ipairs(redis.call('XRANGE', key, '-', '+')) do entries[at] = { id = entry[1], fields = fields(entry[2]) } end
    return entries
  end,
}
local found, request = {}, cjson.decode(ARGV[1])
for _, database in ipairs(request.databases) do
  redis.call('SELECT', database)
  for _, key in ipairs(sorted(redis.call('KEYS', '*'))) do
    local dump, read = redis.call('DUMP', key), readers[redis.call('TYPE', key).ok]
    local expiry = redis.pcall('PEXPIRETIME', key)
    if dump then
      local hash = redis.sha1hex(dump)
      found[#found + 1] = { database, hex(key), redis.call('PTTL', key), type(expiry) == 'number' and expiry, hash,
        not request.known[hash] and { hex(dump), encode(read and read(key) or dump) } }
      request.known[hash] = true
    end
  end
end
return #found == 0 and '[]' or cjson.encode(found)`;

type ReadKey = [
  database: number,
  key: string,
  ttl: number,
  expiry: number | false,
  hash: string,
  /** It is false if the hash is known. */
  content: [dump: string, value: unknown] | false,
];

interface Content {
  readonly dump: string;
  readonly value: unknown;
}

/** Takes `[database, key, dump, expiry time, commands]` for each key. With an empty dump and no commands, it is deleted. */
const WRITE = `
local function bytes(text) return (text:gsub('..', function(pair) return string.char(tonumber(pair, 16)) end)) end
for _, each in ipairs(cjson.decode(ARGV[1])) do
  redis.call('SELECT', each[1])
  redis.call('DEL', bytes(each[2]))
  if each[3] ~= '' then redis.call('RESTORE', bytes(each[2]), each[4], bytes(each[3]), 'ABSTTL') end
  for _, words in ipairs(each[5]) do
    for at, word in ipairs(words) do words[at] = bytes(word) end
    redis.call(words[1], bytes(each[2]), unpack(words, 2))
  end
  if #each[5] > 0 and each[4] ~= '0' then redis.call('PEXPIREAT', bytes(each[2]), each[4]) end
end
return ''`;

const DEFAULT_DATABASES = Array.from({ length: 16 }, (_, number) => number);

/** A restored key lives at least this long, in milliseconds, so that none expires during an experiment. */
const MIN_TTL = 600_000;

/** Keys with the same first word form a table, such as `cache.session`. */
export const tableOfKey = (node: string, key: string): string =>
  `${node}.${/^([a-z_-]+)(?:$|[:/.])/i.exec(key)?.[1] ?? 'keys'}`;

/** The keys of Redis. Each is a table named `DATABASE:KEY`, as in recordings. */
export class RedisStore implements Store {
  readonly kind = 'redis';
  readonly hasFixedTables = false;
  private readonly admin: RedisAdmin;
  private readonly node: string;
  private readonly clock: () => number;
  private readonly databases: readonly number[];
  /** The contents of the last read by their hashes, so that the server sends only what has changed. */
  private contents = new Map<string, Content>();

  /** `clock` returns milliseconds since 1970. `databases` are the numbers of those that are read. */
  constructor(admin: RedisAdmin, node: string, clock: () => number, databases = DEFAULT_DATABASES) {
    this.admin = admin;
    this.node = node;
    this.clock = clock;
    this.databases = databases;
  }

  async read(): Promise<Tables> {
    const { databases, contents: earlier } = this;
    const known = Object.fromEntries([...earlier.keys()].map((hash) => [hash, true]));
    const keys = JSON.parse(
      await this.admin.evaluate(READ, JSON.stringify({ databases, known })),
    ) as ReadKey[];
    this.contents = new Map();
    return Object.fromEntries(
      keys.map(([database, key, ttl, expiry, hash, sent]) => {
        const content =
          sent === false
            ? (earlier.get(hash) ?? this.contents.get(hash))
            : { dump: Buffer.from(sent[0], 'hex').toString('base64'), value: decode(sent[1]) };
        if (content === undefined) throw new Error(`Redis has left out the unknown content ${hash}`);
        this.contents.set(hash, content);
        const expiresAt = ttl < 0 ? null : expiry === false ? Math.floor(this.clock()) + ttl : expiry;
        const row = { dump: content.dump, expiresAt, value: content.value };
        return [`${database}:${Buffer.from(key, 'hex').toString('latin1')}`, JSON.stringify([row])];
      }),
    );
  }

  async write(target: Tables, tables: readonly string[]): Promise<void> {
    const keys = tables.map((table) => {
      const [row = { dump: '', expiresAt: null }] = JSON.parse(target[table] ?? '[]') as (
        | RedisRow
        | RedisValueRow
      )[];
      const { expiresAt = null } = row;
      const expiry = expiresAt === null ? 0 : Math.max(expiresAt, Math.ceil(this.clock()) + MIN_TTL);
      const key = Buffer.from(table.slice(table.indexOf(':') + 1), 'latin1').toString('hex');
      return [
        String(Number.parseInt(table)),
        key,
        'dump' in row ? Buffer.from(row.dump, 'base64').toString('hex') : '',
        String(expiry),
        'dump' in row ? [] : commandsOf(row),
      ];
    });
    if (keys.length > 0) await this.admin.evaluate(WRITE, JSON.stringify(keys));
  }

  /** Presents a key as a row. */
  view(table: string, text: string): TableView {
    const key = Buffer.from(table.slice(table.indexOf(':') + 1), 'latin1').toString();
    const rows = (JSON.parse(text) as (RedisRow & { readonly value: unknown })[]).map(
      ({ value, expiresAt }) => ({
        key,
        value,
        expires: expiresAt === null ? null : new Date(expiresAt).toJSON(),
      }),
    );
    return { name: tableOfKey(this.node, key), rows };
  }
}

/** Decodes a value of {@link READ}. Bytes that are not UTF-8 become `0x` and their hexadecimal digits. */
function decode(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(decode);
  if (typeof value !== 'string') {
    const fields = Object.entries(value as object).sort(([a], [b]) => (a < b ? -1 : 1));
    return Object.fromEntries(fields.map((field) => field.map(decode) as [string, unknown]));
  }
  if (value.startsWith('t')) return value.slice(1);
  const bytes = Buffer.from(value.slice(1), 'hex');
  return isUtf8(bytes) ? bytes.toString() : `0${value}`;
}
