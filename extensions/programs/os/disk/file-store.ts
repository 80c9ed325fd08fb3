import type { Micros, MicrosRange, TracedAction } from '../../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { FileAction } from './file-action.ts';
import type { SyncScope } from './journal.ts';
import { SyncErrors } from './sync-errors.ts';
import { Timeline } from './timeline.ts';
import type { Change, Volume } from './volume.ts';

/** A listener for file operations; `to` is the second path, if any. */
export type Watcher = (kind: FileAction['kind'], path: string, to?: string) => void;

/** The base class of the storage that programs use: either their machine's own disk or a file server's. */
export abstract class FileStore {
  abstract readonly volume: Volume;
  /** The name of the machine or server, if programs of several nodes can use the files; otherwise null. */
  readonly name: string | null;
  /** Orders the calls of all programs that use the store; null while only one program uses it. */
  timeline: Timeline | null;

  readonly syncErrors = new SyncErrors();

  /** The value of `clock` when a write last found no room, or null. */
  ranOutAt: Micros | null = null;

  constructor(name: string | null) {
    this.name = name;
    this.timeline = name === null ? null : new Timeline();
  }

  /** The kernel of the current program. */
  protected abstract get kernel(): Kernel;
  /** Whether a disk-full fault is active. */
  abstract get isFull(): boolean;
  /** The current latency of a sync. */
  abstract get latency(): MicrosRange;
  /** The local time of the machine that holds the store, in microseconds. */
  abstract get clock(): Micros;
  /** The local time of the machine that holds the store, in milliseconds since the Unix epoch. */
  abstract get now(): number;

  /** Syncs an inode asynchronously. */
  abstract sync(inode: number, done: () => void, scope?: SyncScope): void;
  /** Syncs an inode synchronously: no output leaves the program before it is durable. */
  abstract syncNow(inode: number, scope?: SyncScope): void;

  /** Called before a sync. Returns whether that sync fails, in which case the inode has lost its unsynced data. */
  failsSyncOf(_inode: number): boolean {
    return false;
  }

  /** One-way network latency to the store. */
  oneWayMicros(): Micros {
    return 0;
  }

  /** Whether the store is currently reachable. */
  isReachedBy(_kernel: Kernel): boolean {
    return true;
  }

  change(change: Change): void {
    const { timeline, volume, now } = this;
    if (timeline === null) volume.apply(change, now);
    else timeline.change(volume, { change, now, at: this.clock, by: this.kernel.name });
  }

  /** Records an action in the trace. */
  trace(action: () => TracedAction): void {
    const { kernel, name } = this;
    if (kernel.isObserved) return;
    kernel.out.tell?.(name === null ? action : () => ({ ...action(), on: name }));
  }
}
