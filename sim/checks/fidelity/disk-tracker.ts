import type { Disk, ProcessTypes } from '../../primitives/process/process.ts';
import type { Mismatch } from './mismatch.ts';

/** Tracks the expected content of a node's disk, based on the saves that became durable and on the faults. */
export class DiskTracker<T extends ProcessTypes> {
  /** The expected kind of content, or null until the node's first start reveals the initial content. */
  private kind: Disk<T>['kind'] | null = null;
  private image: T['Durable'] | undefined = undefined;
  private isFull = false;

  /** Records whether a fault currently keeps the disk full. */
  setFull(full: boolean): void {
    this.isFull = full;
  }

  /** Checks that a save does not start on a full disk. */
  onSaving(): Mismatch | null {
    if (!this.isFull) return null;
    return { message: 'A save started on a full disk.', expected: 'a crash of the node', seen: 'a save' };
  }

  /** Records that a saved image became durable, and checks that it replaced the expected one. */
  onDurable(before: T['Durable'] | undefined, after: T['Durable']): Mismatch | null {
    const known = this.kind === null || before === this.image;
    this.kind = 'durable';
    this.image = after;
    if (known) return null;
    const expected = 'what was saved last';
    return { message: 'A save has replaced an image that was not there.', expected, seen: 'another image' };
  }

  /** Records that a fault wiped or corrupted the disk, and checks that the node is down. */
  onDestroyed(kind: 'blank' | 'corrupt', up: boolean): Mismatch | null {
    this.kind = kind;
    this.image = undefined;
    if (!up) return null;
    return {
      message: 'A node keeps running although its disk was destroyed.',
      expected: 'a crash',
      seen: 'it is up',
    };
  }

  /** Checks that a starting node finds the expected content on its disk. */
  onStart(disk: Disk<T>): Mismatch | null {
    const kind = this.kind ?? disk.kind;
    const image = disk.kind === 'durable' ? disk.durable : undefined;
    const same = kind === disk.kind && (this.kind === null || image === this.image);
    this.kind = disk.kind;
    this.image = image;
    if (same) return null;
    const seen = kind === disk.kind ? 'another image' : `a ${disk.kind} disk`;
    const expected = kind === 'durable' ? 'what was saved last' : `a ${kind} disk`;
    return { message: 'A node started with a disk that is not its own.', expected, seen };
  }

  /**
   * Checks that a node stops for a full disk only if a fault filled it. `reason` is null if the plan stopped
   * the node.
   */
  onStop(reason: string | null): Mismatch | null {
    if (reason !== 'disk full' || this.isFull) return null;
    return { message: 'A disk was full that no fault has filled.', expected: 'a save', seen: reason };
  }
}
