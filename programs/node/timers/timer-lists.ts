import type { Micros } from '../../../sim/index.ts';
import type { Kernel } from '../../runtime/kernel.ts';

/** A timer fires up to this much late, even on a machine with little to do: Node counts in milliseconds. */
const MAX_LATE_MICROS = 1000;

/**
 * When the timers of a program fire. Those that are due at nearly the same time, or when data arrives, come in any order, with one
 * exception, as in Node: of timers with the same delay, the one that was set first fires first.
 */
export class TimerLists {
  private readonly kernel: Kernel;
  /** When the last timer of each delay is due, in milliseconds. */
  private readonly last = new Map<number, Micros>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** The delays that timers have been set for, in milliseconds. */
  get delays(): Iterable<number> {
    return this.last.keys();
  }

  /** After how long a timer fires that is set now. */
  waitFor(delay: number): Micros {
    const { now, random } = this.kernel;
    const due = Math.max(this.last.get(delay) ?? 0, now + delay * 1000 + random.int(0, MAX_LATE_MICROS));
    this.last.set(delay, due);
    return due - now;
  }
}
