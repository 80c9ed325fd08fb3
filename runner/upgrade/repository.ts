import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { missing } from '../../sim/primitives/values/missing.ts';
import { CommandError } from '../host/command-error.ts';
import { git } from '../host/git.ts';
import type { Host } from '../host/host.ts';

/** A file of a commit. */
interface Entry {
  readonly mode: string;
  readonly object: string;
}

/** A commit of the repository that a folder belongs to. */
export interface Commit {
  readonly id: string;
  /** The top folder of the working tree. */
  readonly top: string;
  /** The commit's files by their paths from `top`, with `/` as the separator. Submodules are omitted. */
  readonly files: ReadonlyMap<string, Entry>;
}

type Environment = Host['environment'];

const LINK = '120000';
const EXECUTABLE = '100755';

/**
 * Resolves a tag, branch or other git revision to a commit.
 *
 * @throws {CommandError} with the reason if there is no such commit
 */
export async function commitOf(ref: string, folder: string, env: Environment): Promise<Commit> {
  const gitText = async (...args: string[]): Promise<string> =>
    (await git(args, folder, env, upgradeError)).toString().replace(/\n$/, '');
  const top = await gitText('rev-parse', '--show-toplevel');
  const id = await gitText('rev-parse', '--verify', '--end-of-options', `${ref}^{commit}`).catch(async () => {
    const message =
      ref === '' ? 'it is empty, and names no release' : `git has no tag, branch or commit '${ref}'`;
    const tags = (await gitText('tag', '--sort=-creatordate')).split('\n').slice(0, 5).join(', ');
    const notes =
      (await gitText('rev-parse', '--is-shallow-repository')) === 'true'
        ? ['The clone is shallow: run git fetch --unshallow --tags, or give actions/checkout fetch-depth: 0.']
        : [
            tags === ''
              ? 'The repository has no tags: git fetch --tags gets them.'
              : `The latest tags: ${tags}`,
          ];
    throw upgradeError(message, notes);
  });
  const listed = (await gitText('ls-tree', '-r', '-z', '--full-tree', id)).split('\0');
  const files = listed.flatMap((line) => {
    const [, mode, object = '', path = ''] = /^(\d+) blob (\w+)\t(.*)$/s.exec(line) ?? [];
    return mode === undefined || path.split('/').includes('..') ? [] : [[path, { mode, object }] as const];
  });
  return { id, top, files: new Map(files) };
}

/** The contents of files of a commit, in their order. */
export async function contentsOf(
  { top, files }: Commit,
  paths: readonly string[],
  env: Environment,
): Promise<readonly Buffer[]> {
  const wanted = paths.map((path) => `${files.get(path)?.object ?? ''}\n`).join('');
  const all = await git(['cat-file', '--batch'], top, env, upgradeError, wanted);
  let at = 0;
  return paths.map((path) => {
    const start = all.indexOf('\n', at) + 1;
    const [, size] = / blob (\d+)\n$/.exec(all.toString('latin1', at, start)) ?? [];
    if (size === undefined) throw upgradeError(`git does not have the content of ${path}`);
    at = start + Number(size) + 1;
    return all.subarray(start, at - 1);
  });
}

/** Writes all files of a commit into a folder. Unlike a checkout or a worktree, this only reads the repository. */
export async function extract(commit: Commit, folder: string, env: Environment): Promise<void> {
  const isLink = (path: string): boolean => commit.files.get(path)?.mode === LINK;
  // Links come last, so that nothing is written through one.
  const paths = [...commit.files.keys()].sort((a, b) => Number(isLink(a)) - Number(isLink(b)));
  for (const [at, content] of (await contentsOf(commit, paths, env)).entries()) {
    const path = paths[at] ?? missing('path');
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    if (isLink(path)) symlinkSync(content, file);
    else writeFileSync(file, content, { mode: commit.files.get(path)?.mode === EXECUTABLE ? 0o755 : 0o644 });
  }
}

/** Returns the error for a release that cannot be obtained. */
export function upgradeError(message: string, notes: readonly string[] = []): CommandError {
  return new CommandError('system', `--upgrade-from: ${message}`, { notes });
}
