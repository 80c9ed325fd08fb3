import { missing } from '../../../../sim/errors/missing.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { View } from '../../cluster.ts';
import type { Connectivity } from '../../tracking/connectivity.ts';
import { SLOW_SAVE } from '../../bounds.ts';
import type { EpisodeModel } from './episode.ts';

/**
 * The time by which a leaderless warning may be late, in microseconds. Only time in which the controller runs
 * and knows no leader counts.
 */
const GRACE: Micros = 1_000_000;

/**
 * Measures how late one controller's leaderless warnings are. For each level (warning and critical), it
 * accumulates how long the controller has run past the threshold without reporting it. Time in which the
 * controller is paused, has a drifting clock, waits for a slow save, or knows a leader does not count.
 *
 * A level is an index into `thresholds`: 0 for the warning, 1 for the critical one. The next level that is
 * due is therefore `episodes.reportedLevels`. `WarningTracker` writes `episodes`; this class only reads it.
 */
export class OverdueTimer {
  private readonly view: View;
  private readonly connectivity: Connectivity;
  private readonly node: number;
  private readonly episodes: EpisodeModel;
  private readonly thresholds: readonly Micros[];
  /** By level: the microseconds past its threshold, counted up to the true time `countedFrom`. */
  private readonly accumulated: number[] = [];
  private countedFrom = 0;
  /**
   * The time by which a save delayed the step that last lost the leader. The timer for `delayedLevel`, the
   * next level at that moment, started that much later.
   */
  private saveDelay: Micros = 0;
  private delayedLevel = 0;
  /** Whether the node ran at the last `refresh`. Call `accumulate` first, which needs the old value. */
  private isRunning = false;

  constructor(
    view: View,
    connectivity: Connectivity,
    node: number,
    episodes: EpisodeModel,
    thresholds: readonly Micros[],
  ) {
    this.view = view;
    this.connectivity = connectivity;
    this.node = node;
    this.episodes = episodes;
    this.thresholds = thresholds;
    this.reset();
  }

  /** Clears the accumulated times at the start of an episode. */
  reset(): void {
    this.accumulated.length = 0;
    for (let i = 0; i < this.thresholds.length; i += 1) this.accumulated.push(0);
    this.countedFrom = this.view.now;
    this.saveDelay = 0;
  }

  /** Records the save delay of the step that lost the leader, which began at the local time `at`. */
  onLeaderLost(at: Micros): void {
    this.saveDelay = Math.max(0, this.view.localClock(this.node) - at);
    this.delayedLevel = this.episodes.reportedLevels;
  }

  /** Accumulates the time up to now. It must be called before the episode or the node's condition changes. */
  accumulate(): void {
    const { view, node, episodes } = this;
    const span = view.now - this.countedFrom;
    this.countedFrom = view.now;
    if (!this.isRunning || !episodes.isLeaderless) return;
    const saving = view.savingSince(node);
    const blocked = saving >= 0 && view.now - saving > SLOW_SAVE ? view.now - saving : 0;
    for (let level = episodes.reportedLevels; level < this.thresholds.length; level += 1) {
      const past = view.localClock(node) - episodes.since - this.dueAgeOf(level);
      const counts = Math.min(span, past) - blocked;
      if (counts > 0) this.accumulated[level] = (this.accumulated[level] ?? 0) + counts;
    }
  }

  /** Returns how long after the start of a leaderless period the given warning level is due. */
  private dueAgeOf(level: number): Micros {
    return (
      (this.thresholds[level] ?? missing('threshold')) + (level === this.delayedLevel ? this.saveDelay : 0)
    );
  }

  /** Updates whether the node is running after a change of the conditions. */
  refresh(): void {
    this.isRunning = this.connectivity.runs(this.node);
  }

  /**
   * Returns how long the controller has run without a leader since the threshold of a warning level, as of
   * the last call of `accumulate`.
   */
  timePast(level: number): Micros {
    return this.accumulated[level] ?? 0;
  }

  /** Whether the controller should have reported the next level of its leaderless warning by now. */
  get isOverdue(): boolean {
    const { episodes } = this;
    return (
      episodes.isLeaderless &&
      episodes.reportedLevels < this.thresholds.length &&
      this.timePast(episodes.reportedLevels) >= GRACE
    );
  }

  /**
   * The true time at which the next level of the leaderless warning will be overdue if nothing changes, or -1
   * if it cannot become overdue.
   */
  get dueAt(): Micros {
    const { episodes, view, node } = this;
    if (!this.isRunning || !episodes.isLeaderless || episodes.reportedLevels >= this.thresholds.length)
      return -1;
    const crossing = view.trueTimeOf(node, episodes.since + this.dueAgeOf(episodes.reportedLevels));
    return Math.max(crossing, view.now) + Math.max(1, GRACE - this.timePast(episodes.reportedLevels));
  }
}
