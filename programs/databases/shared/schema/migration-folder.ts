import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { ProgramError } from '../../../runtime/program-error.ts';

/** A folder of migrations. */
export interface Folder {
  readonly path: string;
  /** Every file below it, relative to it, with `/` as the separator. */
  readonly files: readonly string[];
  /** Those that end in `.sql`. */
  readonly sql: readonly string[];
}

/** What a migration tool runs. */
export interface Migrations {
  /** Paths from the folder, in order. */
  readonly names: readonly string[];
  /** Whether the tool runs each file in a transaction. */
  readonly isTransactional: boolean;
}

/** Orders the migrations of a folder; null if the folder is not of this tool. @throws {ProgramError} */
export type Tool = (folder: Folder) => Migrations | null;

/** `2_items.sql` comes before `10_orders.sql`. */
export const NUMERIC_ORDER = new Intl.Collator('en', { numeric: true });

/** Lists a folder. */
export function readFolder(path: string): Folder {
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(path, name), { throwIfNoEntry: false })?.isFile() === true)
    .map((name) => name.replaceAll(sep, '/'))
    // macOS adds `._name` beside each file in archives and on foreign disks.
    .filter((name) => !basename(name).startsWith('._'))
    .sort(NUMERIC_ORDER.compare);
  return { path, files, sql: files.filter((name) => /\.sql$/i.test(name)) };
}

/** The error for a folder that Lockstep cannot run as its tool would. */
export function migrationError({ path }: Folder, name: string, problem: string): ProgramError {
  const hint =
    "Give the tool's own command as the option migrate, or list the SQL files in the option schema";
  return new ProgramError(`${problem}. ${hint}`, { file: join(path, name) });
}

/** @throws {ProgramError} unless the files that `index` lists are exactly the `candidates` */
export function expectListed(
  folder: Folder,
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
