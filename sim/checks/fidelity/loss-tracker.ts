import type { LinkRecord } from './link-record.ts';
import type { Mismatch } from './mismatch.ts';

/** Compares the number of lost messages with the number that the links' loss rates predict. */
export class LossTracker {
  private sends = 0;
  private losses = 0;
  private expected = 0;
  private variance = 0;

  onSend({ loss, cut }: LinkRecord): void {
    this.sends += 1;
    if (loss > 0 && !cut) {
      this.expected += loss;
      this.variance += loss * (1 - loss);
    }
  }

  onLost({ loss }: LinkRecord): Mismatch | null {
    this.losses += 1;
    if (loss > 0) return this.checkRate();
    return { message: 'A message was lost on a link that loses none.', expected: 'no loss', seen: 'a loss' };
  }

  /**
   * Checks that the number of losses is plausible: within eight standard deviations of its mean, plus a small
   * margin.
   */
  checkRate(): Mismatch | null {
    const deviation = this.losses - this.expected;
    if (deviation * deviation <= 64 * this.variance + 100) return null;
    const expected = `about ${Math.round(this.expected)} of ${this.sends} messages lost`;
    return { message: 'The loss rate is implausible.', expected, seen: `${this.losses}` };
  }
}
