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
import { ProgramError } from '../../runtime/program-error.ts';
import { MACHINE_CLOCK } from '../shared/clock/machine-clock.generated.ts';
import { SERVER_PROCESSES } from '../shared/clock/server-processes.generated.ts';
import { installedServer, serverUser } from './installation.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import { SpareServers } from '../shared/spare-servers.ts';
import type { ServerKind } from '../shared/server-supervisor.ts';
import { SETTING as EARLY } from './async-commits.ts';
import { loadSchema } from './load-schema.ts';
import type { Migration } from '../shared/migration/migration.ts';
import { runMigration } from '../shared/migration/run-migration.ts';
import { PostgresTarget } from './migration-target.ts';
import { prerequisitesOf } from './prerequisites.ts';
import type { Prerequisites } from './prerequisites.ts';
import type { SchemaFile } from '../shared/schema/schema-files.ts';
import { FIRST, OF_CLIENTS, OWN, STANDBY, Server, identifier } from './server.ts';
import type { Data } from './server.ts';
import type { TestServer } from '../shared/contents/test-server.ts';
import { PostgresTestServer } from './test-server.ts';
import { WatchedState } from './watched-state.ts';
import type { Watched } from '../shared/invariants.ts';

const execute = promisify(execFile);

/** Nothing that works in the background by a clock of its own, and nothing that is made safe for a real loss of power. */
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

const ACCESS = ['--auth-local=trust', '--auth-host=scram-sha-256'];

/** What it remembers of its catalogues, it may not have written down the last changes of: see `clock/server-processes.c`. */
const FORGET = 'find "$name" -name pg_internal.init -exec rm {} +';

/** The names of the servers of a cluster end with it. Only they write the larger log. */
const REPLICATED = '-replicated';
/** A standby cancels a conflicting query at once: its grace period would pass in real time. */
const REPLICATION = '-c wal_level=replica -c max_standby_archive_delay=0 -c wal_keep_size=1GB';
const MARK_STANDBY = `case $name in ${STANDBY}*) : >"$name/standby.signal" ;; esac`;

/** @throws {Error} if there is no server on this machine */
function installedKind(): ServerKind {
  return {
    name: 'postgres',
    programs: installedServer(),
    user: serverUser(),
    libraries: [SERVER_PROCESSES, MACHINE_CLOCK],
    prepare: `if [ ! -d "$name" ]; then cp -rlP "$source" "$name"; ${MARK_STANDBY}; else ${FORGET}; fi`,
    command: `"$programs/postgres" -D "$PWD/$name" -k "$PWD/$name" $(case $name in (*${REPLICATED}) echo ${REPLICATION} ;; esac)`,
  };
}

/**
 * The official container image has `en_US.utf8`, which most machines lack. ICU sorts text almost the same, on every machine.
 * Servers before version 15, or built without ICU, take the next entry.
 */
const LOCALES = [
  ['--locale=C.UTF-8', '--locale-provider=icu', '--icu-locale=en-US'],
  ['--locale=C.UTF-8'],
  ['--no-locale'],
];

/** @throws {ProgramError} if the server's user may not run its programs */
async function initialise(data: string, kind: ServerKind, locales = LOCALES): Promise<void> {
  const { programs, user } = kind;
  const [locale = [], ...others] = locales;
  const options = ['-D', data, '-U', 'postgres', '-E', 'UTF8', ...locale, '-N'];
  try {
    await execute(join(programs, 'initdb'), [...options, ...ACCESS, '--wal-segsize=1'], {
      ...user,
      cwd: '/',
    });
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EACCES')
      throw new ProgramError(
        `PostgreSQL does not run as root, and other users may not use the one in ${programs}. Install it where they may, as in /opt, or run Lockstep as another user`,
        null,
      );
    if (others.length === 0) throw error;
    await initialise(data, kind, others);
  }
}

/** Whether it was said for all sessions, by the schema, say. */
const CONFIRMS_EARLY = `
  select 1 from pg_db_role_setting where setconfig::text like '%${EARLY}%'
  union all select 1 from pg_file_settings where name = '${EARLY}'`;

/** What makes the tables of a template, as far as there is any. */
export interface Beginning {
  readonly schema: readonly SchemaFile[];
  readonly migrate: Migration | null;
  readonly watched: Watched;
  /** The name of the database. Absent: the schema or the first client decides. */
  readonly database?: string | undefined;
}

/** Data that are ready to be copied. */
interface Made {
  /** What the schema makes. */
  readonly first: Data;
  /** Digest of the requests of a migration command; empty without one. */
  readonly migrated: string;
  /** What runs begin with, by the names that their first client gives. */
  readonly named: Map<string, Data>;
}

/** A server with a schema, of which each run gets a copy. */
export class Template {
  private readonly supervisor: ServerSupervisor;
  private readonly made: Made;
  private started = 0;
  private readonly spares = new SpareServers((data: Data) => {
    this.started += 1;
    return Server.launch(this.supervisor, `run${this.started}`, { data });
  });

  private constructor(supervisor: ServerSupervisor, made: Made) {
    this.supervisor = supervisor;
    this.made = made;
  }

  /**
   * Threads that begin later take the data of this one: to make them costs as much as several runs. `digest`: of what the files say.
   *
   * @throws {Error} that says what is wrong with one of them, or that there is no server on this machine
   */
  static async of(beginning: Beginning, digest: string): Promise<Template> {
    const kind = installedKind();
    const { schema, migrate, watched, database } = beginning;
    const files = [...schema.map(({ file }) => file), migrate];
    const name = JSON.stringify(['lockstep', kind.programs, digest, files, watched, database]);
    const known = getEnvironmentData(name) as Made | undefined;
    const supervisor = new ServerSupervisor(kind);
    const made = known ?? (await Template.make(supervisor, beginning));
    setEnvironmentData(name, made);
    return new Template(supervisor, made);
  }

  /** Digest of what a migration command has done; empty without one. */
  get migrated(): string {
    return this.made.migrated;
  }

  /** An ordinary server with a copy of these data. */
  testServer(): Promise<TestServer> {
    return PostgresTestServer.start(this.supervisor.kind, this.made.first);
  }

  /** Loads the SQL files, then runs the migration. `watched`: statements that are checked against the result. */
  private static async make(
    supervisor: ServerSupervisor,
    { schema, migrate, watched, database: stated }: Beginning,
  ): Promise<Made> {
    const data = join(supervisor.folder, 'template');
    await initialise(data, supervisor.kind);
    const version = Number.parseInt(readFileSync(join(data, 'PG_VERSION'), 'utf8'));
    // Its processes that read and write for others do so when it suits them.
    const reading = version >= 18 ? 'io_method = sync\n' : '';
    appendFileSync(join(data, 'postgresql.conf'), `${SETTINGS}${reading}`);
    const server = await Server.start(supervisor, 'template', {});
    const first = await server.session('template1');
    await first.ask(`alter database template0 is_template false allow_connections true`);
    await first.ask(`alter database template0 rename to ${OWN}`);
    // Clients can ask what each session does. What this one does depends on real time.
    await first.ask(`alter database ${OWN} set track_activities = off`);
    first.close();
    const prerequisites = prerequisitesOf(schema);
    await server.rename(stated ?? prerequisites.database ?? FIRST);
    await createRoles(server, prerequisites);
    for (const each of schema) await loadSchema(each, server.first());
    const migrated =
      migrate === null ? '' : await runMigration(migrate, new PostgresTarget(server, supervisor.folder));
    await new WatchedState(watched).check(server);
    // The sample of ANALYZE follows from the session's number, which would depend on how often a migration has connected.
    const database = await server.machine.aside(() => server.session(server.database));
    for (const statement of ['analyze', 'vacuum freeze']) await database.ask(statement);
    database.close();
    await server.shutDown();
    const made = {
      folder: data,
      database: server.database,
      confirmsEarly: false,
      isUnnamed: stated === undefined,
    };
    return { first: made, migrated, named: new Map() };
  }

  /** A server for one run, whose first client gives these names. */
  async start(user: string, database: string): Promise<Server> {
    return this.spares.take(await this.named(user, database, '')).started();
  }

  /** What a primary and its standbys start from. */
  replicatedData(user: string, database: string): Promise<Data> {
    return this.named(user, database, REPLICATED);
  }

  /** A server of a cluster, for one run. */
  startReplicated(role: 'primary' | typeof STANDBY, data: Data): Promise<Server> {
    this.started += 1;
    return Server.start(this.supervisor, `${role}${this.started}${REPLICATED}`, { data });
  }

  private async named(user: string, database: string, suffix: string): Promise<Data> {
    const names = JSON.stringify([user, database, suffix]);
    const { named } = this.made;
    const data = named.get(names) ?? (await this.dataFor(user, database, suffix));
    named.set(names, data);
    return data;
  }

  /** Has the user, and gives the database its name, where the schema has not. */
  private async dataFor(user: string, database: string, suffix: string): Promise<Data> {
    const name = `template${this.made.named.size + 1}${suffix}`;
    const server = await Server.start(this.supervisor, name, { data: this.made.first });
    await server.admit(user);
    const isChoice = this.made.first.isUnnamed && database !== FIRST && database !== 'template1';
    if (isChoice && (await server.isThere('pg_database', 'datname', database))) server.database = database;
    else if (isChoice) await server.rename(database);
    const confirmsEarly = (await server.ask(CONFIRMS_EARLY)) !== null;
    // The first session of a database writes a cache of the catalogs, which later sessions read.
    for (const each of [OWN, server.database]) (await server.session(each)).close();
    const used = await server.ask(`select string_agg(oid::text, ' ') from pg_database where ${OF_CLIENTS}`);
    await server.shutDown();
    const folder = join(this.supervisor.folder, name);
    leaveOnly(folder, String(used).split(' '), this.supervisor.kind.user);
    const isUnnamed = this.made.first.isUnnamed && server.database === FIRST;
    return { folder, database: server.database, confirmsEarly, isUnnamed };
  }
}

/** A role that the schema only names gets the rights that the schema grants. An owner of objects may also create more. */
async function createRoles(server: Server, { roles, owners }: Prerequisites): Promise<void> {
  const statements = [
    ...roles.map((role) => `create role ${identifier(role)} login`),
    ...owners.map((owner) => `grant all on schema public to ${identifier(owner)}`),
    ...owners.map((owner) => `grant all on database ${identifier(server.database)} to ${identifier(owner)}`),
  ];
  if (statements.length > 0) await server.askIn(server.database, statements.join('; '));
}

/** Each file of the data costs each run the time of a link: see `clock/server-processes.c`. */
function leaveOnly(data: string, databases: readonly string[], user: ServerKind['user']): void {
  for (const each of readdirSync(join(data, 'base'))) {
    const place = join(data, 'base', each);
    if (!databases.includes(each)) {
      renameSync(place, `${data}.${each}`);
      symlinkSync(`${data}.${each}`, place);
      // Nobody else may copy it as a link.
      if (user !== null) lchownSync(place, user.uid, user.gid);
      continue;
    }
    // Where rows are seen by all, and where there is room: the server does without these, and makes them anew.
    for (const file of readdirSync(place)) if (/_(?:vm|fsm)$/.test(file)) rmSync(join(place, file));
  }
}
