import { streams } from '../../../../sim/index.ts';
import type { Disk as StoredDisk, Micros, MicrosRange, ProcessTypes, Stream } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { SimulatedHost } from '../machines/host.ts';
import { CALLBACK_CALL_OWNER } from '../../runtime/timer-queue.ts';
import { damage } from './damage.ts';
import { discardingWrites } from './failed-sync.ts';
import { FileStore } from './file-store.ts';
import { install } from './install.ts';
import type { JournalEntry, DiskImage, SyncScope } from './journal.ts';
import { recover } from './power-loss/recover.ts';
import type { ProjectView } from '../../runtime/modules/project-files.ts';
import { Volume } from './volume.ts';
import type { Change, FolderInode, Inode } from './volume.ts';
import type { InitialFiles } from '../../../../platform/programs/loadable-process.ts';

/**
 * The range of delays, in microseconds, after which the system writes back dirty data even without a sync.
 */
export const WRITE_BACK_MICROS = [5_000_000, 30_000_000] as const;
/** The minimum duration of a sync, in microseconds. */
const SYNC_MICROS = 20;

/**
 * The disk of a running machine. Written data is visible immediately, and durable once it has been synced.
 *
 * `volume` is the file system as programs see it. Every change is also appended to a journal, whose newest
 * entry is `last`. `image` pairs that journal with the last fully durable copy of the volume; it is handed to
 * the world at the end of a step and around each sync, and is all that a power loss leaves. A sync only adds
 * a journal entry that marks one inode's earlier changes as durable. The periodic write-back makes the whole
 * volume durable, and empties the journal.
 */
export class Disk extends FileStore {
  readonly volume: Volume;
  /** The program's project files, which are added to the disk on first access. */
  project: ProjectView | null = null;
  /** Whether the disk was empty at boot. */
  readonly isNew: boolean;
  private readonly random: Stream;
  /** The kernel of the program whose step is in progress; see `begin`. */
  protected kernel: Kernel;
  /**
   * The disk image that the world currently stores for the node, from which the state after a power loss is
   * derived.
   */
  private image: DiskImage;
  /** Null while the journal is empty. It is ahead of `image.last` until the image is next published. */
  private last: JournalEntry | null = null;
  /** The sequence number of the newest journal entry. A write-back does not reset it. */
  private position = 0;
  /** The journal position at which each inode's latest background sync began, since the last write-back. */
  private readonly syncBegan = new Map<number, number>();
  /** When the next write-back is due, and the program whose timer triggers it; null if everything is durable. */
  private writeBack: { readonly due: Micros; readonly kernel: Kernel } | null = null;

  /** @param machine the machine's name if several nodes can share it, and otherwise null */
  constructor(found: StoredDisk<ProcessTypes>, kernel: Kernel, machine: string | null) {
    super(machine);
    this.kernel = kernel;
    const { out } = kernel;
    this.random = streams(kernel.incarnation).stream('disk');
    const image = imageOn(found);
    this.isNew = image === null;
    const { volume, lost } =
      image === null
        ? { volume: new Volume(kernel.milliseconds), lost: null }
        : recover(image, kernel.host.lossRules(kernel), this.random);
    this.volume = volume;
    if (lost !== null) out.note(lost);
    if (found.kind === 'corrupt') damage(this.volume, this.random);
    this.image = { durable: this.volume.copy(), last: null };
    out.keep(this.image);
  }

  get isFull(): boolean {
    return this.kernel.out.disk.isFull;
  }

  get latency(): MicrosRange {
    return this.kernel.out.disk.latency;
  }

  get clock(): Micros {
    return this.kernel.now;
  }

  get now(): number {
    return this.kernel.milliseconds;
  }

  /** The machine that this disk belongs to. */
  get host(): SimulatedHost {
    return this.kernel.host;
  }

  /**
   * Called at the start of a program's step. Makes the disk use that program's `kernel` for its clock, timers
   * and effects, because several programs can share one disk.
   */
  begin(kernel: Kernel): void {
    this.kernel = kernel;
  }

  /** Installs a program's initial files. This makes the whole volume durable, with any unsynced changes. */
  install(folders: readonly string[], files: InitialFiles): void {
    install(this.volume, folders, files, this.now);
    this.makeAllDurable();
  }

  /**
   * Copies a project file or folder to the disk on first access, as if it had always been there. `path`
   * returns its absolute path. Returns undefined if the project has no such entry, or the program has removed
   * it.
   *
   * The copy bypasses the journal, and so is also applied to the durable volume, under the same inode number.
   */
  fromProject(folder: FolderInode, name: string, path: () => string): Inode | undefined {
    if (this.project === null) return undefined;
    const { volume } = this;
    const whole = path();
    if (volume.copiedProjectPaths.has(whole)) return undefined;
    const found = this.project.at(whole);
    if (found === null) return undefined;
    volume.copiedProjectPaths.add(whole);
    const node = volume.nextInodeNumber();
    for (const each of [volume, this.image.durable]) {
      if (!each.nodes.has(folder.id)) continue;
      const { created } = each.root;
      const kind = found === 'folder' ? found : 'file';
      const creates = { kind, mode: kind === 'folder' ? 0o755 : 0o644 } as const;
      each.copiedProjectPaths.add(whole);
      each.apply({ kind: 'link', folder: folder.id, name, node, creates }, created);
      if (found === 'folder') continue;
      each.apply({ kind: 'write', node, position: 0, data: found }, created);
      Object.assign(each.nodes.get(node) ?? {}, { projectPath: whole });
    }
    return volume.nodes.get(node);
  }

  override change(change: Change): void {
    super.change(change);
    this.record(change);
    if (this.writeBack === null)
      this.writeBackAt(this.clock + this.random.int(...WRITE_BACK_MICROS), this.kernel);
  }

  /** Syncs in the background. It covers only the changes before the call, and only once it has finished. */
  sync(inode: number, done: () => void, scope: SyncScope = 'all'): void {
    this.kernel.hasSynced = true;
    const upTo = this.position;
    this.syncBegan.set(inode, upTo);
    this.publishImage('save');
    const finish = (): void => {
      this.record({ kind: 'synced', node: inode, upTo, scope });
      this.publishImage('saved');
      done();
    };
    this.kernel.after(this.syncMicros(), finish, CALLBACK_CALL_OWNER);
  }

  override failsSyncOf(inode: number): boolean {
    const file = this.kernel.out.disk.failsSyncs === true ? this.volume.file(inode) : undefined;
    if (file === undefined) return false;
    const writes = discardingWrites({ ...this.image, last: this.last }, file, this.syncBegan.get(inode) ?? 0);
    for (const write of writes) this.change(write);
    return writes.length > 0;
  }

  /** How long the next sync takes, in microseconds. */
  syncMicros(): number {
    return Math.max(SYNC_MICROS, this.random.int(...this.latency));
  }

  /** Syncs and blocks: by busy time if the program shares files, and otherwise by a save of the world. */
  syncNow(inode: number, scope: SyncScope = 'all'): void {
    const { kernel } = this;
    kernel.hasSynced = true;
    this.publishImage(kernel.sharesFiles ? 'save' : undefined);
    this.record({ kind: 'synced', node: inode, upTo: this.position, scope });
    // The world holds back a node's state while it saves. Other programs would see its files earlier, and
    // appear to contradict that state.
    if (kernel.sharesFiles) {
      kernel.spend(this.syncMicros());
      this.publishImage('saved');
      return;
    }
    this.image = { ...this.image, last: this.last };
    kernel.out.save(this.image);
  }

  /**
   * Called at the end of a program's step. Gives the simulated world the disk's new journal entries, from
   * which it derives the state after a power loss.
   */
  settle(): void {
    if (this.last !== this.image.last) this.publishImage();
  }

  /**
   * Moves the timer that writes unsynced data back to the disk from the kernel of a program that has exited,
   * `ended`, to the kernel `next`.
   *
   * `Kernel.end` discards all timers, so this must follow it, and is needed even if both kernels are the
   * same.
   */
  handOver(ended: Kernel, next: Kernel): void {
    if (this.writeBack?.kernel === ended) this.writeBackAt(this.writeBack.due, next);
  }

  private record(change: JournalEntry['change']): void {
    this.position += 1;
    this.last = { before: this.last, position: this.position, at: this.now, change };
  }

  /**
   * Hands the journal to the world. `moment` triggers the faults that wait for the start or end of a save.
   */
  private publishImage(moment?: 'save' | 'saved'): void {
    this.image = { ...this.image, last: this.last };
    this.kernel.out.keep(this.image, moment);
  }

  private makeAllDurable(): void {
    this.last = null;
    this.syncBegan.clear();
    this.image = { durable: this.volume.copy(), last: null };
    this.kernel.out.keep(this.image);
  }

  private writeBackAt(due: Micros, kernel: Kernel): void {
    const writeBack = { due, kernel };
    this.writeBack = writeBack;
    kernel.after(due - kernel.now, () => {
      if (this.writeBack !== writeBack) return;
      this.writeBack = null;
      this.makeAllDurable();
    });
  }
}

function imageOn(found: StoredDisk<ProcessTypes>): DiskImage | null {
  if (found.kind === 'durable') return found.durable as DiskImage;
  return found.kind === 'corrupt' ? ((found.damaged ?? null) as DiskImage | null) : null;
}
