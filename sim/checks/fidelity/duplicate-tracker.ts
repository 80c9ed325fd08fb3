import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Mismatch } from './mismatch.ts';
import type { LinkRecord } from './link-record.ts';

/**
 * The extra time for which the deliveries of a sampled message are counted, beyond twice the link's longest
 * delay.
 */
const SAMPLE_MARGIN: Micros = 100 * MILLISECOND;

/**
 * Samples one message at a time on each link, and counts its deliveries. A message may arrive at most once on
 * a link without duplication, and at most twice on one with it. The fraction of duplicated messages must
 * match the link's rate.
 */
export class DuplicateTracker {
  private duplicates = 0;
  private expected = 0;
  private variance = 0;
  private samples = 0;

  /**
   * Records a send on a link, and samples the message if the previous sample is complete. `stoppedAt` is the
   * time at which the receiver last stopped.
   */
  onSend(link: LinkRecord, now: Micros, stoppedAt: Micros): Mismatch | null {
    const { sample } = link;
    if (now === sample.sentAt) {
      sample.sends += 1;
      sample.rate = Math.max(sample.rate, link.duplicate);
      return null;
    }
    if (now < sample.until) return null;
    const mismatch = this.completeSample(link, stoppedAt);
    sample.sentAt = now;
    sample.until = now + 2 * link.everMax + SAMPLE_MARGIN;
    sample.sends = 1;
    sample.seen = 0;
    sample.rate = link.duplicate;
    return mismatch;
  }

  /** Counts a delivery of the sampled message, and checks that it did not arrive too often. */
  onDeliver(link: LinkRecord, sentAt: Micros): Mismatch | null {
    const { sample } = link;
    if (sentAt !== sample.sentAt) return null;
    sample.seen += 1;
    if (sample.seen <= sample.sends * (sample.rate > 0 ? 2 : 1)) return null;
    const expected = `${sample.sends} of ${sentAt} µs, ${sample.rate > 0 ? 'each twice at most' : 'each once'}`;
    return { message: 'A message was delivered too often.', expected, seen: `${sample.seen} deliveries` };
  }

  /**
   * Checks that the number of duplicates so far is plausible. By Bernstein's inequality, one check of a
   * correct run fails with a probability of at most 2 × exp(-18). Six standard deviations are too few for
   * small counts, which have a longer tail.
   */
  checkRate(): Mismatch | null {
    const deviation = Math.abs(this.duplicates - this.expected);
    if (deviation * deviation <= 36 * this.variance + 12 * deviation) return null;
    const expected = `about ${Math.round(this.expected)} of ${this.samples} messages twice`;
    return { message: 'The duplication rate is implausible.', expected, seen: `${this.duplicates}` };
  }

  /**
   * Adds a link's sampled message to the statistics once it can no longer arrive, unless a fault interfered
   * with it.
   */
  private completeSample(link: LinkRecord, stoppedAt: Micros): Mismatch | null {
    const { sentAt, sends, seen, rate } = link.sample;
    const disturbed = Math.max(stoppedAt, link.cutAt, link.cloggedAt) >= sentAt || link.cut || link.clogged;
    if (sends !== 1 || seen === 0 || rate === 0 || disturbed) return null;
    this.samples += 1;
    this.expected += rate;
    this.variance += rate * (1 - rate);
    this.duplicates += seen - 1;
    return this.checkRate();
  }
}
