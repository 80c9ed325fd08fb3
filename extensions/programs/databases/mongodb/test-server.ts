import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MongodbAdmin } from '../../runtime/admin.ts';
import type { DatabaseContents } from '../shared/contents/contents.ts';
import {
  backendFor,
  exchange,
  listensAt,
  shareUnchanged,
  startServer,
} from '../shared/contents/test-server.ts';
import type { OpenReader, Snapshot, TestServer } from '../shared/contents/test-server.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import { encodeCommand, parseMessage } from './protocol.ts';
import { findMongod } from './template.ts';

const POLL_MS = 50;
const MAX_POLLS = 1200;

/** What a test server has in common with the simulated node. */
export interface MongodbTestSettings {
  /** Null: a standalone server, which has no transactions. */
  readonly replicaSet: string | null;
  readonly database: string | undefined;
  /** Passwords by user name. */
  readonly users: Readonly<Record<string, string>>;
}

/** A real MongoDB server for a project's own tests. */
export class MongodbTestServer implements TestServer {
  readonly kind = 'mongodb';
  readonly isInTransaction = false;
  readonly advertisedPort: number;
  private readonly supervisor: ServerSupervisor;
  private readonly socket: string;
  private contents: DatabaseContents | undefined;
  private isStale = true;

  private constructor(port: number, replicaSet: string | null) {
    // Only the member of a replica set needs a TCP address, by which it recognises itself.
    const address =
      replicaSet === null
        ? '--bind_ip "$PWD/socket"'
        : `--bind_ip "127.0.0.1,$PWD/socket" --replSet ${replicaSet}`;
    this.advertisedPort = port;
    this.supervisor = new ServerSupervisor({
      name: 'mongodb',
      programs: findMongod(),
      user: null,
      libraries: [],
      prepare: 'mkdir -p "$name"',
      command: `"$programs" --dbpath "$name" --port ${port} ${address} --unixSocketPrefix "$PWD" --wiredTigerCacheSizeGB 0.25 --quiet`,
    });
    this.socket = join(this.supervisor.folder, 'socket');
  }

  /** @throws {ProgramError} if MongoDB is not installed, or does not start */
  static async start({ replicaSet, database, users }: MongodbTestSettings): Promise<TestServer> {
    const server = new MongodbTestServer(await freePort(), replicaSet);
    await startServer(server.supervisor, '', () => listensAt(server.socket));
    await server.inSession(async (admin) => {
      const members = [{ _id: 0, host: `127.0.0.1:${server.advertisedPort}` }];
      if (replicaSet !== null) await admin.run({ replSetInitiate: { _id: replicaSet, members } });
      for (let polls = 0; (await admin.run({ hello: 1 }))['isWritablePrimary'] !== true; polls += 1) {
        if (polls === MAX_POLLS) throw new Error('the temporary MongoDB server does not become primary');
        await sleep(POLL_MS);
      }
      for (const $db of new Set(['admin', database ?? 'admin']))
        for (const [user, pwd] of Object.entries(users))
          await admin.run({ createUser: user, pwd, roles: [], $db });
    });
    return server;
  }

  accept(client: Socket): void {
    client.pipe(backendFor(client, this.socket, () => (this.isStale = true)));
  }

  async snapshot(open: OpenReader): Promise<Snapshot> {
    if (this.isStale) {
      this.isStale = false;
      const data = await this.inSession((admin) => open(admin)());
      this.contents = shareUnchanged(this.contents, { kind: this.kind, database: '', schema: '', ...data });
    }
    const contents = this.contents as DatabaseContents;
    return () => contents;
  }

  close(): void {
    this.supervisor.close();
  }

  private async inSession<T>(work: (admin: MongodbAdmin) => Promise<T>): Promise<T> {
    const session = connect(this.socket).on('error', () => {});
    const run: MongodbAdmin['run'] = async (command) => {
      const { body } = await exchange(
        session,
        encodeCommand({ ...command, $db: command['$db'] ?? 'admin' }),
        (bytes) =>
          bytes.length >= 4 && bytes.length >= bytes.readInt32LE()
            ? parseMessage(bytes, { promoteValues: false, bsonRegExp: true })
            : null,
      );
      if ('errmsg' in body) throw new Error(String(body['errmsg']));
      return body;
    };
    try {
      return await work({ kind: 'mongodb', run });
    } catch (error) {
      this.isStale = true;
      throw error;
    } finally {
      session.destroy();
    }
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
