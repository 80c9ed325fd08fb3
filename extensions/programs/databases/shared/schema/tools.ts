import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { decodeText } from '../../../../../platform/source/decode-text.ts';
import { flyway } from './flyway.ts';
import { expectListed, readFolder, migrationError } from './migration-folder.ts';
import type { MigrationFolder, Migrations, MigrationTool } from './migration-folder.ts';

/** Matches a migration written in a programming language, whose file or folder name has a version. */
const CODE_MIGRATION =
  /(^|\/)(\d[^/]*|[VR][\d._]*__[^/]*|migration\d[^/]*|\d[^/]*\/(migration|index|up))(?<!\.d|\.test|\.spec)\.([cm]?[jt]s|go|py|rb|java|kt|php|exs)$/i;

const readText = ({ path }: MigrationFolder, name: string): string =>
  decodeText(readFileSync(join(path, name)), join(path, name));

/** Orders a Drizzle folder by its journal. */
const drizzle: MigrationTool = (folder) => {
  const journal = 'meta/_journal.json';
  if (!folder.files.includes(journal)) return null;
  let names: readonly string[];
  try {
    const { entries } = JSON.parse(readText(folder, journal)) as { entries: readonly { tag: string }[] };
    names = entries.map(({ tag }) => `${tag}.sql`);
  } catch {
    throw new ProgramError("this is not a Drizzle journal, which is JSON with a list 'entries'", {
      file: join(folder.path, journal),
    });
  }
  const listed = new Set(names);
  expectListed(
    folder,
    journal,
    names,
    folder.sql.filter((name) => listed.has(name) || !isRollback(name, folder)),
  );
  return { names, isTransactional: true };
};

/** Orders a Prisma folder. Its subfolders are sorted as text, so `10_b` comes before `2_a`. */
const prisma: MigrationTool = (folder) => {
  if (!folder.files.includes('migration_lock.toml')) return null;
  const names = folder.sql.filter((name) => /^[^/]+\/migration\.sql$/.test(name));
  const other = folder.sql.find(
    (name) => !names.includes(name) && !/^(down|rollback)\b/i.test(basename(name)),
  );
  if (other !== undefined)
    throw migrationError(folder, other, 'Prisma runs only the files named migration.sql');
  const folderOf = (name: string): Buffer => Buffer.from(name.slice(0, name.indexOf('/')));
  return { names: names.toSorted((a, b) => Buffer.compare(folderOf(a), folderOf(b))), isTransactional: true };
};

/**
 * Orders a Sqitch folder by its plan. A reworked change appears in the plan twice, and its earlier script has
 * a tag in its name.
 */
const sqitch: MigrationTool = (folder) => {
  const isDeploy = basename(folder.path) === 'deploy' && existsSync(join(folder.path, '../sqitch.plan'));
  if (!isDeploy && !folder.files.includes('sqitch.plan')) return null;
  const prefix = isDeploy ? '' : 'deploy/';
  const entries = readText(folder, isDeploy ? '../sqitch.plan' : 'sqitch.plan')
    .split('\n')
    .flatMap((line) => /^\s*\+?\s*([^\s%#[][^\s#[]*)/.exec(line)?.[1] ?? []);
  const names = entries.flatMap((change, at) => {
    if (change.startsWith('@')) return [];
    const rework = entries.indexOf(change, at + 1);
    const tags = rework < 0 ? [''] : entries.slice(at, rework).filter((entry) => entry.startsWith('@'));
    const scripts = tags.map((tag) => `${prefix}${change}${tag}.sql`);
    return scripts.findLast((name) => folder.sql.includes(name)) ?? scripts[0] ?? `${prefix}${change}.sql`;
  });
  expectListed(
    folder,
    'sqitch.plan',
    names,
    folder.sql.filter((name) => name.startsWith(prefix)),
  );
  return { names, isTransactional: false };
};

/**
 * Orders a Supabase project folder, skipping SQL that is not a migration, such as tests and declarative
 * schemas.
 */
const supabase: MigrationTool = (folder) => {
  if (!folder.files.includes('config.toml') || !folder.sql.some((name) => name.startsWith('migrations/')))
    return null;
  const ifExists = (name: string): readonly string[] => (folder.sql.includes(name) ? [name] : []);
  const migrations = migrationsIn(join(folder.path, 'migrations')).names.map((name) => `migrations/${name}`);
  return { names: [...ifExists('roles.sql'), ...migrations, ...ifExists('seed.sql')], isTransactional: true };
};

/**
 * Orders a folder by file name, as for dbmate, goose, golang-migrate, node-pg-migrate, and folders without a
 * tool.
 */
function byName(folder: MigrationFolder): Migrations {
  const changelog = folder.files.find((name) => /changelog[^/]*\.(xml|ya?ml|json)$/i.test(name));
  if (changelog !== undefined)
    throw migrationError(folder, changelog, 'a changelog of Liquibase decides what runs here');
  const names = folder.sql.filter((name) => !isRollback(name, folder));
  const versions = new Map<string, string>();
  for (const name of names) {
    const version = /^0*(\d+)_[^/]*\.up\.sql$/i.exec(name)?.[1];
    const other = versions.get(version ?? '');
    if (other !== undefined)
      throw migrationError(folder, name, `${other} has the same version, so their order is unknown`);
    if (version !== undefined) versions.set(version, name);
  }
  return { names, isTransactional: names.every((name) => /^\d/.test(name)) };
}

/** Whether a file undoes a migration, as `1_items.down.sql` and `down/1_items.sql` do. */
function isRollback(name: string, { sql }: MigrationFolder): boolean {
  if (/(^|\/)(down|undo|revert|rollbacks?)\//i.test(name)) return true;
  const [whole, before = '', word = '', after = ''] =
    /^(.*?)(?<![a-z])(down|undo|rollback)(\.[^/]*)$/i.exec(name) ?? [];
  if (whole === undefined) return false;
  if (before.endsWith('.')) return true;
  const forward = word.toLowerCase() === 'undo' ? 'do' : 'up';
  const counterparts = [
    `${before}${forward}${after}`,
    `${before.slice(0, -1)}${after}`,
    `${before}migration.sql`,
  ];
  return sql.some((other) => counterparts.some((each) => each.toLowerCase() === other.toLowerCase()));
}

/**
 * Rejects a folder with migrations written as code. db-migrate's scripts are allowed, because they only run
 * the SQL files of the same name.
 */
function expectOnlySql(folder: MigrationFolder): void {
  const stems = new Set(folder.sql.map((name) => basename(name).replace(/-up\.sql$/, '')));
  const code = folder.files.find(
    (name) => CODE_MIGRATION.test(name) && !stems.has(basename(name).replace(/\.\w+$/, '')),
  );
  if (code !== undefined)
    throw migrationError(folder, code, `the migration ${basename(code)} is code, not SQL`);
}

/**
 * Returns the SQL files of a folder, in the order in which its migration tool runs them.
 *
 * @throws {ProgramError} if there are none, if their order is unknown, or if some migration would be left out
 */
export function migrationsIn(path: string): Migrations {
  const folder = readFolder(path);
  if (folder.sql.length === 0)
    throw new ProgramError(
      "this folder has no .sql file. To run a migration tool, give its command: postgres({ migrate: 'npm run migrate' })",
      { file: path },
    );
  // Supabase is checked first, because its functions are code but not migrations.
  const ofSupabase = supabase(folder);
  if (ofSupabase !== null) return ofSupabase;
  expectOnlySql(folder);
  return drizzle(folder) ?? prisma(folder) ?? sqitch(folder) ?? flyway(folder) ?? byName(folder);
}
