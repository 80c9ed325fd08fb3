import { ErrorReply, credentialsIn, encodeCommand } from '../../../../programs/api/redis.ts';
import { messageOf } from '../../../../../runner/host/command-error.ts';
import { EMPTY_COPY } from '../../../check-report.ts';
import { RedisProtocol } from '../../../../programs/api/calls.ts';
import { CopyRefusal, CopyTable, Refusal } from '../database-server.ts';
import type { Client, CopyOwner, DatabaseAdapter, Redirection, ServerContext } from '../database-server.ts';
import { saveInitialState } from '../initial-state.ts';
import { Peer } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { argumentsOf, rewriteCommand, selectedBy, withOriginalChannels } from './redis-commands.ts';
import { REDIS_NODE, RedisCopy, RedisSession, exchange, parseReply } from './redis-copy.ts';
import { EvictionGuard, MAX_KEYS, checksumReader } from './redis-originals.ts';
import { RedisConfinement } from './redis-outside-effects.ts';
import type { Scripts } from './redis-outside-effects.ts';
import { RedisRegistry } from './redis-registry.ts';
import { RedisSubscriber } from './redis-subscribers.ts';

/** These commands touch no key, so they may reach the server before a copy is selected. */
const OPENING_COMMAND = /^(?:auth|hello|info|ping|quit|client (?:setinfo|setname|id|maint_notifications))\b/i;

/** A Lua script that copies database `ARGV[1]` into `ARGV[2]`, unless it has too many keys. It returns their number. */
const COPY_KEYS = `redis.call('SELECT', ARGV[1])
local count = redis.call('DBSIZE')
for _, key in ipairs(count > ${MAX_KEYS} and {} or redis.call('KEYS', '*')) do
  local dump, time = redis.call('DUMP', key), redis.call('PTTL', key)
  redis.call('SELECT', ARGV[2])
  if dump then redis.call('RESTORE', key, time < 0 and 0 or time + 1, dump) end
  redis.call('SELECT', ARGV[1])
end
return count`;

/** Parses the next command without consuming it. An inline command has no arguments here. */
const peekCommand: Parser<readonly string[]> = (bytes) => {
  if (bytes.length > 0 && bytes.toString('latin1', 0, 1) !== '*') return [[], 0];
  const value = parseReply(bytes)?.[0].value;
  return value === undefined ? null : [Array.isArray(value) ? value.map(String) : [], 0];
};

/** Redirects the clients of a Redis server by selecting another of its numbered databases for them. */
export class RedisAdapter implements DatabaseAdapter {
  private readonly context: ServerContext;
  private readonly copies = new CopyTable<RedisCopy>();
  /** Lockstep's own session, with the credentials of the first client that needs a copy. Null until then. */
  private session: RedisSession | null = null;
  private evictions: EvictionGuard | null = null;
  private registry: RedisRegistry | null = null;
  /** The owners that have sent FLUSHALL. */
  private readonly flushed = new Set<CopyOwner | null>();
  private readonly subscribers = new Map<RedisSubscriber, CopyOwner>();
  private readonly scripts: Scripts = new Map();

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
    const { isDisposable, guard } = this.context;
    const subscriber = new RedisSubscriber((bytes) => peer.write(bytes));
    this.subscribers.set(subscriber, owner);
    peer.socket.once('close', () => this.subscribers.delete(subscriber));
    const confinement = new RedisConfinement(
      this.scripts,
      (publication) => this.deliver(owner, publication),
      isDisposable,
    );
    const flushAll = (): readonly number[] => {
      this.flushed.add(owner);
      return [...this.copies.of(owner).values()].map(({ index }) => index);
    };
    const originalOf = (index: number): string =>
      this.copies.originalOf(owner, (copy) => copy.index === index) ?? String(index);
    let unread: Buffer = Buffer.alloc(0);
    return {
      server,
      protocol: new RedisProtocol(REDIS_NODE),
      confine: ({ bytes }) => confinement.confine(bytes),
      rewrite: async (unit) => {
        confinement.observe(unit);
        if (isDisposable) {
          const index = selectedBy(argumentsOf(unit));
          if (index !== null) await select(index);
          return unit;
        }
        await this.evictions?.reserve(unit.length);
        return rewriteCommand(unit, {
          select,
          flushAll,
          passedOn: (...command) => guard.passedOn(...command),
        });
      },
      regroup(data) {
        const replies: Buffer[] = [];
        unread = Buffer.concat([unread, data]);
        for (
          let next = parseReply(unread);
          next !== null;
          next = parseReply((unread = unread.subarray(next[1])))
        ) {
          subscriber.observe(next[0].bytes);
          replies.push(withOriginalChannels(next[0].bytes, originalOf));
        }
        return replies.length === 0 ? [] : [Buffer.concat(replies)];
      },
    };
  }

  settled(): Promise<void> {
    return this.copies.settled();
  }

  async removeCopies(): Promise<void> {
    try {
      this.registry?.close();
      await this.registry?.release((name) => this.context.names.isOwn(name), false);
    } finally {
      this.session?.close();
    }
  }

  /**
   * Returns the owner's copy of a database, and makes it on first use: from the parent's copy, or else from
   * the original. It starts empty after FLUSHALL, and if the original's number is itself taken by a copy.
   */
  private copyOf(
    { owner, address }: Client,
    credentials: readonly string[],
    original: number,
  ): Promise<RedisCopy> {
    return this.copies.get(owner, String(original), async (parent) => {
      const session = (this.session ??= new RedisSession(address, credentials));
      if (this.context.isDisposable) return this.adopt(session, original);
      const { names, guard } = this.context;
      const registry = (this.registry ??= new RedisRegistry(session, names.prefix));
      const name = names.next();
      try {
        for (const index of await registry.release((each) => names.isLeftOver(each), true))
          guard.warn(
            `Redis database ${index} held the copy of a killed run, and is left as it is, because it has been used since`,
          );
        await registry.forgetIfStale(original);
        const isUsers = !(await registry.isTaken(original));
        if (isUsers) await guard.watch(`Redis database ${original}`, checksumReader(session, original));
        const inherited = parent?.index ?? (isUsers && !this.flushed.has(owner.parent) ? original : null);
        const source = this.flushed.has(owner) ? null : inherited;
        this.evictions ??= new EvictionGuard(session);
        if (source !== null) await this.evictions.reserveCopy(source);
        const index = await registry.claim(name, original);
        const keys =
          index === null || source === null
            ? 0
            : Number(await session.evaluate(COPY_KEYS, `${source}`, `${index}`));
        if (keys > MAX_KEYS) owner.note(`the ${keys} keys of Redis database ${original}: ${EMPTY_COPY}`);
        if (index !== null) return new RedisCopy(session, index, name);
      } catch (error) {
        if (error instanceof Refusal) throw error;
        throw new CopyRefusal(`Redis database ${original} cannot be copied: ${messageOf(error)}`);
      }
      throw new CopyRefusal(`Redis has no empty database for a copy of database ${original}`, [
        'Empty one, raise the setting `databases`, or run the tests with fewer workers.',
      ]);
    });
  }

  /** Passes the message of an experiment to the subscribers in its workspace, after the commands that precede it. */
  private deliver(publisher: CopyOwner, publication: readonly string[]): void {
    setImmediate(() => {
      for (const [subscriber, owner] of this.subscribers)
        if (owner === publisher) subscriber.receive(publication);
    });
  }

  /** Uses a disposable database in place of a copy. */
  private async adopt(session: RedisSession, index: number): Promise<RedisCopy> {
    const database = new RedisCopy(session, index, this.context.names.next());
    await this.context.guard.restoreAtEnd(`Redis database ${index}`, () => saveInitialState(database));
    return database;
  }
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
    credentials = credentialsIn(args)?.values ?? credentials;
  }
}
