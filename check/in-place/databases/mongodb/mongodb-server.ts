import {
  MessageReader,
  encodeCommand,
  parseMessage,
} from '../../../../programs/databases/mongodb/protocol.ts';
import type { Document } from '../../../../programs/databases/mongodb/protocol.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { MongodbProtocol } from '../../../experiment/protocols/mongodb.ts';
import type { CopyNames } from '../copy-names.ts';
import { CopyTable, Refusal } from '../database-server.ts';
import type { Client, DatabaseServer, Redirection } from '../database-server.ts';
import { Peer } from '../peer.ts';
import type { Parser } from '../peer.ts';
import { OPENING_COMMAND, rewriteMessage, withOriginalNames } from './mongodb-commands.ts';
import { MongodbCopy, copyDatabase } from './mongodb-copy.ts';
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
export class MongodbServer implements DatabaseServer {
  private readonly names: CopyNames;
  private readonly copies = new CopyTable<MongodbCopy>();
  private session: Promise<MongodbSession> | null = null;

  constructor(names: CopyNames) {
    this.names = names;
  }

  async accept(client: Client): Promise<Redirection> {
    const hello = await client.peer.read(peekCommand);
    const logsIn = 'saslSupportedMechs' in hello || 'speculativeAuthenticate' in hello;
    const first = await Peer.connect(client.address);
    const server = logsIn && this.session === null ? await this.borrowLogin(client, first) : first;
    const responses = new MessageReader();
    const originalOf = (name: string): string =>
      this.copies.originalOf(client.owner, (copy) => copy.name === name) ?? name;
    return {
      server,
      regroup: (data) => responses.frames(data).map((response) => withOriginalNames(response, originalOf)),
      protocol: new MongodbProtocol(),
      rewrite: (unit) => rewriteMessage(unit, (database, command) => this.use(client, database, command)),
    };
  }

  async removeCopies(): Promise<void> {
    await this.copies.settled();
    const session = await this.session;
    try {
      // An open transaction would block the removal, and the store aborts those of its copy.
      for (const { store } of this.copies.all) await store.write({}, []);
      if (session !== null) await dropDatabases(session, (name) => this.names.isOwn(name));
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
    await dropDatabases(session, (name) => this.names.isLeftOver(name)).catch(() => undefined);
    return session;
  }

  /**
   * Returns the name of a database's copy, and makes the copy on first use. A command that continues a cursor already
   * names the copy.
   */
  private async use(client: Client, database: string, command: Document): Promise<string> {
    if (this.names.isOwn(database)) return database;
    const copy = await this.copies.get(client.owner, database, async (parent) => {
      const session = await (this.session ??= this.open(Peer.connect(client.address)));
      const name = this.names.next();
      try {
        await session.run({ dbStats: 1, $db: name });
        await copyDatabase(session, parent?.name ?? database, name, database);
      } catch (error) {
        if (error instanceof Refusal) throw error;
        throw new Refusal(`the database ${database} cannot be copied: ${messageOf(error)}`, [
          "The tests' user needs the role root, since the copy is another database.",
        ]);
      }
      return new MongodbCopy(session, name);
    });
    copy.observe(command);
    await client.use(copy);
    return copy.name;
  }
}

async function dropDatabases(session: MongodbSession, matches: (name: string) => boolean): Promise<void> {
  for (const name of (await session.databases()).filter(matches))
    await session.run({ dropDatabase: 1, $db: name });
}
