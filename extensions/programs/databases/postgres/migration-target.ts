import { createHash } from 'node:crypto';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import type { MigrationTarget } from '../shared/migration/run-migration.ts';
import { RunningStatements } from '../shared/migration/running-statements.ts';
import { encodeStartupMessage } from './messages.ts';
import { relay } from './migration-relay.ts';
import { onStartup } from './startup.ts';
import { ADMIN_DATABASE } from './server.ts';
import type { Server } from './server.ts';

/** The first object id that `initdb` does not use. */
const FIRST_USER_OID = 16_384;
const HAS_OBJECTS = ['pg_class', 'pg_extension', 'pg_namespace', 'pg_proc', 'pg_type']
  .map((catalog) => `select 1 from ${catalog} where oid >= ${FIRST_USER_OID}`)
  .join(' union all ');

/**
 * Exposes the server that builds the template to a migration. Users are created on demand, and a login to an
 * unknown database is redirected to the database that has the schema.
 */
export class PostgresTarget implements MigrationTarget {
  readonly folder: string;
  readonly statements = new RunningStatements();
  private readonly server: Server;
  /** The name that the database with the schema has before and after the migration. */
  private readonly database: string;
  /** The databases in which `finish` looks for objects. Some may have been renamed or dropped since. */
  private readonly used = new Set<string>();
  /** A promise for the end of each open session. The database can be renamed only while there is none. */
  private readonly sessions = new Set<Promise<unknown>>();
  /** The number of times that each list of statements was sent, keyed by its digest. */
  private readonly executions = new Map<string, number>();
  /** Serializes logins, because the server's control session executes one statement at a time. */
  private logins: Promise<unknown> = Promise.resolve();

  constructor(server: Server, folder: string) {
    this.server = server;
    this.folder = folder;
    this.database = server.database;
    this.used.add(server.database);
  }

  variables(port: number): Readonly<Record<string, string>> {
    return {
      DATABASE_URL: `postgres://postgres:postgres@127.0.0.1:${port}/${encodeURIComponent(this.database)}`,
      PGHOST: '127.0.0.1',
      PGPORT: String(port),
      PGUSER: 'postgres',
      PGPASSWORD: 'postgres',
      PGDATABASE: this.database,
    };
  }

  accept(client: Socket, onRequest: (bytes: Buffer) => void): void {
    onStartup(client, (settings) => {
      this.logins = this.logins
        .then(() => this.logIn(client, settings, onRequest))
        .catch(() => client.destroy());
    });
  }

  async finish(): Promise<boolean> {
    await this.logins;
    const { server } = this;
    await server.deadline("has not ended the migration's sessions").limit(Promise.all(this.sessions));
    let hasObjects = false;
    for (const database of this.used) {
      if (!(await server.existsInCatalog('pg_database', 'datname', database))) continue;
      const session = await server.openAdminSession(database);
      hasObjects ||= (await session.query(`${HAS_OBJECTS} limit 1`)) !== null;
      session.close();
    }
    await server.renameDatabase(this.database);
    return hasObjects;
  }

  private async logIn(
    client: Socket,
    settings: Readonly<Record<string, string>>,
    onRequest: (bytes: Buffer) => void,
  ): Promise<void> {
    const { user = 'postgres', database: wanted = user } = settings;
    await this.server.ensureRole(user);
    const exists =
      wanted !== ADMIN_DATABASE && (await this.server.existsInCatalog('pg_database', 'datname', wanted));
    // Migrations may contain the name, as in ALTER DATABASE.
    if (!exists && wanted !== ADMIN_DATABASE && this.sessions.size === 0)
      await this.server.renameDatabase(wanted);
    const database = exists ? wanted : this.server.database;
    this.used.add(database);
    if (client.destroyed) return;
    const backend = connect(this.server.socket).on('error', () => {});
    const closed = new Promise((resolve) => backend.once('close', resolve));
    this.sessions.add(closed);
    void closed.then(() => this.sessions.delete(closed));
    backend.write(encodeStartupMessage({ ...settings, user, database }));
    relay(client, backend, {
      onRequest,
      onStatements: (pid, statements) => {
        this.statements.start(client);
        this.seed(pid, statements);
      },
      onIdle: () => this.statements.end(client),
    });
    client.on('close', () => backend.destroy()).resume();
  }

  /**
   * Seeds a backend's random values from its statements rather than its session, because real time decides
   * which connection a pool uses.
   */
  private seed(pid: number, statements: readonly string[]): void {
    const digest = createHash('sha256').update(JSON.stringify(statements)).digest('base64');
    const count = (this.executions.get(digest) ?? 0) + 1;
    this.executions.set(digest, count);
    this.server.machine.seed(pid, createHash('sha256').update(`${digest} ${count}`).digest());
  }
}
