import type { Micros } from '../../sim/index.ts';
import type { Reporter, View } from './cluster.ts';
import type { Connectivity } from './connectivity.ts';

/** What wakes a monitor. */
export type Waker = Pick<Reporter, 'wakeAt'>;

/** Makes a function that wakes the monitor after `delay`: once, however often it is called until then. */
export function reminder(view: View, report: Waker, delay: Micros): () => void {
  let at = -1;
  return () => {
    if (at > view.now) return;
    at = view.now + delay;
    report.wakeAt(at);
  };
}

/** One alarm for each node. A monitor is not told why it is woken, so it asks here. */
export class NodeAlarms {
  private readonly view: View;
  private readonly report: Waker;
  /** True times; -1 where none is set. */
  private readonly times: Micros[];

  constructor(view: View, report: Waker) {
    this.view = view;
    this.report = report;
    this.times = Array.from({ length: view.nodeCount }, () => -1);
  }

  isSet(node: number): boolean {
    return (this.times[node] ?? -1) >= 0;
  }

  /** Sets it to a true time, instead of any before. */
  set(node: number, at: Micros): void {
    this.times[node] = at;
    this.report.wakeAt(at);
  }

  /** Sets it to when the node's own clock has gone on by more than `delay`. */
  setAfter(node: number, delay: Micros): void {
    const { view } = this;
    this.set(node, Math.max(view.now + 1, view.trueTimeOf(node, view.localClock(node) + delay + 1)));
  }

  /** Clears each alarm whose time has come, and calls `look` for its node. */
  ring(look: (node: number) => void): void {
    for (let node = 0; node < this.times.length; node += 1) {
      const at = this.times[node] ?? -1;
      if (at < 0 || at > this.view.now) continue;
      this.times[node] = -1;
      look(node);
    }
  }
}

/** So much later than asked for a timer may be taken in, and an answer be under way on the node itself. */
const SLACK: Micros = 250_000;

/** Deadlines that running nodes must keep, by their own clocks. */
export class Deadlines {
  private readonly view: View;
  private readonly report: Waker;
  private readonly connectivity: Connectivity;
  private readonly lookAgain: () => void;

  constructor(view: View, report: Waker, connectivity: Connectivity) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    this.lookAgain = reminder(view, report, SLACK);
  }

  /** Returns the deadline that is `timeout` from now, and has the monitor woken when it is over. */
  after(node: number, timeout: Micros): Micros {
    const deadline = this.view.localClock(node) + timeout;
    this.report.wakeAt(this.view.trueTimeOf(node, deadline) + SLACK);
    return deadline;
  }

  /** Whether the node has been running ever since the time was over, and a little longer. */
  isMissed(node: number, deadline: Micros): boolean {
    const { view } = this;
    if (view.localClock(node) < deadline + SLACK / 2) return false;
    if (this.connectivity.isUpToDate(node, view.now - SLACK)) return true;
    if (view.isUp(node)) this.lookAgain();
    return false;
  }
}
