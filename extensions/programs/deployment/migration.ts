import { basename, dirname } from 'node:path';
import { loadProgramCode, withNext } from '../runtime/modules/code.ts';
import type { Code } from '../runtime/modules/code.ts';
import { program as current } from '../runtime/current.ts';
import { schemaFiles } from '../databases/shared/schema/schema-files.ts';
import type { SchemaFile } from '../databases/shared/schema/schema-files.ts';
import type {
  EarlierRelease,
  FolderOf,
  ProgramProcess,
  PatchedFiles,
} from '../../../platform/programs/loadable-process.ts';
import { createProgramProcess } from '../runtime/program-process.ts';
import { expectKnown, folderInStack } from '../runtime/program.ts';
import { pathOf } from '../runtime/program-options.ts';
import type { ProgramOptions } from '../runtime/program-options.ts';
import { migrationSucceeds } from './migration-succeeds.ts';
import { parseDatabaseUrl, sqlMigrator } from './sql-migrator.ts';

/** Options of {@link migration}. An SQL migration needs only `DATABASE_URL` in `env`. */
export type MigrationOptions = Pick<ProgramOptions, 'args' | 'env' | 'envFile' | 'files'>;

/**
 * A node that migrates a database as a step of a deployment. It waits until the deployment reaches that step,
 * then runs, and restarts after an error or a crash until it has succeeded once. `path` is a Node program, an
 * SQL file or a folder of SQL files, relative to the calling module.
 *
 * ```ts
 * nodes: { db, a: server, b: server, expand: migration('./expand.sql', { env: { DATABASE_URL } }) },
 * deployment: ['expand', ['a', 'b']],
 * ```
 */
export function migration(path: string, options: MigrationOptions = {}): ProgramProcess {
  expectKnown('migration', options, ['args', 'env', 'envFile', 'files']);
  const calledHere = new Error('called here');
  const { args = [], env = {}, envFile = [], files = {} } = options;
  const database = /\.[cm]?[jt]s$/.test(path) ? null : parseDatabaseUrl(env['DATABASE_URL']);
  const file = `/${basename(path)}`;
  const load = async (
    folderOf: FolderOf = folderInStack,
    earlier?: EarlierRelease,
    patched?: PatchedFiles,
  ): Promise<Code> => {
    const real = pathOf(path, folderOf(calledHere));
    const code =
      database === null
        ? loadProgramCode(real, { namedIn: dirname(real), patched })
        : sqlMigrator(await newFiles(real, earlier), database, earlier !== undefined);
    return withNext(IDLE, { code: runUntilSuccess(code), isMigration: true });
  };
  const invocation = { file, args, env, envFiles: [envFile].flat().reverse(), files, restart: '1s' } as const;
  const process = createProgramProcess(load, invocation, null);
  return { ...process, properties: () => [...(process.properties?.() ?? []), migrationSucceeds] };
}

/** Returns the SQL files at a path, except those that the earlier release already had. */
async function newFiles(path: string, earlier?: EarlierRelease): Promise<readonly SchemaFile[]> {
  const files = schemaFiles([path]);
  const released = await Promise.all(files.map(async ({ file }) => (await earlier?.files(file)) ?? null));
  return files.filter((_, at) => released[at] === null);
}

const IDLE: Code = {
  digest: '',
  hasAssertions: false,
  start() {
    const program = current();
    program.hasLoaded = true;
    program.termination.hasFinished = true;
    return {};
  },
};

/** Wraps a migration's code so that it is not run again once it has succeeded. */
function runUntilSuccess(code: Code): Code {
  return {
    ...code,
    start() {
      const program = current();
      const { termination, kernel } = program;
      const { version } = kernel.out;
      if (version?.isChanging !== true) return IDLE.start();
      // A migration exits when its work is done, even if its module exports functions.
      program.canBeCalled = false;
      termination.atEnd.add(() => {
        if (termination.hasSucceeded) version.isChanging = false;
      });
      return code.start();
    },
  };
}
