import type { MachineTypes, RaftOptions, RaftState } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';

/**
 * The number of saves that can delay the response to a heartbeat. It waits for one at the leader, for the follower's
 * running and next ones, and again for one at the leader.
 */
const SAVES_PER_ROUND_TRIP = 4;

/**
 * Returns how much longer than `leaderLeaseTimeout` a leader waits for a quorum if a save takes `saveTime`. Without
 * that, a backlog on slow disks makes each new leader step down, and so never ends. The result is a whole number of
 * heartbeat intervals, which is 0 for a fast disk.
 */
export function quorumGrace(
  { heartbeatInterval, leaderLeaseTimeout }: RaftOptions,
  saveTime: Micros,
): Micros {
  const delay = Math.min(SAVES_PER_ROUND_TRIP * saveTime, 2 * leaderLeaseTimeout);
  return Math.floor(delay / heartbeatInterval) * heartbeatInterval;
}

/**
 * Returns the state of a member that uses this timeout for check-quorum, which only serves liveness. The lease, on
 * which reads may rely, was computed at the start and stays as it is.
 */
export function withQuorumTimeout<M extends MachineTypes>(raft: RaftState<M>, timeout: Micros): RaftState<M> {
  const { fixed } = raft;
  return { ...raft, fixed: { ...fixed, options: { ...fixed.options, leaderLeaseTimeout: timeout } } };
}
