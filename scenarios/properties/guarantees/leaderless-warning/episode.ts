import type { LeaderlessEpisode, LeaderlessLevel } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';

/**
 * The severity levels of a period without a leader, indexed by the number of warnings that have been reported
 * in it.
 */
export const LEVELS: readonly LeaderlessLevel[] = ['none', 'warning', 'critical'];

/**
 * Derives one controller's leaderless episodes from its visible Raft states, independently of the
 * controller's own bookkeeping. An episode starts when the controller stops knowing a leader. It ends once a
 * leader has been known without interruption for `settledAfter`, and its end is dated to the first contact
 * with that leader. All times are local.
 */
export class EpisodeModel {
  private readonly settledAfter: Micros;
  /** The local time at which the current episode began, or -1 if there is none. */
  since = -1;
  /** The local time within the episode since which a leader has been known, or -1 while none is known. */
  leaderKnownSince = -1;
  /**
   * The number of warning levels (warning, then critical) that the controller has reported in its current
   * period without a leader.
   */
  reportedLevels = 0;
  /** Whether a leader has appeared and disappeared again within the current episode. */
  hasFlapped = false;
  /** The episodes that have ended since the controller started, as its history should record them. */
  readonly ended: LeaderlessEpisode[] = [];

  constructor(settledAfter: Micros) {
    this.settledAfter = settledAfter;
  }

  /** Whether an episode is in progress and the controller knows no leader at the moment. */
  get isLeaderless(): boolean {
    return this.since >= 0 && this.leaderKnownSince < 0;
  }

  /** Forgets all episodes, as a restart of the controller does. */
  reset(): void {
    this.leave();
    this.ended.length = 0;
  }

  /** Discards the current episode, because the controller no longer belongs to a cluster. */
  leave(): void {
    this.since = -1;
    this.leaderKnownSince = -1;
    this.reportedLevels = 0;
    this.hasFlapped = false;
  }

  onLeaderLost(at: Micros): void {
    this.settle(at);
    if (this.since < 0) {
      this.since = at;
      this.reportedLevels = 0;
      this.hasFlapped = false;
    } else if (this.leaderKnownSince >= 0) {
      this.hasFlapped = true;
    }
    this.leaderKnownSince = -1;
  }

  onLeaderKnown(at: Micros): void {
    if (this.isLeaderless) this.leaderKnownSince = at;
  }

  /** Ends the episode if the known leader has stayed for long enough by the local time `at`. */
  settle(at: Micros): void {
    if (this.since < 0 || this.leaderKnownSince < 0 || at - this.leaderKnownSince < this.settledAfter) return;
    const length = this.leaderKnownSince - this.since;
    this.ended.push({ since: this.since, length, level: LEVELS[this.reportedLevels] ?? 'none' });
    this.since = -1;
    this.leaderKnownSince = -1;
  }
}
