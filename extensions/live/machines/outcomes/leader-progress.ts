/** How far a leader has come, which it adds to each append. Release 0.4.0 omits and ignores it. */
export type Progress = readonly [
  /** The key of the first batch that it has not applied, or whose outcome is not final. */
  next: number,
  /** The index of its last committed failure entry, or of its last discarded entry if that is later. */
  failureEntry: number,
  /** The key from which each failure has a failure entry. */
  loggedFrom: number,
];

/**
 * Keeps a follower from applying a batch before it has the leader's failure entry for it, if there is one. Otherwise,
 * another version of the service could apply a command that then fails in the cluster.
 */
export class LeaderProgress {
  /** The key before which a batch may have failed without a failure entry, as the latest leader says. */
  loggedFrom = Infinity;
  private term = 0;
  /** The key before which the follower has the leader's outcomes. */
  private known = 0;
  /** The key of a batch whose outcome the leader itself has asked for, or -1. */
  private requested = -1;
  /** The oldest and the latest progress whose failure entry the follower has not committed yet. */
  private oldest: Progress | null = null;
  private latest: Progress | null = null;

  onAppend(term: number, progress: Progress = [Infinity, 0, Infinity]): void {
    if (term < this.term) return;
    if (term > this.term) {
      this.term = term;
      this.known = 0;
      this.requested = -1;
      this.oldest = null;
    }
    this.oldest ??= progress;
    this.latest = progress;
    this.loggedFrom = progress[2];
  }

  /** Lets the follower try a batch, because the leader cannot tell its outcome alone. */
  onRequest(key: number): void {
    this.requested = key;
  }

  hasRequested(key: number): boolean {
    return key === this.requested;
  }

  /** Returns the key before which a follower with this term and commit index has the leader's outcomes. */
  knownBefore(term: number, commit: number): number {
    if (term !== this.term) return 0;
    for (const progress of [this.oldest, this.latest]) {
      if (progress === null || progress[1] > commit) continue;
      this.known = Math.max(this.known, progress[0]);
      this.oldest = null;
    }
    return this.known;
  }
}
