import { posix } from 'node:path';
import { inspect } from 'node:util';
import { systemError } from '../../os/disk/system-error.ts';
import type { Inode } from '../../os/disk/volume.ts';
import { program } from '../../runtime/current.ts';
import { expectBoolean, invalidValue } from '../internal/argument-errors.ts';
import { encodeName, modeOf, optionsOf, pathOf, removalOptionsOf } from './arguments.ts';
import type { FileOptions } from './arguments.ts';
import { compoundError } from './compound-error.ts';
import { withDiskUses } from './disk-uses.ts';
import { files, findOrNull, isFolderAt, pathExists } from './lookup.ts';
import { Dirent } from './stats.ts';
import { asCall } from './system-call.ts';
import type { Action } from './system-call.ts';

const TEMP_NAME_CHARACTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

function removeAll(target: string, isForced: boolean, isRecursive: boolean): void {
  const found = isForced ? findOrNull('lstat', target, 'link') : files().find('lstat', target, 'link');
  if (found === null) return;
  if (found.kind !== 'folder') {
    files().unlink(target);
    return;
  }
  if (!isRecursive) {
    const info = {
      code: 'EISDIR',
      message: 'is a directory',
      path: target,
      syscall: 'rm',
      errno: 21,
    } as const;
    throw compoundError('ERR_FS_EISDIR', 'Path is a directory', info);
  }
  for (const [name] of files().entriesOf(target)) removeAll(posix.join(target, name), isForced, isRecursive);
  files().removeFolder(target);
}

/** Recursive `mkdir`. Returns the first directory that it creates. */
function makeFolders(path: string, mode: number): string | undefined {
  const found = findOrNull('mkdir', path, 'link');
  if (found !== null) {
    // A dangling symlink exists, but is not a directory.
    if (files().find('mkdir', path).kind !== 'folder') throw systemError('EEXIST', 'mkdir', path);
    return undefined;
  }
  const first = makeFolders(posix.dirname(path), mode);
  files().makeFolder(path, mode);
  return first ?? path;
}

const LINK_TYPES: readonly unknown[] = ['dir', 'file', 'junction', null, undefined];

/** Validates the `type` argument of `symlink`. It matters only on Windows, but Node validates it everywhere. */
function expectLinkType(type: unknown): void {
  if (!LINK_TYPES.includes(type))
    throw invalidValue('type', type, `must be one of: ${LINK_TYPES.map((each) => inspect(each)).join(', ')}`);
}

/** An option of `readdir` that `opendir` sets, because it never follows symlinks. */
export const KEEPS_LINKS = Symbol('keepsLinks');

/** Whether a recursive `readdir` descends into an entry. */
function shouldDescend(path: string, { kind }: Inode, options: FileOptions): boolean {
  return kind === 'folder' || (kind === 'link' && !(KEEPS_LINKS in options) && isFolderAt(path));
}

/** The `fs` functions that list, resolve, create and remove the entries of directories. See `calls.ts`. */
export const directoryCalls = withDiskUses({
  link: (from: unknown, to: unknown): Action<void> => {
    const [existing, path] = [pathOf(from, 'existingPath'), pathOf(to, 'newPath')];
    return () => files().link(existing, path);
  },
  mkdir: (path: unknown, given?: unknown): Action<string | undefined> => {
    const target = pathOf(path);
    const isMode = typeof given === 'number' || typeof given === 'string';
    const { recursive = false, mode = 0o777 } = (isMode ? { mode: given } : (given ?? {})) as FileOptions;
    expectBoolean('options.recursive', recursive);
    const bits = modeOf(mode, 0o777);
    return () => {
      if (recursive && target !== '')
        return asCall('mkdir', [target], () => makeFolders(posix.join(target, '.'), bits));
      files().makeFolder(target, bits);
      return undefined;
    };
  },
  mkdtemp: (prefix: unknown, given?: unknown): Action<string> => {
    const [options, start] = [optionsOf(given), pathOf(prefix, 'prefix')];
    return () => {
      const { random } = program().kernel;
      const path = start + Array.from({ length: 6 }, () => random.pick([...TEMP_NAME_CHARACTERS])).join('');
      asCall('mkdtemp', [`${start}XXXXXX`], () => files().makeFolder(path, 0o700));
      return encodeName(path, options);
    };
  },
  readdir: (path: unknown, given?: unknown): Action<(string | Dirent)[]> => {
    const [options, top] = [optionsOf(given), pathOf(path)];
    const { recursive = false, withFileTypes = false } = options;
    if (recursive !== null) expectBoolean('options.recursive', recursive);
    return () => {
      const found: (string | Dirent)[] = [];
      const folders = [''];
      // Breadth-first: subdirectories are appended during the loop.
      for (const below of folders) {
        for (const [name, node] of files().entriesOf(below === '' ? top : posix.join(top, below))) {
          const inside = posix.join(below, name);
          found.push(
            withFileTypes
              ? new Dirent(encodeName(name, options), posix.join(top, below), node)
              : encodeName(inside, options),
          );
          if (recursive === true && shouldDescend(posix.join(top, inside), node, options))
            folders.push(inside);
        }
      }
      return found;
    };
  },
  readlink: (path: unknown, given?: unknown): Action<string> => {
    const [options, at] = [optionsOf(given), pathOf(path, 'oldPath')];
    return () => {
      const node = files().find('readlink', at, 'link');
      if (node.kind !== 'link') throw systemError('EINVAL', 'readlink', at);
      return encodeName(node.target, options);
    };
  },
  nativeRealpath: (path: unknown, given?: unknown): Action<string> => {
    const [options, at] = [optionsOf(given), pathOf(path)];
    return () => encodeName(files().realPath(at), options);
  },
  /**
   * Prepares `fs.realpath`. Node makes one system call per path component, so an error names the missing
   * component. Any value is converted to a path.
   */
  realpath: (path: unknown, given?: unknown): Action<string> => {
    const options = optionsOf(given);
    const at = files().absolutePath(pathOf(path instanceof URL ? path : String(path)));
    return () => {
      const names = at.split('/');
      for (let count = 2; !pathExists(at, 'target') && count <= names.length; count += 1) {
        const part = names.slice(0, count).join('/');
        files().find('lstat', part, 'link');
        files().find('stat', part);
      }
      return encodeName(files().realPath(at), options);
    };
  },
  rename: (from: unknown, to: unknown): Action<void> => {
    const [path, dest] = [pathOf(from, 'oldPath'), pathOf(to, 'newPath')];
    return () => files().rename(path, dest);
  },
  rm: (path: unknown, given?: unknown): Action<void> => {
    const target = pathOf(path);
    const { recursive, force } = removalOptionsOf(given);
    return () => removeAll(target, force, recursive);
  },
  rmdir: (path: unknown, given?: unknown): Action<void> => {
    const target = pathOf(path);
    const { recursive } = Object(given) as FileOptions;
    if (recursive !== undefined) throw invalidValue('options.recursive', recursive, 'is no longer supported');
    // Node validates the other options, and ignores them.
    removalOptionsOf(given);
    return () => files().removeFolder(target);
  },
  symlink: (target: unknown, path: unknown, type?: unknown): Action<void> => {
    const [to, at] = [pathOf(target, 'target'), pathOf(path)];
    expectLinkType(type);
    return () => files().makeLink(to, at);
  },
  unlink: (path: unknown): Action<void> => {
    const at = pathOf(path);
    return () => files().unlink(at);
  },
});
