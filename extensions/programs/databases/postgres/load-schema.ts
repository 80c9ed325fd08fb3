import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { BULK_WORK, expectInTime, serverTimeout } from '../shared/deadline.ts';
import type { SchemaFile } from '../shared/schema/schema-files.ts';
import type { Backend } from './backend.ts';
import { CONNECT, allowsTransaction } from './prerequisites.ts';
import { errorField } from './statements.ts';

const execute = promisify(execFile);

/** The error for a schema statement that the server rejects. */
export class SchemaError extends Error {
  readonly file: string;
  /** The line of the statement, or undefined if the server reports no position. */
  readonly line: number | undefined;

  constructor(message: string, file: string, line: number | undefined) {
    super(message);
    this.file = file;
    this.line = line;
  }
}

/** The database into which a schema is loaded. */
export interface EmptyDatabase {
  readonly name: string;
  /** The folder with the server's executables. */
  readonly programs: string;
  /** The arguments with which `psql` connects to the database. */
  readonly psqlArguments: readonly string[];
  session(): Promise<Backend>;
}

/**
 * Matches lines from newer versions of `pg_dump` that older servers and clients reject, and that can safely
 * be dropped.
 */
const NEWER_DUMP = /^(\\(un)?restrict \w+|SET transaction_timeout = 0;)$/gm;
const DATABASE_STATEMENT =
  /^(?:create|drop) database (?:if (?:not )?exists )?(?:"([^"]+)"|([\w$]+))[^;]*;/gim;

/** Hints that are appended to matching server errors. */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [
    /schema "(auth|storage|extensions|realtime|vault)" does not exist|publication "supabase/,
    'Supabase creates this itself: put a dump of its schemas before your migrations in the option schema',
  ],
  [
    /syntax error at or near "\$"/,
    "For placeholders such as ${name}, give the tool's own command as the option migrate",
  ],
  [
    /extension ".*" is not available|could not open extension control file/,
    'Install the extension for the PostgreSQL server of this machine',
  ],
];

/**
 * Executes a schema file in a database.
 *
 * @throws {SchemaError} if the server rejects a statement
 */
export async function loadSchema(schema: SchemaFile, database: EmptyDatabase): Promise<void> {
  const psql = join(database.programs, 'psql');
  const script = { ...schema, up: stripDatabaseCommands(schema.up, database.name) };
  await (existsSync(psql) ? loadWithPsql(psql, script, database) : loadWithSession(script, database));
}

/**
 * Removes a dump's commands to create, drop or connect to the database, which already exists. Line numbers
 * are preserved.
 */
function stripDatabaseCommands(sql: string, name: string): string {
  const blank = (whole: string, quoted?: string, plain?: string): string =>
    (quoted ?? plain) === name ? whole.replace(/[^\n]/g, '') : whole;
  return sql.replace(NEWER_DUMP, '').replace(DATABASE_STATEMENT, blank).replace(CONNECT, blank);
}

function schemaError(message: string, file: string, line: number | undefined): SchemaError {
  const hint = HINTS.find(([pattern]) => pattern.test(message))?.[1];
  return new SchemaError(hint === undefined ? message : `${message}. ${hint}`, file, line);
}

async function loadWithPsql(psql: string, schema: SchemaFile, database: EmptyDatabase): Promise<void> {
  const { file, up, isTransactional = false } = schema;
  const transaction = isTransactional && allowsTransaction(up) ? ['--single-transaction'] : [];
  const options = ['-X', '-q', '-v', 'ON_ERROR_STOP=1', ...transaction, '-f', '-'];
  const running = execute(psql, [...database.psqlArguments, ...options], {
    // Included files are resolved relative to this folder.
    cwd: dirname(file),
    env: { ...process.env, PGCLIENTENCODING: 'UTF8', LC_ALL: 'C' },
    maxBuffer: Infinity,
    timeout: serverTimeout(BULK_WORK),
  });
  // psql stops reading its input at the first error.
  running.child.stdin?.on('error', () => {}).end(up);
  try {
    await running;
  } catch (error) {
    expectInTime(`psql, which loads ${file},`, error);
    const { stderr = '' } = error as { readonly stderr?: string };
    const [, source = '<stdin>', line, message] =
      /^(?:psql:(.*?):(\d+): )?(?:ERROR|FATAL|error): +(.*)/m.exec(stderr) ?? [];
    if (message === undefined) throw error;
    const failed = source === '<stdin>' ? file : join(dirname(file), source);
    throw schemaError(message, failed, line === undefined ? undefined : Number(line));
  }
}

/** Executes a schema file without `psql`, which some packages lack. Backslash commands then cause errors. */
async function loadWithSession({ file, up }: SchemaFile, database: EmptyDatabase): Promise<void> {
  const session = await database.session();
  session.send([
    { kind: 'Q', body: Buffer.from(`${up}\0`) },
    // Fails a `copy … from stdin`, which has nothing to read. Otherwise the server ignores it.
    { kind: 'f', body: Buffer.from('it needs psql, which is installed with a server\0') },
  ]);
  await session.waitUntilReady();
  const error = session.take().find(({ kind }) => kind === 'E')?.body;
  session.close();
  if (error === undefined) return;
  const position = Number(errorField(error, 'P'));
  const line = position > 0 ? [...up].slice(0, position).join('').split('\n').length : undefined;
  throw schemaError(errorField(error, 'M'), file, line);
}
