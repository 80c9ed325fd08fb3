import { execFile } from 'node:child_process';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { DatabaseContents } from '../shared/contents/contents.ts';
import { TEST_SERVER, shareUnchanged, startServer } from '../shared/contents/test-server.ts';
import type { OpenReader, Snapshot, TestServer } from '../shared/contents/test-server.ts';
import { BULK_WORK, serverTimeout } from '../shared/deadline.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import type { ServerKind } from '../shared/server-supervisor.ts';
import { Backend } from './backend.ts';
import { encodeStartupMessage } from './messages.ts';
import {
  ADMIN_DATABASE,
  DEFAULT_DATABASE,
  isReady,
  otherDatabasesQuery,
  quoteIdentifier,
  quoteLiteral,
} from './server.ts';
import type { DataDirectory } from './server.ts';
import { onStartup } from './startup.ts';
import { TestConnection } from './test-connection.ts';
import type { Query } from './test-connection.ts';

/**
 * The name of an untouched copy of the migrated database. Each database that a client names begins as a copy
 * of it.
 */
const INITIAL = 'lockstep_initial';

/** A query whose result changes with the columns of any table. */
const COLUMNS = `
  select coalesce(string_agg(concat_ws(' ', c.oid::regclass, attname, format_type(atttypid, atttypmod)), ',' order by c.oid::regclass::text, attnum), '')
  from pg_class c join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped
  where relkind = 'r' and relpersistence <> 't' and c.oid >= 16384`;

/** A real PostgreSQL server for a project's own tests. Users and databases are created on demand. */
export class PostgresTestServer implements TestServer {
  readonly kind = 'postgres';
  private readonly supervisor: ServerSupervisor;
  private readonly folder: string;
  private readonly contents = new Map<string, DatabaseContents>();
  /**
   * The databases that have served a client since their last snapshot. `snapshot` reads only these into
   * `contents`. It removes each before reading it, so that a use in the meantime marks it again.
   */
  private readonly stale = new Set([INITIAL]);
  private readonly connections = new Set<TestConnection>();
  /** The readers by database and columns. They are kept, because each reads only the tables that have changed. */
  private readonly readers = new Map<string, ReturnType<OpenReader>>();
  /** The session through which the running snapshot reads. */
  private query: Query | undefined;
  /** Schema dumps, by the result of {@link COLUMNS}. */
  private readonly schemas = new Map<string, string>();
  /**
   * The database that has last served a client, apart from `others`. A snapshot looks it up when it is
   * called, not when it is taken, so one from before a request can show the database which that request has
   * used.
   */
  private lastUsed = INITIAL;
  /** The further databases that the node's schema has created. */
  private others: readonly string[] = [];
  /** Serializes logins, so that two of them do not create the same role or database. */
  private logins: Promise<unknown> = Promise.resolve();

  private constructor(supervisor: ServerSupervisor) {
    this.supervisor = supervisor;
    this.folder = join(supervisor.folder, TEST_SERVER);
  }

  /** Starts a test server with the installation and the data of the simulated server. */
  static async start(kind: ServerKind, data: DataDirectory): Promise<TestServer> {
    const prepare = 'cp -rP "$source" "$name"; find "$name" -name pg_internal.init -exec rm {} +';
    const server = new PostgresTestServer(new ServerSupervisor({ ...kind, libraries: [], prepare }));
    await startServer(server.supervisor, data.folder, () => isReady(server.folder));
    await server.inSession(ADMIN_DATABASE, async (own) => {
      server.others = JSON.parse(
        String(await own.query(otherDatabasesQuery(data.database, DEFAULT_DATABASE))),
      ) as string[];
      await own.query(`create database ${INITIAL} template ${quoteIdentifier(data.database)}`);
    });
    for (const name of server.others) server.stale.add(name);
    return server;
  }

  get isInTransaction(): boolean {
    return [...this.connections].some(
      (each) => each.isInTransaction && each !== this.borrowable(each.database),
    );
  }

  accept(client: Socket): void {
    onStartup(client, (settings) => {
      this.logins = this.logins.then(() => this.logIn(client, settings)).catch(() => client.destroy());
    });
  }

  async snapshot(open: OpenReader): Promise<Snapshot> {
    for (const database of [...this.stale]) {
      this.stale.delete(database);
      try {
        const now = await (this.borrowable(database)?.borrow((query) => this.read(query, database, open)) ??
          this.inSession(database, async (session) => {
            await session.query('begin isolation level repeatable read');
            return this.read((statement) => session.query(statement), database, open);
          }));
        this.contents.set(database, shareUnchanged(this.contents.get(database), now));
      } catch (error) {
        if (
          await this.inSession(ADMIN_DATABASE, (own) =>
            existsInCatalog(own, 'pg_database', 'datname', database),
          )
        ) {
          this.stale.add(database);
          throw error;
        }
        this.contents.delete(database);
      }
    }
    const all = new Map(this.contents);
    const others = new Map([...all].filter(([name]) => this.others.includes(name)));
    return Object.assign(() => (all.get(this.lastUsed) ?? all.get(INITIAL)) as DatabaseContents, { others });
  }

  close(): void {
    this.supervisor.close();
  }

  private get socket(): string {
    return join(this.folder, '.s.PGSQL.5432');
  }

  /** The connection with the only open transaction of a database. A test that rolls back keeps its rows there. */
  private borrowable(database: string): TestConnection | undefined {
    const [only, other] = [...this.connections].filter(
      (each) => each.database === database && each.isInTransaction,
    );
    return other === undefined && only?.canBeBorrowed === true ? only : undefined;
  }

  private async logIn(client: Socket, settings: Readonly<Record<string, string>>): Promise<void> {
    // Without the variable USER, as in containers, pg sends empty names.
    const user = settings['user'] || 'postgres';
    const database = settings['database'] || user;
    await this.inSession(ADMIN_DATABASE, async (own) => {
      if (!(await existsInCatalog(own, 'pg_roles', 'rolname', user)))
        await own.query(`create role ${quoteIdentifier(user)} login superuser`);
      if (!(await existsInCatalog(own, 'pg_database', 'datname', database)))
        await own.query(`create database ${quoteIdentifier(database)} template ${INITIAL}`);
    });
    if (client.destroyed) return;
    const startup = encodeStartupMessage({ ...settings, user, database });
    const connection = new TestConnection(client, this.socket, startup, database, () => {
      this.stale.add(database);
      if (!this.others.includes(database)) this.lastUsed = database;
    });
    this.connections.add(connection);
    client.on('close', () => {
      this.connections.delete(connection);
      this.stale.add(database);
    });
  }

  /**
   * Runs work in a temporary session. A persistent session would prevent the tests from dropping or copying
   * the database.
   */
  private async inSession<T>(database: string, work: (session: Backend) => Promise<T>): Promise<T> {
    const settings = { user: 'postgres', database, lock_timeout: '500ms', search_path: 'public' };
    const session = await Backend.open(this.socket, settings);
    try {
      await session.waitUntilReady();
      session.take();
      return await work(session);
    } finally {
      session.close();
    }
  }

  private async read(query: Query, database: string, open: OpenReader): Promise<DatabaseContents> {
    const columns = String(await query(COLUMNS));
    const key = `${database} ${columns}`;
    this.query = query;
    const read =
      this.readers.get(key) ??
      open({ kind: this.kind, query: async (statement) => [{ value: await this.query?.(statement) }] });
    this.readers.set(key, read);
    const data = await read();
    const schema = this.schemas.get(columns) ?? (columns === '' ? '' : await this.dumpSchema(database));
    this.schemas.set(columns, schema);
    return { kind: this.kind, database: database === INITIAL ? '' : database, schema, ...data };
  }

  /** Returns the database's schema as SQL, or an empty string if `pg_dump` is not installed. */
  private dumpSchema(database: string): Promise<string> {
    const env = { PGHOST: this.folder, PGUSER: 'postgres', PGDATABASE: database };
    const options = ['--schema-only', '--no-owner', '--no-privileges', '--lock-wait-timeout=500'];
    return promisify(execFile)(join(this.supervisor.kind.programs, 'pg_dump'), options, {
      env,
      maxBuffer: Infinity,
      timeout: serverTimeout(BULK_WORK),
    }).then(
      ({ stdout }) => stdout.replace(/^\\(?:un)?restrict .*\n/gm, ''),
      () => '',
    );
  }
}

async function existsInCatalog(
  session: Backend,
  catalog: string,
  column: string,
  name: string,
): Promise<boolean> {
  return (await session.query(`select 1 from ${catalog} where ${column} = ${quoteLiteral(name)}`)) !== null;
}
