import { encodeCommand, parseValue } from '../../../../programs/api/redis.ts';
import { Refusal, beyondCopy } from '../database-server.ts';
import { MARKER_KEY } from './redis-copy.ts';

/** These commands reach beyond the selected database, evict its keys, or end the connections of other programs. */
const UNSAFE_COMMAND =
  /^(?:(?:swapdb|move|migrate|reset|shutdown|debug|replicaof|slaveof|failover|sentinel) |cluster (?:slots|shards|nodes)|client (?:kill|pause)|function flush)/i;
const SERVER_WIDE =
  /^(?:config (?:set|rewrite)|acl (?:setuser|deluser|load)|script flush|function (?:load|delete|restore)|module (?:un)?load)\b/i;
const SCRIPT_COMMAND = /^(?:eval|script|function)/i;
const UNSAFE_SCRIPT =
  /call\s*[({]\s*(?:['"]|\[\[)(select|flushall|flushdb|swapdb|move|migrate|copy(?=[^)]*['"]db['"]))['"\]]/i;
/** A script may take the name of its command from an argument. */
const UNSAFE_ARGUMENT = /^(?:flushall|swapdb)$/i;
/** Matches the number of the database in a channel of keyspace notifications. */
const CHANNEL_INDEX = /(?<=^__key[a-z*]*@)\d+(?=__)/;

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

const LISTS_KEYS = ['KEYS', 'SCAN', 'DBSIZE', 'RANDOMKEY'];
/** A Lua script that runs one of {@link LISTS_KEYS} as if the marker did not exist. */
const WITHOUT_MARKER = `local reply = redis.pcall(unpack(ARGV))
if type(reply) == 'number' then return reply - 1 end
while reply == '${MARKER_KEY}' do reply = redis.call('DBSIZE') > 1 and redis.call('RANDOMKEY') end
if type(reply) ~= 'table' then return reply end
local keys = type(reply[2]) == 'table' and reply[2] or reply
for at = #keys, 1, -1 do
  if keys[at] == '${MARKER_KEY}' then table.remove(keys, at) end
end
return reply`;

/** What the rewriting of a connection's commands needs from its server. */
export interface RedisContext {
  /** Returns the index of the copy for a database that the client uses. */
  select(index: number): Promise<number>;
  /** The indexes of all copies that the connection may use. */
  all(): readonly number[];
  /** Records a command that affects the whole server. */
  passedOn(command: string): void;
}

/**
 * Returns the name and the arguments of a command.
 *
 * @throws {Refusal} if it is an inline command
 */
export function argumentsOf(unit: Buffer): readonly string[] {
  const value = unit.toString('latin1', 0, 1) === '*' ? parseValue(unit, 0)?.value : null;
  if (!Array.isArray(value))
    throw new Refusal('a Redis client sends inline commands, which Lockstep cannot read');
  return value.map(String);
}

/** The number of the database that a command selects, or null. */
export function selectedBy([name = '', index = '']: readonly string[]): number | null {
  return name.toUpperCase() === 'SELECT' && /^\d+$/.test(index) ? Number(index) : null;
}

/**
 * Rewrites a command so that it affects only copies.
 *
 * @throws {Refusal} if that is impossible
 */
export async function rewriteCommand(unit: Buffer, context: RedisContext): Promise<Buffer> {
  const args = argumentsOf(unit);
  const verb = args[0]?.toUpperCase() ?? '';
  const unsafe = unsafePartOf(verb, args);
  if (unsafe !== undefined) throw beyondCopy(`Redis's ${unsafe.trim().toUpperCase()}`);
  const [serverWide] = SERVER_WIDE.exec(`${verb} ${args[1]}`) ?? [];
  if (serverWide !== undefined) context.passedOn(serverWide.toUpperCase());
  const selected = selectedBy(args);
  if (selected !== null) return encodeCommand([verb, String(await context.select(selected))]);
  if (verb === 'FLUSHDB') return encodeCommand(['EVAL', FLUSH, '0']);
  if (verb === 'FLUSHALL') return encodeCommand(['EVAL', FLUSH, '0', ...context.all().map(String)]);
  if (LISTS_KEYS.includes(verb)) {
    const items = [encodeCommand(['EVAL', WITHOUT_MARKER, '0']), unit].map((each) =>
      each.subarray(each.indexOf('$')),
    );
    return Buffer.concat([Buffer.from(`*${3 + args.length}\r\n`), ...items]);
  }
  if (/^P?(?:UN)?SUBSCRIBE$/.test(verb) && args.some((arg) => CHANNEL_INDEX.test(arg))) {
    const inCopy = async (channel: string): Promise<string> => {
      const [index] = CHANNEL_INDEX.exec(channel) ?? [];
      return index === undefined
        ? channel
        : channel.replace(CHANNEL_INDEX, String(await context.select(Number(index))));
    };
    return encodeCommand(await Promise.all(args.map(inCopy)));
  }
  // Tests may delete whatever a script has listed. A name of the same length leaves the other bytes in place.
  if (!args.includes(MARKER_KEY)) return unit;
  return Buffer.from(
    unit.toString('latin1').replaceAll(`\n${MARKER_KEY}\r`, `\n${MARKER_KEY.toUpperCase()}\r`),
    'latin1',
  );
}

function unsafePartOf(verb: string, args: readonly string[]): string | undefined {
  if (verb === 'COPY' && args.slice(3).some((option) => /^db$/i.test(option))) return 'COPY with DB';
  if (verb === 'CONFIG' && /^config set(?: .*)? maxmemory(?: |-policy (?!noeviction))/i.test(args.join(' ')))
    return 'CONFIG SET MAXMEMORY';
  const inScript = SCRIPT_COMMAND.test(verb)
    ? (UNSAFE_SCRIPT.exec(args.join(' '))?.[1] ?? args.find((arg) => UNSAFE_ARGUMENT.test(arg)))
    : undefined;
  return inScript ?? UNSAFE_COMMAND.exec(`${verb} ${args[1]} `)?.[0];
}

/** Gives the channels in a keyspace notification, or in the reply to a subscription, the numbers of the originals. */
export function withOriginalChannels(reply: Buffer, originalOf: (index: number) => string): Buffer {
  if (!/^[*>]\d\r\n\$\d+\r\np?(?:message|(?:un)?subscribe)\r/.test(reply.toString('latin1', 0, 32)))
    return reply;
  const text = reply
    .toString('latin1')
    .replace(/\$(\d+)\r\n(__key[a-z*]*@\d+__)/g, (_all, length: string, start: string) => {
      const original = start.replace(CHANNEL_INDEX, (index) => originalOf(Number(index)));
      return `$${Number(length) + original.length - start.length}\r\n${original}`;
    });
  return Buffer.from(text, 'latin1');
}
