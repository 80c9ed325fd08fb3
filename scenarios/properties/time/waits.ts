import { MILLISECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import type { Reporter, View } from '../cluster.ts';

/** The time by which a timer may fire late because clocks are read in whole microseconds. */
const ROUNDING = 2;

/** What a check waits for: a true time, or the end of whatever keeps a node busy. With Infinity, it never continues. */
type Until = Micros | { readonly released: number };

/** A check that waits. It is written in the order of events, and continues after all events of an instant. */
export type Wait<Result = void> = Generator<Until, Result, void>;

/** The part of a reporter that schedules wake-ups. */
export type Waker = Pick<Reporter, 'wakeAt'>;

/**
 * Runs the waiting checks of one checker, and decides when a node has had time to act. The checker's monitor must list the
 * connectivity in its `parts`.
 *
 * ```ts
 * onRequest: (node, id) => waits.start(expectResponse(node), id),
 * onRespond: (node, id) => waits.cancel(id),
 *
 * function* expectResponse(node: number): Wait {
 *   yield* waits.untilActed(node, timeout);
 *   report.violate(…);
 * }
 * ```
 */
export class Waits {
  private readonly view: View;
  private readonly waker: Waker;
  private readonly connectivity: Connectivity;
  private readonly byKey = new Map<number, Wait>();

  constructor(view: View, waker: Waker, connectivity: Connectivity) {
    this.view = view;
    this.waker = waker;
    this.connectivity = connectivity;
  }

  /** Runs a check up to its first wait. It replaces the unfinished check with the same key, such as a node or a request. */
  start(wait: Wait, key?: number): void {
    const { byKey, waker } = this;
    const resume = (): void => {
      if (key !== undefined && byKey.get(key) !== wait) return;
      const { done, value: until } = wait.next();
      if (done === true || until === Infinity) {
        if (key !== undefined && byKey.get(key) === wait) byKey.delete(key);
      } else if (typeof until === 'number') waker.wakeAt(until, resume);
      else this.connectivity.time.onceReleased(until.released, () => waker.wakeAt(this.view.now, resume));
    };
    if (key !== undefined) byKey.set(key, wait);
    resume();
  }

  /** Ends the check with this key. Returns whether it was unfinished. */
  cancel(key: number): boolean {
    return this.byKey.delete(key);
  }

  has(key: number): boolean {
    return this.byKey.has(key);
  }

  /** Calls `check` at an interval of true time, until the run ends. */
  every(interval: Micros, check: () => void, first = this.view.now + interval): void {
    this.waker.wakeAt(first, () => {
      check();
      this.every(interval, check);
    });
  }

  /** Waits until a true time. The check ends here if the node goes down before that. */
  *whileUp(node: number, until: Until): Wait {
    const { time } = this.connectivity;
    const stops = time.stopsOf(node);
    yield until;
    if (time.stopsOf(node) !== stops) yield Infinity;
  }

  /** Waits until a node has taken all inputs that have arrived. The check ends here if the node goes down. */
  *untilIdle(node: number): Wait {
    yield* this.whileUp(node, this.view.now);
    while (this.connectivity.time.isBusy(node)) yield* this.whileUp(node, { released: node });
  }

  /** Waits until a busy node has handled the inputs that have arrived by now. The check ends here if the node goes down. */
  *untilServed(node: number): Wait {
    const { view } = this;
    const arrivedAt = view.now;
    do yield* this.whileUp(node, { released: node });
    while (this.connectivity.time.isBusy(node) && (view.takenUntil?.(node) ?? 0) <= arrivedAt);
  }

  /**
   * Waits until a node has handled a timer that it has set for `delay` after its local time `from`, or that it has set again
   * for that deadline. The check ends here if the node goes down.
   */
  *untilActed(node: number, delay: Micros, from = this.view.localClock(node)): Wait {
    const { view } = this;
    const due = (): Micros => this.connectivity.time.timersFiredBy(node, from, from + delay) + ROUNDING;
    // Meanwhile, the clock can slow down or stop, and another timer can start late.
    do {
      yield* this.whileUp(node, view.trueTimeOf(node, due()));
      if (this.connectivity.time.isBusy(node)) yield* this.untilIdle(node);
    } while (view.localClock(node) < due());
  }

  /**
   * Like {@link untilActed}, for a deadline that events postpone. `since` returns the local time from which the delay
   * counts at present, or null if the obligation has ended. Returns the last of those values.
   */
  *untilOverdue(node: number, delay: Micros, since: () => Micros | null): Wait<Micros | null> {
    for (let from = this.view.localClock(node); ;) {
      yield* this.untilActed(node, delay, from);
      const latest = since();
      if (latest === null || latest <= from) return latest;
      from = latest;
    }
  }

  /** Returns the true time at which a node's clock showed `local`. It is approximate if the clock has changed its rate since. */
  trueTimeOfPast(node: number, local: Micros): Micros {
    const { view } = this;
    const at = view.trueTimeOf(node, local);
    // All readings from before the last change of the rate map to the time of that change.
    const isExact = view.trueTimeOf(node, local - MILLISECOND) < at;
    return Math.max(0, isExact ? at : view.now - (view.localClock(node) - local));
  }
}
