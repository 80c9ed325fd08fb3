import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';

/** The initial retransmission timeout (RTO), and (`MAX_WAIT`) the max. */
const FIRST_WAIT = SECOND;
const MAX_WAIT = 120 * SECOND;
/** Min margin of the RTO above the smoothed round-trip time. */
const MIN_SLACK = 200 * MILLISECOND;

/** The retransmission timeout: RFC 6298, with the bounds of Linux. */
export class RetransmissionTimeout {
  private roundTrip: Micros | null = null;
  private variation: Micros = 0;

  /** Adds a round-trip time sample. */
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
   * The timeout after `tries` consecutive timeouts. The first precedes a tail loss probe (RFC 8985), and is shorter
   * if several segments are in flight. From the third on, each doubles.
   */
  waitAfter(tries: number, areSeveral: boolean): Micros {
    const { roundTrip } = this;
    if (roundTrip === null) return Math.min(FIRST_WAIT * 2 ** tries, MAX_WAIT);
    const usual = roundTrip + Math.max(MIN_SLACK, 4 * this.variation);
    if (tries === 0) return areSeveral ? Math.min(2 * roundTrip, usual) : usual;
    return Math.min(usual * 2 ** (tries - 1), MAX_WAIT);
  }
}
