import { MILLISECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { TimerQueue } from '../runtime/timer-queue.ts';
import type { Timer } from '../runtime/timer-queue.ts';

/** The clock does not start at 0, where a time and a duration would be the same number. */
const START = 7000 * MILLISECOND;

/** A clock that a test advances itself, with a log of what has happened on it. */
export class ManualClock {
  now: Micros = START;
  private readonly timers = new TimerQueue();
  private readonly events: string[] = [];
  private since: Micros = START;

  after(delay: Micros, callback: () => void): Timer {
    return this.timers.add(this.now + delay, callback);
  }

  /** Logs an event. One that occurs during `run` is marked with the milliseconds since that call: `probe@200`. */
  log(event: string): void {
    this.events.push(this.now === this.since ? event : `${event}@${(this.now - this.since) / MILLISECOND}`);
  }

  /** Lets `ms` pass, and returns the events since the last call, joined by commas. */
  run(ms = 0): string {
    const until = this.now + ms * MILLISECOND;
    for (let timer = this.timers.take(until); timer !== null; timer = this.timers.take(until)) {
      this.now = timer.due;
      timer.callback?.();
    }
    this.now = until;
    this.since = until;
    return this.events.splice(0).join(', ');
  }
}
