import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ProgramError } from '../../runtime/program-error.ts';

/** A file of the SQL that makes a database. */
export interface SchemaFile {
  readonly file: string;
  readonly text: string;
  /** What of it is carried out, where the rest would undo it. Its lines have the same numbers. */
  readonly up: string;
}

/**
 * The files that make a database, from files and folders of migrations, in the order in which they are carried out.
 *
 * @throws {ProgramError} if one is not there, or a folder has none
 */
export function schemaFiles(paths: readonly string[]): readonly SchemaFile[] {
  return paths.flatMap(filesAt).map((file) => {
    const text = readFileSync(file, 'utf8');
    return { file, text, up: withoutWayBack(text) };
  });
}

function filesAt(path: string): readonly string[] {
  if (!existsSync(path)) throw new ProgramError('there is no such file', { file: path });
  if (!statSync(path).isDirectory()) return [path];
  const names = (readdirSync(path, { recursive: true }) as string[]).filter((name) => /\.sql$/i.test(name));
  const there = new Set(names);
  const found = names.filter((name) => !isWayBack(name, there)).sort(IN_ORDER.compare);
  if (found.length > 0) return found.map((name) => join(path, name));
  throw new ProgramError(
    "this folder has no .sql file. A program that makes the tables is named by 'migrate': postgres({ migrate: './migrate.ts' })",
    { file: path },
  );
}

/** `2_items.sql` comes before `10_orders.sql`. */
const IN_ORDER = new Intl.Collator('en', { numeric: true });

/** Whether a file takes back what another one does, as `1_items.down.sql` does with `1_items.up.sql` or `1_items.sql`. */
function isWayBack(name: string, there: ReadonlySet<string>): boolean {
  const [whole, before = '', word = '', after = ''] = /^(.*?)\b(down|undo)(\.[^/]*)$/.exec(name) ?? [];
  if (whole === undefined) return false;
  const forwards = [`${before}${word === 'down' ? 'up' : 'do'}${after}`, `${before.slice(0, -1)}${after}`];
  return forwards.some((other) => there.has(other));
}

/** Where a file has both ways, the comment before each of them: of dbmate, goose, sql-migrate and node-pg-migrate. */
const DIRECTION = /^\s*--\s*(?:\+?(?:migrate|goose)[:\s]\s*(up|down)\b|(up|down)\s+migration\b)/i;

/** The users to whom statements give something. A dump names the one of the real database, which it does not make. */
const GIVEN_TO = /\b(?:owner\s+to|for\s+role|grant\b[^;]*?\bto)\s+("[^"]+"|[\w$]+)/gi;
const NOBODY = /^(?:public|group|current_role|current_user|session_user)$/;

/** The users that the files expect to be there: they make them nowhere. */
export function usersExpected(files: readonly SchemaFile[]): readonly string[] {
  const text = files.map(({ up }) => up).join('\n');
  const named = Array.from(text.matchAll(GIVEN_TO), ([, name = '']) =>
    name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase(),
  );
  const made = new Set(
    Array.from(text.matchAll(/\bcreate\s+(?:role|user)\s+"?([\w$-]+)/gi), ([, name = '']) =>
      name.toLowerCase(),
    ),
  );
  return [...new Set(named)].filter((name) => !NOBODY.test(name) && !made.has(name.toLowerCase()));
}

function withoutWayBack(text: string): string {
  let isBack = false;
  const lines = text.split('\n').map((line) => {
    const [, one, other] = DIRECTION.exec(line) ?? [];
    const way = one ?? other;
    if (way !== undefined) isBack = way.toLowerCase() === 'down';
    return isBack ? '' : line;
  });
  return lines.join('\n');
}
