import type { Description } from './description.ts';
import { ERRNO, fail } from './errno.ts';

/** The value of `RLIMIT_NOFILE`. */
export const MAX_DESCRIPTORS = 65_536;

/** The file descriptors of a process. */
export class Descriptors {
  private readonly open = new Map<number, Description>();
  private readonly onClose: (description: Description) => void;

  /** `onClose` is called for each descriptor that is closed. */
  constructor(onClose: (description: Description) => void) {
    this.onClose = onClose;
  }

  /** Fails the call with EBADF if the descriptor is not open. */
  get(descriptor: number): Description {
    return this.open.get(descriptor) ?? fail(ERRNO.EBADF);
  }

  /** The open descriptors, in ascending order. */
  get all(): readonly number[] {
    return [...this.open.keys()].sort((a, b) => a - b);
  }

  has(descriptor: number): boolean {
    return this.open.has(descriptor);
  }

  /** Returns the lowest free descriptor from `first` on, which now refers to the description, or EMFILE. */
  add(description: Description, first = 0): number {
    let descriptor = first;
    while (this.open.has(descriptor)) descriptor += 1;
    description.retain();
    if (descriptor >= MAX_DESCRIPTORS) {
      description.release();
      return ERRNO.EMFILE;
    }
    this.open.set(descriptor, description);
    return descriptor;
  }

  close(descriptor: number): 0 {
    const description = this.get(descriptor);
    this.open.delete(descriptor);
    description.watchers.delete(descriptor);
    this.onClose(description);
    description.release();
    return 0;
  }

  closeAll(): void {
    for (const descriptor of [...this.open.keys()]) this.close(descriptor);
  }
}
