import { readFileSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { CommandError } from '../host/command-error.ts';
import { git } from '../host/git.ts';
import type { Host } from '../host/host.ts';

/** The lines of code that differ from a commit. */
export interface Change {
  /** What was compared, such as `the uncommitted work`. */
  readonly name: string;
  /** The numbers of the new or changed lines, by the absolute path of their file. */
  readonly lines: ReadonlyMap<string, readonly number[]>;
}

const SOURCES = ['ts', 'mts', 'cts', 'tsx', 'js', 'mjs', 'cjs', 'jsx', 'go'].map(
  (ending) => `:(top)*.${ending}`,
);

/** Options that override whatever the user's configuration of git would change in the output. */
const DIFF = [
  '-c',
  'core.quotePath=false',
  'diff',
  '-U0',
  '--no-color',
  '--no-ext-diff',
  '--no-textconv',
  '--no-prefix',
  '--no-relative',
  '--inter-hunk-context=0',
  '--find-renames',
];

const BLANK_OR_COMMENT = /^\s*(?:\/\/|(?:\/\*|\*(?=\s|\/|$))(?!.*\*\/\s*\S)(?!\/\s*\S)|$)/;

/**
 * Returns the source lines of the working tree that differ from `ref`. Without one, that is the uncommitted work, or else
 * the last commit.
 *
 * @throws {CommandError} of kind `usage` if git cannot compare them
 */
export async function changeSince(
  ref: string | null,
  directory: string,
  environment: Host['environment'],
): Promise<Change> {
  const text = async (...args: string[]): Promise<string> =>
    (
      await git(args, directory, environment, (reason) => new CommandError('usage', `--changed: ${reason}`))
    ).toString();
  const top = realpathSync((await text('rev-parse', '--show-toplevel')).replace(/\n$/, ''));
  const untracked = (
    await text('ls-files', '-z', '--others', '--exclude-standard', '--full-name', '--', ...SOURCES)
  )
    .split('\0')
    .filter((file) => file !== '' && !file.split('/').includes('node_modules'))
    .map((file) => [file, codeLines(readFileSync(resolve(top, file), 'utf8'))] as const);
  const since = async (base: string, name: string): Promise<Change> => {
    const files = [
      ...linesOfDiff(await text(...DIFF, '--end-of-options', base, '--', ...SOURCES)),
      ...untracked,
    ];
    return { name, lines: new Map(files.map(([file, lines]) => [resolve(top, file), lines])) };
  };
  if (ref !== null) return since(ref, `the change since ${ref}`);
  const uncommitted = await since('HEAD', 'the uncommitted work');
  return uncommitted.lines.size > 0 ? uncommitted : since('HEAD~', 'the last commit');
}

/** Returns the changed lines of code by file, from a diff without context. A deletion counts for the line before it. */
export function linesOfDiff(diff: string): ReadonlyMap<string, readonly number[]> {
  const files = new Map<string, number[]>();
  for (const part of diff.split(/^diff --git .*\n/m)) {
    const [header = '', ...hunks] = part.split(/^@@ -\S+ \+/m);
    // A deleted file has only its old name.
    const [, file] = [...header.matchAll(/^(?:---|\+\+\+) (?!\/dev\/null$)(.*?)\t?$/gm)].at(-1) ?? [];
    const lines = hunks.flatMap((hunk) => {
      const [first, ...rows] = hunk.split('\n');
      const start = Number.parseInt(first ?? '');
      const codeIn = (sign: string): readonly number[] =>
        codeLines(rows.flatMap((row) => (row.startsWith(sign) ? [row.slice(1)] : [])).join('\n'));
      const added = codeIn('+').map((line) => start + line - 1);
      return added.length === 0 && codeIn('-').length > 0 ? [Math.max(start, 1)] : added;
    });
    if (file !== undefined && lines.length > 0) files.set(file, lines);
  }
  return files;
}

function codeLines(text: string): readonly number[] {
  return text.split('\n').flatMap((line, at) => (BLANK_OR_COMMENT.test(line) ? [] : [at + 1]));
}
