import type { Micros } from '../../primitives/clock/micros.ts';

/** Tracks how long a node's clock should have been stopped by `suspend` faults. */
export class ClockStopTracker {
  private from: Micros = 0;
  private until: Micros = 0;
  /** The total length of the completed stops that `takeStoppedTime` has not yet returned. */
  private total: Micros = 0;

  /** Records that the clock stops now, or extends a stop in progress. */
  begin(now: Micros, until: Micros): void {
    if (now < this.until) {
      this.until = Math.max(this.until, until);
      return;
    }
    this.total += this.until - this.from;
    this.from = now;
    this.until = until;
  }

  /** Records that the clock resumes now, if it is stopped. */
  end(now: Micros): void {
    this.until = Math.min(this.until, now);
  }

  /** Returns how long the clock has been stopped since the last call. */
  takeStoppedTime(now: Micros): Micros {
    const until = Math.min(this.until, now);
    const total = this.total + until - this.from;
    this.total = 0;
    this.from = until;
    return total;
  }
}
