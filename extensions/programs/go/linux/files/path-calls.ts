import { mayChangeOwner } from '../../../node/process/process-users.ts';
import type { Inode } from '../../../os/disk/volume.ts';
import { onDisk } from '../call.ts';
import type { Calls, Pending, Result } from '../call.ts';
import { O } from '../description.ts';
import { Device } from '../devices.ts';
import { ERRNO, errnoOf, fail } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { DiskFile } from './disk-file.ts';
import { kernelFileType, mayBeKernelFile, openKernelFile } from './kernel-files.ts';
import { AT_FDCWD, kernelFileLabel, pathAt, pathOfFolder } from './paths.ts';
import { MAY } from '../../../os/disk/permissions.ts';
import { resolvePath } from '../../../os/disk/resolve-path.ts';
import { writeDiskStatus, writeSpecialStatus, writeStatus } from './status.ts';

const AT_SYMLINK_NOFOLLOW = 0x100;
const AT_REMOVEDIR = 0x200;
const RENAME_NOREPLACE = 1;
/** The nanoseconds that stand for the current time, and for no change, in `utimensat`. */
const [UTIME_NOW, UTIME_OMIT] = [2 ** 30 - 1, 2 ** 30 - 2];

/** Returns the result of a change of owner. */
export function changeOwner(user: number, group: number): number {
  return mayChangeOwner([user, group]) ? 0 : ERRNO.EPERM;
}

function lastOf(flags: number): 'target' | 'link' {
  return (flags & AT_SYMLINK_NOFOLLOW) === 0 ? 'target' : 'link';
}

/** The system calls that take a path. */
export function pathCalls(process: LinuxProcess): Calls {
  const { memory, descriptors, devices, running } = process;
  const { files } = running;
  const read = (action: () => number | void): Pending => onDisk('read', action);
  const change = (action: () => number | void): Pending => onDisk('change', action);
  const path = (folder: number, pointer: number): string => {
    const found = pathAt(process, folder, pointer);
    try {
      // This brings a file of the module onto the disk, so that `O_CREAT` does not replace it with an empty one.
      resolvePath(files, 'access', found);
    } catch (error) {
      // The call itself reports an error of the disk.
      errnoOf(error);
    }
    if (mayBeKernelFile(process, found) && !exists(found))
      process.unsimulated(kernelFileLabel(found), ERRNO.ENOENT);
    return found;
  };
  const find = (call: string, at: string, flags = 0): Inode => files.find(call, at, lastOf(flags));
  const enter = (folder: string): void => {
    if (find('chdir', folder).kind !== 'folder') fail(ERRNO.ENOTDIR);
    files.expectAccess('chdir', folder, MAY.EXECUTE);
    files.directory = files.realPath(folder);
  };
  const exists = (at: string): boolean => {
    try {
      return Boolean(find('rename', at, AT_SYMLINK_NOFOLLOW));
    } catch (error) {
      return errnoOf(error) === 0;
    }
  };
  const rename = (fromFolder: number, from: number, toFolder: number, to: number, flags: number): Result => {
    if ((flags & ~RENAME_NOREPLACE) !== 0)
      return process.unsimulated(`renameat2 with the flags ${flags}`, ERRNO.EINVAL);
    return change(() => {
      const [source, target] = [path(fromFolder, from), path(toFolder, to)];
      if (flags === RENAME_NOREPLACE && exists(source) && exists(target)) fail(ERRNO.EEXIST);
      files.rename(source, target);
    });
  };
  const changeMode = (folder: number, name: number, mode: number, flags: number): Result =>
    change(() => {
      const at = path(folder, name);
      const node = find('chmod', at, flags);
      if (node.kind === 'link') fail(ERRNO.EOPNOTSUPP);
      files.touch(at, node, { mode: (node.mode & ~0o7777) | (mode & 0o7777) });
    });
  /** Reads a `struct timespec` as milliseconds since 1970; undefined if it asks for no change. */
  const timeAt = (pointer: number): number | undefined => {
    const nanos = memory.int64(pointer + 8);
    if (nanos === UTIME_OMIT) return undefined;
    return nanos === UTIME_NOW ? files.disk.now : memory.int64(pointer) * 1000 + nanos / 1e6;
  };

  return {
    openat(folder, name, flags, mode) {
      const device = devices.get(memory.text(name));
      if (device !== undefined) return descriptors.add(new Device(flags & O.ACCMODE, device));
      const kernelFile =
        (flags & O.ACCMODE) === O.RDONLY ? openKernelFile(process, memory.text(name)) : undefined;
      if (kernelFile !== undefined) return descriptors.add(kernelFile);
      if ((flags & (O.PATH | O.TMPFILE)) !== 0)
        return process.unsimulated('open with O_PATH or O_TMPFILE', ERRNO.EOPNOTSUPP);
      return onDisk((flags & (O.CREAT | O.TRUNC)) === 0 ? 'read' : 'change', () =>
        descriptors.add(new DiskFile(process, path(folder, name), flags, mode)),
      );
    },
    newfstatat(folder, name, into, flags) {
      const device = devices.get(memory.text(name));
      if (device !== undefined) return writeSpecialStatus(process, new Device(0, device).type, into);
      const type = kernelFileType(process, memory.text(name));
      if (type !== undefined) return writeSpecialStatus(process, type, into);
      return read(() => writeStatus(process, find('stat', path(folder, name), flags), into));
    },
    statfs: (name, into) =>
      read(() => {
        if (kernelFileType(process, memory.text(name)) === undefined) find('statfs', path(AT_FDCWD, name));
        return writeDiskStatus(process, into);
      }),
    faccessat: (folder, name, mode) => read(() => files.expectAccess('access', path(folder, name), mode)),
    readlinkat(folder, name, into, size) {
      const put = (target: string): number => Buffer.from(target).copy(memory.slice(into, size));
      if (memory.text(name) === '/proc/self/exe') return put(running.invocation.file);
      return read(() => {
        const node = find('readlink', path(folder, name), AT_SYMLINK_NOFOLLOW);
        return node.kind === 'link' ? put(node.target) : ERRNO.EINVAL;
      });
    },
    getcwd(into, size) {
      const text = Buffer.from(`${files.directory}\0`);
      return text.length > size ? ERRNO.ERANGE : text.copy(memory.slice(into, size));
    },
    chdir: (name) => read(() => enter(path(AT_FDCWD, name))),
    fchdir: (folder) => read(() => enter(pathOfFolder(process, folder))),
    mkdirat: (folder, name, mode) =>
      change(() => files.makeFolder(path(folder, name), mode & 0o1777 & ~files.umask)),
    unlinkat: (folder, name, flags) =>
      change(() =>
        (flags & AT_REMOVEDIR) === 0
          ? files.unlink(path(folder, name))
          : files.removeFolder(path(folder, name)),
      ),
    symlinkat: (target, folder, name) =>
      change(() => files.makeLink(memory.text(target), path(folder, name))),
    linkat: (fromFolder, from, toFolder, to, flags) =>
      flags === 0
        ? change(() => files.link(path(fromFolder, from), path(toFolder, to)))
        : process.unsimulated(`linkat with the flags ${flags}`, ERRNO.EINVAL),
    renameat: (fromFolder, from, toFolder, to) => rename(fromFolder, from, toFolder, to, 0),
    renameat2: rename,
    truncate(name, size) {
      if (size < 0) return ERRNO.EINVAL;
      return change(() => {
        const file = new DiskFile(process, path(AT_FDCWD, name), O.WRONLY, 0);
        file.retain();
        try {
          file.resize(size);
        } finally {
          file.release();
        }
      });
    },
    fchmodat: (folder, name, mode) => changeMode(folder, name, mode, 0),
    fchmodat2: changeMode,
    fchownat: (folder, name, user, group, flags) =>
      read(() => {
        find('chown', path(folder, name), flags);
        return changeOwner(user, group);
      }),
    utimensat(folder, name, times, flags) {
      if (name === 0) return process.unsimulated('utimensat without a path', ERRNO.EINVAL);
      return change(() => {
        const [accessed, modified] = [0, 16].map((at) => (times === 0 ? files.disk.now : timeAt(times + at)));
        const at = path(folder, name);
        files.touch(at, find('utime', at, flags), {
          ...(accessed !== undefined && { accessed }),
          ...(modified !== undefined && { modified }),
        });
      });
    },
  };
}
