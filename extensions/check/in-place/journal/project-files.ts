import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { entryAt } from '../../agent/effects/file-layer.ts';
import { namesIn } from './contents.ts';

/** A package manager or Git can restore what is in these folders. */
const FOREIGN = ['node_modules', '.git'];

/**
 * Yields the paths of a project, the nearest first: its own entries, the files above it in its repository, and then its
 * folders level by level. A link to a file is followed by that file.
 */
export function* projectFiles(project: string, excluded: readonly string[]): Generator<string> {
  const folders = [project];
  for (const folder of folders) {
    const paths = entriesOf(folder).filter((path) => !excluded.includes(path));
    for (const path of folder === project ? [...paths, ...filesAbove(project)] : paths) {
      const entry = entryAt(path);
      yield path;
      if (entry?.isDirectory() === true) folders.push(path);
      if (entry?.isSymbolicLink() !== true || !existsSync(path)) continue;
      const target = realpathSync(path);
      if (entryAt(target)?.isFile() === true) yield target;
    }
  }
}

function entriesOf(folder: string): readonly string[] {
  return namesIn(folder)
    .map((name) => join(folder, name))
    .filter((path) => !FOREIGN.includes(basename(path)));
}

function filesAbove(project: string): readonly string[] {
  const parents: string[] = [];
  for (let folder = project; !existsSync(join(folder, '.git')); parents.push(folder)) {
    if (folder === dirname(folder)) return [];
    folder = dirname(folder);
  }
  return parents.flatMap(entriesOf).filter((path) => entryAt(path)?.isDirectory() === false);
}
