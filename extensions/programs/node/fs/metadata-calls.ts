import { systemError } from '../../os/disk/system-error.ts';
import type { Inode } from '../../os/disk/volume.ts';
import { expectInteger } from '../internal/argument-errors.ts';
import { accessModeOf, descriptorOf, parseFileMode, pathOf, secondsOf } from './arguments.ts';
import { withDiskUses } from './disk-uses.ts';
import { files, findOrNull } from './lookup.ts';
import { fileSystemStats, statsOf } from './stats.ts';
import type { AnyStats } from './stats.ts';
import type { Action } from './system-call.ts';
import { mayChangeOwner } from '../process/process-users.ts';

const statsFor = (node: Inode, isBigInt: boolean): AnyStats =>
  statsOf(node, files().storeOf(node).volume.linkCountOf(node.id), isBigInt);

/** The options of the `stat` family. Node does not validate them. `abortable.ts` adds `signal`. */
export interface StatOptions {
  readonly bigint?: unknown;
  readonly throwIfNoEntry?: unknown;
}

const MAX_OWNER_ID = 2 ** 32 - 1;

function expectOwner(user: unknown, group: unknown): void {
  expectInteger('uid', user, -1, MAX_OWNER_ID);
  expectInteger('gid', group, -1, MAX_OWNER_ID);
}

function expectOwnIds(ids: readonly unknown[], call: string, path?: string): void {
  if (!mayChangeOwner(ids.map(Number))) throw systemError('EPERM', call, path);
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

/** The `fs` functions that read or change a file's mode, owner, times and other metadata. See `calls.ts`. */
export const metadataCalls = withDiskUses({
  access: (path: unknown, mode?: unknown): Action<void> => {
    const at = pathOf(path);
    const wanted = accessModeOf(mode);
    return () => files().expectAccess('access', at, wanted);
  },
  chmod: (path: unknown, mode: unknown): Action<void> => {
    const [at, bits] = [pathOf(path), parseFileMode(mode)];
    return () => changeMode(at, files().find('chmod', at), bits);
  },
  chown: (path: unknown, user: unknown, group: unknown): Action<void> => {
    const at = pathOf(path);
    expectOwner(user, group);
    return () => {
      files().find('chown', at);
      expectOwnIds([user, group], 'chown', at);
    };
  },
  fchmod: (descriptor: unknown, mode: unknown): Action<void> => {
    const [bits, open] = [parseFileMode(mode), descriptorOf(descriptor)];
    return () => changeMode(files().pathOf('fchmod', open), files().inodeOf('fchmod', open), bits);
  },
  fchown: (descriptor: unknown, user: unknown, group: unknown): Action<void> => {
    expectOwner(user, group);
    const open = descriptorOf(descriptor);
    return () => {
      files().inodeOf('fchown', open);
      expectOwnIds([user, group], 'fchown');
    };
  },
  fstat: (descriptor: unknown, options: StatOptions = {}): Action<AnyStats> => {
    const isBigInt = options.bigint === true;
    const open = descriptorOf(descriptor);
    return () => statsFor(files().inodeOf('fstat', open), isBigInt);
  },
  futimes: (descriptor: unknown, accessed: unknown, modified: unknown): Action<void> => {
    const times = { accessed: secondsOf(accessed, 'atime'), modified: secondsOf(modified, 'mtime') };
    const open = descriptorOf(descriptor);
    return () => changeTimes(files().pathOf('futime', open), files().inodeOf('futime', open), times);
  },
  lchown: (path: unknown, user: unknown, group: unknown): Action<void> => {
    const at = pathOf(path);
    expectOwner(user, group);
    return () => {
      files().find('lchown', at, 'link');
      expectOwnIds([user, group], 'lchown', at);
    };
  },
  lstat: (path: unknown, options?: StatOptions): Action<AnyStats | undefined> =>
    statAt('lstat', 'link', path, options),
  lutimes: (path: unknown, accessed: unknown, modified: unknown): Action<void> => {
    const at = pathOf(path);
    const times = { accessed: secondsOf(accessed), modified: secondsOf(modified) };
    return () => changeTimes(at, files().find('lutime', at, 'link'), times);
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
  utimes: (path: unknown, accessed: unknown, modified: unknown): Action<void> => {
    const at = pathOf(path);
    const times = { accessed: secondsOf(accessed), modified: secondsOf(modified) };
    return () => changeTimes(at, files().find('utime', at), times);
  },
});
