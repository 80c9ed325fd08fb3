import type { Micros } from '../clock/micros.ts';

/** How long a node's clock should have been stopped, going by the faults that suspend its machine. */
export class Standstill {
  private from: Micros = 0;
  private until: Micros = 0;
  /** Standstills that are over and were not asked for yet. */
  private total: Micros = 0;

  /** The clock stops now; a standstill that goes on already becomes longer. */
  begin(now: Micros, until: Micros): void {
    if (now < this.until) {
      this.until = Math.max(this.until, until);
      return;
    }
    this.total += this.until - this.from;
    this.from = now;
    this.until = until;
  }

  /** The clock goes on now, if it does not already. */
  end(now: Micros): void {
    this.until = Math.min(this.until, now);
  }

  /** How long the clock has been stopped since the last call. */
  since(now: Micros): Micros {
    const until = Math.min(this.until, now);
    const total = this.total + until - this.from;
    this.total = 0;
    this.from = until;
    return total;
  }
}
