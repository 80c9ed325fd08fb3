import type { RaftOptions } from '../types/options.ts';

/**
 * The default Raft options. They are OpenZiti's settings (hashicorp/raft 1.7 as its controller configures
 * it), with Lockstep's own values for options that OpenZiti lacks. Lease reads assume that clocks keep
 * running, so set `reads` to `read-index` if a machine can be suspended.
 */
export const RAFT_DEFAULTS: RaftOptions = {
  heartbeatInterval: 300_000,
  heartbeatTimeout: 3_000_000,
  electionTimeout: 5_000_000,
  leaderLeaseTimeout: 3_000_000,
  clockDriftPpm: 500,
  reads: 'lease',
  maxAppendEntries: 64,
  maxInflight: 16,
  snapshotThreshold: 500,
  trailingLogs: 500,
  maxPending: 256,
  maxSessions: 64,
  maxApplyBatch: 64,
  applyDelay: 0,
};
