import { ErrorReply, encodeCommand } from '../../../../programs/databases/redis/protocol.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { RedisProtocol } from '../../../experiment/protocols/redis.ts';
import type { CopyNames } from '../copy-names.ts';
import { CopyTable, Refusal } from '../database-server.ts';
import type { Client, DatabaseServer, Redirection } from '../database-server.ts';
import { Peer } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { rewriteCommand } from './redis-commands.ts';
import { MARKER_KEY, REDIS_NODE, RedisCopy, RedisSession, exchange, parseReply } from './redis-copy.ts';

/** These commands touch no key, so they may reach the server before a copy is selected. */
const OPENING_COMMAND = /^(?:auth|hello|info|ping|quit|client (?:setinfo|setname|id|maint_notifications))\b/i;
/** The copy of a database with more keys than this starts empty, because all keys are read before each request. */
const MAX_COPIED_KEYS = 2000;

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
if count > ${MAX_COPIED_KEYS} then return count end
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

/** Redirects the clients of a Redis server by selecting another of its numbered databases for them. */
export class RedisServer implements DatabaseServer {
  private readonly names: CopyNames;
  private readonly copies = new CopyTable<RedisCopy>();
  private session: RedisSession | null = null;

  constructor(names: CopyNames) {
    this.names = names;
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
    const all = (): readonly number[] => [...this.copies.of(owner).values()].map(({ index }) => index);
    return {
      server,
      protocol: new RedisProtocol(REDIS_NODE),
      rewrite: (unit) => rewriteCommand(unit, { select, all }),
    };
  }

  async removeCopies(): Promise<void> {
    await this.copies.settled();
    try {
      if (this.session !== null) await flushMarked(this.session, (marker) => this.names.isOwn(marker));
    } finally {
      this.session?.close();
    }
  }

  private copyOf(
    { owner, address }: Client,
    credentials: readonly string[],
    original: number,
  ): Promise<RedisCopy> {
    return this.copies.get(owner, String(original), async (parent) => {
      const session = (this.session ??= new RedisSession(address, credentials));
      const name = this.names.next();
      try {
        await flushMarked(session, (marker) => this.names.isLeftOver(marker));
        const markers = (await session.evaluate(READ_MARKERS)) as readonly string[];
        const clients = (await session.command('CLIENT', 'LIST')) as string;
        const source = parent?.index ?? (markers[original] === '' ? original : undefined);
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
          if (keys > MAX_COPIED_KEYS)
            owner.note(`the ${keys} keys of Redis database ${original}: its copy started empty`);
          if (keys >= 0) return new RedisCopy(session, index, name);
        }
      } catch (error) {
        throw new Refusal(`Redis database ${original} cannot be copied: ${messageOf(error)}`);
      }
      throw new Refusal(`Redis has no empty database for a copy of database ${original}`, [
        'Empty one, raise the setting `databases`, or run the tests with fewer workers.',
      ]);
    });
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
