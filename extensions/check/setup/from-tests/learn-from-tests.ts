import { dirname, join, resolve } from 'node:path';
import type { LoadedSystem } from '../../../../runner/backend/loaded-system.ts';
import { writeFileWhole } from '../../../../runner/files/output-file.ts';
import { CommandError } from '../../../../runner/host/command-error.ts';
import type { Host } from '../../../../runner/host/host.ts';
import { refillStatements } from '../../../programs/api/sandbox.ts';
import type { DatabaseContents } from '../../../programs/api/sandbox.ts';
import { recordTests } from '../../record/record-tests.ts';
import { NODE_NAMES } from '../guess.ts';
import type { Guess } from '../guess.ts';
import { secretsIn } from '../secrets.ts';
import { draftsOf, workloadOf } from './workload.ts';

const HEADING = '-- Written by `lockstep init service` from a run of the tests.';

/**
 * Records the tests with a first system, and writes the tables and rows that they have used beside it. Returns a
 * function that replaces the guesses of a system with what the tests have shown.
 *
 * @throws {CommandError} if no request of the tests has succeeded
 */
export async function learnFromTests(
  command: readonly string[],
  loaded: LoadedSystem,
  host: Pick<Host, 'directory' | 'onInterrupt' | 'progress'>,
): Promise<(guess: Guess) => Guess> {
  const { requests, variables = {} } = await recordTests(command, loaded, host, { isSetup: true });
  const { drafts, state } = draftsOf(requests) ?? {};
  if (drafts === undefined || workloadOf(drafts[0]).requests.length === 0)
    throw new CommandError('usage', 'the tests have made no successful request that a system can repeat', {
      notes: [`Their output is in ${join(dirname(loaded.path), 'recorded', 'output.log')}.`],
    });
  const contents = state?.[NODE_NAMES.postgres];
  const tables =
    contents === undefined || contents.schema === '' || Object.keys(contents.tables).length === 0
      ? null
      : writeTables(contents, dirname(loaded.path), host.directory);
  const ofTests = Object.fromEntries(Object.entries(variables).filter(([name]) => name !== 'NODE_ENV'));
  return (guess) => ({
    ...guess,
    ...(tables && {
      schema: tables,
      migrate: null,
      missing: guess.missing.filter((each) => !guess.tableProblems.includes(each)),
    }),
    env: { ...guess.env, ...ofTests },
    secrets: [...guess.secrets, ...secretsIn(ofTests)],
    database: guess.database || (requests.at(-1)?.after?.[NODE_NAMES.mariadb]?.database ?? ''),
    drafts,
    workload: workloadOf(drafts[0]),
  });
}

/** Writes the schema and the rows of an SQL database into the system's folder, and returns the paths of these files. */
export function writeTables(
  contents: DatabaseContents,
  folder: string,
  directory: string,
): readonly string[] {
  const schemaFile = join(folder, 'from-tests', 'schema.sql');
  writeFileWhole(resolve(directory, schemaFile), `${HEADING}\n${contents.schema}`);
  const filled = Object.entries(contents.tables).filter(([, rows]) => rows !== '[]');
  if (filled.length === 0) return [schemaFile];
  const statements = [
    ...(contents.kind === 'postgres' ? ['set search_path = public'] : []),
    ...refillStatements(
      contents,
      filled.map(([name]) => name),
    ),
    ...Object.entries(contents.sequences).map(
      ([name, last]) => `select setval('${name.replaceAll("'", "''")}', ${last})`,
    ),
  ];
  // Any row may be private, and Git ignores the folder of the recording.
  const rowsFile = join(folder, 'recorded', 'rows.sql');
  writeFileWhole(resolve(directory, rowsFile), `${HEADING}\n${statements.join(';\n')};\n`, 'private');
  return [schemaFile, rowsFile];
}
