import { posix } from 'node:path';
import { fsConstants } from '../linux/constants.ts';
import { program } from '../../runtime/current.ts';
import type { Disk } from './disk.ts';
import { contentOf, isChange, tracedFileAction } from './file-action.ts';
import type { FileAction } from './file-action.ts';
import type { FileStore } from './file-store.ts';
import type { SyncScope } from './journal.ts';
import { resolvePath } from './resolve-path.ts';
import type { ErrorPaths, ResolveOptions, ResolvedPath } from './resolve-path.ts';
import { crashAt } from './sudden-crash.ts';
import { systemError } from './system-error.ts';
import type { ErrorCode } from './system-error.ts';
import { bytesAt } from './volume.ts';
import type { Change, FileInode, Inode } from './volume.ts';
import { MAY, isPermitted } from './permissions.ts';

const { O_APPEND, O_CREAT, O_DIRECTORY, O_EXCL, O_NOFOLLOW, O_RDONLY, O_RDWR, O_SYNC, O_TRUNC, O_WRONLY } =
  fsConstants;
const ACCESS = O_RDONLY | O_WRONLY | O_RDWR;
import type { SyncErrorCursor } from './sync-errors.ts';

/** The lowest descriptor for an opened file. Descriptors 0 to 2 are the standard streams. */
const FIRST_DESCRIPTOR = 3;

const BLOCK_BYTES = 4096;

/** A file or folder that a program has open. */
interface OpenFile extends SyncErrorCursor {
  /** The path with which the program opened the file. */
  readonly path: string;
  readonly store: FileStore;
  readonly node: Inode;
  readonly flags: number;
  position: number;
}

/** A trace note: a sync has started, has completed, or has failed. */
export interface SyncNote {
  readonly kind: 'fsync' | 'fsync-done' | 'fsync-failed';
  /** The path as the program passed it. */
  readonly file: string;
  /** Set for a database's syncs, which reports omit. */
  readonly isRoutine?: true;
}

/**
 * The file system calls of one start of a program.
 *
 * An operation checks for errors, makes its change with `store.change`, and then calls `report`. That order
 * matters: `report` may throw an `ExitError` for an injected crash. Latency is added by the callers of
 * `inCall`. A parameter `call` is the system call's name for error messages.
 */
export class Files {
  readonly disk: Disk;
  /** The network disks, by mount point. */
  readonly mounts: ReadonlyMap<string, FileStore>;
  /**
   * The absolute paths that the program has opened for writing, or renamed something to. After the baseline
   * run, project files at these paths are hidden.
   */
  readonly written = new Set<string>();
  /** The working directory. */
  directory = '/';
  /** The umask. */
  umask = 0o022;
  private readonly open = new Map<number, OpenFile>();
  private readonly isTraced: boolean;
  /** Whether a system call of the program is in progress: a crash can then follow each change. */
  private isInCall = false;
  /** The bytes read or written within `inCall` since `takeTransferred`, which add to a call's latency. */
  private transferred = 0;

  /** If `isTraced` is false, operations are not recorded in the trace. */
  constructor(disk: Disk, mounts: ReadonlyMap<string, FileStore>, { isTraced = true } = {}) {
    this.disk = disk;
    this.mounts = mounts;
    this.isTraced = isTraced;
  }

  /** A new instance for the same disks and working directory, with no open files. */
  fork(options: { readonly isTraced?: boolean } = {}): Files {
    const forked = new Files(this.disk, this.mounts, options);
    forked.directory = this.directory;
    return forked;
  }

  /** The disk of a descriptor, or of a path by its mount point. */
  storeAt(target: string | number): FileStore {
    if (this.mounts.size === 0) return this.disk;
    if (typeof target === 'number') return this.open.get(target)?.store ?? this.disk;
    const whole = `${this.absolutePath(target)}/`;
    for (const [path, store] of this.mounts) if (whole.startsWith(`${path}/`)) return store;
    return this.disk;
  }

  /** The disk that an inode is on. */
  storeOf(node: Inode): FileStore {
    for (const store of this.mounts.values()) if (store.volume.nodes.get(node.id) === node) return store;
    return this.disk;
  }

  /** Runs a system call of the program, on the disk's state as of the program's time. */
  inCall<R>(store: FileStore, call: () => R): R {
    const before = this.isInCall;
    this.isInCall = true;
    try {
      const { timeline, volume } = store;
      if (timeline === null) return call();
      const { clock } = store;
      return timeline.callAt(volume, clock, clock - program().kernel.spent, call);
    } finally {
      this.isInCall = before;
    }
  }

  /** Returns and resets the number of bytes that the program's calls have read or written. */
  takeTransferred(): number {
    const { transferred } = this;
    this.transferred = 0;
    return transferred;
  }

  openFile(path: string, flags: number, mode: number): number {
    const call = 'open';
    const isWritten = (flags & ACCESS) !== O_RDONLY;
    const isNew = (flags & O_CREAT) !== 0 && (flags & O_EXCL) !== 0;
    const last = isNew || (flags & O_NOFOLLOW) !== 0 ? 'link' : 'target';
    const location = this.lookUp(call, path, { last, createsFile: (flags & O_CREAT) !== 0 });
    const { store, node } = location;
    if (isWritten) this.written.add(this.absolutePath(path));
    if (node !== null && isNew) throw this.failure('EEXIST', call, path);
    if (node?.kind === 'link') throw systemError('ELOOP', call, path);
    if (node?.kind === 'folder' && (isWritten || (flags & (O_CREAT | O_TRUNC)) !== 0))
      throw systemError('EISDIR', call, path);
    if (node?.kind === 'file' && (flags & O_DIRECTORY) !== 0) throw systemError('ENOTDIR', call, path);
    if (node === null && (flags & O_CREAT) === 0) throw this.failure('ENOENT', call, path);
    if (node === null) this.expectPermitted(location.folder, MAY.WRITE, call, path);
    else this.expectPermitted(node, permissionsToOpen(flags), call, path);
    if (node?.kind === 'file' && node.projectPath !== undefined)
      this.disk.project?.recordOpen?.(node.projectPath);
    const opened = node ?? this.create(location, 'file', mode);
    if (node === null) this.report('create', path);
    if (opened.kind === 'file' && (flags & O_TRUNC) !== 0 && opened.size > 0) {
      store.change({ kind: 'truncate', node: opened.id, size: 0 });
      this.report('empty', path);
    }
    const reportedFailures = store.syncErrors.countOf(opened.id);
    let descriptor = FIRST_DESCRIPTOR;
    while (this.open.has(descriptor)) descriptor += 1;
    this.open.set(descriptor, { path, store, node: opened, flags, position: 0, reportedFailures });
    return descriptor;
  }

  close(descriptor: number): void {
    if (!this.open.delete(descriptor)) throw systemError('EBADF', 'close');
  }

  /** Reads into a buffer. A null position means the current file position. Returns the number of bytes. */
  read(descriptor: number, into: Uint8Array, position: number | null): number {
    const file = this.getOpenFile('read', descriptor);
    if ((file.flags & ACCESS) === O_WRONLY) throw systemError('EBADF', 'read');
    const node = fileOf('read', file.node);
    const from = position ?? file.position;
    const found = bytesAt(node, from, from + into.length);
    into.set(found);
    if (this.isInCall) this.transferred += found.length;
    if (position === null) file.position += found.length;
    // The final empty read at EOF is not traced. Neither is the content of a real file, which may be a key or settings.
    if (found.length > 0 || node.size === 0)
      this.report('read', file.path, () =>
        node.projectPath === undefined ? contentOf(found) : { size: found.length },
      );
    return found.length;
  }

  /**
   * Like `write`, but on a full disk it is a short write: the data before its last block is written, without an
   * error.
   */
  writePart(descriptor: number, data: Uint8Array, position: number | null): number {
    if (!this.storeAt(descriptor).isFull) return this.write(descriptor, data, position);
    const { node, flags, position: next } = this.getOpenFile('write', descriptor);
    const size = node.kind === 'file' ? node.size : 0;
    const at = (flags & O_APPEND) !== 0 ? size : (position ?? next);
    const end = at + data.length;
    const room = (Math.ceil(end / BLOCK_BYTES) - 1) * BLOCK_BYTES;
    if (end <= size || room <= at) return this.write(descriptor, data, position);
    return this.write(descriptor, data.subarray(0, room - at), position, data.length);
  }

  /** Writes all of the data or none of it. With `requested`, it is the part of that many bytes for which a full disk has room. */
  write(descriptor: number, data: Uint8Array, position: number | null, requested?: number): number {
    const file = this.getOpenFile('write', descriptor);
    if ((file.flags & ACCESS) === O_RDONLY) throw systemError('EBADF', 'write');
    const node = fileOf('write', file.node);
    const at = (file.flags & O_APPEND) !== 0 ? node.size : (position ?? file.position);
    const lacksRoom = at + data.length > node.size && file.store.isFull;
    if (lacksRoom || requested !== undefined) file.store.ranOutAt = file.store.clock;
    if (lacksRoom && requested === undefined) {
      this.report('fail', file.path, () => ({ code: 'ENOSPC' }));
      throw systemError('ENOSPC', 'write');
    }
    // Copied, because the program may reuse its buffer.
    if (data.length > 0)
      file.store.change({ kind: 'write', node: node.id, position: at, data: Buffer.from(data) });
    if (position === null) file.position = at + data.length;
    if (this.isInCall) this.transferred += data.length;
    this.report('write', file.path, () => ({ ...contentOf(data), ...(requested && { requested }) }));
    return data.length;
  }

  truncate(descriptor: number, size: number): void {
    const { store, node, flags, path } = this.getOpenFile('ftruncate', descriptor);
    if ((flags & ACCESS) === O_RDONLY || size < 0) throw systemError('EINVAL', 'ftruncate');
    store.change({ kind: 'truncate', node: fileOf('ftruncate', node).id, size });
    this.report('resize', path);
  }

  /** Changes the mode or the times of an inode. */
  touch(path: string, node: Inode, to: Omit<Change & { kind: 'attributes' }, 'kind' | 'node'>): void {
    this.storeOf(node).change({ kind: 'attributes', node: node.id, ...to });
    this.report('touch', path);
  }

  /** Syncs an inode, blocking the program. @throws `EIO` if a fault makes the sync fail */
  syncNow(file: string, node: Inode, scope: SyncScope = 'all', descriptor = -1): void {
    const { kernel } = program();
    const store = this.storeOf(node);
    if (this.isTraced) kernel.note({ kind: 'fsync', file } satisfies SyncNote);
    const fails = store.syncErrors.mustFail(node.id, store.failsSyncOf(node.id), this.open.get(descriptor));
    store.syncNow(node.id, scope);
    crashAt('save');
    if (fails) throw this.syncFailure(file, scope);
    kernel.note({ kind: 'fsync-done', file, ...(!this.isTraced && { isRoutine: true }) } satisfies SyncNote);
    crashAt('saved');
  }

  /** Syncs an inode in the background. `done` gets `EIO` if a fault makes the sync fail, and otherwise null. */
  sync(
    file: string,
    node: Inode,
    scope: SyncScope,
    descriptor: number,
    done: (error: Error | null) => void,
  ): void {
    const { kernel } = program();
    const store = this.storeOf(node);
    kernel.note({ kind: 'fsync', file } satisfies SyncNote);
    const fails = store.syncErrors.mustFail(node.id, store.failsSyncOf(node.id), this.open.get(descriptor));
    const finish = (): void => {
      if (!fails) kernel.note({ kind: 'fsync-done', file } satisfies SyncNote);
      done(fails ? this.syncFailure(file, scope) : null);
    };
    store.sync(node.id, finish, scope);
  }

  /** What each write to a file syncs, because of `O_SYNC` or `O_DSYNC`. Null if it was opened with neither. */
  syncScopeOf(descriptor: number): SyncScope | null {
    const flags = this.getOpenFile('write', descriptor).flags & O_SYNC;
    // On Linux, the bits of `O_SYNC` include that of `O_DSYNC`.
    return flags === O_SYNC ? 'all' : flags === 0 ? null : 'data';
  }

  /** The inode of a descriptor. */
  inodeOf(call: string, descriptor: number): Inode {
    return this.getOpenFile(call, descriptor).node;
  }

  /** The path with which a descriptor was opened. */
  pathOf(call: string, descriptor: number): string {
    return this.getOpenFile(call, descriptor).path;
  }

  /** The inode at a path. If that is a symlink, `last` selects the link itself or its target. */
  find(call: string, path: string, last: 'link' | 'target' = 'target'): Inode {
    const { store, node } = this.lookUp(call, path, { last });
    if (node === null) throw this.failure('ENOENT', call, path);
    this.report('look', path, () => {
      // A program can set a file's time to the future.
      const age = store.now - node.modified;
      return age < 0 ? {} : { age };
    });
    return node;
  }

  /** Implements `access`. `wanted` is a sum of {@link MAY}. */
  expectAccess(call: string, path: string, wanted: number): void {
    this.expectPermitted(this.find(call, path), wanted, call, path);
  }

  entriesOf(path: string): readonly (readonly [name: string, node: Inode])[] {
    const folder = this.find('scandir', path);
    if (folder.kind !== 'folder') throw systemError('ENOTDIR', 'scandir', path);
    this.expectPermitted(folder, MAY.READ, 'scandir', path);
    const store = this.storeOf(folder);
    const { nodes } = store.volume;
    // A relative listing of `/` omits project files: programs list their working directory to find their own output.
    const isOwn = this.absolutePath(path) === '/' && !path.startsWith('/');
    for (const name of isOwn || store !== this.disk
      ? []
      : (this.disk.project?.namesIn(this.absolutePath(path)) ?? []))
      this.lookUp('scandir', posix.join(this.absolutePath(path), name));
    return [...folder.entries]
      .map(([name, id]) => [name, nodes.get(id) as Inode] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /** The absolute path, with symlinks resolved. */
  realPath(path: string): string {
    this.find('realpath', path);
    return this.lookUp('realpath', path).path;
  }

  /** Creates a symlink, which may dangle. */
  makeLink(target: string, path: string): void {
    const errorPaths = [target, path] as const;
    if (target === '') throw systemError('ENOENT', 'symlink', ...errorPaths);
    this.create(this.newEntry('symlink', path, errorPaths), 'link', 0o777, target);
    this.report('link', target, () => ({ to: this.absolutePath(path) }));
  }

  makeFolder(path: string, mode: number): void {
    this.create(this.newEntry('mkdir', path), 'folder', mode);
    this.report('folder', path);
  }

  removeFolder(path: string): void {
    const location = this.lookUp('rmdir', path, { last: 'entry' });
    const { node } = location;
    if (node === null) throw this.failure('ENOENT', 'rmdir', path);
    if (location.dots === undefined) this.expectPermitted(location.folder, MAY.WRITE, 'rmdir', path);
    if (node.kind !== 'folder') throw systemError('ENOTDIR', 'rmdir', path);
    if (location.dots !== undefined)
      throw systemError(location.dots === '.' ? 'EINVAL' : 'ENOTEMPTY', 'rmdir', path);
    if (this.mounts.has(location.path)) throw systemError('EBUSY', 'rmdir', path);
    if (node.entries.size > 0) throw systemError('ENOTEMPTY', 'rmdir', path);
    location.store.change({ kind: 'unlink', ...entryOf(location) });
    this.report('remove', path);
  }

  unlink(path: string): void {
    const location = this.lookUp('unlink', path, { last: 'entry' });
    if (location.node === null) throw this.failure('ENOENT', 'unlink', path);
    this.expectPermitted(location.folder, MAY.WRITE, 'unlink', path);
    if (location.node.kind === 'folder') throw systemError('EISDIR', 'unlink', path);
    if (path.endsWith('/')) throw systemError('ENOTDIR', 'unlink', path);
    location.store.change({ kind: 'unlink', ...entryOf(location) });
    this.report('remove', path);
  }

  rename(path: string, dest: string): void {
    const fail = (code: ErrorCode): never => {
      throw this.failure(code, 'rename', path, dest);
    };
    const how = { errorPaths: [path, dest], last: 'entry' } as const;
    const [from, to] = [this.lookUp('rename', path, how), this.lookUp('rename', dest, how)];
    if (from.node === null) return fail('ENOENT');
    if ([from, to].some((each) => each.dots !== undefined || this.mounts.has(each.path))) fail('EBUSY');
    if (from.store !== to.store) fail('EXDEV');
    if (to.path.startsWith(`${from.path}/`)) fail('EINVAL');
    if (from.path.startsWith(`${to.path}/`)) fail('ENOTEMPTY');
    if (from.node.kind !== 'folder' && (path.endsWith('/') || dest.endsWith('/'))) fail('ENOTDIR');
    if (from.node === to.node) return;
    for (const { folder } of [from, to]) this.expectPermitted(folder, MAY.WRITE, 'rename', path, dest);
    if (from.node.kind === 'folder') {
      if (to.node !== null && to.node.kind !== 'folder') fail('ENOTDIR');
      // A folder that moves gets another entry `..`.
      if (from.folder !== to.folder) this.expectPermitted(from.node, MAY.WRITE, 'rename', path, dest);
      if (to.node?.kind === 'folder' && to.node.entries.size > 0) fail('ENOTEMPTY');
    } else if (to.node?.kind === 'folder') fail('EISDIR');
    to.store.change({ kind: 'rename', from: entryOf(from), to: entryOf(to) });
    this.written.add(this.absolutePath(dest));
    this.report('rename', path, () => ({ to: this.absolutePath(dest) }));
  }

  link(path: string, dest: string): void {
    const { store, node } = this.lookUp('link', path, { errorPaths: [path, dest], last: 'link' });
    if (node === null) throw this.failure('ENOENT', 'link', path, dest);
    const to = this.newEntry('link', dest, [path, dest]);
    if (node.kind === 'folder') throw systemError('EPERM', 'link', path, dest);
    if (store !== to.store) throw this.failure('EXDEV', 'link', path, dest);
    store.change({ kind: 'link', ...entryOf(to), node: node.id });
    this.report('link', path, () => ({ to: this.absolutePath(dest) }));
  }

  /** Resolves a path against the program's working directory, without following symlinks. */
  absolutePath(path: string): string {
    return posix.resolve(this.directory, path);
  }

  /**
   * Reports an operation to the file watchers and the trace. After a change, a pending crash fault may be
   * injected.
   */
  private report(kind: FileAction['kind'], path: string, more: () => Partial<FileAction> = () => ({})): void {
    const { watchers } = this.disk.host;
    if (watchers.size > 0) for (const each of watchers) each(kind, this.absolutePath(path), more().to);
    const store = this.storeAt(path);
    if (this.isTraced)
      store.trace(() => {
        const before = store.timeline?.unseen ?? null;
        const [mount] = [...this.mounts].find(([, each]) => each === store) ?? [];
        return tracedFileAction(
          { kind, file: this.absolutePath(path), ...more(), ...(before !== null && { before }) },
          mount,
        );
      });
    if (!this.isInCall || !isChange(kind)) return;
    const { kernel } = program();
    kernel.hasChanged = true;
    this.disk.settle();
    kernel.out.changed?.();
    crashAt('change');
  }

  /** Traces a failed call, and returns its error. */
  private failure(code: ErrorCode, call: string, path: string, dest?: string): Error {
    this.report('fail', path, () => ({ code }));
    return systemError(code, call, path, dest);
  }

  private expectPermitted(node: Inode, wanted: number, call: string, ...paths: ErrorPaths): void {
    if (!isPermitted(node, wanted)) throw this.failure('EACCES', call, ...paths);
  }

  private syncFailure(file: string, scope: SyncScope): Error {
    program().kernel.note({ kind: 'fsync-failed', file } satisfies SyncNote);
    return systemError('EIO', scope === 'all' ? 'fsync' : 'fdatasync');
  }

  private create(
    { store, folder, name }: ResolvedPath,
    kind: Inode['kind'],
    mode: number,
    target = '',
  ): Inode {
    const { volume } = store;
    const node = volume.nextInodeNumber();
    store.change({ kind: 'link', folder: folder.id, name, node, creates: { kind, mode, target } });
    return volume.nodes.get(node) as Inode;
  }

  private lookUp(call: string, path: string, options?: ResolveOptions): ResolvedPath {
    return resolvePath(this, call, path, options);
  }

  /** Resolves the path of an entry that a call creates. Only the path of a new folder may end in a slash. */
  private newEntry(call: string, path: string, errorPaths: ErrorPaths = [path]): ResolvedPath {
    const location = this.lookUp(call, path, { errorPaths, last: 'entry' });
    if (location.node !== null) throw this.failure('EEXIST', call, ...errorPaths);
    if (call !== 'mkdir' && path.endsWith('/')) throw this.failure('ENOENT', call, ...errorPaths);
    this.expectPermitted(location.folder, MAY.WRITE, call, ...errorPaths);
    return location;
  }

  private getOpenFile(call: string, descriptor: number): OpenFile {
    const found = this.open.get(descriptor);
    if (found === undefined) throw systemError('EBADF', call);
    if (found.store.volume.nodes.get(found.node.id) !== found.node) throw systemError('ESTALE', call);
    return found;
  }
}

function permissionsToOpen(flags: number): number {
  const access = flags & ACCESS;
  const writes = access !== O_RDONLY || (flags & O_TRUNC) !== 0;
  return (access === O_WRONLY ? 0 : MAY.READ) | (writes ? MAY.WRITE : 0);
}

function entryOf({ folder, name }: ResolvedPath): { readonly folder: number; readonly name: string } {
  return { folder: folder.id, name };
}

function fileOf(call: string, node: Inode): FileInode {
  if (node.kind !== 'file') throw systemError('EISDIR', call);
  return node;
}
