import { execFile } from 'node:child_process';
import {
  appendFileSync,
  lchownSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { ROLES_WITH_KNOWN_POLICIES } from './assumed-roles.ts';
import { MACHINE_CLOCK } from '../shared/clock/machine-clock.generated.ts';
import { SERVER_PROCESSES } from '../shared/clock/server-processes.generated.ts';
import type { TestServer } from '../shared/contents/test-server.ts';
import { BULK_WORK, expectInTime, serverTimeout } from '../shared/deadline.ts';
import type { WatchedQueries } from '../shared/invariants.ts';
import type { Migration } from '../shared/migration/migration.ts';
import { runMigration } from '../shared/migration/run-migration.ts';
import type { SchemaFile } from '../shared/schema/schema-files.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import type { ServerKind } from '../shared/server-supervisor.ts';
import { SpareServers } from '../shared/spare-servers.ts';
import { SETTING as SYNCHRONOUS_COMMIT } from './async-commits.ts';
import { findServerFolder, serverUser } from './installation.ts';
import { loadSchema } from './load-schema.ts';
import { PostgresTarget } from './migration-target.ts';
import { prerequisitesOf } from './prerequisites.ts';
import type { Prerequisites } from './prerequisites.ts';
import {
  ADMIN_DATABASE,
  DEFAULT_DATABASE,
  IS_CLIENT_DATABASE,
  STANDBY,
  Server,
  quoteIdentifier,
} from './server.ts';
import type { DataDirectory } from './server.ts';
import { PostgresTestServer } from './test-server.ts';
import { WatchedState } from './watched-state.ts';

const execute = promisify(execFile);

/** Server settings that disable timer-driven background work, and durability against a real power loss. */
const SETTINGS = `
listen_addresses = ''
fsync = off
full_page_writes = off
autovacuum = off
jit = off
max_parallel_workers_per_gather = 0
max_parallel_maintenance_workers = 0
max_logical_replication_workers = 0
max_wal_senders = 0
synchronize_seqscans = off
wal_level = minimal
min_wal_size = 2MB
max_wal_size = 1GB
checkpoint_timeout = 1d
bgwriter_lru_maxpages = 0
shared_buffers = 16MB
dynamic_shared_memory_type = mmap
password_encryption = 'scram-sha-256'
restart_after_crash = off
timezone = UTC
log_timezone = UTC
`;

const AUTH_OPTIONS = ['--auth-local=trust', '--auth-host=scram-sha-256'];

/**
 * A shell command that removes the relation cache files, which may be out of date after a restart. See
 * `clock/server-processes.c`.
 */
const REMOVE_RELCACHE_INIT_FILES = 'find "$name" -name pg_internal.init -exec rm {} +';

/** The suffix of the server names in a cluster. Only these servers write the more detailed WAL. */
const REPLICATED = '-replicated';
/** Server options for replication. */
const REPLICATION = '-c wal_level=replica -c wal_keep_size=1GB';
const MARK_STANDBY = `case $name in ${STANDBY}*) : >"$name/standby.signal" ;; esac`;

/**
 * Describes how to launch the installed PostgreSQL server.
 *
 * @throws {Error} if there is no server on this machine
 */
function installedKind(): ServerKind {
  return {
    name: 'postgres',
    programs: findServerFolder(),
    user: serverUser(),
    libraries: [SERVER_PROCESSES, MACHINE_CLOCK],
    prepare: `if [ ! -d "$name" ]; then cp -rlP "$source" "$name"; ${MARK_STANDBY}; else ${REMOVE_RELCACHE_INIT_FILES}; fi`,
    command: `"$programs/postgres" -D "$PWD/$name" -k "$PWD/$name" $(case $name in (*${REPLICATED}) echo ${REPLICATION} ;; esac)`,
  };
}

/**
 * The `initdb` locale options to try, in order. The official container image has `en_US.utf8`, which most
 * machines lack; ICU sorts text almost the same, on every machine. Servers before version 15, or built
 * without ICU, use a later entry.
 */
const LOCALES = [
  ['--locale=C.UTF-8', '--locale-provider=icu', '--icu-locale=en-US'],
  ['--locale=C.UTF-8'],
  ['--no-locale'],
];

/**
 * Runs `initdb` with the first locale that works.
 *
 * @throws {ProgramError} if the server's user may not execute its programs
 */
async function runInitdb(data: string, kind: ServerKind, locales = LOCALES): Promise<void> {
  const { programs, user } = kind;
  const [locale = [], ...others] = locales;
  const options = ['-D', data, '-U', 'postgres', '-E', 'UTF8', ...locale, '-N'];
  try {
    await execute(join(programs, 'initdb'), [...options, ...AUTH_OPTIONS, '--wal-segsize=1'], {
      ...user,
      cwd: '/',
      timeout: serverTimeout(BULK_WORK),
    });
  } catch (error) {
    expectInTime('initdb', error);
    if (error instanceof Error && 'code' in error && error.code === 'EACCES')
      throw new ProgramError(
        `PostgreSQL does not run as root, and other users may not use the one in ${programs}. Install it where they may, as in /opt, or run Lockstep as another user`,
        null,
      );
    if (others.length === 0) throw error;
    await runInitdb(data, kind, others);
  }
}

/**
 * A query that returns a row if `synchronous_commit` is set for a role, a database or the server, for example
 * by the schema.
 */
const HAS_ASYNC_COMMIT_SETTING = `
  select 1 from pg_db_role_setting where setconfig::text like '%${SYNCHRONOUS_COMMIT}%'
  union all select 1 from pg_file_settings where name = '${SYNCHRONOUS_COMMIT}'`;

/** The schema, migration and queries from which a template is built. */
export interface TemplateOptions {
  readonly schema: readonly SchemaFile[];
  readonly migrate: Migration | null;
  readonly watched: WatchedQueries;
  /** The name of the database. If it is absent, the schema or the first client determines it. */
  readonly database?: string | undefined;
}

/** The data directories of a template, ready to be copied. */
interface TemplateData {
  /** The data directory that results from the schema and the migration. */
  readonly first: DataDirectory;
  /** A digest of the migration command's requests. Empty if there is no migration. */
  readonly migrated: string;
  /**
   * The data directories that runs start from, keyed by the user and database names of their first client.
   */
  readonly byLogin: Map<string, DataDirectory>;
}

/**
 * An initialized PostgreSQL data directory with the schema, of which each run gets a copy.
 *
 * The data pass through three stages. `build` makes `first` when the node is loaded. `createDataFor` derives
 * a directory from it when a run first needs one for a login. Each run's server starts on hard links to that.
 * A server's name selects its role and options: see `STANDBY` and `REPLICATED` in `installedKind`.
 */
export class Template {
  private readonly supervisor: ServerSupervisor;
  private readonly templateData: TemplateData;
  private startedCount = 0;
  private readonly spares = new SpareServers((data: DataDirectory) => {
    this.startedCount += 1;
    return Server.launch(this.supervisor, `run${this.startedCount}`, { data });
  });

  private constructor(supervisor: ServerSupervisor, templateData: TemplateData) {
    this.supervisor = supervisor;
    this.templateData = templateData;
  }

  /**
   * Builds the template, or reuses the one that a parent thread built, since building costs as much as
   * several runs. `digest` identifies the contents of the files.
   *
   * @throws {Error} if a file is invalid, or no server is installed
   */
  static async of(templateOptions: TemplateOptions, digest: string): Promise<Template> {
    const kind = installedKind();
    const { schema, migrate, watched, database } = templateOptions;
    const files = [...schema.map(({ file }) => file), migrate];
    const name = JSON.stringify(['lockstep', kind.programs, digest, files, watched, database]);
    const known = getEnvironmentData(name) as TemplateData | undefined;
    const supervisor = new ServerSupervisor(kind);
    const templateData = known ?? (await Template.build(supervisor, templateOptions));
    setEnvironmentData(name, templateData);
    return new Template(supervisor, templateData);
  }

  /** A digest of the migration command's requests. Empty if there is no migration. */
  get migrated(): string {
    return this.templateData.migrated;
  }

  /** Starts an ordinary, unsimulated server on a copy of the template. */
  testServer(): Promise<TestServer> {
    return PostgresTestServer.start(this.supervisor.kind, this.templateData.first);
  }

  /** Loads the SQL files, runs the migration, and validates the `watched` queries against the result. */
  private static async build(
    supervisor: ServerSupervisor,
    { schema, migrate, watched, database: stated }: TemplateOptions,
  ): Promise<TemplateData> {
    const data = join(supervisor.folder, 'template');
    await runInitdb(data, supervisor.kind);
    const version = Number.parseInt(readFileSync(join(data, 'PG_VERSION'), 'utf8'));
    // The I/O workers of version 18 would run at nondeterministic times.
    const ioMethod = version >= 18 ? 'io_method = sync\n' : '';
    appendFileSync(join(data, 'postgresql.conf'), `${SETTINGS}${ioMethod}`);
    const server = await Server.start(supervisor, 'template', {});
    const first = await server.openAdminSession('template1');
    await first.query(`alter database template0 is_template false allow_connections true`);
    await first.query(`alter database template0 rename to ${ADMIN_DATABASE}`);
    // Clients can query each session's activity, and that of the simulator's session depends on real time.
    await first.query(`alter database ${ADMIN_DATABASE} set track_activities = off`);
    first.close();
    const prerequisites = prerequisitesOf(schema);
    await server.renameDatabase(stated ?? prerequisites.database ?? DEFAULT_DATABASE);
    await createRoles(server, prerequisites);
    for (const each of schema) await loadSchema(each, server.schemaDatabase());
    const migrated =
      migrate === null ? '' : await runMigration(migrate, new PostgresTarget(server, supervisor.folder));
    await new WatchedState(watched).check(server);
    // ANALYZE samples rows based on the session's pid, which would depend on how often a migration has
    // connected.
    const database = await server.machine.withReservedPids(() => server.openAdminSession(server.database));
    for (const statement of ['analyze', 'vacuum freeze']) await database.query(statement);
    const knownRoles = await database.query(ROLES_WITH_KNOWN_POLICIES);
    database.close();
    await server.shutDown();
    const templateData = {
      folder: data,
      database: server.database,
      usesAsyncCommit: false,
      knownRoles: knownRoles === null ? undefined : (JSON.parse(knownRoles) as string[]),
      isUnnamed: stated === undefined,
    };
    return { first: templateData, migrated, byLogin: new Map() };
  }

  /** Starts a server for one run, for the user and database names of its first client. */
  async start(user: string, database: string): Promise<Server> {
    return this.spares.take(await this.cachedDataFor(user, database, '')).waitUntilStarted();
  }

  /** Returns the data directory from which a primary and its standbys start. */
  replicatedData(user: string, database: string): Promise<DataDirectory> {
    return this.cachedDataFor(user, database, REPLICATED);
  }

  /** Starts a primary or standby server for one run. */
  startReplicated(role: 'primary' | typeof STANDBY, data: DataDirectory): Promise<Server> {
    this.startedCount += 1;
    return Server.start(this.supervisor, `${role}${this.startedCount}${REPLICATED}`, { data });
  }

  private async cachedDataFor(user: string, database: string, suffix: string): Promise<DataDirectory> {
    const names = JSON.stringify([user, database, suffix]);
    const { byLogin } = this.templateData;
    const data = byLogin.get(names) ?? (await this.createDataFor(user, database, suffix));
    byLogin.set(names, data);
    return data;
  }

  /**
   * Creates a data directory in which the user exists and the database has the given name, unless its name is
   * already fixed.
   */
  private async createDataFor(user: string, database: string, suffix: string): Promise<DataDirectory> {
    const name = `template${this.templateData.byLogin.size + 1}${suffix}`;
    const server = await Server.start(this.supervisor, name, { data: this.templateData.first });
    await server.ensureRole(user);
    const isChoice =
      this.templateData.first.isUnnamed && database !== DEFAULT_DATABASE && database !== 'template1';
    if (isChoice && (await server.existsInCatalog('pg_database', 'datname', database)))
      server.database = database;
    else if (isChoice) await server.renameDatabase(database);
    const usesAsyncCommit = (await server.query(HAS_ASYNC_COMMIT_SETTING)) !== null;
    // The first session of a database writes a cache of the catalogs, which later sessions read.
    for (const each of [ADMIN_DATABASE, server.database]) (await server.openAdminSession(each)).close();
    const used = await server.query(
      `select string_agg(oid::text, ' ') from pg_database where ${IS_CLIENT_DATABASE}`,
    );
    await server.shutDown();
    const folder = join(this.supervisor.folder, name);
    keepOnlyDatabases(folder, String(used).split(' '), this.supervisor.kind.user);
    const isUnnamed = this.templateData.first.isUnnamed && server.database === DEFAULT_DATABASE;
    return { ...this.templateData.first, folder, database: server.database, usesAsyncCommit, isUnnamed };
  }
}

/**
 * Creates the roles that the schema uses but does not create. They get only what the schema grants, but
 * owners may also create objects.
 */
async function createRoles(server: Server, { roles, owners }: Prerequisites): Promise<void> {
  const statements = [
    ...roles.map((role) => `create role ${quoteIdentifier(role)} login`),
    ...owners.map((owner) => `grant all on schema public to ${quoteIdentifier(owner)}`),
    ...owners.map(
      (owner) => `grant all on database ${quoteIdentifier(server.database)} to ${quoteIdentifier(owner)}`,
    ),
  ];
  if (statements.length > 0) await server.queryIn(server.database, statements.join('; '));
}

/**
 * Replaces unused databases with symbolic links, because each run must hard-link every file of the data
 * directory. See `clock/server-processes.c`.
 */
function keepOnlyDatabases(data: string, databases: readonly string[], user: ServerKind['user']): void {
  for (const each of readdirSync(join(data, 'base'))) {
    const databaseFolder = join(data, 'base', each);
    if (!databases.includes(each)) {
      renameSync(databaseFolder, `${data}.${each}`);
      symlinkSync(`${data}.${each}`, databaseFolder);
      // Only the owner of a symbolic link may create a hard link to it.
      if (user !== null) lchownSync(databaseFolder, user.uid, user.gid);
      continue;
    }
    // The visibility and free space maps are optional, and the server recreates them.
    for (const file of readdirSync(databaseFolder))
      if (/_(?:vm|fsm)$/.test(file)) rmSync(join(databaseFolder, file));
  }
}
