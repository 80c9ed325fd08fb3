import type { Micros } from '../../process/process.ts';

/**
 * Options of a Raft member, the same on all members. Durations are in microseconds of the member's clock. Names follow
 * hashicorp/raft.
 */
export interface RaftOptions {
  /** Max interval between a leader's messages to each peer. */
  readonly heartbeatInterval: Micros;
  /**
   * How long a follower waits without leader contact before it starts an election. It checks at intervals in
   * `[heartbeatTimeout, 2 × heartbeatTimeout]`, so the election starts at most three timeouts after the last
   * contact. This is also the length of the *vote guard*: a voter grants no vote for this long after hearing
   * from a leader, or after a restart.
   */
  readonly heartbeatTimeout: Micros;
  /**
   * How long a member ignores candidates. With `timeout`, the default, it does so for `heartbeatTimeout` after hearing
   * from a leader. With `known-leader`, it also does so until it has forgotten that leader, as in hashicorp/raft. An
   * election then has to wait for the timers of a whole majority, and not just for the first one.
   */
  readonly voteGuard?: 'timeout' | 'known-leader';
  /**
   * An undecided election or pre-vote restarts after a time in `[electionTimeout, 2 × electionTimeout]`. Also the
   * timeout of a leadership transfer.
   */
  readonly electionTimeout: Micros;
  /** A leader that has not been in contact with a quorum for this long steps down (check-quorum). At most `heartbeatTimeout`. */
  readonly leaderLeaseTimeout: Micros;
  /** Assumed max clock drift, in parts per million, by which the lease is shortened. */
  readonly clockDriftPpm: number;
  /**
   * How a leader confirms linearizable reads. With `lease`, it serves them at once while its lease is valid.
   * With `read-index`, a round of heartbeats confirms every read.
   */
  readonly reads: 'lease' | 'read-index';
  /** Max entries per AppendEntries message; at least 1. */
  readonly maxAppendEntries: number;
  /**
   * The maximum number of unacknowledged AppendEntries requests with entries per peer; at least 1. Rejections
   * temporarily lower a high limit.
   */
  readonly maxInflight: number;
  /** Number of applied entries between snapshots; at least 1. */
  readonly snapshotThreshold: number;
  /** Number of entries kept in the log after a snapshot, for followers that lag slightly. */
  readonly trailingLogs: number;
  /** Max uncommitted proposals, and max unconfirmed reads. Further requests are refused with `BUSY`. */
  readonly maxPending: number;
  /** Max client sessions. Beyond it, the least recently used one is evicted. */
  readonly maxSessions: number;
  /** Max entries applied per batch; at least 1. The next batch follows after `applyDelay`. */
  readonly maxApplyBatch: number;
  /** Delay between batches. With 0, all committed entries are applied at once. */
  readonly applyDelay: Micros;
}
