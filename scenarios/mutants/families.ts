/**
 * Maps each guarantee of Raft's correctness argument to the properties that check it. A known bug's file
 * names the guarantees that it breaks, or single properties by id.
 *
 * Each list has the guarantee itself, whose violation often appears only long after the bug, and the lemmas
 * that it rests on, whose violations appear immediately.
 */
export const FAMILIES: Readonly<Record<string, readonly string[]>> = {
  /** Election safety: a term has at most one leader. */
  ES: [
    'one-leader-per-term',
    // A vote is granted once per term, is saved to disk, and counts only for its candidate.
    'vote-sound',
    'elected-by-majority',
    'term-vote-monotonic',
    'durable-before-send',
    'candidacy-starts-alone',
    'votes-count-once',
    // Two majorities intersect only if both are majorities of voters, in configurations that differ by at
    // most one change.
    'campaigns-only-as-voter',
    'counts-only-members',
    'configuration-discipline',
    'snapshot-configuration',
    // A leader that was not properly elected can lack entries that another has committed.
    'leader-completeness',
  ],
  /** Log matching: two logs with the same entry at an index are identical up to that index. */
  LM: [
    'log-matching',
    'terms-monotone-along-log',
    'leader-append-only',
    'truncation-discipline',
    'appends-take-effect',
    'snapshots-take-effect',
    // The leader's record of a peer's log must be correct.
    'match-index-sound',
  ],
  /** Leader completeness: every committed entry is in the log of every later leader. */
  LC: [
    'leader-completeness',
    'state-machine-safety',
    'acknowledged-is-durable',
    // A node that lacks committed entries gets no vote, and a voter never returns to an earlier term.
    'votes-for-up-to-date',
    'term-vote-monotonic',
    'tells-stale-leaders',
    // An entry is committed only if it is from the leader's own term and on the disks of a majority, which
    // keep it.
    'commit-own-term',
    'durable-quorum',
    'durable-before-send',
    'match-index-sound',
    'truncation-discipline',
    // The quorum that commits and the quorum that elects must intersect.
    'counts-only-members',
    'configuration-discipline',
    'snapshot-configuration',
  ],
  /** State machine safety: all members apply the same command at an index, and only once. */
  SMS: [
    'state-machine-safety',
    'state-digest',
    'commit-applied-monotonic',
    'index-order',
    // A snapshot equals the applied entries, including sessions and the configuration.
    'snapshot-fold',
    'snapshot-sessions',
    'snapshot-configuration',
  ],
  /**
   * Linearizability: to its clients, the cluster behaves like one machine that serves requests sequentially.
   */
  LIN: [
    'exactly-once',
    'acknowledged-is-durable',
    'refused-has-no-effect',
    'read-index-sound',
    'reads-by-lease',
    'reads-return-the-state',
    'read-your-writes',
    'linearizable',
    // Retries are recognized by their session.
    'snapshot-sessions',
  ],
  /** While a leader holds a lease, no other node can be elected. */
  lease: [
    'one-answer-200',
    'lease-covered',
    'lease-sound',
    'reads-by-lease',
    // A lease rests on the vote guards of a majority of voters.
    'vote-guard',
    'counts-only-members',
  ],
  /** The health endpoint's responses to a load balancer are correct. */
  endpoint: ['one-answer-200', 'endpoint-exact'],
  /** Terms and indexes never decrease. */
  monotonicity: ['commit-applied-monotonic', 'match-monotonic', 'term-vote-monotonic', 'index-order'],
  /** Liveness: a cluster that can make progress does so within a time bound. */
  LIVE: [
    'leader-returns',
    'catches-up',
    'leader-stays',
    'recovers',
    'serves',
    'answered',
    'no-storm',
    'bounded-resends',
    // An election that can be won is won: no node understates its log, campaigns against the candidate that
    // it has just voted for, or is unable to vote at all.
    'votes-for-up-to-date',
    'waits-after-vote',
    'vote-kept-until-committed',
    // Elections begin at random times, and a new leader announces itself.
    'election-timer-discipline',
    'leadership-starts-afresh',
    // A leader that cannot make progress steps down.
    'leader-forgotten',
    'leader-steps-down',
    'tells-stale-leaders',
    'counts-only-members',
    'transfer-ends',
    // A working leader is not deposed by non-members.
    'heeds-only-members',
  ],
};
