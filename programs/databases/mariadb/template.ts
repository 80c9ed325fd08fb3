import { readFileSync } from 'node:fs';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { START_OF_RUN } from '../../../sim/format/text/run-times.ts';
import { ProgramError } from '../../runtime/program-error.ts';
import type { ServerSupervisor } from '../shared/server-supervisor.ts';
import type { SchemaFile } from '../shared/schema-files.ts';
import { installedServer } from './installation.ts';
import { AdminSession } from './admin-session.ts';
import { MariaServer, supervisorOf } from './server.ts';
import { statementsIn } from './statements-in.ts';

/** The data that a schema makes, of which each run gets a copy. */
export class Template {
  readonly folder: string;
  private readonly supervisor: ServerSupervisor;
  private started = 0;

  private constructor(supervisor: ServerSupervisor, folder: string) {
    this.supervisor = supervisor;
    this.folder = folder;
  }

  /**
   * Threads that begin later take the data of this one. `digest`: of what the files say.
   *
   * @throws {ProgramError} that says what is wrong with one of them, or that there is no server on this machine
   */
  static async of(database: string, schema: readonly SchemaFile[], digest: string): Promise<Template> {
    const { server, systemTables } = installedServer();
    const supervisor = supervisorOf(server);
    const name = JSON.stringify(['lockstep', server, database, digest]);
    const folder =
      (getEnvironmentData(name) as string | undefined) ??
      (await made(supervisor, systemTables, database, schema));
    setEnvironmentData(name, folder);
    return new Template(supervisor, folder);
  }

  /** A server for one run, not started yet. All have names of the same length, since clients can ask for them. */
  server(): Promise<MariaServer> {
    this.started += 1;
    return MariaServer.named(this.supervisor, `run${String(this.started).padStart(8, '0')}`);
  }
}

/** A name in a statement. */
export function identifier(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``;
}

async function made(
  supervisor: ServerSupervisor,
  systemTables: string,
  database: string,
  schema: readonly SchemaFile[],
): Promise<string> {
  const server = await MariaServer.named(supervisor, 'template');
  const own = await server.start({ now: START_OF_RUN * 1000, random: 1 });
  try {
    await load(own, 'mysql', [{ file: systemTables, up: readFileSync(systemTables, 'utf8') }]);
    // That file has changed the settings of its session.
    await own.close();
    const session = await AdminSession.open(server);
    await load(session, database, schema);
    await server.shutDown(session);
  } catch (error) {
    const explained = server.explained(error);
    server.end();
    throw explained;
  }
  return server.folder;
}

async function load(
  session: AdminSession,
  database: string,
  files: readonly Omit<SchemaFile, 'text'>[],
): Promise<void> {
  await session.expect(`create database if not exists ${identifier(database)}`);
  await session.expect(`use ${identifier(database)}`);
  for (const { file, up } of files) {
    for (const { text, line } of statementsIn(up)) {
      const response = await session.ask(text);
      if (response.kind === 'error') throw new ProgramError(response.message, { file, line });
    }
  }
}
