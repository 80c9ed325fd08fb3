import { RAFT_DEFAULTS } from '../../../core/raft/index.ts';
import type { RaftOptions } from '../../../core/raft/index.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';

/**
 * Default Raft options of {@link startMember}. Members detect a lost leader within 3 s. Reads use ReadIndex instead of
 * a lease, because a real machine can be suspended.
 */
export const MEMBER_DEFAULTS: RaftOptions = {
  ...RAFT_DEFAULTS,
  heartbeatInterval: 100 * MILLISECOND,
  heartbeatTimeout: SECOND,
  electionTimeout: SECOND,
  leaderLeaseTimeout: SECOND,
  reads: 'read-index',
  snapshotThreshold: 10_000,
  trailingLogs: 5_000,
  maxSessions: 1_000,
  // Applying in batches lets a member keep exchanging messages while it replays a long log after its start.
  maxApplyBatch: 64,
  applyDelay: 1,
};
