import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { TrackedTest } from './test-tracker.ts';

/** The times that goroutines of finished tests run during a test, before any timer is late. */
const MAX_LEFTOVER_RUNS = 10_000;

/** The share of the time for which the running tests have been blocked, by which a timer may be late. */
const LATENESS = 0.01;

/**
 * Lets time pass quickly while the running tests are blocked, and only goroutines work that earlier tests have left. A
 * ticker of 1 ms would otherwise fire 600,000 times before the timeout. Timers fire late instead, as in a process that has
 * been suspended, so a test that only waits for a timer still wakes.
 */
export class LateTimers {
  /** For each test during which timers have been late, how long it had been running by then. */
  readonly affected = new Map<TrackedTest, Micros>();
  private leftoverRuns = 0;
  private beganAt: Micros = 0;
  /** The time at which a goroutine of a running test has last run. */
  private activeAt: Micros = 0;
  private readonly timeout: Micros;

  constructor(timeout: Micros) {
    this.timeout = timeout;
  }

  /** Called when a test begins or continues. */
  restart(now: Micros): void {
    [this.leftoverRuns, this.beganAt, this.activeAt] = [0, now, now];
  }

  /** `owner` is the test that has started the goroutine. */
  goroutineRuns(owner: TrackedTest | undefined, now: Micros): void {
    if (owner?.state === 'running') this.activeAt = now;
    else if (owner?.isUnfinished === false) this.leftoverRuns += 1;
  }

  /** The shortest delay with which the next timer fires. The timeout itself is never late. */
  minDelay(running: readonly TrackedTest[], now: Micros): Micros {
    if (this.leftoverRuns < MAX_LEFTOVER_RUNS || running.length === 0) return 0;
    const delay = Math.min(Math.floor((now - this.activeAt) * LATENESS), this.beganAt + this.timeout - now);
    if (delay <= MILLISECOND) return 0;
    for (const test of running) if (!this.affected.has(test)) this.affected.set(test, now - this.beganAt);
    return delay;
  }
}
