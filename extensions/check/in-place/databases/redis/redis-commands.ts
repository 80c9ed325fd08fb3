import { encodeCommand, parseValue } from '../../../../programs/api/redis.ts';
import { Refusal, beyondCopy } from '../database-server.ts';
import { outsideEffectOf } from './redis-outside-effects.ts';

/** These commands reach beyond the selected database, or end the connections of other programs. */
const UNSAFE_COMMAND =
  /^(?:(?:swapdb|move|migrate|reset|shutdown|debug|replicaof|slaveof|failover|sentinel) |cluster (?:slots|shards|nodes)|client (?:kill|pause)|function flush)/i;
/** The commands for the whole server that destroy nothing. Every client must expect a flush of the scripts' cache. */
const HARMLESS =
  /^(?:config set(?: notify-keyspace-events \S*| maxmemory-policy noeviction)+$|function load (?!replace )|script flush|memory purge|(?:bg)?save)/i;
const SCRIPT_COMMAND = /^(?:eval|script|function)/i;
const UNSAFE_SCRIPT =
  /call\s*[({]\s*(?:['"]|\[\[)(select|flushall|swapdb|move|migrate|copy(?=[^)]*['"]db['"]))['"\]]/i;
/** A script may take the name of its command from an argument. */
const UNSAFE_ARGUMENT = /^(?:flushall|swapdb)$/i;
/** Matches the number of the database in a channel of keyspace notifications. */
const CHANNEL_INDEX = /(?<=^__key[a-z*]*@)\d+(?=__)/;

/** A Lua script that flushes the databases in its arguments. */
const FLUSH = `for _, index in ipairs(ARGV) do
  redis.call('SELECT', index)
  redis.call('FLUSHDB')
end
return redis.status_reply('OK')`;

/** What the rewriting of a connection's commands needs from its server. */
export interface RedisContext {
  /** Returns the index of the copy for a database that the client uses. */
  select(index: number): Promise<number>;
  /** Lets all later copies start empty, and returns the indexes of the existing ones that the connection may use. */
  flushAll(): readonly number[];
  /** Records a command that affects the whole server, and throws unless it is harmless. */
  passedOn(command: string, isHarmless: boolean): void;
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
  const serverWide = outsideEffectOf(verb, args[1]);
  if (serverWide !== undefined && verb !== 'FCALL')
    context.passedOn(serverWide, HARMLESS.test(args.join(' ')));
  const selected = selectedBy(args);
  if (selected !== null) return encodeCommand([verb, String(await context.select(selected))]);
  if (verb === 'FLUSHALL') return encodeCommand(['EVAL', FLUSH, '0', ...context.flushAll().map(String)]);
  if (/^P?(?:UN)?SUBSCRIBE$/.test(verb) && args.some((arg) => CHANNEL_INDEX.test(arg))) {
    const inCopy = async (channel: string): Promise<string> => {
      const [index] = CHANNEL_INDEX.exec(channel) ?? [];
      return index === undefined
        ? channel
        : channel.replace(CHANNEL_INDEX, String(await context.select(Number(index))));
    };
    return encodeCommand(await Promise.all(args.map(inCopy)));
  }
  return unit;
}

function unsafePartOf(verb: string, args: readonly string[]): string | undefined {
  if (verb === 'COPY' && args.slice(3).some((option) => /^db$/i.test(option))) return 'COPY with DB';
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
