import { constants } from 'node:fs';
import { posix } from 'node:path';
import { inspect } from 'node:util';
import { program } from '../../runtime/current.ts';
import type { Files } from '../../os/disk/files.ts';
import { systemError } from '../../os/disk/system-error.ts';
import type { ErrorCode } from '../../os/disk/system-error.ts';
import type { Inode } from '../../os/disk/volume.ts';
import {
  withCode,
  expectBoolean,
  expectInteger,
  invalidType,
  invalidValue,
} from '../internal/argument-errors.ts';
import { RMDIR_WARNING, TRUNCATE_WARNING, warnOnce } from '../internal/deprecation.ts';
import { NODE_VERSION } from '../process/version.ts';
import {
  accessModeOf,
  parseFileMode,
  bytesOf,
  decode,
  descriptorOf,
  flagsOf,
  isDescriptor,
  modeOf,
  encodeName,
  optionsOf,
  partToFill,
  partToWrite,
  pathOf,
  positionOf,
  removalOptionsOf,
  secondsOf,
  textToWrite,
} from './arguments.ts';
import type { FileOptions } from './arguments.ts';
import { compoundError } from './compound-error.ts';
import { writeEagerlyIfLogged, isStdoutOrStderr, writeToLog } from './standard-streams.ts';
import { Dirent, fileSystemStats, statsOf } from './stats.ts';
import type { AnyStats } from './stats.ts';
import { callNow, nextChunk } from './system-call.ts';
import { withDiskUses } from './disk-uses.ts';

const files = (): Files => program().files;

const statsFor = (node: Inode, isBigInt: boolean): AnyStats =>
  statsOf(node, files().storeOf(node).volume.linkCountOf(node.id), isBigInt);

/** The options of the `stat` family. Node reads only these two properties, and does not validate them. */
export interface StatOptions {
  readonly bigint?: unknown;
  readonly throwIfNoEntry?: unknown;
}

const TEMP_NAME_CHARACTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';
const MAX_OWNER_ID = 2 ** 32 - 1;
const MAX_BYTES = 2 ** 31 - 1;

function expectOwner(user: unknown, group: unknown): void {
  expectInteger('uid', user, -1, MAX_OWNER_ID);
  expectInteger('gid', group, -1, MAX_OWNER_ID);
}

function withOpenFile<R>(path: string, flags: number, action: (descriptor: number) => R, mode?: number): R {
  const descriptor = files().openFile(path, flags, mode ?? modeOf(undefined, 0o666));
  try {
    return action(descriptor);
  } finally {
    files().close(descriptor);
  }
}

function writeBytes(descriptor: number, data: Uint8Array, position: number | null): number {
  if (isStdoutOrStderr(descriptor)) return writeToLog(descriptor, data);
  const count = files().writePart(descriptor, data, position);
  if (files().isSynchronous(descriptor)) fsyncNow(descriptor);
  return count;
}

function fsyncNow(descriptor: number): void {
  files().syncNow(files().pathOf('fsync', descriptor), files().inodeOf('fsync', descriptor));
}

function readAll(descriptor: number): Buffer {
  const node = files().inodeOf('read', descriptor);
  if (node.kind !== 'file') throw systemError('EISDIR', 'read');
  if (node.size > MAX_BYTES)
    throw Object.assign(new RangeError(`File size (${node.size}) is greater than 2 GiB`), {
      code: 'ERR_FS_FILE_TOO_LARGE',
    });
  const data = Buffer.alloc(node.size);
  return data.subarray(0, files().read(descriptor, data, null));
}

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

/** The inode at a path; null on `ENOENT`. */
export function findOrNull(call: string, path: string, last: 'link' | 'target'): Inode | null {
  try {
    return files().find(call, path, last);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

function pathExists(path: string, last: 'link' | 'target' = 'link'): boolean {
  try {
    files().find('access', path, last);
    return true;
  } catch {
    return false;
  }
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

/** A file's access and modification times, in seconds since the Unix epoch. */
export interface Times {
  readonly accessed: number;
  readonly modified: number;
}

/** Sets a file's atime and mtime. */
export function changeTimes(path: string, node: Inode, { accessed, modified }: Times): void {
  files().touch(path, node, { accessed: accessed * 1000, modified: modified * 1000 });
}

/** Sets the mode of a file or directory. */
export function changeMode(path: string, node: Inode, mode: number): void {
  files().touch(path, node, { mode });
}

const LINK_TYPES: readonly unknown[] = ['dir', 'file', 'junction', null, undefined];

/** Validates the `type` of `symlink`, which matters only on Windows but is checked everywhere. */
function expectLinkType(type: unknown): void {
  if (LINK_TYPES.includes(type)) return;
  if (NODE_VERSION >= 24)
    throw invalidValue('type', type, `must be one of: ${LINK_TYPES.map((each) => inspect(each)).join(', ')}`);
  if (typeof type !== 'string') return;
  const message = `Symlink type must be one of "dir", "file", or "junction". Received "${type}"`;
  throw withCode(new Error(message), 'ERR_FS_INVALID_SYMLINK_TYPE');
}

/** A validated system call that has not run yet. */
type Action<R> = () => R;

function statAt(
  call: string,
  last: 'link' | 'target',
  path: unknown,
  options: StatOptions = {},
): Action<AnyStats | undefined> {
  const at = pathOf(path);
  const isBigInt = options.bigint === true;
  const allowsMissing = options.throwIfNoEntry === false;
  return () => {
    const found = allowsMissing ? findOrNull(call, at, last) : files().find(call, at, last);
    return found === null ? undefined : statsFor(found, isBigInt);
  };
}

/** Runs several operations as one system call: errors are reported under its name. */
function asCall<R>(call: string, paths: readonly [string, string?], action: () => R): R {
  try {
    return action();
  } catch (error) {
    const { code, errno } = error as NodeJS.ErrnoException;
    throw errno === undefined ? error : systemError(code as ErrorCode, call, ...paths);
  }
}

/**
 * The `fs` functions. Each validates its arguments and returns the system call, to be run synchronously or
 * asynchronously. All forms of a function thus throw the same errors, at the time of the call.
 *
 * `sync.ts`, `fs.ts` and `promises.ts` derive those forms. List one that changes the disk in `disk-uses.ts`.
 */
export const calls = withDiskUses({
  access: (path: unknown, mode?: unknown): Action<void> => {
    const at = pathOf(path);
    const needsExecute = (accessModeOf(mode) & constants.X_OK) !== 0;
    return () => {
      const found = files().find('access', at);
      // `X_OK` needs at least one execute bit.
      if (needsExecute && found.kind === 'file' && (found.mode & 0o111) === 0)
        throw systemError('EACCES', 'access', at);
    };
  },
  chmod: (path: unknown, mode: unknown): Action<void> => {
    const [at, bits] = [pathOf(path), parseFileMode(mode)];
    return () => changeMode(at, files().find('chmod', at), bits);
  },
  chown: (path: unknown, user: unknown, group: unknown): Action<void> => {
    const at = pathOf(path);
    expectOwner(user, group);
    return () => void files().find('chown', at);
  },
  close: (descriptor: unknown): Action<void> => {
    const open = descriptorOf(descriptor);
    return () => files().close(open);
  },
  copyFile: (source: unknown, target: unknown, mode?: unknown): Action<void> => {
    const [from, to] = [pathOf(source, 'src'), pathOf(target, 'dest')];
    const flags = flagsOf((accessModeOf(mode) & constants.COPYFILE_EXCL) === 0 ? 'w' : 'wx');
    return () =>
      asCall('copyfile', [from, to], () => {
        const data = withOpenFile(from, flagsOf('r'), readAll);
        withOpenFile(to, flags, (descriptor) => void files().write(descriptor, data, null));
        changeMode(to, files().find('copyfile', to), files().find('copyfile', from).mode);
      });
  },
  fchmod: (descriptor: unknown, mode: unknown): Action<void> => {
    const [bits, open] = [parseFileMode(mode), descriptorOf(descriptor)];
    return () => changeMode(files().pathOf('fchmod', open), files().inodeOf('fchmod', open), bits);
  },
  fchown: (descriptor: unknown, user: unknown, group: unknown): Action<void> => {
    expectOwner(user, group);
    const open = descriptorOf(descriptor);
    return () => void files().inodeOf('fchown', open);
  },
  fstat: (descriptor: unknown, options: StatOptions = {}): Action<AnyStats> => {
    const isBigInt = options.bigint === true;
    const open = descriptorOf(descriptor);
    return () => statsFor(files().inodeOf('fstat', open), isBigInt);
  },
  fsync: (descriptor: unknown): Action<void> => {
    const open = descriptorOf(descriptor);
    return () => fsyncNow(open);
  },
  ftruncate: (descriptor: unknown, size: unknown = 0): Action<void> => {
    expectInteger('len', size);
    const open = descriptorOf(descriptor);
    return () => files().truncate(open, Math.max(0, size));
  },
  futimes: (descriptor: unknown, accessed: unknown, modified: unknown): Action<void> => {
    const times = { accessed: secondsOf(accessed, 'atime'), modified: secondsOf(modified, 'mtime') };
    const open = descriptorOf(descriptor);
    return () => changeTimes(files().pathOf('futime', open), files().inodeOf('futime', open), times);
  },
  lchown: (path: unknown, user: unknown, group: unknown): Action<void> => {
    const at = pathOf(path);
    expectOwner(user, group);
    return () => void files().find('lchown', at, 'link');
  },
  link: (from: unknown, to: unknown): Action<void> => {
    const [existing, path] = [pathOf(from, 'existingPath'), pathOf(to, 'newPath')];
    return () => files().link(existing, path);
  },
  lstat: (path: unknown, options?: StatOptions): Action<AnyStats | undefined> =>
    statAt('lstat', 'link', path, options),
  lutimes: (path: unknown, accessed: unknown, modified: unknown): Action<void> => {
    const at = pathOf(path);
    const times = { accessed: secondsOf(accessed), modified: secondsOf(modified) };
    return () => changeTimes(at, files().find('lutime', at, 'link'), times);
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
  open: (path: unknown, flags?: unknown, mode?: unknown): Action<number> => {
    const [at, how, bits] = [pathOf(path), flagsOf(flags), modeOf(mode, 0o666)];
    return () => files().openFile(at, how, bits);
  },
  /** Prepares `fs.read`. `given` is the offset, length and position, or an options object. */
  read: (descriptor: unknown, into?: unknown, ...given: unknown[]): Action<number> => {
    const open = descriptorOf(descriptor);
    const { part, position } = partToFill(into, given);
    return () => (part.length === 0 ? 0 : files().read(open, part, position));
  },
  readFile: (path: unknown, given?: unknown): Action<string | Buffer> => {
    const options = optionsOf(given);
    const flags = flagsOf(options.flag);
    if (isDescriptor(path)) return () => decode(readAll(path), options);
    const at = pathOf(path);
    return () => decode(withOpenFile(at, flags, readAll), options);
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
          if (recursive === true && shouldDescend(posix.join(top, inside), node, withFileTypes))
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
  readv: (descriptor: unknown, parts: unknown, position?: unknown): Action<number> => {
    const open = descriptorOf(descriptor);
    const buffers = buffersOf(parts);
    return () => {
      if (buffers.length === 0) throw systemError('EINVAL', 'read');
      let at = positionOf(position);
      let total = 0;
      for (const part of buffers) {
        const read = files().read(open, part, at);
        total += read;
        if (at !== null) at += read;
        if (read < part.length) break;
      }
      return total;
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
    const { recursive } = removalOptionsOf(given);
    if (recursive) warnOnce(RMDIR_WARNING, 'DEP0147');
    return () => {
      if (recursive && files().find('lstat', target, 'link').kind === 'folder')
        removeAll(target, false, true);
      else files().removeFolder(target);
    };
  },
  stat: (path: unknown, options?: StatOptions): Action<AnyStats | undefined> =>
    statAt('stat', 'target', path, options),
  statfs: (path: unknown, options: StatOptions = {}): Action<object> => {
    const at = pathOf(path);
    const isBigInt = options.bigint === true;
    return () => {
      files().find('statfs', at);
      return fileSystemStats(isBigInt);
    };
  },
  symlink: (target: unknown, path: unknown, type?: unknown): Action<void> => {
    const [to, at] = [pathOf(target, 'target'), pathOf(path)];
    expectLinkType(type);
    return () => files().makeLink(to, at);
  },
  truncate: (path: unknown, size: unknown = 0): Action<void> => {
    if (typeof path === 'number') {
      warnOnce(TRUNCATE_WARNING, 'DEP0081');
      return calls.ftruncate(path, size);
    }
    const at = pathOf(path);
    return () =>
      withOpenFile(at, flagsOf('r+'), (descriptor) => {
        expectInteger('len', size);
        files().truncate(descriptor, Math.max(0, size));
      });
  },
  unlink: (path: unknown): Action<void> => {
    const at = pathOf(path);
    return () => files().unlink(at);
  },
  utimes: (path: unknown, accessed: unknown, modified: unknown): Action<void> => {
    const at = pathOf(path);
    const times = { accessed: secondsOf(accessed), modified: secondsOf(modified) };
    return () => changeTimes(at, files().find('utime', at), times);
  },
  /** Prepares `fs.write`. `given` is offset, length and position; for a string, position and encoding. */
  write: (descriptor: unknown, data: unknown, ...given: unknown[]): Action<number> => {
    const open = descriptorOf(descriptor);
    if (typeof data === 'string') {
      const [position, encoding] = given;
      const bytes = textToWrite(data, encoding);
      return writeEagerlyIfLogged(open, () => writeBytes(open, bytes, positionOf(position)));
    }
    const { part, position } = partToWrite(bytesOf(data, undefined, 'buffer'), given);
    return writeEagerlyIfLogged(open, () => writeBytes(open, part, position));
  },
  writeFile: (path: unknown, data: unknown, given?: unknown): Action<void> => {
    const { encoding, flag, mode, flush = false } = optionsOf(given);
    if (flush !== null) expectBoolean('options.flush', flush);
    const bytes = bytesOf(data, encoding);
    const write = (descriptor: number): void => {
      let count = 0;
      do count += callNow(calls.write(descriptor, nextChunk(bytes, count)));
      while (count < bytes.length);
      if (flush) fsyncNow(descriptor);
    };
    if (isDescriptor(path)) return () => write(path);
    const [at, flags, bits] = [pathOf(path), flagsOf(flag, 'w'), modeOf(mode, 0o666)];
    return () => withOpenFile(at, flags, write, bits);
  },
  writev: (descriptor: unknown, parts: unknown, position?: unknown): Action<number> => {
    const open = descriptorOf(descriptor);
    const buffers = buffersOf(parts);
    return () => writeBytes(open, Buffer.concat(buffers), positionOf(position));
  },
});

/** Whether a recursive `readdir` descends into an entry. Symlinks are followed only without `withFileTypes`. */
function shouldDescend(path: string, { kind }: Inode, withFileTypes: boolean): boolean {
  return kind === 'folder' || (kind === 'link' && !withFileTypes && isFolderAt(path));
}

function isFolderAt(path: string): boolean {
  try {
    return files().find('stat', path).kind === 'folder';
  } catch {
    return false;
  }
}

function buffersOf(parts: unknown): readonly Uint8Array[] {
  if (!Array.isArray(parts) || !parts.every((part) => ArrayBuffer.isView(part)))
    throw invalidType('buffers', 'an ArrayBufferView[]', parts);
  return parts.map((part) => new Uint8Array(part.buffer, part.byteOffset, part.byteLength));
}
