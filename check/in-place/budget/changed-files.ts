import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { relativePath } from '../../../reports/paths.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { isRegistration, parseFunctions, shortName } from '../../causes/source-functions.ts';
import type { SourceFunction } from '../../causes/source-functions.ts';
import { Callers } from './callers.ts';
import type { Caller } from './callers.ts';
import { SOURCE_FILE, isOfService } from './file-roles.ts';

/** Stands for the name of a function that is written into the registration of a route. V8 has no name for it. */
export const INLINE_HANDLER = '(handler)';

/** How a file has changed. `functions` means that nothing outside of these has, and gives the names that V8 has for them. */
export type FileChange =
  | { readonly kind: 'functions'; readonly names: readonly string[]; readonly callers: readonly Caller[] }
  | { readonly kind: 'deleted' | 'outside functions' | 'no source' };

/** The changes by the path of their file. */
export type ChangedFiles = ReadonlyMap<string, FileChange>;

const git = (cwd: string, ...args: readonly string[]): string =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity }).replace(/\n$/, '');

/**
 * Returns the files that differ from the commit at which `HEAD` has left `ref`, including those that are not committed.
 * Their paths start from `directory`. Files in the folder `out` are left out.
 *
 * @throws {CommandError} if Git does not know the commit
 */
export function changedFiles(ref: string, directory: string, out: string): ChangedFiles {
  try {
    const root = git(directory, 'rev-parse', '--show-toplevel');
    const base = git(root, 'merge-base', '--end-of-options', ref, 'HEAD');
    const lists = [
      git(root, 'diff', '--name-only', '--no-renames', '-z', base, '--'),
      git(root, 'ls-files', '--others', '--exclude-standard', '-z'),
    ];
    const here = realpathSync(directory);
    const callers = new Callers(sourcesOf(root, here));
    return new Map(
      (lists.join('').match(/[^\0]+/g) ?? [])
        .filter((name) => !join(root, name).startsWith(join(resolve(here, out), '/')))
        .map((name) => {
          const file = relativePath(here, join(root, name));
          return [file, changeOf(root, base, name, (names) => callers.of(file, names))];
        }),
    );
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string };
    throw new CommandError('usage', `--since ${ref}: Git finds no common commit of it and HEAD`, {
      notes: [stderr?.trim() || message, 'In CI, fetch the history first, as with fetch-depth: 0.'],
    });
  }
}

/** Returns the text of each source file of the service, by its path from `directory`. */
function sourcesOf(root: string, directory: string): ReadonlyMap<string, string> {
  const names = git(root, 'ls-files', '--cached', '--others', '--exclude-standard', '-z').split('\0');
  return new Map(
    names
      .filter((name) => SOURCE_FILE.test(name) && !name.includes('node_modules/'))
      .map((name) => [relativePath(directory, join(root, name)), join(root, name)] as const)
      .filter(([file, path]) => isOfService(file) && statSync(path, { throwIfNoEntry: false })?.isFile())
      .map(([file, path]) => [file, readFileSync(path, 'utf8')]),
  );
}

/** A hunk belongs to a function only if it is inside that function both before and after the change. */
function changeOf(
  root: string,
  base: string,
  name: string,
  callersOf: (names: readonly string[]) => readonly Caller[],
): FileChange {
  const file = join(root, name);
  if (!existsSync(file)) return { kind: 'deleted' };
  if (!SOURCE_FILE.test(name)) return { kind: 'no source' };
  const diff = git(
    root,
    '--literal-pathspecs',
    'diff',
    '-U0',
    '--no-color',
    '--no-ext-diff',
    base,
    '--',
    name,
  );
  const hunks = [...diff.matchAll(/^@@ -(\S+) \+(\S+) /gm)];
  if (hunks.length === 0 || /^new file /m.test(diff)) return { kind: 'outside functions' };
  const before = parseFunctions(file, git(root, 'show', `${base}:${name}`));
  const after = parseFunctions(file, readFileSync(file, 'utf8'));
  const names = hunks.map(([, removed = '', added = '']) => {
    const enclosing = functionAround(after, added);
    return enclosing === functionAround(before, removed) ? enclosing : '';
  });
  return names.includes('')
    ? { kind: 'outside functions' }
    : { kind: 'functions', names, callers: callersOf(names) };
}

/** Returns the name of the innermost function around a range of a diff, such as `12,3`, or an empty string. */
function functionAround(functions: readonly SourceFunction[], range: string): string {
  const [start = 0, length = 1] = range.split(',').map(Number);
  const before = start - Math.sign(length);
  const after = before + length + 1;
  const name = functions.findLast(
    ({ firstLine, lastLine }) => firstLine <= before && after <= lastLine,
  )?.name;
  if (isRegistration(name ?? '')) return INLINE_HANDLER;
  const short = shortName(name ?? '');
  // Functions with one name cannot be told apart when they run.
  return functions.filter((each) => shortName(each.name ?? '') === short).length === 1 ? short : '';
}
