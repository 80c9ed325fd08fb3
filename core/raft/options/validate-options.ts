import type { RaftOptions } from '../types/options.ts';

/** Returns one message for each invalid option; empty if all are valid. */
export function optionErrors(options: RaftOptions): readonly string[] {
  const errors: string[] = [];
  const requireInteger = (name: keyof RaftOptions, min: number): void => {
    const value = options[name];
    if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < min) {
      errors.push(`${name} is ${String(value)}, but must be a whole number of at least ${String(min)}`);
    }
  };
  requireInteger('heartbeatInterval', 1);
  requireInteger('heartbeatTimeout', 1);
  requireInteger('electionTimeout', 1);
  requireInteger('leaderLeaseTimeout', 1);
  requireInteger('clockDriftPpm', 0);
  requireInteger('maxAppendEntries', 1);
  requireInteger('maxInflight', 1);
  requireInteger('snapshotThreshold', 1);
  requireInteger('trailingLogs', 0);
  requireInteger('maxPending', 1);
  requireInteger('maxSessions', 1);
  requireInteger('maxApplyBatch', 1);
  requireInteger('applyDelay', 0);
  const voteGuard: unknown = options.voteGuard;
  if (voteGuard !== undefined && voteGuard !== 'timeout' && voteGuard !== 'known-leader')
    errors.push(`voteGuard is ${JSON.stringify(voteGuard)}, but must be "timeout" or "known-leader"`);
  if (errors.length > 0) return errors;
  const { heartbeatInterval, heartbeatTimeout, leaderLeaseTimeout, clockDriftPpm } = options;
  if (leaderLeaseTimeout > heartbeatTimeout) {
    errors.push(
      `leaderLeaseTimeout is ${String(leaderLeaseTimeout)}, but must be at most heartbeatTimeout, which is ` +
        `${String(heartbeatTimeout)}: voters keep to a leader no longer than that`,
    );
  }
  if (heartbeatInterval >= leaderLeaseTimeout) {
    errors.push(
      `heartbeatInterval is ${String(heartbeatInterval)}, but must be less than leaderLeaseTimeout, which is ` +
        `${String(leaderLeaseTimeout)}: otherwise the leader steps down between two heartbeats`,
    );
  }
  if (clockDriftPpm >= 1_000_000) {
    errors.push(
      `clockDriftPpm is ${String(clockDriftPpm)}, but must be less than 1000000: a clock must go forward`,
    );
  }
  return errors;
}

/** Throws a `RangeError` that names every invalid option. */
export function validateOptions(options: RaftOptions): void {
  const errors = optionErrors(options);
  if (errors.length > 0) throw new RangeError(`unsound Raft options: ${errors.join('; ')}`);
}
