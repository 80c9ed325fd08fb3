import { closeSync, existsSync, openSync, readSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fsConstants } from '../../os/linux/constants.ts';
import type { SyncNote } from '../../os/disk/files.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { bytesAt } from '../../os/disk/volume.ts';

/** When Redis syncs its append-only file: before each reply, or once a second. */
export type AppendFsync = 'always' | 'everysec';

const PATH = '/appendonly.aof';
const SECOND = 1_000_000;
const READ_BUFFER = Buffer.alloc(1 << 16);

/**
 * The server's append-only file on the simulated disk. The real server's writes are copied to it, so a power
 * loss discards the unsynced ones.
 *
 * Each start of the node creates one, starts a server on its `content`, and calls `follow`. The machine then
 * calls `copyAppended` in the task that executes a client's command, and so before the reply is sent.
 */
export class AppendOnlyFile {
  private readonly program: RunningProgram;
  private readonly fsync: AppendFsync;
  /** The inode number of the simulated file. */
  private readonly node: number;
  /**
   * The descriptor of the real file to which the server appends. `copiedBytes` of it have been copied. It is
   * -1 before `follow` and after `close`.
   */
  private realFd = -1;
  private copiedBytes = 0;
  /** When `syncSoon` last began a sync, in microseconds. `isSyncing` means that the next one is scheduled. */
  private syncedAt = -Infinity;
  private isSyncing = false;

  /**
   * Opens the file on the simulated disk. `before` is the file of the previous server on this machine, if
   * any.
   */
  constructor(program: RunningProgram, fsync: AppendFsync, before: AppendOnlyFile | null) {
    this.program = program;
    this.fsync = fsync;
    const { files } = program;
    const { O_CREAT, O_RDWR } = fsConstants;
    this.node = files.inodeOf('open', files.openFile(PATH, O_RDWR | O_CREAT, 0o644)).id;
    files.disk.syncNow(files.disk.volume.root.id);
    // A file system does not expose unwritten parts of a file, so the file ends at the first lost byte.
    if (before !== null) this.resize(commonLength(this.content, before.content));
  }

  /** The current contents of the simulated file. */
  get content(): Buffer {
    const node = this.program.files.disk.volume.nodes.get(this.node);
    return node?.kind === 'file' ? bytesAt(node) : Buffer.alloc(0);
  }

  /**
   * Starts following the real file of a server that has loaded {@link content} in `folder`. The server has
   * already truncated any incomplete last command.
   */
  follow(folder: string): void {
    // Redis 7 uses several files: a base file, and an incremental file to which it appends.
    const parts = join(folder, 'appendonlydir');
    const old = join(existsSync(parts) ? parts : folder, 'appendonly.aof');
    const size = existsSync(old) ? statSync(old).size : 0;
    this.resize(size);
    const appended = existsSync(parts) ? readdirSync(parts).find((name) => name.endsWith('.incr.aof')) : null;
    this.copiedBytes = appended === null ? size : 0;
    this.realFd = openSync(appended === null ? old : join(parts, String(appended)), 'r');
  }

  /** Copies the server's writes since the last call to the simulated disk. */
  copyAppended(): void {
    const { disk } = this.program.files;
    const before = this.copiedBytes;
    for (;;) {
      const size = readSync(this.realFd, READ_BUFFER, 0, READ_BUFFER.length, this.copiedBytes);
      if (size === 0) break;
      const data = Buffer.from(READ_BUFFER.subarray(0, size));
      disk.change({ kind: 'write', node: this.node, position: this.content.length, data });
      this.copiedBytes += size;
    }
    if (this.copiedBytes === before) return;
    if (this.fsync === 'always') {
      disk.syncNow(this.node);
      this.noteSynced();
    } else this.syncSoon();
  }

  private noteSynced(): void {
    this.program.kernel.note({ kind: 'fsync-done', file: PATH, isRoutine: true } satisfies SyncNote);
  }

  close(): void {
    if (this.realFd >= 0) closeSync(this.realFd);
    this.realFd = -1;
  }

  private syncSoon(): void {
    if (this.isSyncing) return;
    this.isSyncing = true;
    const { kernel, files } = this.program;
    kernel.after(Math.max(0, this.syncedAt + SECOND - kernel.now), () => {
      this.isSyncing = false;
      this.syncedAt = kernel.now;
      files.disk.sync(this.node, () => this.noteSynced());
    });
  }

  private resize(size: number): void {
    if (size !== this.content.length) {
      this.program.files.disk.change({ kind: 'truncate', node: this.node, size });
    }
  }
}

function commonLength(one: Buffer, other: Buffer): number {
  const length = Math.min(one.length, other.length);
  for (let at = 0; at < length; at += 1) if (one[at] !== other[at]) return at;
  return length;
}
