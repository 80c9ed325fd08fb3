import { MessageReader, encodeCommand, parseMessage } from '../../../../programs/api/mongodb.ts';
import type { Document } from '../../../../programs/api/mongodb.ts';
import { messageOf } from '../../../../../runner/host/command-error.ts';
import { MongodbProtocol } from '../../../../programs/api/calls.ts';
import { CopyRefusal, CopyTable, Refusal } from '../database-server.ts';
import type { Client, DatabaseAdapter, Redirection, ServerContext } from '../database-server.ts';
import { saveInitialState } from '../initial-state.ts';
import { Peer } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { OPENING_COMMAND, observeMessage, rewriteMessage, withOriginalNames } from './mongodb-commands.ts';
import {
  MongodbCopy,
  checksumsOf,
  copyDatabase,
  expectRestorable,
  expectSmall,
  objectsOf,
} from './mongodb-copy.ts';
import { confineUnit } from './mongodb-outside-effects.ts';
import { MongodbSession, parseFrame } from './mongodb-session.ts';

/** A driver responds to this error by logging in again on the same connection, and by repeating its command. */
const REAUTHENTICATE = {
  ok: 0,
  code: 391,
  codeName: 'ReauthenticationRequired',
  errmsg: 'Lockstep needs the driver to log in again',
};
const REQUEST_ID_AT = 4;
const RESPONSE_TO_AT = 8;

/** Parses the next command without consuming it. */
const peekCommand: Parser<Document> = (bytes) => {
  const [frame] = parseFrame(bytes) ?? [];
  return frame === undefined ? null : [parseMessage(frame)?.body ?? {}, 0];
};

/** Redirects the clients of MongoDB by replacing the database in each of their commands. */
export class MongodbAdapter implements DatabaseAdapter {
  private readonly context: ServerContext;
  private readonly copies = new CopyTable<MongodbCopy>();
  private session: Promise<MongodbSession> | null = null;

  constructor(context: ServerContext) {
    this.context = context;
  }

  async accept(client: Client): Promise<Redirection> {
    const hello = await client.peer.read(peekCommand);
    const logsIn = 'saslSupportedMechs' in hello || 'speculativeAuthenticate' in hello;
    if (logsIn && this.session === null) expectReauthentication(hello);
    const first = await Peer.connect(client.address);
    const server = logsIn && this.session === null ? await this.borrowLogin(client, first) : first;
    const responses = new MessageReader();
    const originalOf = (name: string): string =>
      this.copies.originalOf(client.owner, (copy) => copy.name === name) ?? name;
    return {
      server,
      regroup: (data) => responses.frames(data).map((response) => withOriginalNames(response, originalOf)),
      protocol: new MongodbProtocol(),
      confine: confineUnit,
      rewrite: (unit) =>
        (this.context.isDisposable ? observeMessage : rewriteMessage)(unit, {
          copyFor: (database, command) => this.use(client, database, command),
          passedOn: (...command) => this.context.guard.passedOn(...command),
        }),
    };
  }

  async settled(): Promise<void> {
    await this.copies.settled();
    // An open transaction would block the removal of a collection, and each store aborts those of its database.
    await Promise.allSettled(this.copies.all.map(({ store }) => store.write({}, [])));
  }

  async removeCopies(): Promise<void> {
    const session = await this.session;
    try {
      if (session !== null) await dropDatabases(session, (name) => this.context.names.isOwn(name));
    } finally {
      session?.close();
    }
  }

  /** Lets a client log in, keeps its connection as Lockstep's own, and returns a new one. The password stays unknown. */
  private async borrowLogin({ peer, address }: Client, server: Peer): Promise<Peer> {
    try {
      while (OPENING_COMMAND.test(Object.keys(await peer.read(peekCommand))[0] ?? '')) {
        server.write(await peer.read(parseFrame));
        peer.write(await server.read(parseFrame));
      }
    } catch (error) {
      server.socket.end();
      throw error;
    }
    if (this.session !== null) return server;
    this.session = this.open(Promise.resolve(server));
    const response = encodeCommand(REAUTHENTICATE);
    response.writeInt32LE((await peer.read(parseFrame)).readInt32LE(REQUEST_ID_AT), RESPONSE_TO_AT);
    peer.write(response);
    return Peer.connect(address);
  }

  private async open(connection: Promise<Peer>): Promise<MongodbSession> {
    const session = new MongodbSession(await connection);
    await dropDatabases(session, (name) => this.context.names.isLeftOver(name)).catch(() => undefined);
    return session;
  }

  /**
   * Returns the name of a database's copy, and makes the copy on first use. A command that continues a cursor already
   * names the copy.
   */
  private async use(client: Client, database: string, command: Document): Promise<string> {
    if (this.context.names.isOwn(database)) return database;
    const copy = await this.copies.get(client.owner, database, async (parent) => {
      const session = await (this.session ??= this.open(Peer.connect(client.address)));
      if (this.context.isDisposable) return this.adopt(session, database);
      const name = this.context.names.next();
      try {
        await session.run({ dbStats: 1, $db: name });
        await copyDatabase(session, parent?.name ?? database, name, database);
      } catch (error) {
        if (error instanceof Refusal) throw error;
        throw new CopyRefusal(`the database ${database} cannot be copied: ${messageOf(error)}`, [
          "The tests' user needs the role root, since the copy is another database.",
        ]);
      }
      await this.context.guard.watch(`MongoDB database ${database}`, () => checksumsOf(session, database));
      return new MongodbCopy(session, name);
    });
    const [stage] = Array.isArray(command['pipeline']) ? (command['pipeline'] as readonly unknown[]) : [];
    if ('$changeStream' in Object(stage))
      this.context.guard.warn(
        `a change stream on ${database} has also received the writes of the experiments and of their restores`,
      );
    copy.observe(command);
    await client.use(copy);
    return copy.name;
  }

  /** Uses a disposable database in place of a copy. */
  private async adopt(session: MongodbSession, name: string): Promise<MongodbCopy> {
    await expectSmall(session, name, name);
    await expectRestorable(session, name);
    const database = new MongodbCopy(session, name);
    await this.context.guard.restoreAtEnd(`MongoDB database ${name}`, () =>
      saveInitialState(database, objectsOf(session, name)),
    );
    return database;
  }
}

/** @throws {Refusal} if the handshake comes from a Node driver that does not know {@link REAUTHENTICATE} */
function expectReauthentication({ client }: Document): void {
  const { name, version } = Object((Object(client) as Document)['driver']) as Document;
  if (String(name).startsWith('nodejs') && /^(?:[0-4]|5\.[01])\./.test(String(version)))
    throw new Refusal(
      `the MongoDB driver is too old to share its login with Lockstep: it has version ${String(version)}, and 5.2 is needed`,
      ['Upgrade the package mongodb, or use a server without authentication.'],
    );
}

async function dropDatabases(session: MongodbSession, matches: (name: string) => boolean): Promise<void> {
  for (const name of (await session.databases()).filter(matches))
    await session.run({ dropDatabase: 1, $db: name });
}
