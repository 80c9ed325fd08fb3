import type { Micros } from '../../../../sim/index.ts';
import type { BalancerSettings } from '../../../nodes/balancer/balancer-settings.ts';
import {
  checkRoundTrips,
  downWithin,
  findShortLimit,
  longestCheck,
  upWithin,
} from '../../../nodes/balancer/check-times.ts';
import { handshakesOf } from '../../../nodes/balancer/handshakes.ts';
import type { ClientFixed } from '../../../nodes/raft-cluster/client-state.ts';
import { everywhereWithin, isLivenessChecked, leadersAreSteady, longestRoundTrip } from '../../bounds.ts';
import type { ClusterContext } from '../../cluster.ts';

/** The times within which a load balancer and its clients get over a change of leader. */
export interface ServiceBounds {
  /** From an election until the balancer has marked the new leader up. */
  readonly markedUp: Micros;
  /** From a crash until the balancer has marked that server down. */
  readonly markedDown: Micros;
  /** The time that a client loses to a request without a response. */
  readonly lostAttempt: Micros;
  /** The time for an operation through a follower: a refused attempt, a new session, and the write. */
  readonly operation: Micros;
}

/** Returns the bounds that follow from a run's timeouts and latencies, or null if its settings promise none. */
export function serviceBounds(
  context: ClusterContext,
  balancer: BalancerSettings,
  { attemptTimeout, backoff }: Pick<ClientFixed, 'attemptTimeout' | 'backoff'>,
): ServiceBounds | null {
  const { network } = context.profile;
  const { clientTrip, attempt } = requestTimes(context);
  const applies =
    context.controller?.forwarding === true &&
    isLivenessChecked(context) &&
    leadersAreSteady(context) &&
    // The late copy of a request makes the balancer drop the response to the next one.
    network.duplicate === 0 &&
    context.options.applyDelay === 0 &&
    balancer.check !== 'tcp' &&
    findShortLimit(balancer, clientTrip) === null &&
    attempt < attemptTimeout;
  if (!applies) return null;
  return {
    ...markingTimes(context, balancer),
    lostAttempt: attemptTimeout,
    operation: 3 * (attempt + backoff[1]),
  };
}

/** Returns the times of a client's and of a member's round trip, and of one attempt of a write, if nothing is sent again. */
export function requestTimes(
  context: ClusterContext,
): Readonly<Record<'clientTrip' | 'memberTrip' | 'attempt', Micros>> {
  const { network, disk } = context.profile;
  // A request to a member may have to wait for a save.
  const clientTrip = 2 * (network.clientLatency ?? network.latency)[1] + disk.latency[1];
  const memberTrip = longestRoundTrip(context) + disk.latency[1];
  const handshakes = context.balancer === undefined ? 0 : handshakesOf(context.balancer, 'client').length;
  // From the client to the balancer, the follower and the leader, and back once the follower has applied the entry.
  return {
    clientTrip,
    memberTrip,
    attempt: (2 + handshakes) * clientTrip + memberTrip + everywhereWithin(context),
  };
}

/** Returns the times within which a balancer notices a change of leader. */
export function markingTimes(
  context: ClusterContext,
  balancer: BalancerSettings,
): Pick<ServiceBounds, 'markedUp' | 'markedDown'> {
  const { clientTrip, memberTrip } = requestTimes(context);
  return {
    // A leader passes the check once a majority has acknowledged it.
    markedUp: 2 * memberTrip + upWithin(balancer, checkRoundTrips(balancer) * clientTrip),
    markedDown: clientTrip + downWithin(balancer, longestCheck(balancer)),
  };
}
