import type { Micros } from '../../../sim/index.ts';
import type { View } from '../cluster.ts';
import type { Connectivity } from '../connectivity.ts';
import { SLOW_SAVE } from '../bounds.ts';
import type { EpisodeAccount } from './episode.ts';

/** This much running time without a leader may go by past a threshold until it is reported. */
const GRACE: Micros = 1_000_000;

/**
 * For how long one controller has run without a leader past each threshold, within the present episode, without having
 * reported it. Time in which it is paused, waits for a blocked save, or knows a leader does not count.
 */
export class Overdue {
  private readonly view: View;
  private readonly connectivity: Connectivity;
  private readonly node: number;
  private readonly account: EpisodeAccount;
  private readonly thresholds: readonly Micros[];
  private readonly accumulated: number[] = [];
  private countedFrom = 0;
  /**
   * How long a save held up the step in which the leader was last lost, and the level that was to be reported next: its timer started
   * as much later.
   */
  private heldUp: Micros = 0;
  private heldLevel = 0;
  private running = false;

  constructor(
    view: View,
    connectivity: Connectivity,
    node: number,
    account: EpisodeAccount,
    thresholds: readonly Micros[],
  ) {
    this.view = view;
    this.connectivity = connectivity;
    this.node = node;
    this.account = account;
    this.thresholds = thresholds;
    this.reset();
  }

  /** An episode begins. */
  reset(): void {
    this.accumulated.length = 0;
    for (let i = 0; i < this.thresholds.length; i += 1) this.accumulated.push(0);
    this.countedFrom = this.view.now;
    this.heldUp = 0;
  }

  /** A leader was lost in a step that began at this time of the node's own clock: the timer for the next level starts. */
  lost(at: Micros): void {
    this.heldUp = Math.max(0, this.view.localClock(this.node) - at);
    this.heldLevel = this.account.said;
  }

  /** Counts up to now. To be called before anything changes that it depends on. */
  count(): void {
    const { view, node, account } = this;
    const span = view.now - this.countedFrom;
    this.countedFrom = view.now;
    if (!this.running || !account.leaderless) return;
    const saving = view.savingSince(node);
    const blocked = saving >= 0 && view.now - saving > SLOW_SAVE ? view.now - saving : 0;
    for (let level = account.said; level < this.thresholds.length; level += 1) {
      const past = view.localClock(node) - account.since - this.after(level);
      const counts = Math.min(span, past) - blocked;
      if (counts > 0) this.accumulated[level] = (this.accumulated[level] ?? 0) + counts;
    }
  }

  /** When a level is due, counted from the beginning of the episode. */
  private after(level: number): Micros {
    return (this.thresholds[level] ?? 0) + (level === this.heldLevel ? this.heldUp : 0);
  }

  /** The conditions have changed. */
  refresh(): void {
    this.running = this.connectivity.runs(this.node);
  }

  /** Running time past the threshold of a level, as last counted. */
  past(level: number): Micros {
    return this.accumulated[level] ?? 0;
  }

  /** Whether the next level ought to have been reported by now. */
  get late(): boolean {
    const { account } = this;
    return account.leaderless && account.said < this.thresholds.length && this.past(account.said) >= GRACE;
  }

  /** True time at which the next level will be late, if nothing changes; -1 if that cannot be. */
  get dueAt(): Micros {
    const { account, view, node } = this;
    if (!this.running || !account.leaderless || account.said >= this.thresholds.length) return -1;
    const crossing = view.trueTimeOf(node, account.since + this.after(account.said));
    return Math.max(crossing, view.now) + Math.max(1, GRACE - this.past(account.said));
  }
}
