import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';

/** A folder of migrations. */
export interface MigrationFolder {
  readonly path: string;
  /** The paths of all files below the folder, relative to it, with `/` as the separator. */
  readonly files: readonly string[];
  /** The subset of `files` that end in `.sql`. */
  readonly sql: readonly string[];
}

/** The migration files that a tool runs, and how it runs them. */
export interface Migrations {
  /** The paths of the files, relative to the folder, in execution order. */
  readonly names: readonly string[];
  /** Whether the tool runs each file in a transaction. */
  readonly isTransactional: boolean;
}

/**
 * Orders the migrations of a folder as one tool does. Returns null if the folder does not belong to that
 * tool.
 *
 * @throws {ProgramError} if the folder is invalid for that tool
 */
export type MigrationTool = (folder: MigrationFolder) => Migrations | null;

/** A collator that compares numbers by value, so that `2_items.sql` comes before `10_orders.sql`. */
export const NUMERIC_ORDER = new Intl.Collator('en', { numeric: true });

/** Lists the files of a migration folder recursively, in numeric order. */
export function readFolder(path: string): MigrationFolder {
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(path, name), { throwIfNoEntry: false })?.isFile() === true)
    .map((name) => name.replaceAll(sep, '/'))
    // macOS adds `._name` beside each file in archives and on foreign disks.
    .filter((name) => !basename(name).startsWith('._'))
    .sort(NUMERIC_ORDER.compare);
  return { path, files, sql: files.filter((name) => /\.sql$/i.test(name)) };
}

/** Creates the error for a folder that Lockstep cannot run as its tool would. */
export function migrationError({ path }: MigrationFolder, name: string, problem: string): ProgramError {
  const hint =
    "Give the tool's own command as the option migrate, or list the SQL files in the option schema";
  return new ProgramError(`${problem}. ${hint}`, { file: join(path, name) });
}

/**
 * Checks a tool's index file against its folder.
 *
 * @throws {ProgramError} if a listed file is missing, or one of the `candidates` is not listed
 */
export function expectListed(
  folder: MigrationFolder,
  index: string,
  listed: readonly string[],
  candidates: readonly string[],
): void {
  const missing = listed.find((name) => !existsSync(join(folder.path, name)));
  if (missing !== undefined)
    throw new ProgramError(`${index} lists this migration, but there is no such file`, {
      file: join(folder.path, missing),
    });
  const known = new Set(listed);
  const unlisted = candidates.find((name) => !known.has(name));
  if (unlisted !== undefined)
    throw migrationError(folder, unlisted, `${index} does not list this file, so its tool never runs it`);
}
