import { onDisk } from '../call.ts';
import type { Calls } from '../call.ts';
import { takesAssertions } from '../devices.ts';
import { ERRNO, fail } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { DiskFile } from './disk-file.ts';
import { writeEntries } from './folder-entries.ts';
import { KernelFile } from './kernel-files.ts';
import { flock } from './lock-calls.ts';
import type { MappingRequest } from './mappings.ts';
import { changeOwner } from './path-calls.ts';
import { pathOfFolder } from './paths.ts';
import { modeOf, writeDiskStatus, writeSpecialStatus, writeStatus } from './status.ts';

const FALLOC_FL_KEEP_SIZE = 1;
const PROT_WRITE = 2;
const MAP = { SHARED: 1, FIXED: 0x10, ANONYMOUS: 0x20 } as const;
const MREMAP_MAYMOVE = 1;
const MS_SYNC = 4;
const MADV_DONTNEED = 4;
const PAGE_BYTES = 4096;
/** The most that one call of `sendfile` sends. */
const SEND_FILE_BYTES = 16 * PAGE_BYTES;

/** The system calls for open files of the disk, and for mappings. */
export function fileCalls(process: LinuxProcess): Calls {
  const { memory, descriptors, mappings, running } = process;
  const { files } = running;
  /** Fails the call with `otherwise` for a socket, a pipe or a device. */
  const fileOf = (descriptor: number, otherwise: number): DiskFile => {
    const file = descriptors.get(descriptor);
    return file instanceof DiskFile ? file : fail(otherwise);
  };
  const map = (request: MappingRequest): number => {
    const address = mappings.map(request);
    return address < 0 ? process.unsimulated('a mapping that does not fit into 4 GiB', address) : address;
  };
  /** For calls that change only the speed of later ones. */
  const hint = (): number => 0;

  return {
    pread64(descriptor, into, size, offset) {
      if (offset < 0) return ERRNO.EINVAL;
      const file = fileOf(descriptor, ERRNO.ESPIPE);
      return file.isReadable
        ? file.transfer('read', () => file.readAt(memory.slice(into, size), offset))
        : ERRNO.EBADF;
    },
    pwrite64(descriptor, from, size, offset) {
      if (offset < 0) return ERRNO.EINVAL;
      const file = fileOf(descriptor, ERRNO.ESPIPE);
      return file.isWritable
        ? file.transfer('change', () => file.writeAt(memory.slice(from, size), offset))
        : ERRNO.EBADF;
    },
    sendfile(to, from, offsetAt, size) {
      const [target, file] = [descriptors.get(to), fileOf(from, ERRNO.EINVAL)];
      if (!file.isReadable) return ERRNO.EBADF;
      // In the other cases, Go reads and writes by itself.
      if (target.type !== 'socket' || file.type !== 'file') return ERRNO.EINVAL;
      return target.transfer('change', () => {
        const offset = offsetAt === 0 ? file.position : memory.int64(offsetAt);
        const chunk = Buffer.alloc(Math.min(size, SEND_FILE_BYTES));
        const count = file.readAt(chunk, offset);
        const sent = count === 0 ? 0 : target.write(chunk.subarray(0, count));
        if (sent <= 0) return sent;
        if (offsetAt === 0) file.position += sent;
        else memory.setInt64(offsetAt, offset + sent);
        return sent;
      });
    },
    lseek(descriptor, offset, whence) {
      const open = descriptors.get(descriptor);
      if (open.type === 'device') return 0;
      const file = open instanceof KernelFile ? open : fileOf(descriptor, ERRNO.ESPIPE);
      const base = [0, file.position, file.size][whence];
      if (base === undefined) return process.unsimulated(`lseek with whence ${whence}`, ERRNO.EINVAL);
      if (base + offset < 0) return ERRNO.EINVAL;
      file.position = base + offset;
      if (file instanceof DiskFile) file.unlisted = null;
      return file.position;
    },
    ftruncate(descriptor, size) {
      // The SDK takes its device for a file, and empties it first.
      if (takesAssertions(descriptors.get(descriptor))) return 0;
      const file = fileOf(descriptor, ERRNO.EINVAL);
      return onDisk('change', () => file.resize(size));
    },
    fallocate(descriptor, mode, offset, length) {
      const file = fileOf(descriptor, ERRNO.ESPIPE);
      if (offset < 0 || length <= 0) return ERRNO.EINVAL;
      if (!file.isWritable) return ERRNO.EBADF;
      if ((mode & ~FALLOC_FL_KEEP_SIZE) !== 0)
        return process.unsimulated(`fallocate with the mode ${mode}`, ERRNO.EOPNOTSUPP);
      return onDisk('change', () => {
        if (offset + length <= file.size) return;
        const store = files.storeOf(file.node);
        if (store.isFull) {
          store.ranOutAt = store.clock;
          fail(ERRNO.ENOSPC);
        }
        if (mode === 0) file.resize(offset + length);
      });
    },
    fsync: (descriptor) => fileOf(descriptor, ERRNO.EINVAL).sync('all'),
    fdatasync: (descriptor) => fileOf(descriptor, ERRNO.EINVAL).sync('data'),
    // This call makes nothing durable, as its manual page warns.
    sync_file_range: hint,
    fadvise64: hint,
    readahead: hint,
    flock: (descriptor, operation) => flock(process, descriptors.get(descriptor), operation),
    fstat(descriptor, into) {
      const file = descriptors.get(descriptor);
      return file instanceof DiskFile
        ? writeStatus(process, file.node, into)
        : writeSpecialStatus(process, file.type, into);
    },
    fstatfs(descriptor, into) {
      descriptors.get(descriptor);
      return writeDiskStatus(process, into);
    },
    fchmod(descriptor, mode) {
      const { path, node } = fileOf(descriptor, ERRNO.EPERM);
      return onDisk('change', () => files.touch(path, node, { mode: mode & 0o7777 }));
    },
    fchown(descriptor, user, group) {
      descriptors.get(descriptor);
      return changeOwner(user, group);
    },
    getdents64(descriptor, into, size) {
      const open = descriptors.get(descriptor);
      if (open instanceof KernelFile && open.type === 'folder')
        return writeEntries(open.unlisted, memory.slice(into, size));
      const folder = fileOf(descriptor, ERRNO.ENOTDIR);
      return onDisk('read', () => {
        const path = pathOfFolder(process, descriptor);
        folder.unlisted ??= Array.from(files.entriesOf(path), ([name, node]) => ({
          name,
          id: node.id,
          mode: modeOf(node),
        }));
        return writeEntries(folder.unlisted, memory.slice(into, size));
      });
    },

    mmap(_address, length, protection, flags, descriptor, offset) {
      if (offset % PAGE_BYTES !== 0) return ERRNO.EINVAL;
      const file = (flags & MAP.ANONYMOUS) === 0 ? fileOf(descriptor, ERRNO.ENODEV) : null;
      const [isWritable, isShared] = [(protection & PROT_WRITE) !== 0, (flags & MAP.SHARED) !== 0];
      if (length <= 0) return ERRNO.EINVAL;
      if ((flags & MAP.FIXED) !== 0) return process.unsimulated('mmap with MAP_FIXED', ERRNO.ENOMEM);
      if (file !== null && (!file.isReadable || (isWritable && isShared && !file.isWritable)))
        return ERRNO.EACCES;
      if (file?.type === 'folder') return ERRNO.ENODEV;
      return map({ file, offset, length, isWritable, isShared });
    },
    mremap(address, oldLength, length, flags) {
      const mapping = mappings.at(address);
      if (mapping === undefined) return ERRNO.EFAULT;
      if (length <= 0) return ERRNO.EINVAL;
      const { file, offset, isWritable, isShared } = mapping;
      const refuse = (): number =>
        process.unsimulated('mremap other than of a whole shared file, which may move', ERRNO.ENOMEM);
      if (flags !== MREMAP_MAYMOVE || file === null || !isShared) return refuse();
      // The mapping may be all that keeps the file open.
      file.retain();
      const result = mappings.unmap(address, oldLength)
        ? map({ file, offset, length, isWritable, isShared })
        : refuse();
      file.release();
      return result;
    },
    munmap: (address, length) =>
      mappings.unmap(address, length)
        ? 0
        : process.unsimulated('munmap of a part of a mapping', ERRNO.EINVAL),
    msync(address, _length, flags) {
      const mapping = mappings.at(address);
      if (mapping === undefined) return ERRNO.ENOMEM;
      const { file, isShared } = mapping;
      if (!(file instanceof DiskFile) || !isShared) return 0;
      mappings.writeBack(file.node);
      return (flags & MS_SYNC) === 0 ? 0 : file.sync('data');
    },
    madvise: (address, _length, advice) =>
      advice === MADV_DONTNEED && mappings.at(address)?.isShared !== true
        ? process.unsimulated('MADV_DONTNEED for private memory', ERRNO.EINVAL)
        : 0,
    mlock: hint,
    munlock: hint,
    mlockall: hint,
    munlockall: hint,
  };
}
