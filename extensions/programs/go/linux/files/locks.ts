import type { Inode } from '../../../os/disk/volume.ts';
import type { Result } from '../call.ts';
import { ERRNO } from '../errno.ts';

/** A lock on the bytes from `start` to before `end`. As a request, the mode `none` unlocks them. */
export interface Lock {
  readonly node: Inode;
  /** The locks of `flock` and those of `fcntl` do not see each other. */
  readonly family: 'flock' | 'record';
  /** An open file, or the process for a POSIX lock. An owner never conflicts with itself. */
  readonly owner: object;
  readonly mode: 'shared' | 'exclusive' | 'none';
  readonly start: number;
  readonly end: number;
}

/** The file locks of a process, which is the only one on its machine. */
export class Locks {
  private held: readonly Lock[] = [];
  private readonly waiting: (() => void)[] = [];

  /** The first lock that conflicts with a request. */
  conflictOf(wanted: Lock): Lock | undefined {
    if (wanted.mode === 'none') return undefined;
    return this.held.find(
      (each) =>
        each.owner !== wanted.owner &&
        overlap(each, wanted) &&
        (each.mode === 'exclusive' || wanted.mode === 'exclusive'),
    );
  }

  /** Takes, converts or releases a lock. */
  set(wanted: Lock, waits: boolean): Result {
    if (this.trySet(wanted)) return 0;
    if (!waits) return ERRNO.EAGAIN;
    return (done) => {
      const retry = (): void => {
        if (this.trySet(wanted)) done(0);
        else this.waiting.push(retry);
      };
      this.waiting.push(retry);
    };
  }

  releaseAll(node: Inode, owner: object): void {
    this.replace(this.held.filter((each) => each.node !== node || each.owner !== owner));
  }

  private trySet(wanted: Lock): boolean {
    if (this.conflictOf(wanted) !== undefined) return false;
    const others = this.held.flatMap((each) =>
      each.owner === wanted.owner && overlap(each, wanted)
        ? [
            { ...each, end: wanted.start },
            { ...each, start: wanted.end },
          ].filter(({ start, end }) => start < end)
        : [each],
    );
    this.replace(wanted.mode === 'none' ? others : [...others, wanted]);
    return true;
  }

  private replace(held: readonly Lock[]): void {
    this.held = held;
    for (const retry of this.waiting.splice(0)) retry();
  }
}

function overlap(a: Lock, b: Lock): boolean {
  return a.node === b.node && a.family === b.family && a.start < b.end && b.start < a.end;
}
