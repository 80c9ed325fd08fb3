import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { relativePath } from '../../../../reports/paths.ts';
import { CommandError } from '../../../../runner/host/command-error.ts';

const git = (cwd: string, ...args: readonly string[]): string =>
  execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity }).replace(/\n$/, '');

/**
 * Returns the files that differ from the commit at which `HEAD` has left `ref`, including those that are not committed.
 * Their paths start from `directory`. Files in the folder `out` are left out.
 *
 * @throws {CommandError} if Git does not know the commit
 */
export function changedFiles(ref: string, directory: string, out: string): readonly string[] {
  try {
    const root = git(directory, 'rev-parse', '--show-toplevel');
    const base = git(root, 'merge-base', '--end-of-options', ref, 'HEAD');
    const lists = [
      git(root, 'diff', '--name-only', '--no-renames', '-z', base, '--'),
      git(root, 'ls-files', '--others', '--exclude-standard', '-z'),
    ];
    const here = realpathSync(directory);
    return (lists.join('').match(/[^\0]+/g) ?? [])
      .map((name) => join(root, name))
      .filter((path) => !path.startsWith(join(resolve(here, out), '/')))
      .map((path) => relativePath(here, path));
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string };
    throw new CommandError('usage', `--since ${ref}: Git finds no common commit of it and HEAD`, {
      notes: [stderr?.trim() || message, 'In CI, fetch the history first, as with fetch-depth: 0.'],
    });
  }
}
