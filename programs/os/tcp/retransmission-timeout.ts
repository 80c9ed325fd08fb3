import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';

/** The wait of a connection that has not measured anything yet, and the longest one. */
const FIRST_WAIT = SECOND;
const MAX_WAIT = 120 * SECOND;
/** An answer may come so much later than usual, however regular the others were. */
const MIN_SLACK = 200 * MILLISECOND;

/** How long a connection waits for an acknowledgement before it sends again: RFC 6298, with the bounds of Linux. */
export class RetransmissionTimeout {
  private roundTrip: Micros | null = null;
  private variation: Micros = 0;

  /** An answer has taken so long. */
  measure(sample: Micros): void {
    if (this.roundTrip === null) {
      this.roundTrip = sample;
      this.variation = Math.round(sample / 2);
      return;
    }
    this.variation = Math.round((3 * this.variation + Math.abs(this.roundTrip - sample)) / 4);
    this.roundTrip = Math.round((7 * this.roundTrip + sample) / 8);
  }

  /**
   * The wait after so many others since the last answer. The first one is before a probe (RFC 8985), which comes sooner if several
   * segments are under way. From the third on, each is twice the one before.
   */
  waitAfter(tries: number, areSeveral: boolean): Micros {
    const { roundTrip } = this;
    if (roundTrip === null) return Math.min(FIRST_WAIT * 2 ** tries, MAX_WAIT);
    const usual = roundTrip + Math.max(MIN_SLACK, 4 * this.variation);
    if (tries === 0) return areSeveral ? Math.min(2 * roundTrip, usual) : usual;
    return Math.min(usual * 2 ** (tries - 1), MAX_WAIT);
  }
}
