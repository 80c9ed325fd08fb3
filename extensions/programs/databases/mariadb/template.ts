import { readFileSync } from 'node:fs';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import type { ServerSupervisor } from '../shared/server-supervisor.ts';
import type { SchemaFile } from '../shared/schema/schema-files.ts';
import type { Migration } from '../shared/migration/migration.ts';
import { runMigration } from '../shared/migration/run-migration.ts';
import { MariadbTarget } from './migration-target.ts';
import { findInstallation } from './installation.ts';
import { createAccounts, createMissingDefiners } from './accounts.ts';
import { AdminSession } from './admin-session.ts';
import { ServerProcess } from '../shared/server/server-process.ts';
import { startServer, supervisorOf } from './server.ts';
import { statementsIn } from './statements-in.ts';
import { findUnsyncedWrites } from './unsynced-writes.ts';
import type { UnsyncedWrites } from '../shared/kept-writes.ts';

/** The database name, schema files and migration from which a template is built. */
export interface Setup {
  readonly database: string;
  readonly schema: readonly SchemaFile[];
  readonly migration: Migration | null;
}

const ER_NO_SUCH_USER = 1449;

type TemplateData = Pick<Template, 'folder' | 'migrated' | 'unsynced'>;

/** An initialized MariaDB data directory, of which each run gets a copy. */
export class Template {
  readonly folder: string;
  /** A digest of the migration command's requests. Empty if there is no migration. */
  readonly migrated: string;
  /** Set if it has a table whose writes are not synced. */
  readonly unsynced: UnsyncedWrites | null;
  private readonly supervisor: ServerSupervisor;
  private started = 0;

  private constructor(supervisor: ServerSupervisor, { folder, migrated, unsynced }: TemplateData) {
    this.supervisor = supervisor;
    this.folder = folder;
    this.migrated = migrated;
    this.unsynced = unsynced;
  }

  /**
   * Builds the template, or reuses the one that a parent thread built. `digest` identifies the contents of
   * the schema files.
   *
   * @throws {ProgramError} if a schema file is invalid, or no server is installed
   */
  static async of(setup: Setup, digest: string): Promise<Template> {
    const { server, systemTables } = findInstallation();
    const supervisor = supervisorOf(server);
    const name = JSON.stringify(['lockstep', server, setup.database, setup.migration, digest]);
    const data =
      (getEnvironmentData(name) as TemplateData | undefined) ??
      (await buildTemplate(supervisor, systemTables, setup));
    setEnvironmentData(name, data);
    return new Template(supervisor, data);
  }

  /**
   * Creates a server for one run, without starting it. Its name, such as `run00000001`, has a fixed length,
   * because clients can observe it in paths.
   */
  server(): Promise<ServerProcess> {
    this.started += 1;
    return ServerProcess.create(this.supervisor, `run${String(this.started).padStart(8, '0')}`);
  }
}

/** Quotes an identifier for use in a MariaDB statement. */
export function quoteIdentifier(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``;
}

async function buildTemplate(
  supervisor: ServerSupervisor,
  systemTables: string,
  { database, schema, migration }: Setup,
): Promise<TemplateData> {
  const server = await ServerProcess.create(supervisor, 'template');
  const bootstrapSession = await startServer(server, { now: START_OF_RUN * 1000, random: 1 });
  try {
    await load(bootstrapSession, 'mysql', [{ file: systemTables, up: readFileSync(systemTables, 'utf8') }]);
    await createAccounts(bootstrapSession);
    // The system tables script has changed its session's settings, so a new session is needed.
    await bootstrapSession.close();
    const session = await AdminSession.open(server);
    await load(session, database, schema);
    const target = new MariadbTarget(server, session, database, supervisor.folder);
    const migrated = migration === null ? '' : await runMigration(migration, target);
    await createMissingDefiners(session);
    // A global setting does not outlast this server.
    await session.execute('set global innodb_flush_log_at_trx_commit = default');
    const unsynced = await findUnsyncedWrites(session);
    await session.execute('set global innodb_fast_shutdown = 0');
    await server.shutDown(() => session.send('shutdown'));
    return { folder: server.folder, migrated, unsynced };
  } catch (error) {
    const explained = server.explainError(error);
    server.end();
    throw explained;
  }
}

async function load(
  session: AdminSession,
  database: string,
  files: readonly Omit<SchemaFile, 'text'>[],
): Promise<void> {
  await session.execute(`create database if not exists ${quoteIdentifier(database)}`);
  await session.execute(`use ${quoteIdentifier(database)}`);
  for (const { file, up } of files) {
    for (const { text, line } of statementsIn(up)) {
      let response = await session.query(text);
      if (
        response.kind === 'error' &&
        response.code === ER_NO_SUCH_USER &&
        (await createMissingDefiners(session))
      )
        response = await session.query(text);
      if (response.kind === 'error') throw new ProgramError(response.message, { file, line });
    }
  }
}
