import type { Micros } from '../../../sim/index.ts';
import type { ClusterMonitor, View } from '../cluster.ts';

/** Stands for the unknown event in which a paused node continues. */
const AT_RESUME = -1;

/** A period in which a node has waited. */
interface Period {
  readonly from: Micros;
  readonly until: Micros;
}

/** A timer that was set at the local time `until`, after saves, in a step that began at `from`. */
interface LateTimer extends Period {
  /** The range from which its delay is drawn. */
  readonly min: Micros;
  readonly max: Micros;
}

/** The record of one node. */
interface NodeRecord {
  /** The number of times that it has gone down. */
  stops: number;
  /** The local time at which its last step with a save began. */
  stepBeganAt: Micros;
  /** The number of the event in which that step continues. */
  continuesIn: number | undefined;
  /** The true time at which its last save began. */
  saveBeganAt: Micros;
  /** Its completed saves, in true time, oldest first. */
  readonly saves: Period[];
  readonly lateTimers: LateTimer[];
  /** The functions to call when it may have become idle. */
  readonly listeners: (() => void)[];
}

/**
 * Records what has kept each node from acting. A node takes no input while it is down, paused or saving, and a full disk
 * makes it crash. The effects of a step appear only after the saves before them, so a timer can start later than the node
 * has read its clock.
 */
export class NodeTime implements ClusterMonitor {
  private readonly view: View;
  private readonly records: NodeRecord[] = [];

  constructor(view: View) {
    this.view = view;
  }

  /** Returns whether a running node is paused or saving. */
  isBusy(node: number): boolean {
    return this.view.isPaused(node) || this.view.savingSince(node) >= 0;
  }

  /** Returns the number of times that a node has gone down. */
  stopsOf(node: number): number {
    return this.of(node).stops;
  }

  /** Returns the local time at which the step began whose effects appear now. */
  stepStartOf(node: number): Micros {
    const { continuesIn, stepBeganAt } = this.of(node);
    const continues = continuesIn === AT_RESUME || continuesIn === this.view.events;
    return continues ? stepBeganAt : this.view.localClock(node);
  }

  /**
   * Returns the local time by which each timer has fired that a node has set since `from`, and may have meant for
   * `deadline` or earlier. That is the deadline itself, unless saves have started such a timer late.
   */
  timersFiredBy(node: number, from: Micros, deadline: Micros): Micros {
    return endingAfter(this.of(node).lateTimers, from - 1)
      .filter((timer) => timer.from + timer.min <= deadline)
      .reduce(
        (latest, timer) => Math.max(latest, timer.until + Math.min(timer.max, deadline - timer.from)),
        deadline,
      );
  }

  /** Returns for how long a node has waited for its disk since the true time `from`. */
  savingTimeSince(node: number, from: Micros): Micros {
    return this.savesSince(node, from).reduce((sum, save) => sum + save.until - Math.max(save.from, from), 0);
  }

  /** Returns the length of the longest save that a node has waited for since the true time `from`. */
  longestSaveSince(node: number, from: Micros): Micros {
    return this.savesSince(node, from).reduce(
      (longest, save) => Math.max(longest, save.until - save.from),
      0,
    );
  }

  /** Calls `listener` once, when a save of the node ends or any condition changes. Further steps can follow at that time. */
  onceReleased(node: number, listener: () => void): void {
    this.of(node).listeners.push(listener);
  }

  /** A node can enter the scope of a cluster in the middle of a save. */
  onStart(node: number): void {
    this.of(node).stepBeganAt = this.view.localClock(node);
    this.of(node).saveBeganAt = this.view.now;
  }

  onSaving(node: number): void {
    const record = this.of(node);
    record.stepBeganAt = this.stepStartOf(node);
    record.saveBeganAt = this.view.now;
  }

  onDurable(node: number): void {
    const { view } = this;
    const record = this.of(node);
    record.continuesIn = view.isPaused(node) ? AT_RESUME : view.events;
    record.saves.push({ from: record.saveBeganAt, until: view.now });
    notify(record);
  }

  onTimerSet(node: number, _timer: number, min: Micros, max: Micros): void {
    const { continuesIn, stepBeganAt, lateTimers } = this.of(node);
    if (continuesIn === AT_RESUME || continuesIn === this.view.events)
      lateTimers.push({ from: stepBeganAt, until: this.view.localClock(node), min, max });
  }

  onStop(node: number): void {
    const record = this.of(node);
    record.stops += 1;
    record.continuesIn = undefined;
  }

  /** A resumed node has completed its step by the time that the change of conditions is announced. */
  onConditions(): void {
    for (let node = 0; node < this.records.length; node += 1) {
      const record = this.of(node);
      if (record.continuesIn === AT_RESUME && !this.view.isPaused(node)) record.continuesIn = undefined;
      notify(record);
    }
  }

  private savesSince(node: number, from: Micros): readonly Period[] {
    const saves = endingAfter(this.of(node).saves, from);
    const current = this.view.savingSince(node);
    return current < 0 ? saves : [...saves, { from: current, until: this.view.now }];
  }

  private of(node: number): NodeRecord {
    return (this.records[node] ??= {
      stops: 0,
      stepBeganAt: 0,
      continuesIn: undefined,
      saveBeganAt: 0,
      saves: [],
      lateTimers: [],
      listeners: [],
    });
  }
}

function notify(record: NodeRecord): void {
  if (record.listeners.length > 0) for (const listener of record.listeners.splice(0)) listener();
}

function endingAfter<P extends Period>(periods: readonly P[], time: Micros): readonly P[] {
  return periods.slice(periods.findLastIndex(({ until }) => until <= time) + 1);
}
