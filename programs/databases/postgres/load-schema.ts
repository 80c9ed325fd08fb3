import { execFile } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Backend } from './backend.ts';
import type { SchemaFile } from '../shared/schema-files.ts';
import { fieldOf } from './statements.ts';

const execute = promisify(execFile);

/** The server rejects a statement of the schema. */
export class SchemaError extends Error {
  readonly file: string;
  /** Undefined: the server does not say. */
  readonly line: number | undefined;

  constructor(message: string, file: string, line: number | undefined) {
    super(message);
    this.file = file;
    this.line = line;
  }
}

/** A database without tables. */
export interface EmptyDatabase {
  /** The folder with the programs of its server. */
  readonly programs: string;
  /** What tells `psql` where it is. */
  readonly place: readonly string[];
  /** Where files can be written. */
  readonly folder: string;
  session(): Promise<Backend>;
}

/**
 * Carries out a file in a database.
 *
 * @throws {SchemaError}
 */
export async function loadSchema(schema: SchemaFile, database: EmptyDatabase): Promise<void> {
  const psql = join(database.programs, 'psql');
  await (existsSync(psql) ? byClient(psql, schema, database) : bySession(schema, database));
}

async function byClient(psql: string, schema: SchemaFile, database: EmptyDatabase): Promise<void> {
  const { place, folder } = database;
  const { file, text, up } = schema;
  const part = join(folder, 'schema.sql');
  // As long as it is whole, it can read others beside it.
  if (up !== text) writeFileSync(part, up);
  const options = ['-X', '-q', '-v', 'ON_ERROR_STOP=1', '-f', up === text ? file : part];
  try {
    await execute(psql, [...place, ...options]);
  } catch (error) {
    const { stderr = '' } = error as { readonly stderr?: string };
    const [, line, message] = /:(\d+): (?:ERROR|FATAL): +(.*)/.exec(stderr) ?? [];
    throw message === undefined ? error : new SchemaError(message, file, Number(line));
  }
}

/** Some packages have a server without the client: its own commands, which begin with \, are errors then. */
async function bySession({ file, up }: SchemaFile, database: EmptyDatabase): Promise<void> {
  const session = await database.session();
  session.send([
    { kind: 'Q', body: Buffer.from(`${up}\0`) },
    // `copy … from stdin` has nothing to read. Otherwise the server ignores it.
    { kind: 'f', body: Buffer.from('it needs psql, which is installed with a server\0') },
  ]);
  await session.ready();
  const error = session.take().find(({ kind }) => kind === 'E')?.body;
  session.close();
  if (error === undefined) return;
  const position = Number(fieldOf(error, 'P'));
  const line = position > 0 ? [...up].slice(0, position).join('').split('\n').length : undefined;
  throw new SchemaError(fieldOf(error, 'M'), file, line);
}
