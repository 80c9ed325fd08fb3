import type { RaftOptions } from '../../core/raft/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { ClusterContext } from './cluster.ts';

/** Where a save takes longer than this, a node does not count as running: liveness is not judged. */
export const SLOW_SAVE = 100_000;

/** The most that a link may lose and still count as working. */
export const WORKING_LOSS = 0.05;

/** The longest save that leaves heartbeats on time. */
const PROMPT_SAVE = 10_000;

/** More voters than this need more luck than the bounds allow for. */
const MAX_VOTERS = 9;

/** The longest that a message between members is on its way where no fault slows the network. */
export function longestTransit(context: ClusterContext): Micros {
  return context.profile.network.latency[1];
}

/** The longest round trip between members where no fault slows the network. */
export function longestRoundTrip(context: ClusterContext): Micros {
  return 2 * longestTransit(context);
}

/**
 * Within this after its last contact a follower knows no leader any more, by its own clock. Its timer, drawn from one to
 * two heartbeat timeouts, may fire just before it has heard nothing for one, and is then drawn anew.
 */
export function leaderMissedWithin(options: RaftOptions): Micros {
  return 3 * options.heartbeatTimeout;
}

/**
 * Within this a leader is back (leader-returns): the time until the old one is missed + guard + 8 × 2 ×
 * electionTimeout + 10 × the longest round trip. The guard is the heartbeat timeout.
 */
export function leaderReturnsWithin(context: ClusterContext): Micros {
  const { heartbeatTimeout, electionTimeout } = context.options;
  const missed = leaderMissedWithin(context.options);
  return missed + heartbeatTimeout + 16 * electionTimeout + 10 * longestRoundTrip(context);
}

/**
 * Within this a member that lags behind its leader commits more (catches-up). A leader repeats what is lost within a
 * heartbeat timeout at the latest: eight attempts, with time to find where the logs agree and to save what comes.
 */
export function progressWithin(context: ClusterContext): Micros {
  const save = context.profile.disk.latency[1];
  return 8 * (context.options.heartbeatTimeout + 4 * (longestRoundTrip(context) + save));
}

/** One entry is replicated, saved and applied within this, a lost message included that a heartbeat repeats. */
export function entryWithin(context: ClusterContext): Micros {
  const { applyDelay, heartbeatInterval } = context.options;
  return applyDelay + longestRoundTrip(context) + 2 * context.profile.disk.latency[1] + heartbeatInterval;
}

/** Every member has applied an entry within this: the others learn from the leader's next message that it is committed. */
export function everywhereWithin(context: ClusterContext): Micros {
  const { applyDelay, heartbeatInterval } = context.options;
  return entryWithin(context) + heartbeatInterval + longestTransit(context) + applyDelay;
}

/**
 * Whether liveness can be judged at all with these settings: elections have time for ten round trips, answers to
 * heartbeats come before the lease is over, disks and links keep up. Elsewhere it is reported only: a leader
 * whose answers take longer than its lease cannot hold one.
 */
export function livenessIsJudged(context: ClusterContext): boolean {
  const { network, disk } = context.profile;
  return (
    timeoutsLeaveTime(context) &&
    network.loss <= WORKING_LOSS &&
    network.bandwidth === undefined &&
    disk.latency[1] <= SLOW_SAVE
  );
}

/** Whether the timeouts are long enough for the network and the disks: for elections, and for answers within a lease. */
export function timeoutsLeaveTime(context: ClusterContext): boolean {
  const { electionTimeout, heartbeatInterval, leaderLeaseTimeout } = context.options;
  const roundTrip = longestRoundTrip(context);
  const saves = 4 * context.profile.disk.latency[1];
  return (
    2 * electionTimeout >= 10 * roundTrip + saves &&
    leaderLeaseTimeout >= heartbeatInterval + roundTrip + saves
  );
}

/**
 * Whether the lease is long enough for the network's loss: above {@link WORKING_LOSS}, it must leave time for the response to
 * a second heartbeat. Otherwise a leader without a spare voter steps down at each lost message, often before it has served a client.
 */
export function leaseAllowsForLoss(context: ClusterContext): boolean {
  const { heartbeatInterval, leaderLeaseTimeout } = context.options;
  const { network, disk } = context.profile;
  return (
    network.loss <= WORKING_LOSS ||
    leaderLeaseTimeout >= 2 * heartbeatInterval + longestRoundTrip(context) + 4 * disk.latency[1]
  );
}

/**
 * Whether a leader in contact with a majority can be expected never to step down: nothing is lost, saves are prompt,
 * and two heartbeats, their answers and saves fit into a lease with room to spare.
 */
export function leadersAreSteady(context: ClusterContext): boolean {
  const { network, disk } = context.profile;
  return (
    network.loss === 0 &&
    network.bandwidth === undefined &&
    disk.latency[1] <= PROMPT_SAVE &&
    answersLeave(context) >= 3 * disk.latency[1]
  );
}

/**
 * What a lease leaves for waiting at either end, with room to spare, once two heartbeats are sent, one is answered and
 * saved for. At least three saves where {@link leadersAreSteady}.
 */
export function answersLeave(context: ClusterContext): Micros {
  const { heartbeatInterval, heartbeatTimeout, leaderLeaseTimeout } = context.options;
  const spare = 0.9 * Math.min(leaderLeaseTimeout, heartbeatTimeout);
  return spare - 2 * heartbeatInterval - longestRoundTrip(context) - context.profile.disk.latency[1];
}

/** Whether that many voters are few enough for the bounds. */
export function fewEnough(voters: number): boolean {
  return voters <= MAX_VOTERS;
}
