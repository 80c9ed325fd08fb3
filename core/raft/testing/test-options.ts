import type { RaftOptions } from '../types/options.ts';

/** One millisecond, in microseconds. */
export const ms = 1000;

/**
 * Returns Raft options for tests, with heartbeats every 100 ms and timeouts of 1 s. `changes` overrides
 * single options.
 */
export function testOptions(changes: Partial<RaftOptions> = {}): RaftOptions {
  return {
    heartbeatInterval: 100 * ms,
    heartbeatTimeout: 1000 * ms,
    electionTimeout: 1000 * ms,
    leaderLeaseTimeout: 1000 * ms,
    clockDriftPpm: 500,
    reads: 'read-index',
    maxAppendEntries: 64,
    maxInflight: 4,
    snapshotThreshold: 1000,
    trailingLogs: 1000,
    maxPending: 100,
    maxSessions: 100,
    maxApplyBatch: 64,
    applyDelay: 0,
    ...changes,
  };
}
