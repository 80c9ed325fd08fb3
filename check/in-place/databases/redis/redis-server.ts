import { ErrorReply, encodeCommand } from '../../../../programs/api/redis.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { RedisProtocol } from '../../../../experiments/protocols/redis.ts';
import { CopyRefusal, CopyTable, Refusal } from '../database-server.ts';
import type { Client, DatabaseServer, Redirection, ServerContext } from '../database-server.ts';
import { saveInitialState } from '../initial-state.ts';
import { Peer } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { argumentsOf, rewriteCommand, selectedBy, withOriginalChannels } from './redis-commands.ts';
import { MARKER_KEY, REDIS_NODE, RedisCopy, RedisSession, exchange, parseReply } from './redis-copy.ts';
import { EvictionGuard, MAX_KEYS, checksumReader } from './redis-originals.ts';

/** These commands touch no key, so they may reach the server before a copy is selected. */
const OPENING_COMMAND = /^(?:auth|hello|info|ping|quit|client (?:setinfo|setname|id|maint_notifications))\b/i;

/** A Lua script that returns the marker of each database, or an empty string for a database without one. */
const READ_MARKERS = `local markers = {}
while #markers < 256 and not redis.pcall('SELECT', #markers).err do
  local marker = redis.pcall('GET', '${MARKER_KEY}')
  markers[#markers + 1] = type(marker) == 'string' and marker or ''
end
return markers`;
/** A Lua script that atomically flushes database `ARGV[1]` if its marker equals `ARGV[2]`. */
const FLUSH_IF_MARKED = `redis.call('SELECT', ARGV[1])
if redis.call('GET', '${MARKER_KEY}') == ARGV[2] then redis.call('FLUSHDB') end`;
/**
 * A Lua script that claims database `ARGV[1]` with the marker `ARGV[2]`, and copies database `ARGV[3]` into it if that
 * is given. It returns the number of keys in the source, or -1 if the database to claim is not empty.
 */
const CLAIM = `redis.call('SELECT', ARGV[1])
if redis.call('DBSIZE') > 0 then return -1 end
redis.call('SET', '${MARKER_KEY}', ARGV[2])
if not ARGV[3] then return 0 end
redis.call('SELECT', ARGV[3])
local count = redis.call('DBSIZE')
if count > ${MAX_KEYS} then return count end
for _, key in ipairs(redis.call('KEYS', '*')) do
  local dump, time = redis.call('DUMP', key), redis.call('PTTL', key)
  if dump and key ~= '${MARKER_KEY}' then
    redis.call('SELECT', ARGV[1])
    redis.call('RESTORE', key, time < 0 and 0 or time + 1, dump)
    redis.call('SELECT', ARGV[3])
  end
end
return count`;

/** Parses the next command without consuming it. An inline command has no arguments here. */
const peekCommand: Parser<readonly string[]> = (bytes) => {
  if (bytes.length > 0 && bytes.toString('latin1', 0, 1) !== '*') return [[], 0];
  const value = parseReply(bytes)?.[0].value;
  return value === undefined ? null : [Array.isArray(value) ? value.map(String) : [], 0];
};

/**
 * Redirects the clients of a Redis server by selecting another of its numbered databases for them.
 *
 * A copy is a database that was empty, and now has a *marker*: its name under `MARKER_KEY`. The clean-up
 * finds copies by their markers, not in `copies`, so it also finds those of a run that was killed.
 */
export class RedisServer implements DatabaseServer {
  private readonly context: ServerContext;
  private readonly copies = new CopyTable<RedisCopy>();
  /** Lockstep's own session, with the credentials of the first client that needs a copy. Null until then. */
  private session: RedisSession | null = null;
  private evictions: EvictionGuard | null = null;

  constructor(context: ServerContext) {
    this.context = context;
  }

  async accept(client: Client): Promise<Redirection | null> {
    const { peer, owner } = client;
    const server = await Peer.connect(client.address);
    peer.socket.once('close', () => server.socket.end());
    const opening = await relayOpening(peer, server);
    if (opening === null) return null;
    const select = async (index: number): Promise<number> => {
      const copy = await this.copyOf(client, opening.credentials, index);
      await client.use(copy);
      return copy.index;
    };
    await exchange(server, ['SELECT', String(await select(opening.index))]);
    const protocol = new RedisProtocol(REDIS_NODE);
    if (this.context.isDisposable)
      return {
        server,
        protocol,
        async rewrite(unit) {
          const index = selectedBy(argumentsOf(unit));
          if (index !== null) await select(index);
          return unit;
        },
      };
    const all = (): readonly number[] => [...this.copies.of(owner).values()].map(({ index }) => index);
    const originalOf = (index: number): string =>
      this.copies.originalOf(owner, (copy) => copy.index === index) ?? String(index);
    let unread: Buffer = Buffer.alloc(0);
    return {
      server,
      protocol,
      rewrite: async (unit) => {
        await this.evictions?.reserve(unit.length);
        return rewriteCommand(unit, {
          select,
          all,
          passedOn: (command) => this.context.guard.passedOn(command),
        });
      },
      regroup(data) {
        const replies: Buffer[] = [];
        unread = Buffer.concat([unread, data]);
        for (
          let next = parseReply(unread);
          next !== null;
          next = parseReply((unread = unread.subarray(next[1])))
        )
          replies.push(withOriginalChannels(next[0].bytes, originalOf));
        return replies.length === 0 ? [] : [Buffer.concat(replies)];
      },
    };
  }

  settled(): Promise<void> {
    return this.copies.settled();
  }

  async removeCopies(): Promise<void> {
    try {
      if (this.session !== null)
        await flushMarked(this.session, (marker) => this.context.names.isOwn(marker));
    } finally {
      this.session?.close();
    }
  }

  /**
   * Returns the owner's copy of a database, and makes it on first use: from the parent's copy, or else from
   * the original. It starts empty if the original's number is itself taken by a copy.
   */
  private copyOf(
    { owner, address }: Client,
    credentials: readonly string[],
    original: number,
  ): Promise<RedisCopy> {
    return this.copies.get(owner, String(original), async (parent) => {
      const session = (this.session ??= new RedisSession(address, credentials));
      if (this.context.isDisposable) return this.adopt(session, original);
      const name = this.context.names.next();
      try {
        await flushMarked(session, (marker) => this.context.names.isLeftOver(marker));
        const markers = (await session.evaluate(READ_MARKERS)) as readonly string[];
        const clients = (await session.command('CLIENT', 'LIST')) as string;
        const source = parent?.index ?? (markers[original] === '' ? original : undefined);
        this.evictions ??= new EvictionGuard(session);
        if (source === original)
          await this.context.guard.watch(`Redis database ${original}`, checksumReader(session, original));
        if (source !== undefined) await this.evictions.reserveCopy(source);
        // Database 0 is every client's default, and a database that a client has selected is in use, even if it is empty.
        for (let index = markers.length - 1; index > 0; index -= 1) {
          if (index === original || clients.includes(` db=${index} `)) continue;
          const keys = Number(
            await session.evaluate(
              CLAIM,
              String(index),
              name,
              ...(source === undefined ? [] : [String(source)]),
            ),
          );
          if (keys > MAX_KEYS)
            owner.note(
              `the ${keys} keys of Redis database ${original}: its copy started empty (--disposable uses the original)`,
            );
          if (keys >= 0) return new RedisCopy(session, index, name);
        }
      } catch (error) {
        if (error instanceof Refusal) throw error;
        throw new CopyRefusal(`Redis database ${original} cannot be copied: ${messageOf(error)}`);
      }
      throw new CopyRefusal(`Redis has no empty database for a copy of database ${original}`, [
        'Empty one, raise the setting `databases`, or run the tests with fewer workers.',
      ]);
    });
  }

  /** Uses a disposable database in place of a copy. */
  private async adopt(session: RedisSession, index: number): Promise<RedisCopy> {
    const database = new RedisCopy(session, index, this.context.names.next());
    await this.context.guard.restoreAtEnd(`Redis database ${index}`, () => saveInitialState(database));
    return database;
  }
}

async function flushMarked(session: RedisSession, matches: (marker: string) => boolean): Promise<void> {
  for (const [index, marker] of ((await session.evaluate(READ_MARKERS)) as readonly string[]).entries())
    if (matches(marker)) await session.evaluate(FLUSH_IF_MARKED, String(index), marker);
}

/**
 * Relays a client's commands until the first one that may touch a key, and notes its credentials and the database that it
 * selects. Returns null if the server rejects the client.
 */
async function relayOpening(
  client: Peer,
  server: Peer,
): Promise<{ readonly credentials: readonly string[]; readonly index: number } | null> {
  let credentials: readonly string[] = [];
  let index = 0;
  for (;;) {
    const args = await client.read(peekCommand);
    const words = args.map((arg) => arg.toUpperCase());
    const isSelect = words[0] === 'SELECT';
    const isOpening = isSelect || OPENING_COMMAND.test(words.join(' '));
    // Before the first command on a key, PING shows whether the client has logged in.
    server.write(isOpening ? (await client.read(parseReply)).bytes : encodeCommand(['PING']));
    const { value, bytes } = await server.read(parseReply);
    const isError = value instanceof ErrorReply;
    if (!isOpening && !isError) return { credentials, index };
    client.write(bytes);
    if (!isOpening || words[0] === 'QUIT') return null;
    if (isError) continue;
    if (isSelect) index = Number(args[1]);
    if (words[0] === 'AUTH') credentials = args.slice(1);
    if (words[0] === 'HELLO' && words[2] === 'AUTH') credentials = args.slice(3, 5);
  }
}
