import { encodeCommand, parseValue } from '../../../../programs/databases/redis/protocol.ts';
import { Refusal } from '../database-server.ts';
import { MARKER_KEY } from './redis-copy.ts';

/** These commands reach beyond the selected database, or end the connections of other programs. */
const UNSAFE_COMMAND =
  /^(?:(?:swapdb|move|migrate|reset|shutdown|debug|replicaof|slaveof|failover|sentinel) |cluster (?:slots|shards|nodes)|client (?:kill|pause)|function flush)/i;
const SCRIPT_COMMAND = /^(?:eval|script|function)/i;
const UNSAFE_SCRIPT = /call\s*\(\s*['"](select|flushall|flushdb|swapdb|move)['"]/i;

/**
 * A Lua script that deletes all keys except the marker, in the databases given as arguments, or in the selected one if
 * there are none.
 */
const FLUSH = `for at = 1, math.max(1, #ARGV) do
  if ARGV[at] then redis.call('SELECT', ARGV[at]) end
  for _, key in ipairs(redis.call('KEYS', '*')) do
    if key ~= '${MARKER_KEY}' then redis.call('DEL', key) end
  end
end
return redis.status_reply('OK')`;

/** The copies that a connection may use. */
export interface RedisIndexes {
  /** Returns the index of the copy for a database that the client selects. */
  select(index: number): Promise<number>;
  all(): readonly number[];
}

/**
 * Rewrites a command so that it affects only copies.
 *
 * @throws {Refusal} if that is impossible
 */
export async function rewriteCommand(unit: Buffer, indexes: RedisIndexes): Promise<Buffer> {
  const value = unit.toString('latin1', 0, 1) === '*' ? parseValue(unit, 0)?.value : null;
  if (!Array.isArray(value))
    throw new Refusal('a Redis client sends inline commands, which cannot be redirected to a copy');
  const args = value.map(String);
  const [name = '', first = ''] = args;
  const verb = name.toUpperCase();
  const unsafe =
    UNSAFE_COMMAND.exec(`${verb} ${first} `)?.[0] ??
    (verb === 'COPY' && args.slice(3).some((option) => /^db$/i.test(option)) ? 'COPY with DB' : undefined) ??
    (SCRIPT_COMMAND.test(verb) ? UNSAFE_SCRIPT.exec(args.join(' '))?.[1] : undefined);
  if (unsafe !== undefined)
    throw new Refusal(
      `the tests use Redis's ${unsafe.trim().toUpperCase()}, which would reach beyond the copy`,
    );
  if (verb === 'SELECT' && /^\d+$/.test(first))
    return encodeCommand([verb, String(await indexes.select(Number(first)))]);
  if (verb === 'FLUSHDB') return encodeCommand(['EVAL', FLUSH, '0']);
  if (verb === 'FLUSHALL') return encodeCommand(['EVAL', FLUSH, '0', ...indexes.all().map(String)]);
  // Tests may delete whatever KEYS returns. A name of the same length leaves the other bytes in place.
  if (!args.includes(MARKER_KEY)) return unit;
  return Buffer.from(
    unit.toString('latin1').replaceAll(`\n${MARKER_KEY}\r`, `\n${MARKER_KEY.toUpperCase()}\r`),
    'latin1',
  );
}
