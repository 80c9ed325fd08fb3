import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { decodeText } from '../../../../../platform/source/decode-text.ts';
import { migrationsIn } from './tools.ts';

/** An SQL file of a schema. */
export interface SchemaFile {
  readonly file: string;
  readonly text: string;
  /** The SQL to execute: `text` without its rollback section, with the same line numbers. */
  readonly up: string;
  /** Whether the migration tool would run the file in one transaction. */
  readonly isTransactional?: boolean;
}

/**
 * Matches the comment that starts the up or down section of a file, in dbmate, goose, sql-migrate and
 * node-pg-migrate.
 */
const DIRECTION = /^\s*--[\s-]*(?:\+?(?:migrate|goose)[:\s]\s*(up|down)\b|(up|down)\s+migration\b)/i;
const NO_TRANSACTION = /^\s*--.*\b(transaction:\s*false|no\s*transaction)\b/im;
/** Drizzle's statement separator. Drizzle sends the statements one by one, so they need no semicolon. */
const BREAKPOINT = '--> statement-breakpoint';

/**
 * Reads SQL files and migration folders, and returns the files in execution order.
 *
 * @throws {ProgramError} if a path does not exist, or a folder cannot be run as its tool runs it
 */
export function schemaFiles(paths: readonly string[]): readonly SchemaFile[] {
  return paths.flatMap((path) => {
    if (!existsSync(path)) throw new ProgramError('there is no such file', { file: path });
    if (!statSync(path).isDirectory()) return [read(path, false)];
    const { names, isTransactional } = migrationsIn(path);
    return names.map((name) => read(join(path, name), isTransactional));
  });
}

function read(file: string, isTransactional: boolean): SchemaFile {
  const bytes = readFileSync(file);
  if (bytes.toString('latin1', 0, 5) === 'PGDMP')
    throw new ProgramError(
      'this is an archive of pg_dump, not SQL. Convert it: pg_restore -f schema.sql FILE',
      { file },
    );
  const text = decodeText(bytes, file);
  const up = withoutRollback(text).replaceAll(BREAKPOINT, ';');
  return {
    file,
    text,
    up,
    isTransactional: isTransactional && !NO_TRANSACTION.test(up),
  };
}

function withoutRollback(text: string): string {
  let isRollback = false;
  const lines = text.split('\n').map((line) => {
    const [, one, other] = DIRECTION.exec(line) ?? [];
    const direction = one ?? other;
    if (direction !== undefined) isRollback = direction.toLowerCase() === 'down';
    return isRollback ? '' : line;
  });
  return lines.join('\n');
}
