import type { RaftOptions } from '../../core/raft/index.ts';
import { durationOfMicros, percentage } from '../../sim/format/text/number-format.ts';
import type { Micros } from '../../sim/index.ts';
import { CONTROLLER_DEFAULTS } from '../input/configuration/defaults.ts';
import type { ClusterContext } from './cluster.ts';
import { statusLimitsOf } from './documented/status-limits.ts';
import type { StatusLimits } from './documented/status-limits.ts';

/**
 * The save duration, in microseconds, above which a node does not count as running and liveness is not
 * checked.
 */
export const SLOW_SAVE = 100_000;

/** The longest one-way latency for which the 3 s of status convergence are documented (requirement S1.5). */
export const DOCUMENTED_LATENCY = 200_000;

/** The highest loss rate at which a link still counts as working. */
export const WORKING_LOSS = 0.05;

/** The longest save that does not delay heartbeats significantly, in microseconds. */
const PROMPT_SAVE = 10_000;

/**
 * The largest number of voters for which the liveness bounds hold. With more, split votes become too likely.
 */
const MAX_VOTERS = 9;

/** Returns the longest one-way latency between members while no fault slows the network. */
export function longestTransit(context: ClusterContext): Micros {
  return context.profile.network.latency[1];
}

/** Returns the longest round trip between members while no fault slows the network. */
export function longestRoundTrip(context: ClusterContext): Micros {
  return 2 * longestTransit(context);
}

/**
 * Returns the local time after its last contact within which a follower forgets its leader. Its timer, drawn
 * from one to two heartbeat timeouts, can fire just before one timeout of silence has passed, and is then
 * drawn again.
 */
export function leaderMissedWithin(options: Pick<RaftOptions, 'heartbeatTimeout'>): Micros {
  return 3 * options.heartbeatTimeout;
}

/** Returns the limits of status convergence. */
export function statusLimitsIn({
  controller,
  options,
  profile,
}: Pick<ClusterContext, 'controller' | 'options' | 'profile'>): StatusLimits {
  const { heartbeat } = controller ?? CONTROLLER_DEFAULTS;
  return statusLimitsOf({ ...heartbeat, driftPpm: options.clockDriftPpm, profile });
}

/** Returns the time after which a leader gives up a leadership transfer. */
export function transferWithin(options: Pick<RaftOptions, 'electionTimeout'>): Micros {
  return options.electionTimeout;
}

/** The documented time for which a follower waits for the response to a forwarded request, and again for its entry. */
export const FORWARDED_WITHIN = 5_000_000;

/** The number of attempts within which a connected majority must elect a leader, despite split votes. */
const ELECTION_ATTEMPTS = 8;

/**
 * Returns the time within which a connected majority must have elected a leader. It is the sum of:
 *
 * - one heartbeat timeout, in which an old leader may still be heard, or a restarted voter refuses votes;
 * - the time until every follower has noticed that leader's absence;
 * - the attempts, of up to two election timeouts each;
 * - ten round trips.
 *
 * With `voteGuard: 'known-leader'`, there is one more attempt. The only member whose log can win may start just before
 * the last voter forgets the old leader. That attempt is ignored, however long the leader has been
 * silent.
 */
export function electionsWithin(
  options: Pick<RaftOptions, 'heartbeatTimeout' | 'electionTimeout' | 'voteGuard'>,
  roundTrip: Micros,
): Micros {
  const { heartbeatTimeout, electionTimeout, voteGuard } = options;
  const attempts = ELECTION_ATTEMPTS + (voteGuard === 'known-leader' ? 1 : 0);
  return heartbeatTimeout + leaderMissedWithin(options) + attempts * 2 * electionTimeout + 10 * roundTrip;
}

/** Returns the time within which a connected majority must have a leader (the property leader-returns). */
export function leaderReturnsWithin(context: ClusterContext): Micros {
  return electionsWithin(context.options, longestRoundTrip(context));
}

/**
 * Returns the time within which a lagging member must advance its commit index (catches-up). A leader resends
 * lost messages within a heartbeat timeout; the bound allows eight attempts, each with time to find where the
 * logs match and to save the entries.
 */
export function progressWithin(context: ClusterContext): Micros {
  const save = context.profile.disk.latency[1];
  return 8 * (context.options.heartbeatTimeout + 4 * (longestRoundTrip(context) + save));
}

/**
 * Returns the time within which one entry is replicated, saved and applied, allowing for one lost message
 * that a heartbeat repairs.
 */
export function entryWithin(context: ClusterContext): Micros {
  const { applyDelay, heartbeatInterval } = context.options;
  return applyDelay + longestRoundTrip(context) + 2 * context.profile.disk.latency[1] + heartbeatInterval;
}

/**
 * The time for a change, in units of the time for one entry. The longest has three entries and five round trips: a
 * join, or the removal of the leader, which first hands over.
 */
export const ENTRIES_FOR_CHANGE = 10;

/**
 * The time to commit an entry that has overtaken its predecessor, in the same unit. It is refused, and is sent again only
 * after a later heartbeat has been answered.
 */
export const ENTRIES_FOR_RESEND = 3;

/**
 * Returns the time within which every member applies an entry. Followers learn of the commit from the
 * leader's next message.
 */
export function everywhereWithin(context: ClusterContext): Micros {
  const { applyDelay, heartbeatInterval } = context.options;
  return entryWithin(context) + heartbeatInterval + longestTransit(context) + applyDelay;
}

/** Returns whether liveness properties apply with these settings; see {@link livenessExemptions}. */
export function isLivenessChecked(context: ClusterContext): boolean {
  return livenessExemptions(context).length === 0;
}

/**
 * Names the settings with which liveness cannot be expected: timeouts that are too short, and a network or disks
 * that do not keep up.
 */
export function livenessExemptions(context: ClusterContext): readonly string[] {
  const { network, disk } = context.profile;
  return [
    ...insufficientTimeouts(context),
    ...(network.loss > WORKING_LOSS ? [`loss ${percentage(network.loss)}`] : []),
    ...(network.bandwidth === undefined ? [] : ['limited bandwidth']),
    ...(disk.latency[1] > SLOW_SAVE ? [`disk latency up to ${durationOfMicros(disk.latency[1])}`] : []),
  ];
}

/** Returns whether the timeouts are long enough for the network and the disks. */
export function areTimeoutsSufficient(context: ClusterContext): boolean {
  return insufficientTimeouts(context).length === 0;
}

/**
 * Names the timeouts that are too short for the network and the disks. An election needs time for ten round trips,
 * and a heartbeat must be acknowledged within the lease.
 */
export function insufficientTimeouts(context: ClusterContext): readonly string[] {
  const roundTrip = longestRoundTrip(context);
  const saves = 4 * context.profile.disk.latency[1];
  const minima = [
    ['electionTimeout', (10 * roundTrip + saves) / 2],
    ['leaderLeaseTimeout', context.options.heartbeatInterval + roundTrip + saves],
  ] as const;
  return minima
    .filter(([key, min]) => context.options[key] < min)
    .map(
      ([key, min]) => `${key} ${durationOfMicros(context.options[key])} (it needs ${durationOfMicros(min)})`,
    );
}

/**
 * Returns whether the lease is long enough for the network's loss rate. Above {@link WORKING_LOSS}, it must
 * leave time for the response to a second heartbeat. Otherwise, a leader without a spare voter steps down at
 * each lost message, often before it has served a client.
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
 * Returns whether a leader in contact with a majority can be expected never to step down: no messages are
 * lost, saves are fast, and two heartbeats with their responses and saves fit into a lease with a margin.
 */
export function leadersAreSteady(context: ClusterContext): boolean {
  return hasSteadyLinks(context) && leaseSlack(context) >= 3 * context.profile.disk.latency[1];
}

/** Returns whether no message is lost or queued while there is no fault. */
export function hasSteadyLinks(context: ClusterContext): boolean {
  return context.profile.network.loss === 0 && !hasQueues(context);
}

/** Returns whether a message can wait behind other messages or slow saves while there is no fault. */
export function hasQueues({ profile: { network, disk } }: ClusterContext): boolean {
  return network.bandwidth !== undefined || disk.latency[1] > PROMPT_SAVE;
}

/**
 * Returns how long a heartbeat and its response may wait in queues without the leader losing its lease. That
 * is 90 % of the lease, minus two heartbeat intervals, one round trip and one save. It is at least three
 * saves if {@link leadersAreSteady}.
 */
export function leaseSlack(context: ClusterContext): Micros {
  const { heartbeatInterval, heartbeatTimeout, leaderLeaseTimeout } = context.options;
  const spare = 0.9 * Math.min(leaderLeaseTimeout, heartbeatTimeout);
  return spare - 2 * heartbeatInterval - longestRoundTrip(context) - context.profile.disk.latency[1];
}

/** Returns whether the liveness bounds hold for this number of voters. */
export function isWithinVoterLimit(voters: number): boolean {
  return voters <= MAX_VOTERS;
}
