import { streams } from '../../sim/index.ts';
import type { Disk as StoredDisk, MicrosRange, ProcessTypes, Stream, ToldAction } from '../../sim/index.ts';
import type { Kernel } from '../kernel.ts';
import { CALL } from '../timer-queue.ts';
import type { FileAction } from './file-action.ts';
import type { Entry, Image } from './journal.ts';
import { lostNote } from './lost-files.ts';
import { afterPowerLoss, damage } from './power-loss.ts';
import type { ProjectFiles } from '../project-files.ts';
import type { Change, FolderNode, Node, Volume } from './volume.ts';

/** The system writes back what is older than this, whether a program asks for it or not. */
const WRITE_BACK_MICROS = [5_000_000, 30_000_000] as const;
/** However fast a disk is, a sync takes a while. */
const SYNC_MICROS = 20;

/** The disk of a running machine. What is written is visible at once, and durable once it has been synced. */
export class Disk {
  readonly volume: Volume;
  /** What else is there, since it belongs to the program. */
  project: ProjectFiles | null = null;
  /** Whether the machine has found nothing on it. */
  readonly isNew: boolean;
  /** The nodes that programs have open: they are there even without a name. */
  readonly used = new Set<number>();
  /** Those who want to know what is done with the files: by path, and by the other path if there are two. */
  readonly watchers = new Set<(kind: FileAction['kind'], path: string, to?: string) => void>();
  readonly random: Stream;
  /** That of the program whose step it is. */
  private kernel: Kernel;
  /** What the world keeps as the node's durable image. */
  private kept: Image;
  private last: Entry | null = null;
  private position = 0;
  private writesBack = false;

  /** `fresh`: what is on a disk that has never been used. */
  constructor(found: StoredDisk<ProcessTypes>, fresh: () => Volume, kernel: Kernel) {
    this.kernel = kernel;
    const { out } = kernel;
    this.random = streams(kernel.incarnation).stream('disk');
    const image = imageOn(found);
    this.isNew = image === null;
    this.volume = image === null ? fresh() : afterPowerLoss(image, this.random);
    const lost = image === null ? null : lostNote(image, this.volume);
    if (lost !== null) out.note(lost);
    if (found.kind === 'corrupt') damage(this.volume, this.random);
    this.kept = { durable: this.volume.copy(), last: null };
    out.keep(this.kept);
  }

  /** Whether a fault has filled it. */
  get isFull(): boolean {
    return this.kernel.out.disk.isFull;
  }

  /** How long a sync takes at present. */
  get latency(): MicrosRange {
    return this.kernel.out.disk.latency;
  }

  /** Milliseconds since 1970. */
  get now(): number {
    return this.kernel.milliseconds;
  }

  /** A step begins. */
  begin(kernel: Kernel): void {
    this.kernel = kernel;
  }

  /** Tells the trace what the program does. */
  tell(action: () => ToldAction): void {
    if (!this.kernel.isObserved) this.kernel.out.tell?.(action);
  }

  /**
   * Puts a file or folder of the program's project where it has been from the beginning, when it is first asked for. `path`: its path
   * as a whole. Undefined: there is none, or the program has removed it.
   */
  fromProject(folder: FolderNode, name: string, path: () => string): Node | undefined {
    if (this.project === null) return undefined;
    const { volume } = this;
    const whole = path();
    if (volume.sought.has(whole)) return undefined;
    volume.sought.add(whole);
    const found = this.project.at(whole);
    if (found === null) return undefined;
    const node = volume.nextNode();
    for (const each of [volume, this.kept.durable]) {
      if (!each.nodes.has(folder.id)) continue;
      const { created } = each.root;
      const kind = found === 'folder' ? found : 'file';
      const creates = { kind, mode: kind === 'folder' ? 0o755 : 0o644 } as const;
      each.sought.add(whole);
      each.apply({ kind: 'link', folder: folder.id, name, node, creates }, created);
      if (found !== 'folder') each.apply({ kind: 'write', node, position: 0, data: found }, created);
    }
    return volume.nodes.get(node);
  }

  change(change: Change): void {
    this.volume.apply(change, this.now);
    this.record(change);
    this.writeBackLater();
  }

  /** Makes a node durable as it is now, while the program goes on. */
  sync(node: number, done: () => void): void {
    this.kernel.hasSynced = true;
    const upTo = this.position;
    this.keep('save');
    const finish = (): void => {
      this.record({ kind: 'synced', node, upTo });
      this.keep('saved');
      done();
    };
    this.kernel.after(this.syncMicros(), finish, CALL);
  }

  /** How long the next sync takes, in microseconds. */
  syncMicros(): number {
    return Math.max(SYNC_MICROS, this.random.int(...this.latency));
  }

  /** Makes a node durable before anything else leaves the machine: the program waits for it. */
  syncNow(node: number): void {
    this.kernel.hasSynced = true;
    this.keep();
    this.record({ kind: 'synced', node, upTo: this.position });
    this.kept = { ...this.kept, last: this.last };
    this.kernel.out.save(this.kept);
  }

  /** The step is over. */
  settle(): void {
    if (this.last !== this.kept.last) this.keep();
  }

  /** The program has ended, and what it was waiting for does not happen. The system goes on. */
  programEnded(): void {
    this.used.clear();
    this.watchers.clear();
    this.writesBack = false;
    if (this.last !== null) this.writeBackLater();
  }

  private record(change: Entry['change']): void {
    this.position += 1;
    this.last = { before: this.last, position: this.position, at: this.now, change };
  }

  private keep(moment?: 'save' | 'saved'): void {
    this.kept = { ...this.kept, last: this.last };
    this.kernel.out.keep(this.kept, moment);
  }

  private writeBackLater(): void {
    if (this.writesBack) return;
    this.writesBack = true;
    this.kernel.after(this.random.int(...WRITE_BACK_MICROS), () => {
      this.writesBack = false;
      this.last = null;
      this.kept = { durable: this.volume.copy(this.used), last: null };
      this.kernel.out.keep(this.kept);
    });
  }
}

function imageOn(found: StoredDisk<ProcessTypes>): Image | null {
  if (found.kind === 'durable') return found.durable as Image;
  return found.kind === 'corrupt' ? ((found.damaged ?? null) as Image | null) : null;
}
