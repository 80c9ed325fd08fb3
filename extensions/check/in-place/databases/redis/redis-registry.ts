import type { RedisSession } from './redis-copy.ts';

/** The hash that has a {@link CopyRecord} for the number of each database that is a copy. */
export const REGISTRY_KEY = 'lockstep:copies';
const HEARTBEAT_MS = 1000;
/** A killed run may have used a copy for this long after its last heartbeat. */
const HEARTBEAT_MARGIN_S = 5;
/** The age from which a record is stale, even if its run was on another machine. */
const STALE_AFTER_S = 60;

/**
 * Lua code that sets `count` to the number of databases, `home` to that of the registry, and `records` to its fields.
 * `isTaken` tells the registry and the copies from the user's databases.
 */
export const READ_REGISTRY = `local count, home, records = 0, nil, {}
while count < 256 and not redis.pcall('SELECT', count).err do
  if redis.call('EXISTS', '${REGISTRY_KEY}') == 1 then
    home = count
    for _, index in ipairs(redis.call('HKEYS', '${REGISTRY_KEY}')) do records[index] = redis.call('HGET', '${REGISTRY_KEY}', index) end
  end
  count = count + 1
end
local function isTaken(index) return tonumber(index) == home or records[tostring(index)] ~= nil end`;

/** Stores the record `ARGV[1]` for an empty database, and returns its number or 0. `ARGV[2]` is a list of clients. */
const CLAIM = `${READ_REGISTRY}
local function unused()
  for index = count - 1, 1, -1 do
    redis.call('SELECT', index)
    if not isTaken(index) and not ARGV[2]:find(' db=' .. index .. ' ') and redis.call('DBSIZE') == 0 then return index end
  end
end
home = home or unused()
local index = home and unused()
if not index then return 0 end
redis.call('SELECT', home)
redis.call('HSET', '${REGISTRY_KEY}', index, ARGV[1])
return index`;

/** Sets the time of the records whose names begin with `ARGV[1]` to `ARGV[2]`. */
const HEARTBEAT = `${READ_REGISTRY}
for index, json in pairs(records) do
  local name = cjson.decode(json).name
  if name:find(ARGV[1], 1, true) == 1 then
    redis.call('SELECT', home)
    redis.call('HSET', '${REGISTRY_KEY}', index, cjson.encode({ name = name, seenAt = tonumber(ARGV[2]) }))
  end
end`;

/** Removes the record `ARGV[2]` of database `ARGV[1]`, and its keys. Returns 0, and keeps the keys, if one has been used within `ARGV[3]` seconds. */
const RELEASE = `${READ_REGISTRY}
if not records[ARGV[1]] or cjson.decode(records[ARGV[1]]).name ~= ARGV[2] then return 1 end
if home and redis.call('SELECT', home) then redis.call('HDEL', '${REGISTRY_KEY}', ARGV[1]) end
redis.call('SELECT', ARGV[1])
for _, key in ipairs(tonumber(ARGV[3]) > 0 and redis.call('KEYS', '*') or {}) do
  local idle = redis.pcall('OBJECT', 'IDLETIME', key)
  if type(idle) ~= 'number' or idle < tonumber(ARGV[3]) then return 0 end
end
redis.call('FLUSHDB')
return 1`;

/** Removes the records of or in database `ARGV[1]` whose time is before `ARGV[2]`, and keeps their keys. */
const FORGET = `${READ_REGISTRY}
for index, json in pairs(records) do
  local seenAt = cjson.decode(json).seenAt
  if (index == ARGV[1] or home == tonumber(ARGV[1])) and seenAt and seenAt < tonumber(ARGV[2]) then
    redis.call('SELECT', home)
    redis.call('HDEL', '${REGISTRY_KEY}', index)
  end
end`;

interface CopyRecord {
  readonly name: string;
  /** When the copy's run was last alive, in seconds since 1970 on its machine. */
  readonly seenAt: number;
}

const seconds = (): number => Math.floor(Date.now() / 1000);

/**
 * Records which databases of a Redis server are copies. The records have a database of their own, which the tests
 * cannot select, and which all runs share.
 */
export class RedisRegistry {
  private readonly session: RedisSession;
  private readonly heartbeat: NodeJS.Timeout;

  /** `prefix` begins the names of this run's copies. */
  constructor(session: RedisSession, prefix: string) {
    this.session = session;
    const beat = (): void => void session.evaluate(HEARTBEAT, prefix, `${seconds()}`).catch(() => undefined);
    this.heartbeat = setInterval(beat, HEARTBEAT_MS).unref();
  }

  /** Whether a database holds the registry or a copy, and so is none of the user's. */
  async isTaken(index: number): Promise<boolean> {
    return (await this.session.evaluate(`${READ_REGISTRY} return isTaken(${index}) and 1 or 0`)) === 1;
  }

  /** Gives a database back to the user if the run that has claimed it was killed, also on another machine. */
  async forgetIfStale(index: number): Promise<void> {
    await this.session.evaluate(FORGET, `${index}`, `${seconds() - STALE_AFTER_S}`);
  }

  /**
   * Claims an empty database for a copy, and returns its number, or null if none is left. Database 0 is every client's
   * default, and one that a client has selected is in use, so neither is claimed.
   */
  async claim(name: string, original: number): Promise<number | null> {
    const clients = `${(await this.session.command('CLIENT', 'LIST')) as string} db=${original} `;
    const record: CopyRecord = { name, seenAt: seconds() };
    return Number(await this.session.evaluate(CLAIM, JSON.stringify(record), clients)) || null;
  }

  /**
   * Removes the copies whose names match. Somebody may have put data into the copy of a run that `wasKilled`, so it keeps
   * its keys if one has been used since. Returns the numbers of such databases.
   */
  async release(matches: (name: string) => boolean, wasKilled: boolean): Promise<readonly string[]> {
    const json = (await this.session.evaluate(`${READ_REGISTRY} return cjson.encode(records)`)) as string;
    const kept: string[] = [];
    for (const [index, text] of Object.entries(JSON.parse(json) as Record<string, string>)) {
      const { name, seenAt } = JSON.parse(text) as CopyRecord;
      const minIdle = wasKilled ? seconds() - seenAt - HEARTBEAT_MARGIN_S : 0;
      if (matches(name) && (await this.session.evaluate(RELEASE, index, name, `${minIdle}`)) === 0)
        kept.push(index);
    }
    return kept;
  }

  close(): void {
    clearInterval(this.heartbeat);
  }
}
