import type { Micros } from '../../sim/index.ts';
import type { Kernel } from './kernel.ts';

/** Max lateness of a timer, even on an idle machine: Node's timers have millisecond resolution. */
const MAX_LATE_MICROS = 1000;

/**
 * Schedules a program's timers. Those due at nearly the same time, or when data arrives, fire in any order, with one
 * exception, as in Node: timers with the same delay fire in the order in which they were set.
 */
export class TimerLists {
  private readonly kernel: Kernel;
  /** By delay in milliseconds: when the last such timer is due. */
  private readonly last = new Map<number, Micros>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** The delays that timers have been set for, in milliseconds. */
  get delays(): Iterable<number> {
    return this.last.keys();
  }

  /** The actual delay of a timer that is set now. */
  nextDelay(delay: number): Micros {
    const { now, random } = this.kernel;
    const due = Math.max(this.last.get(delay) ?? 0, now + delay * 1000 + random.int(0, MAX_LATE_MICROS));
    this.last.set(delay, due);
    return due - now;
  }
}
