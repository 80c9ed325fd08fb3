import type { SqlAdmin } from '../../runtime/admin.ts';
import { quoteIdentifier } from './template.ts';
import type { Socket } from '../../node/net/socket.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { acceptPlainOrTls } from '../../node/tls/provided-server.ts';
import { recordQuery } from '../shared/query-outcomes.ts';
import { RealTasks } from '../shared/real-tasks.ts';
import type { UnsyncedWrites } from '../shared/kept-writes.ts';
import { MAY_CHANGE_SYNCS, findUnsyncedWrites } from './unsynced-writes.ts';
import { allowLogin } from './accounts.ts';
import { Conversation } from './conversation.ts';
import { refuseMysqlSyntax } from './mysql-syntax.ts';
import type { AdminSession } from './admin-session.ts';
import { COMMAND, PORT, encodePacket, rowsOf } from './protocol.ts';
import { clockOf, nextRoundInput } from '../shared/server/server-process.ts';
import type { ServerProcess } from '../shared/server/server-process.ts';
import type { Connection } from '../shared/server/server-rounds.ts';
import type { WatchedRows } from './watched-rows.ts';
import { SYSTEM_KEEP_ALIVE } from '../../os/tcp/keep-alive.ts';
import { ClientSessions } from '../shared/client-sessions.ts';
import type { ClientSession } from '../shared/client-sessions.ts';
import { statementMicros } from '../../runtime/windows/latencies.ts';

/** The range of the server's response delay, in microseconds of virtual time. */
const SERVICE_MICROS = [100, 1000] as const;

/** A client of the simulated machine, and its connection to the real server. */
interface Client {
  /** The simulated socket to which responses are written. */
  socket: Socket;
  readonly conversation: Conversation;
  readonly session: ClientSession;
  /** The connection to the real server, or null until it has been opened. */
  connection: Connection | null;
  /** The virtual time at which the latest response is sent, in microseconds. */
  respondsAt: number;
}

/** The state of a MariaDB node that survives crashes within a run. */
export interface Database {
  /** The name of the database that has the schema. */
  readonly name: string;
  readonly server: ServerProcess;
  readonly watched: WatchedRows;
  /** The number of transactions that clients have begun. */
  transactions: number;
  /** Set once it has had settings with which it does not sync each commit. */
  unsynced: UnsyncedWrites | null;
}

const OTHER_DATABASES = `select schema_name as name from information_schema.schemata
  where schema_name not in (database(), 'mysql', 'information_schema', 'performance_schema', 'sys') order by 1`;

/**
 * Relays bytes between simulated clients and the real MariaDB server. Virtual time stops until the server is
 * idle.
 */
export class MariaMachine {
  private readonly database: Database;
  private readonly program: RunningProgram;
  private readonly adminSession: AdminSession;
  private readonly tasks: RealTasks;
  private readonly clients = new Set<Client>();
  private readonly sessions: ClientSessions;
  private alarm: Timer | null = null;
  /** Whether the results of the `state` and `invariants` queries may have changed. */
  private isStale = true;

  constructor(database: Database, program: RunningProgram, adminSession: AdminSession) {
    this.database = database;
    this.program = program;
    this.adminSession = adminSession;
    this.tasks = new RealTasks(program);
    this.sessions = new ClientSessions(program);
    this.enqueue(() => database.server.rounds.run());
    const query: SqlAdmin['query'] = (statement, other) =>
      this.tasks.result(async () => {
        database.server.set(nextRoundInput(program));
        if (other !== undefined) await adminSession.execute(`use ${quoteIdentifier(other)}`);
        const response = await adminSession.query(statement);
        if (other !== undefined) await adminSession.execute(`use ${quoteIdentifier(database.name)}`);
        if (response.kind === 'error') throw new Error(response.message);
        return response.kind === 'rows' ? rowsOf(response) : [];
      });
    const otherDatabases = async (): Promise<string[]> =>
      (await query(OTHER_DATABASES)).map(({ name }) => String(name));
    const refresh = (): void =>
      this.enqueue(() => {
        this.isStale = true;
        return Promise.resolve();
      });
    program.admin = { kind: 'mariadb', query, otherDatabases, refresh };
  }

  accept(socket: Socket): void {
    const { database } = this;
    const { rounds } = database.server;
    const session = this.sessions.open(socket);
    const conversation = new Conversation(
      () => (database.transactions += 1),
      () => this.sessions.hasOtherTransaction(session),
    );
    socket._keepAlive(SYSTEM_KEEP_ALIVE);
    const client: Client = { socket, session, conversation, connection: null, respondsAt: 0 };
    this.clients.add(client);
    this.enqueue(async () => {
      client.connection = await rounds.connect(PORT);
    });
    const receive = (data: Buffer): void => {
      const { passed, user, encrypted } = conversation.fromClient(data);
      if (encrypted !== undefined) {
        socket.off('data', receive);
        acceptPlainOrTls(socket, (end) => {
          client.socket = end.on('data', receive);
        });
        if (encrypted.length > 0) socket.emit('data', encrypted);
      } else if (passed.length > 0) {
        const { statement, isLoggedIn } = conversation;
        if (!isLoggedIn && !this.sessions.onLogin(session)) return;
        if (statement !== null && !this.sessions.onStatement(session, statement)) return;
        this.enqueue(async () => {
          if (user !== undefined) await allowLogin(this.adminSession, user);
          if (client.connection !== null) await rounds.send(client.connection, passed);
          if (MAY_CHANGE_SYNCS.test(statement ?? ''))
            database.unsynced ??= await findUnsyncedWrites(this.adminSession);
        });
      }
    };
    socket.on('error', () => {}).on('data', receive);
    socket.on('close', () => {
      this.enqueue(async () => {
        this.clients.delete(client);
        if (client.connection !== null) await rounds.disconnect(client.connection);
        // The disconnect has released the session's locks.
        this.isStale = true;
      });
    });
  }

  private enqueue(work: () => Promise<void>): void {
    this.tasks.add(async () => {
      const { program, database } = this;
      const { server, watched } = database;
      server.set(nextRoundInput(program));
      try {
        await work();
        for (const client of this.clients) await this.reply(client);
        if (this.isStale)
          for (const note of await watched.check(this.adminSession)) program.kernel.note(note);
        watched.emptyTables.record(program);
        watched.results.record(program);
        if (watched.stateOutcome !== null) recordQuery(program, 'the state', ...watched.stateOutcome);
      } catch (error) {
        throw server.explainError(error);
      }
      this.isStale = false;
      this.setAlarm();
    });
  }

  /** Forwards the server's output to a client after a seeded random delay. */
  private async reply(client: Client): Promise<void> {
    const { socket, connection, conversation } = client;
    if (connection === null) return;
    const { kernel, files } = this.program;
    const { isLoggedIn } = conversation;
    const bytes = conversation.fromServer(this.maskDataDir(connection.take()), (action) =>
      files.disk.trace(action),
    );
    if (!isLoggedIn && conversation.isLoggedIn) await this.seed(connection);
    const isOver = connection.isClosed;
    const { statement } = conversation;
    if (statement !== null && !/\bsleep\s*\(/i.test(statement)) client.session.activity = 'waits for a lock';
    if (bytes.length === 0 && !isOver) return;
    this.isStale = true;
    if (isOver) this.clients.delete(client);
    const service = kernel.random.int(...SERVICE_MICROS) + statementMicros(kernel);
    // Responses on a connection stay in order.
    client.respondsAt = Math.max(kernel.now + service, client.respondsAt + 1);
    const error = conversation.takeError();
    if (error !== null) {
      this.sessions.onError(client.session, error);
      refuseMysqlSyntax(error);
    }
    if (statement === null)
      this.sessions.onResponse(client.session, conversation.isInTransaction, client.respondsAt);
    kernel.after(client.respondsAt - kernel.now, () => {
      if (socket.destroyed) return;
      if (bytes.length > 0) socket.write(bytes);
      if (isOver) socket.end();
    });
  }

  /** Seeds a session's `RAND()`, which would otherwise depend on an address in the server's memory. */
  private async seed(connection: Connection): Promise<void> {
    const [one, other] = [1, 2].map(() => this.program.kernel.random.int(1, 2 ** 30 - 2));
    const statement = `set rand_seed1 = ${String(one)}, rand_seed2 = ${String(other)}`;
    const body = Buffer.concat([Buffer.of(COMMAND.query), Buffer.from(statement)]);
    await this.database.server.rounds.send(connection, encodePacket({ sequence: 0, body }));
    connection.take();
  }

  /** Replaces the server's real data directory, as in `@@datadir`, with a fixed path of the same length. */
  private maskDataDir(bytes: Buffer): Buffer {
    const { folder } = this.database.server;
    const length = Buffer.byteLength(folder);
    for (let at = bytes.indexOf(folder); at >= 0; at = bytes.indexOf(folder, at + 1))
      bytes.write('/var/lib/mysql'.padStart(length, '/'), at);
    return bytes;
  }

  /**
   * Schedules the server to run again when its next timer is due in virtual time, so that waits time out and
   * InnoDB does its background work.
   */
  private setAlarm(): void {
    const { kernel } = this.program;
    const { rounds } = this.database.server;
    if (this.alarm !== null) this.alarm.callback = null;
    if (rounds.due === null) return;
    const delay = rounds.due - clockOf(this.program);
    this.alarm = kernel.after(delay, () => this.enqueue(() => rounds.run()));
  }
}
