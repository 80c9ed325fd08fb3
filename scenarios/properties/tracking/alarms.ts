import { missing } from '../../../sim/primitives/values/missing.ts';
import { MILLISECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Reporter, View } from '../cluster.ts';
import type { Connectivity } from '../availability/connectivity.ts';

/** The part of a reporter that schedules a monitor's wake-ups. */
export type Waker = Pick<Reporter, 'wakeAt'>;

/**
 * Returns a function that schedules one wake-up of the monitor after `delay`. Further calls before that
 * wake-up have no effect.
 */
export function wakeUpScheduler(view: View, report: Waker, delay: Micros): () => void {
  let at = -1;
  return () => {
    if (at > view.now) return;
    at = view.now + delay;
    report.wakeAt(at);
  };
}

/** Returns the true time at which a node's clock showed `local`. It is approximate if the clock has changed its rate since. */
export function trueTimeOfPast(view: View, node: number, local: Micros): Micros {
  const at = view.trueTimeOf(node, local);
  // All readings from before the last change of the rate map to the time of that change.
  const isExact = view.trueTimeOf(node, local - MILLISECOND) < at;
  return Math.max(0, isExact ? at : view.now - (view.localClock(node) - local));
}

/**
 * Keeps one alarm per node. A wake-up does not carry its reason, so the monitor finds the expired alarms
 * here.
 */
export class NodeAlarms {
  private readonly view: View;
  private readonly report: Waker;
  /** By node: the true time of its alarm, or -1 if none is set. */
  private readonly times: Micros[];

  constructor(view: View, report: Waker) {
    this.view = view;
    this.report = report;
    this.times = Array.from({ length: view.nodeCount }, () => -1);
  }

  isSet(node: number): boolean {
    return (this.times[node] ?? -1) >= 0;
  }

  /** Sets a node's alarm to a true time, replacing any earlier setting. */
  set(node: number, at: Micros): void {
    this.times[node] = at;
    this.report.wakeAt(at);
  }

  /** Sets a node's alarm to the moment when its own clock has advanced by more than `delay`. */
  setAfter(node: number, delay: Micros): void {
    const { view } = this;
    this.set(node, Math.max(view.now + 1, view.trueTimeOf(node, view.localClock(node) + delay + 1)));
  }

  /** Clears each expired alarm, and calls `check` with its node. */
  ring(check: (node: number) => void): void {
    for (let node = 0; node < this.times.length; node += 1) {
      const at = this.times[node] ?? missing('alarm');
      if (at < 0 || at > this.view.now) continue;
      this.times[node] = -1;
      check(node);
    }
  }
}

/** The time allowed after a deadline for a node to process its timer and send its response. */
const SLACK: Micros = 250_000;

/** Sets and checks deadlines that running nodes must keep by their own clocks. */
export class Deadlines {
  private readonly view: View;
  private readonly report: Waker;
  private readonly connectivity: Connectivity;
  private readonly scheduleCheck: () => void;

  constructor(view: View, report: Waker, connectivity: Connectivity) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    this.scheduleCheck = wakeUpScheduler(view, report, SLACK);
  }

  /** Returns the node's local time `timeout` from now, and schedules a wake-up shortly after it. */
  after(node: number, timeout: Micros): Micros {
    const deadline = this.view.localClock(node) + timeout;
    this.report.wakeAt(this.view.trueTimeOf(node, deadline) + SLACK);
    return deadline;
  }

  /**
   * Returns whether a deadline has passed and the node has had time to act on it. If the node is up but has
   * not had that time, another wake-up is scheduled.
   */
  isMissed(node: number, deadline: Micros): boolean {
    const { view } = this;
    if (view.localClock(node) < deadline + SLACK / 2) return false;
    if (this.connectivity.isUpToDate(node, view.now - SLACK)) return true;
    if (view.isUp(node)) this.scheduleCheck();
    return false;
  }
}
