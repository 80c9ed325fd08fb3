import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';

/** The initial retransmission timeout (RTO). `MAX_RTO` is its upper bound. */
const INITIAL_RTO = SECOND;
const MAX_RTO = 120 * SECOND;
/** Min margin of the RTO above the smoothed round-trip time. */
const MIN_RTO_MARGIN = 200 * MILLISECOND;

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
   * Returns the timeout after `tries` consecutive timeouts. The first one precedes a tail loss probe (RFC
   * 8985), and is shorter if several segments are in flight. From the third on, each doubles.
   */
  timeoutAfter(tries: number, hasSeveralInFlight: boolean): Micros {
    const { roundTrip } = this;
    if (roundTrip === null) return Math.min(INITIAL_RTO * 2 ** tries, MAX_RTO);
    const rto = roundTrip + Math.max(MIN_RTO_MARGIN, 4 * this.variation);
    if (tries === 0) return hasSeveralInFlight ? Math.min(2 * roundTrip, rto) : rto;
    return Math.min(rto * 2 ** (tries - 1), MAX_RTO);
  }
}
