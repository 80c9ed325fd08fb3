import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';
import type { Mismatch } from './mismatch.ts';

/**
 * The time by which a timer may miss its deadline on the node's clock because of rounding, in microseconds.
 */
const SLACK = 2;

/**
 * Tracks which of a node's timers are set, and between which readings of its local clock each must fire.
 * Timers are identified by index.
 */
export class TimerTracker {
  /** Whether each timer is set. A timer that is set has an entry in `earliest` and in `latest`. */
  private readonly set: boolean[] = [];
  private readonly earliest: Micros[] = [];
  private readonly latest: Micros[] = [];

  /**
   * Records that a timer is set, and checks that its previous deadline was not missed. `local` is the node's
   * clock. `waited` is true if the node was just unblocked, so that due timers may still be queued.
   */
  onSet(timer: number, local: Micros, min: Micros, max: Micros, waited: boolean): Mismatch | null {
    const due = this.set[timer] === true ? (this.latest[timer] ?? missing('deadline')) : Infinity;
    const late = !waited && local > due + SLACK;
    this.set[timer] = true;
    this.earliest[timer] = local + min;
    this.latest[timer] = local + max;
    if (!late) return null;
    return { message: 'A timer never fired.', expected: `by ${due} µs of its clock`, seen: `${local} µs` };
  }

  onClear(timer: number): void {
    this.set[timer] = false;
  }

  /** Checks that a firing timer was set, and is neither early nor late. */
  onFire(timer: number, local: Micros, waited: boolean): Mismatch | null {
    if (this.set[timer] !== true) {
      return {
        message: 'A timer fired that was not set.',
        expected: 'silence',
        seen: `timer ${timer} fires`,
      };
    }
    this.set[timer] = false;
    const earliest = this.earliest[timer] ?? missing('deadline');
    const latest = this.latest[timer] ?? missing('deadline');
    const late = local > latest + SLACK && !waited;
    if (local >= earliest && !late) return null;
    const message = late ? 'A timer fired too late.' : 'A timer fired too early.';
    return { message, expected: `${earliest} to ${latest} µs of its clock`, seen: `${local} µs` };
  }

  /** Clears all timers, because the node has stopped. */
  clearAll(): void {
    this.set.fill(false);
  }
}
