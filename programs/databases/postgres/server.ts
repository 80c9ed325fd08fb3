import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { START_OF_RUN } from '../../../sim/format/text/run-times.ts';
import { Backend } from './backend.ts';
import type { ServerSupervisor } from '../shared/server-supervisor.ts';
import type { EmptyDatabase } from './load-schema.ts';
import { MachineFile } from '../shared/machine-file.ts';
import { signal } from '../shared/real-process.ts';

/** The port in the name of its socket. */
const PORT = 5432;

/** The database in which the simulator's own session is. */
export const ADMIN_DATABASE = 'lockstep';
/** The one that the schema makes, until a client gives it another name. */
export const DEFAULT_DATABASE = 'postgres';

/** The names of standbys begin with it. */
export const STANDBY = 'standby';

/** Selects from `pg_database` the databases in which clients have data. */
export const IS_CLIENT_DATABASE = `datallowconn and not datistemplate and datname <> '${ADMIN_DATABASE}'`;

const HAS_VOLATILE_STATE = `select 1 from pg_class where case relkind
  when 'S' then relpersistence <> 't' and pg_sequence_last_value(oid) is not null else relpersistence = 'u' end limit 1`;

/** Data that were written down in good order, of which each run gets a copy. */
export interface Data {
  /** Where they are. */
  readonly folder: string;
  /** The database that the clients use. */
  readonly database: string;
  /** Whether some sessions confirm commits before they are written. */
  readonly confirmsEarly: boolean;
  /** Whether the first client to name another database than `postgres` decides which one `database` is. */
  readonly isUnnamed: boolean;
}

/** How a server begins. */
interface StartOptions {
  /** Absent: those in its folder. */
  readonly data?: Data;
}

/** A server that runs. */
export class Server {
  readonly machine: MachineFile;
  /** The database that has the schema, and that invariants query. */
  database: string;
  /** Whether some sessions may confirm commits before they are written. */
  confirmsEarly: boolean;
  private readonly supervisor: ServerSupervisor;
  private readonly name: string;
  /** The simulator's own session. Most runs need none. */
  private control: Backend | null = null;
  private isUnnamed: boolean;
  private hasWritten = false;
  isStandby: boolean;
  /** The process that replays the log of a standby, once it is known. */
  startupPid: number | null = null;
  /** Users that only the clients of a standby have named. It cannot create roles, so they log in as `postgres`. */
  private readonly guests = new Set<string>();
  private holdsBackgroundWriter = false;

  private constructor(supervisor: ServerSupervisor, name: string, machine: MachineFile, data?: Data) {
    this.supervisor = supervisor;
    this.name = name;
    this.machine = machine;
    this.database = data?.database ?? DEFAULT_DATABASE;
    this.confirmsEarly = data?.confirmsEarly ?? false;
    this.isUnnamed = data?.isUnnamed ?? false;
    this.isStandby = name.startsWith(STANDBY);
  }

  static start(supervisor: ServerSupervisor, name: string, start: StartOptions): Promise<Server> {
    return Server.launch(supervisor, name, start).waitUntilStarted();
  }

  /** A server that is starting. Until {@link waitUntilStarted} resolves, it can only be ended. */
  static launch(supervisor: ServerSupervisor, name: string, { data }: StartOptions): Server {
    const machine = new MachineFile(join(supervisor.folder, `${name}.machine`));
    machine.set(START_OF_RUN * 1000, 1);
    supervisor.start(name, undefined, data?.folder);
    return new Server(supervisor, name, machine, data);
  }

  async waitUntilStarted(): Promise<this> {
    await this.waitUntilReady();
    return this;
  }

  /** Where its data are. */
  get folder(): string {
    return join(this.supervisor.folder, this.name);
  }

  /** The path of its Unix socket. */
  get socket(): string {
    return join(this.supervisor.folder, this.name, `.s.PGSQL.${PORT}`);
  }

  /** A session for a client. */
  open(settings: Readonly<Record<string, string>>): Promise<Backend> {
    const isGuest = this.guests.has(settings['user'] ?? '');
    return Backend.open(this.socket, isGuest ? { ...settings, user: 'postgres' } : settings);
  }

  /** One for the simulator itself. */
  async openAdminSession(database: string): Promise<Backend> {
    const backend = await this.open({ user: 'postgres', database });
    await backend.waitUntilReady();
    backend.take();
    return backend;
  }

  /**
   * What the simulator itself asks: the first value that a statement returns. The others notice nothing of its session.
   *
   * @throws {Error} with what the server says of it
   */
  async query(statement: string): Promise<string | null> {
    if (this.control === null || this.control.isClosed) {
      this.control = await this.machine.withReservedPids(() => this.openAdminSession(ADMIN_DATABASE));
    }
    return this.control.query(statement);
  }

  /** Like {@link query}, in a short session of this database. */
  async queryIn(database: string, statement: string): Promise<string | null> {
    const session = await this.openAdminSession(database);
    try {
      return await session.query(statement);
    } finally {
      await session.closeInput();
      await session.waitUntilClosed();
    }
  }

  /** Makes a user who may do everything. Returns false if there is one of that name. */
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

  /** A client names a database that does not exist. Returns whether it does now. */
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

  /** A client has connected. If `postgres` is empty, it has only served to create the database that invariants are about. */
  async onClientConnected(database: string): Promise<void> {
    if (!this.isUnnamed || database === DEFAULT_DATABASE || database === 'template1') return;
    this.isUnnamed = false;
    if ((await this.queryIn(DEFAULT_DATABASE, 'select 1 from pg_stat_user_tables limit 1')) === null)
      this.database = database;
  }

  /** A client has changed data. */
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

  /** Whether a session waits for another one, or for time to pass. */
  async isWaiting(pid: number): Promise<boolean> {
    const { isIdle, waitsFor } = this.machine.process(pid);
    if (!isIdle) return false;
    if (waitsFor !== null) return waitsFor === 'others' || waitsFor === 'time';
    // Before version 14, only a statement tells.
    const question = `select 1 from pg_stat_get_activity(${pid}) where wait_event = 'PgSleep' or cardinality(pg_blocking_pids(${pid})) > 0`;
    return (await this.query(question)) !== null;
  }

  /**
   * From now on, it writes no commit that it need not write, until {@link flush}: otherwise it would do so by the real clock.
   */
  async holdCommits(): Promise<void> {
    await this.suspendProcess('walwriter');
  }

  /** With standbys, it would log the running transactions whenever the real machine lets it. */
  async holdBackgroundWriter(): Promise<void> {
    if (!this.holdsBackgroundWriter) await this.suspendProcess('background writer');
    this.holdsBackgroundWriter = true;
  }

  private async suspendProcess(type: string): Promise<void> {
    const pid = await this.query(
      `select pid from pg_stat_activity where backend_type = ${quoteLiteral(type)}`,
    );
    if (pid !== null) signal(this.machine.process(Number(pid)).real, 'SIGSTOP');
  }

  /** Ends the recovery of a standby. `trigger`: makes its startup process find the file `promote`. */
  async promote(trigger: () => Promise<void>): Promise<void> {
    const { last } = this.machine;
    this.isStandby = false;
    await trigger();
    await this.waitUntilReady(last - 1);
    // Otherwise the checkpoint that follows a promotion would run beside the clients.
    await this.query('checkpoint');
  }

  /** Whether there is anything that it would lose with its machine. */
  async hasUnflushedWal(): Promise<boolean> {
    if (this.isStandby) return false;
    return (
      (await this.query('select 1 where pg_current_wal_insert_lsn() > pg_current_wal_flush_lsn()')) !== null
    );
  }

  /** Writes all that is committed: a commit that has to be written takes those before it along. */
  async flush(): Promise<void> {
    await this.query('begin');
    await this.query('set local synchronous_commit = on');
    await this.query(`comment on database ${ADMIN_DATABASE} is 'the simulator''s own'`);
    await this.query('commit');
  }

  /** The power is gone, and comes back: only what was written is there. */
  async restart(): Promise<void> {
    const { last } = this.machine;
    rmSync(join(this.supervisor.folder, this.name, 'postmaster.pid'));
    this.supervisor.restart(this.name);
    this.control?.close();
    this.holdsBackgroundWriter = false;
    await this.waitUntilReady(last);
  }

  /** Ends it at once. */
  end(): void {
    this.control?.close();
    this.machine.close();
    this.supervisor.end(this.name);
  }

  /** Resolves when it takes clients. `before`: the number of the process that began last before it. */
  private async waitUntilReady(before = 0): Promise<void> {
    const { supervisor, name } = this;
    // Each question whether it is ready would cost it a process.
    while (!isReady(this.folder) || !this.areProcessesIdle(before)) {
      if (supervisor.hasEnded(name)) {
        const log = readFileSync(join(supervisor.folder, `${name}.log`), 'utf8').trim();
        throw new Error(`the PostgreSQL server in ${supervisor.kind.programs} does not start: ${log}`);
      }
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }

  /** Whether the processes that it has started have begun to wait for work. */
  private areProcessesIdle(before: number): boolean {
    const started = Array.from({ length: this.machine.last - before - 1 }, (_, at) => before + 2 + at);
    return this.machine.processes(started).every(({ real, isIdle }) => real === 0 || isIdle);
  }

  /** The database that the schema makes. */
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

  /** Ends it in good order, so that its data can be copied. */
  async shutDown(): Promise<void> {
    process.kill(Number(readFileSync(join(this.supervisor.folder, `${this.name}.pid`), 'utf8')), 'SIGINT');
    while (!this.supervisor.hasEnded(this.name)) await new Promise((resolve) => setTimeout(resolve, 5));
    this.machine.close();
    // The server would write into this one, and so into those of the runs.
    rmSync(join(this.supervisor.folder, this.name, 'postmaster.opts'));
  }
}

/** Whether the server on this data takes clients, as it notes there itself. */
export function isReady(data: string): boolean {
  const file = join(data, 'postmaster.pid');
  return existsSync(file) && /^ready/m.test(readFileSync(file, 'latin1'));
}

/** A text in a statement. */
export function quoteLiteral(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

/** A name in a statement. */
export function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
