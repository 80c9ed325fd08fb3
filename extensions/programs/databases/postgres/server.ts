import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import type { Deadline } from '../shared/deadline.ts';
import { MachineFile } from '../shared/machine-file.ts';
import { signal } from '../shared/real-process.ts';
import type { ServerSupervisor } from '../shared/server-supervisor.ts';
import { Backend } from './backend.ts';
import type { EmptyDatabase } from './load-schema.ts';

/** The port number in the name of the server's Unix socket. */
const PORT = 5432;

/** The database that the simulator's own session connects to. */
export const ADMIN_DATABASE = 'lockstep';
/** The name of the database into which the schema is loaded, until a client renames it. */
export const DEFAULT_DATABASE = 'postgres';

/** The prefix of the server names of standbys. */
export const STANDBY = 'standby';

/** An SQL condition on `pg_database` that selects the databases with client data. */
export const IS_CLIENT_DATABASE = `datallowconn and not datistemplate and datname <> '${ADMIN_DATABASE}'`;

/** Returns a query for the names of the databases that exist beside the given ones, as a JSON array. */
export function otherDatabasesQuery(...excluded: readonly string[]): string {
  return `select coalesce(json_agg(datname order by datname), '[]') from pg_database
    where ${IS_CLIENT_DATABASE} and datname not in (${excluded.map(quoteLiteral).join(', ')})`;
}

const HAS_VOLATILE_STATE = `select 1 from pg_class where case relkind
  when 'S' then relpersistence <> 't' and pg_sequence_last_value(oid) is not null else relpersistence = 'u' end limit 1`;

/** The data directory of a cleanly shut down server, of which each run gets a copy. */
export interface DataDirectory {
  /** The path of the data directory. */
  readonly folder: string;
  /** The name of the database that clients use. */
  readonly database: string;
  /** Whether some sessions use asynchronous commit. */
  readonly usesAsyncCommit: boolean;
  /** The roles to which row-level security applies as in production. Absent if that holds for any role. */
  readonly knownRoles?: readonly string[] | undefined;
  /**
   * Whether the database has no fixed name yet. The first client that names a database other than `postgres`
   * then determines it.
   */
  readonly isUnnamed: boolean;
}

/** Options for starting a PostgreSQL server. */
interface StartOptions {
  /** The data directory to copy. Default: the server uses the data already in its folder. */
  readonly data?: DataDirectory;
}

/**
 * A running PostgreSQL server process.
 *
 * Process ids here are the deterministic ones that the server sees, and `machine` maps them to real ones.
 * Calls of `query`, and of the methods that use it, must not overlap, because they share one session.
 */
export class Server {
  readonly machine: MachineFile;
  /** The database that has the schema, and that invariants query. */
  database: string;
  /**
   * Whether some sessions may use asynchronous commit. `AsyncCommits` and `Cluster` set it, and nothing
   * clears it.
   */
  usesAsyncCommit: boolean;
  knownRoles: DataDirectory['knownRoles'];
  /** The users that have tried to log in. */
  readonly users = new Set<string>();
  private readonly supervisor: ServerSupervisor;
  private readonly name: string;
  /** The simulator's own session, opened on first use. Most runs need none. */
  private control: Backend | null = null;
  /** See {@link DataDirectory.isUnnamed}. `provideDatabase` or `onClientConnected` clears it. */
  private isUnnamed: boolean;
  /** Whether a client's session has written WAL, after which `provideDatabase` renames nothing. */
  private hasWritten = false;
  isStandby: boolean;
  /**
   * Users that only a standby's clients have named. A standby cannot create roles, so they log in as
   * `postgres`.
   */
  private readonly guests = new Set<string>();
  private holdsBackgroundWriter = false;

  private constructor(
    supervisor: ServerSupervisor,
    name: string,
    machine: MachineFile,
    data?: DataDirectory,
  ) {
    this.supervisor = supervisor;
    this.name = name;
    this.machine = machine;
    this.database = data?.database ?? DEFAULT_DATABASE;
    this.usesAsyncCommit = data?.usesAsyncCommit ?? false;
    this.isUnnamed = data?.isUnnamed ?? false;
    this.knownRoles = data?.knownRoles;
    this.isStandby = name.startsWith(STANDBY);
  }

  static start(supervisor: ServerSupervisor, name: string, start: StartOptions): Promise<Server> {
    return Server.launch(supervisor, name, start).waitUntilStarted();
  }

  /**
   * Starts a server without waiting for it. Until {@link waitUntilStarted} resolves, it can only be ended.
   */
  static launch(supervisor: ServerSupervisor, name: string, { data }: StartOptions): Server {
    const machine = new MachineFile(join(supervisor.folder, `${name}.machine`));
    machine.set(START_OF_RUN * 1000, 1);
    supervisor.start(name, undefined, data?.folder);
    return new Server(supervisor, name, machine, data);
  }

  async waitUntilStarted(): Promise<this> {
    await this.supervisor.expectPreloaded(this.name, this.machine, this.waitUntilReady());
    return this;
  }

  /** The path of the server's data directory. */
  get folder(): string {
    return join(this.supervisor.folder, this.name);
  }

  /** The path of the server's Unix socket. */
  get socket(): string {
    return join(this.supervisor.folder, this.name, `.s.PGSQL.${PORT}`);
  }

  /** Opens a session for a client with the given startup settings. */
  open(settings: Readonly<Record<string, string>>): Promise<Backend> {
    const isGuest = this.guests.has(settings['user'] ?? '');
    return Backend.open(this.socket, isGuest ? { ...settings, user: 'postgres' } : settings);
  }

  /** Opens a superuser session for the simulator, and waits until it is ready. */
  async openAdminSession(database: string): Promise<Backend> {
    const backend = await this.open({ user: 'postgres', database });
    await backend.waitUntilReady();
    backend.take();
    return backend;
  }

  /**
   * Executes a statement in the simulator's own session, which is invisible to clients, and returns the first
   * value.
   *
   * @throws {Error} with the server's error message
   */
  async query(statement: string): Promise<string | null> {
    if (this.control === null || this.control.isClosed) {
      this.control = await this.machine.withReservedPids(() => this.openAdminSession(ADMIN_DATABASE));
    }
    return this.control.query(statement);
  }

  /** Like {@link query}, but in a temporary session of the given database. */
  async queryIn(database: string, statement: string): Promise<string | null> {
    const session = await this.openAdminSession(database);
    try {
      return await session.query(statement);
    } finally {
      await session.closeInput();
      await session.waitUntilClosed();
    }
  }

  /** Creates a superuser with the given name. Returns false if the role already exists. */
  async ensureRole(user: string): Promise<boolean> {
    if (await this.existsInCatalog('pg_roles', 'rolname', user)) return false;
    if (this.isStandby) this.guests.add(user);
    else await this.query(`create role ${quoteIdentifier(user)} login superuser`);
    return true;
  }

  /** Renames the database that has the schema. It must have no sessions. */
  async renameDatabase(name: string): Promise<void> {
    if (name === this.database) return;
    await this.query(`alter database ${quoteIdentifier(this.database)} rename to ${quoteIdentifier(name)}`);
    this.database = name;
  }

  /**
   * Tries to provide a missing database that a client has named, by creating or renaming one. Returns whether
   * it exists now.
   */
  async provideDatabase(database: string): Promise<boolean> {
    if (this.isStandby) return false;
    if (database === DEFAULT_DATABASE) await this.query(`create database ${DEFAULT_DATABASE}`);
    else if (this.isUnnamed && !this.hasWritten) {
      // ALTER DATABASE refuses while a session is connected, such as that of a readiness check.
      await this.query(
        `update pg_database set datname = ${quoteLiteral(database)} where datname = ${quoteLiteral(DEFAULT_DATABASE)}`,
      );
      this.database = database;
      this.isUnnamed = false;
    } else return false;
    return true;
  }

  /**
   * Handles a client's successful login to `database`. The first database other than `postgres` that a client
   * uses becomes the one that invariants query, provided that no name was configured and `postgres` has no
   * tables.
   */
  async onClientConnected(database: string): Promise<void> {
    if (!this.isUnnamed || database === DEFAULT_DATABASE || database === 'template1') return;
    this.isUnnamed = false;
    if ((await this.queryIn(DEFAULT_DATABASE, 'select 1 from pg_stat_user_tables limit 1')) === null)
      this.database = database;
  }

  /** Records that a client has changed data. */
  markWritten(): void {
    this.hasWritten = true;
  }

  /** Whether crash recovery changes committed state: it empties unlogged tables, and sequences skip values. */
  async losesStateInCrash(): Promise<boolean> {
    if (this.isStandby) return false;
    const databases = await this.query(
      `select json_agg(datname order by oid) from pg_database where ${IS_CLIENT_DATABASE}`,
    );
    for (const database of JSON.parse(databases ?? '[]') as readonly string[])
      if ((await this.queryIn(database, HAS_VOLATILE_STATE)) !== null) return true;
    return false;
  }

  async existsInCatalog(table: string, column: string, name: string): Promise<boolean> {
    return (await this.query(`select 1 from ${table} where ${column} = ${quoteLiteral(name)}`)) !== null;
  }

  /** Whether a session is waiting for another session or for time to pass. */
  async isWaiting(pid: number): Promise<boolean> {
    const { isIdle, waitsFor } = this.machine.process(pid);
    if (!isIdle) return false;
    if (waitsFor !== null) return waitsFor === 'others' || waitsFor === 'time';
    // Before version 14, the wait state is only available through a query.
    const query = `select 1 from pg_stat_get_activity(${pid}) where wait_event = 'PgSleep' or cardinality(pg_blocking_pids(${pid})) > 0`;
    return (await this.query(query)) !== null;
  }

  /**
   * Suspends the WAL writer, so that asynchronous commits stay unflushed until {@link flush}. Otherwise the
   * real clock would decide when they are flushed.
   */
  async holdCommits(): Promise<void> {
    await this.suspendProcess('walwriter');
  }

  /**
   * Suspends the background writer. In a cluster, it would log the running transactions at times that the
   * real machine decides.
   */
  async holdBackgroundWriter(): Promise<void> {
    if (!this.holdsBackgroundWriter) await this.suspendProcess('background writer');
    this.holdsBackgroundWriter = true;
  }

  private async suspendProcess(type: string): Promise<void> {
    const pid = await this.query(
      `select pid from pg_stat_activity where backend_type = ${quoteLiteral(type)}`,
    );
    if (pid !== null) signal(this.machine.process(Number(pid)).realPid, 'SIGSTOP');
  }

  /** Promotes a standby to a primary. `trigger` must make its startup process find the `promote` file. */
  async promote(trigger: () => Promise<void>): Promise<void> {
    const { last } = this.machine;
    this.isStandby = false;
    await trigger();
    await this.waitUntilReady(last - 1);
    // Otherwise the checkpoint that follows a promotion would run concurrently with clients.
    await this.query('checkpoint');
  }

  /** Whether the server has WAL that a power loss would lose. */
  async hasUnflushedWal(): Promise<boolean> {
    if (this.isStandby) return false;
    return (
      (await this.query('select 1 where pg_current_wal_insert_lsn() > pg_current_wal_flush_lsn()')) !== null
    );
  }

  /** Flushes all commits with one synchronous commit, which also flushes the WAL before it. */
  async flush(): Promise<void> {
    await this.query('begin');
    await this.query('set local synchronous_commit = on');
    await this.query(`comment on database ${ADMIN_DATABASE} is 'the simulator''s own'`);
    await this.query('commit');
  }

  /** Kills and restarts the server as after a power loss. Only flushed commits survive. */
  async restart(): Promise<void> {
    const { last } = this.machine;
    rmSync(join(this.supervisor.folder, this.name, 'postmaster.pid'));
    this.supervisor.restart(this.name);
    this.control?.close();
    this.holdsBackgroundWriter = false;
    await this.waitUntilReady(last);
  }

  /** Kills the server immediately. */
  end(): void {
    this.control?.close();
    this.machine.close();
    this.supervisor.end(this.name);
  }

  /**
   * Resolves when the server accepts clients. `before` is the last pid that was assigned before it started.
   */
  private async waitUntilReady(before = 0): Promise<void> {
    const { supervisor, name } = this;
    const deadline = this.deadline('has not started');
    // Poll the pid file, because each readiness check over a connection would use up a pid.
    while (!isReady(this.folder) || !this.areProcessesIdle(before)) {
      if (supervisor.hasEnded(name)) {
        const log = supervisor.outputOf(name).join('\n');
        throw new Error(`the PostgreSQL server in ${supervisor.kind.programs} does not start: ${log}`);
      }
      deadline.check();
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }

  /** Starts the time limit of a wait for this server. `failure` completes its message: `has not started`. */
  deadline(failure: string): Deadline {
    return this.supervisor.deadline(this.name, failure);
  }

  /** Whether all processes that the server has started are waiting for work. */
  private areProcessesIdle(before: number): boolean {
    const started = Array.from({ length: this.machine.last - before - 1 }, (_, at) => before + 2 + at);
    return this.machine.processes(started).every(({ realPid, isIdle }) => realPid === 0 || isIdle);
  }

  /** Returns the database into which the schema is loaded. */
  schemaDatabase(): EmptyDatabase {
    const { database: name } = this;
    const { kind, folder } = this.supervisor;
    // A plain name could be taken for a connection string.
    const database = `dbname='${name.replace(/['\\]/g, '\\$&')}'`;
    const psqlArguments = [
      '-h',
      join(folder, this.name),
      '-p',
      String(PORT),
      '-U',
      'postgres',
      '-d',
      database,
    ];
    return { name, programs: kind.programs, psqlArguments, session: () => this.openAdminSession(name) };
  }

  /** Shuts the server down cleanly, so that its data can be copied. */
  async shutDown(): Promise<void> {
    process.kill(Number(readFileSync(join(this.supervisor.folder, `${this.name}.pid`), 'utf8')), 'SIGINT');
    for (
      const deadline = this.deadline('has not shut down');
      !this.supervisor.hasEnded(this.name);
      deadline.check()
    )
      await new Promise((resolve) => setTimeout(resolve, 5));
    this.machine.close();
    // The server rewrites this file in place, which would affect the hard-linked copies of all runs.
    rmSync(join(this.supervisor.folder, this.name, 'postmaster.opts'));
  }
}

/**
 * Whether the server with the given data directory accepts clients, according to its `postmaster.pid` file.
 */
export function isReady(data: string): boolean {
  const file = join(data, 'postmaster.pid');
  return existsSync(file) && /^ready/m.test(readFileSync(file, 'latin1'));
}

/** Quotes a string literal for use in a PostgreSQL statement. */
export function quoteLiteral(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

/** Quotes an identifier for use in a PostgreSQL statement. */
export function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
