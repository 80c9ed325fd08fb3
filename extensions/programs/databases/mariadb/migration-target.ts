import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MigrationTarget } from '../shared/migration/run-migration.ts';
import { RunningStatements } from '../shared/migration/running-statements.ts';
import { allowLogin } from './accounts.ts';
import type { AdminSession } from './admin-session.ts';
import {
  COMMAND,
  PORT,
  encodePacket,
  parsePackets,
  encodeQuery,
  withDatabase,
  withoutPassword,
} from './protocol.ts';
import type { Packet } from './protocol.ts';
import type { Connection } from '../shared/server/server-rounds.ts';
import type { ServerProcess } from '../shared/server/server-process.ts';

const BUSY_SESSIONS = `
  select 1 from information_schema.processlist where command not in ('Sleep', 'Daemon') and id <> connection_id()`;
const OBJECTS = `
  select 1 from information_schema.tables where table_schema not in ('mysql', 'information_schema', 'performance_schema')
  union all select 1 from information_schema.routines limit 1`;

const isStatement = ({ sequence, body }: Packet): boolean =>
  sequence === 0 && (body[0] === COMMAND.query || body[0] === COMMAND.execute);

/**
 * Exposes the template's server to a migration. Every database name in a login is redirected to the node's
 * database.
 */
export class MariadbTarget implements MigrationTarget {
  readonly folder: string;
  readonly statements = new RunningStatements();
  private readonly server: ServerProcess;
  private readonly admin: AdminSession;
  private readonly database: string;
  private readonly clients = new Map<Socket, Connection>();
  /** The promise chain that serializes all work on the server, which can process only one input at a time. */
  private queue: Promise<void> = Promise.resolve();
  /** The first error in `queue`. It closes all clients, and `finish` throws it. */
  private failure: { readonly error: unknown } | null = null;
  /** Whether the timer of `advanceLater` is pending. */
  private isWaiting = false;

  constructor(server: ServerProcess, admin: AdminSession, database: string, folder: string) {
    this.server = server;
    this.admin = admin;
    this.database = database;
    this.folder = folder;
  }

  variables(port: number): Readonly<Record<string, string>> {
    return {
      DATABASE_URL: `mysql://root@127.0.0.1:${port}/${encodeURIComponent(this.database)}`,
      MYSQL_HOST: '127.0.0.1',
      MYSQL_PORT: String(port),
      MYSQL_TCP_PORT: String(port),
      MYSQL_DATABASE: this.database,
    };
  }

  accept(client: Socket, onRequest: (bytes: Buffer) => void): void {
    const { rounds } = this.server;
    this.enqueue(async () => void this.clients.set(client, await rounds.connect(PORT)));
    let unread: Buffer = Buffer.alloc(0);
    let stage: 'greeted' | 'login' | 'commands' = 'greeted';
    const send = async (connection: Connection, { sequence, body }: Packet): Promise<void> => {
      if (stage === 'login' && sequence === 0) {
        stage = 'commands';
        // RAND() would follow from the session's address in the server's memory.
        await rounds.send(
          connection,
          encodeQuery(`set rand_seed1 = 1, rand_seed2 = ${connection.number + 2}`),
        );
        connection.take();
      }
      if (stage === 'commands' && body[0] !== COMMAND.quit) onRequest(body);
      // In the stage `login`, the client responds to a password challenge.
      let passed = stage === 'login' ? Buffer.alloc(0) : body;
      if (stage === 'greeted') {
        const request = withoutPassword(withDatabase(body, this.database), false);
        await allowLogin(this.admin, request.user);
        [passed, stage] = [request.body, 'login'];
      }
      await rounds.send(connection, encodePacket({ sequence, body: passed }));
    };
    client.on('data', (data: Buffer) => {
      const { packets, rest } = parsePackets(Buffer.concat([unread, data]));
      unread = rest;
      if (stage !== 'greeted' && packets.some(isStatement)) this.statements.start(client);
      this.enqueue(async () => {
        const connection = this.clients.get(client);
        if (connection !== undefined) for (const packet of packets) await send(connection, packet);
        this.statements.end(client);
      });
    });
    client.on('close', () => this.enqueue(() => this.disconnect(client)));
  }

  async finish(): Promise<boolean> {
    await this.queue;
    this.enqueue(async () => {
      for (const client of this.clients.keys()) await this.disconnect(client);
    });
    await this.queue;
    if (this.failure !== null) throw this.failure.error;
    return this.hasRows(OBJECTS);
  }

  private async disconnect(client: Socket): Promise<void> {
    const connection = this.clients.get(client);
    this.clients.delete(client);
    if (connection !== undefined) await this.server.rounds.disconnect(connection);
  }

  /** Queues work, and then forwards the output for all clients, since the work may have unblocked any. */
  private enqueue(work: () => Promise<void>): void {
    this.queue = this.queue
      .then(async () => {
        if (this.clients.size === 0 && this.failure !== null) return;
        await work();
        if (this.clients.size > 0 && (await this.hasRows(BUSY_SESSIONS))) this.advanceLater();
        for (const [client, connection] of this.clients) {
          client.write(connection.take());
          if (connection.isClosed) client.end();
        }
      })
      .catch((error: unknown) => {
        this.failure ??= { error };
        for (const client of this.clients.keys()) client.destroy();
      });
  }

  /**
   * Schedules an advance of the server's virtual clock to its next timer, in case a statement is waiting. The
   * advance is delayed by the same amount of real time, because another session may still release the lock
   * that the statement waits for.
   */
  private advanceLater(): void {
    if (this.isWaiting) return;
    this.isWaiting = true;
    void sleep(this.server.microsUntilDue / 1000, undefined, { ref: false }).then(() => {
      this.isWaiting = false;
      if (this.clients.size === 0) return;
      this.enqueue(async () => {
        if (await this.hasRows(BUSY_SESSIONS)) await this.server.advanceClock();
      });
    });
  }

  private async hasRows(statement: string): Promise<boolean> {
    return (await this.admin.selectRows(statement)).length > 0;
  }
}
