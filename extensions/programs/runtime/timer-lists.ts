import type { Micros } from '../../../sim/index.ts';
import type { Kernel } from './kernel.ts';

/**
 * The maximum time by which a timer fires late, even on an idle machine. Node's timers have millisecond
 * resolution.
 */
const MAX_LATE_MICROS = 1000;

/** Timers with random delays must not fill the memory. */
const MAX_RECORDED_DELAYS = 256;

/**
 * Chooses when a program's timers fire. Timers that are due at nearly the same time, or when data arrives,
 * fire in any order. As in Node, the exception is that timers with the same delay fire in the order in which
 * they were set.
 */
export class TimerLists {
  private readonly kernel: Kernel;
  /** For each delay in milliseconds, the due time of the last timer that was set with it. */
  private readonly last = new Map<number, Micros>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** The delays that timers have been set for, in milliseconds. */
  get delays(): Iterable<number> {
    return this.last.keys();
  }

  /** Records the delay of a timer that another runtime, such as Go's, fires by itself. */
  record(delay: number): void {
    if (this.last.size < MAX_RECORDED_DELAYS) this.last.set(delay, 0);
  }

  /** The actual delay of a timer that is set now. */
  nextDelay(delay: number): Micros {
    const { now, random } = this.kernel;
    const due = Math.max(this.last.get(delay) ?? 0, now + delay * 1000 + random.int(0, MAX_LATE_MICROS));
    this.last.set(delay, due);
    return due - now;
  }
}
