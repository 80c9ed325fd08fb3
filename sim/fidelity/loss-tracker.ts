import type { LinkRecord } from './link-record.ts';
import type { Mismatch } from './mismatch.ts';

/** Compares how many messages were lost with how many should have been. */
export class LossTracker {
  private sends = 0;
  private losses = 0;
  private expected = 0;
  private variance = 0;

  sent({ loss, cut }: LinkRecord): void {
    this.sends += 1;
    if (loss > 0 && !cut) {
      this.expected += loss;
      this.variance += loss * (1 - loss);
    }
  }

  lost({ loss }: LinkRecord): Mismatch | null {
    this.losses += 1;
    if (loss > 0) return this.judge();
    return { message: 'A message was lost on a link that loses none.', expected: 'no loss', seen: 'a loss' };
  }

  /** More or fewer losses than chance allows: beyond eight standard deviations and a few. */
  judge(): Mismatch | null {
    const off = this.losses - this.expected;
    if (off * off <= 64 * this.variance + 100) return null;
    const expected = `about ${Math.round(this.expected)} of ${this.sends} messages lost`;
    return { message: 'The loss rate is implausible.', expected, seen: `${this.losses}` };
  }
}
