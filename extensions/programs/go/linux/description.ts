import type { DiskUse } from '../../os/disk/call-time.ts';
import type { Result } from './call.ts';
import { ERRNO } from './errno.ts';

/** The flags of `open` on linux/arm64. */
export const O = {
  RDONLY: 0,
  WRONLY: 1,
  RDWR: 2,
  ACCMODE: 3,
  CREAT: 0x40,
  EXCL: 0x80,
  TRUNC: 0x200,
  APPEND: 0x400,
  NONBLOCK: 0x800,
  /** Part of `O_SYNC` too. */
  DSYNC: 0x1000,
  SYNC: 0x10_1000,
  DIRECTORY: 0x4000,
  NOFOLLOW: 0x8000,
  PATH: 0x20_0000,
  TMPFILE: 0x40_0000,
} as const;

/** The types of file in `st_mode`. */
export const FILE_TYPES = {
  pipe: 0o1_0000,
  device: 0o2_0000,
  folder: 0o4_0000,
  file: 0o10_0000,
  link: 0o12_0000,
  socket: 0o14_0000,
} as const;

/** What a description may have become ready for. */
export type Readiness = 'read' | 'write';

/** An open file description, as open(2) calls it: what one or more descriptors refer to. */
export abstract class Description {
  /** The access mode and the status flags. */
  flags: number;
  /** The type of file, as `fstat` reports it. */
  abstract readonly type: keyof typeof FILE_TYPES;
  /** The listeners of Go's poller, by descriptor. */
  readonly watchers = new Map<number, (readiness: Readiness) => void>();
  /** The number of descriptors and mappings that refer to it. */
  private references = 0;
  private readonly blocked: (() => void)[] = [];

  constructor(flags: number) {
    this.flags = flags;
  }

  /** Returns a count or a negated errno at once, which is EAGAIN if it would have to wait. So does `write`. */
  abstract read(into: Buffer): number;
  abstract write(bytes: Buffer): number;
  /** Called when the last reference is gone. */
  protected abstract close(): void;

  get isReadable(): boolean {
    return (this.flags & O.ACCMODE) !== O.WRONLY;
  }

  get isWritable(): boolean {
    return (this.flags & O.ACCMODE) !== O.RDONLY;
  }

  /** Adds a listener of Go's poller. */
  watch(descriptor: number, listener: (readiness: Readiness) => void): void {
    this.watchers.set(descriptor, listener);
  }

  retain(): void {
    this.references += 1;
  }

  release(): void {
    this.references -= 1;
    if (this.references === 0) this.close();
  }

  /** Makes a call out of an attempt to transfer data. Without `O_NONBLOCK`, it waits until the result is not EAGAIN. */
  transfer(_use: DiskUse, attempt: () => number): Result {
    const first = attempt();
    if (first !== ERRNO.EAGAIN || (this.flags & O.NONBLOCK) !== 0) return first;
    return (done) => {
      const retry = (): void => {
        const result = attempt();
        if (result === ERRNO.EAGAIN) this.blocked.push(retry);
        else done(result);
      };
      this.blocked.push(retry);
    };
  }

  /** Wakes whoever waits for it. Go may run before this returns, so the state must be complete. */
  protected notify(...readiness: readonly Readiness[]): void {
    for (const retry of this.blocked.splice(0)) retry();
    for (const watcher of [...this.watchers.values()]) for (const each of readiness) watcher(each);
  }
}
