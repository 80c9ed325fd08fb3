import { fsConstants } from '../../../os/linux/constants.ts';
import type { DiskUse } from '../../../os/disk/call-time.ts';
import type { SyncScope } from '../../../os/disk/journal.ts';
import type { Inode } from '../../../os/disk/volume.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import { onDisk } from '../call.ts';
import type { Pending } from '../call.ts';
import { Description, O } from '../description.ts';
import { ERRNO, errnoOf, fail } from '../errno.ts';
import type { Entry } from './folder-entries.ts';
import type { Locks } from './locks.ts';
import type { Mappings } from './mappings.ts';

/** The flags that the simulated disk handles, with the numbers that it has for them. A file handles the others itself. */
const DISK_FLAGS = (['WRONLY', 'RDWR', 'CREAT', 'EXCL', 'TRUNC', 'DIRECTORY', 'NOFOLLOW'] as const).map(
  (name) => [O[name], fsConstants[`O_${name}`]] as const,
);

/** The largest file of ext4. */
const MAX_FILE_BYTES = 2 ** 44 - 4096;

/** The parts of a process that its open files use. */
export interface FileOwner {
  readonly running: RunningProgram;
  readonly locks: Locks;
  readonly mappings: Mappings;
}

/** An open file or folder of the simulated disk. */
export class DiskFile extends Description {
  readonly type: Inode['kind'];
  readonly node: Inode;
  readonly path: string;
  position = 0;
  /** The entries of a folder that `getdents64` has yet to return; null before its first call. */
  unlisted: Entry[] | null = null;
  /** The descriptor by which the simulated disk knows the file. Go does not see it. */
  private readonly handle: number;
  private readonly owner: FileOwner;

  /** Opens a file. @throws the error of the disk */
  constructor(owner: FileOwner, path: string, flags: number, mode: number) {
    super(flags & ~(O.CREAT | O.EXCL | O.TRUNC));
    const { files } = owner.running;
    const diskFlags = DISK_FLAGS.reduce((all, [own, disk]) => ((flags & own) === 0 ? all : all | disk), 0);
    this.handle = files.openFile(path, diskFlags, mode & 0o7777 & ~files.umask);
    this.owner = owner;
    this.node = files.inodeOf('open', this.handle);
    this.type = this.node.kind;
    this.path = path;
    if ((flags & O.TRUNC) !== 0) owner.mappings.refresh(this.node, 0, 0);
  }

  get size(): number {
    return this.node.kind === 'file' ? this.node.size : 0;
  }

  override transfer(use: DiskUse, attempt: () => number): Pending {
    const call = onDisk(use, attempt);
    if (use !== 'change' || (this.flags & O.DSYNC) === 0) return call;
    const scope = (this.flags & O.SYNC) === O.SYNC ? 'all' : 'data';
    return (done) =>
      call((count) =>
        count <= 0 ? done(count) : this.sync(scope)((result) => done(result < 0 ? result : count)),
      );
  }

  read(into: Buffer): number {
    const count = this.readAt(into, this.position);
    this.position += count;
    return count;
  }

  readAt(into: Buffer, position: number): number {
    this.owner.mappings.writeBack(this.node);
    return this.owner.running.files.read(this.handle, into, position);
  }

  write(bytes: Buffer): number {
    const count = this.writeAt(bytes, this.position);
    if (count > 0) this.position = (this.flags & O.APPEND) === 0 ? this.position + count : this.size;
    return count;
  }

  /** As on Linux, `O_APPEND` overrides the position. */
  writeAt(bytes: Buffer, position: number): number {
    const at = (this.flags & O.APPEND) === 0 ? position : this.size;
    if (bytes.length === 0) return 0;
    this.owner.mappings.writeBack(this.node);
    const count = this.owner.running.files.writePart(this.handle, bytes, at);
    this.owner.mappings.refresh(this.node, at, at + count);
    return count;
  }

  /** Writes what a program has changed in a mapping of this file. */
  writeMapped(bytes: Buffer, position: number): void {
    this.owner.running.files.write(this.handle, bytes, position);
  }

  resize(size: number): void {
    if (size > MAX_FILE_BYTES) fail(ERRNO.EFBIG);
    this.owner.mappings.writeBack(this.node);
    this.owner.running.files.truncate(this.handle, size);
    this.owner.mappings.refresh(this.node, 0, 0);
  }

  sync(scope: SyncScope): Pending {
    const { running, mappings } = this.owner;
    return (done) => {
      mappings.writeBack(this.node);
      running.files.sync(this.path, this.node, scope, this.handle, (error) =>
        done(error === null ? 0 : errnoOf(error)),
      );
      // A sync that fails has discarded data.
      if (running.kernel.out.disk.failsSyncs === true) mappings.refresh(this.node, 0, this.size);
    };
  }

  protected close(): void {
    this.owner.running.files.close(this.handle);
    this.owner.locks.releaseAll(this.node, this);
  }
}
