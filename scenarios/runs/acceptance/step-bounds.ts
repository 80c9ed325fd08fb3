import type { Micros } from '../../../sim/index.ts';
import { findShortLimit } from '../../nodes/balancer/check-times.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import {
  ENTRIES_FOR_CHANGE,
  ENTRIES_FOR_RESEND,
  entryWithin,
  leaderReturnsWithin,
  leadersAreSteady,
} from '../../properties/bounds.ts';
import type { ClusterContext } from '../../properties/cluster.ts';
import { markingTimes, requestTimes } from '../../properties/leadership/leader-change/service-bounds.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';

/** The times that the parts of an acceptance phase may take, in microseconds. They follow from the run's settings. */
export interface StepBounds {
  /** The commit of one entry, or one batch for a member that catches up. */
  readonly entry: Micros;
  /** One request of a client, through the balancer and a follower, with the pause after a refusal. */
  readonly attempt: Micros;
  /** A change of the membership or a transfer that has to wait for no other. */
  readonly change: Micros;
  /** From the loss of a leader until there is another. */
  readonly election: Micros;
  /**
   * The time that any step may lose to a change of leader that nobody has requested. That is an election if a lease can
   * expire without a fault, or else a handover if there is a preferred leader. Otherwise it is 0.
   */
  readonly interruption: Micros;
  /** The number of joins of which one must succeed. It is 0 if a timeout of joins is too short for the network. */
  readonly joinAttempts: number;
  /** From a change of leader until the balancer uses only the new one. Null if it promises clients no failover. */
  readonly balancerSwitch: Micros | null;
}

/** The attempts for a join whose timeouts leave no time to resend an entry, so that reordering can end it. */
const ATTEMPTS_WITHOUT_RESEND = 3;

/** Derives the bounds of a run. */
export function stepBounds(context: ClusterContext, controller: ControllerLayerSettings): StepBounds {
  const entry = entryWithin(context);
  const attempt = requestTimes(context).attempt + (ENTRIES_FOR_RESEND - 1) * entry + DEFAULTS.backoff[1];
  // A controller that has found the leader busy repeats its request, and so does the leader with Raft.
  const change = ENTRIES_FOR_CHANGE * entry + 2 * controller.operate.retryInterval;
  const election = leaderReturnsWithin(context);
  const handover = context.acceptance?.handsOver === true ? change : 0;
  return {
    entry,
    attempt,
    change,
    election,
    interruption: leadersAreSteady(context) ? handover : election,
    joinAttempts: joinAttempts(controller, entry, entry - context.options.heartbeatInterval),
    balancerSwitch: balancerSwitch(context),
  };
}

/** `exchange` is the time for a request and its response, with their saves, if nothing has to be sent again. */
function joinAttempts({ join }: ControllerLayerSettings, entry: Micros, exchange: Micros): number {
  const forOneStep = Math.min(join.stepTimeout, join.bindTimeout);
  const forAllSteps = Math.min(join.timeout, join.reservationTime);
  if (forOneStep < exchange || forAllSteps < ENTRIES_FOR_CHANGE * exchange) return 0;
  const canResend = forOneStep >= ENTRIES_FOR_RESEND * entry && forAllSteps >= ENTRIES_FOR_CHANGE * entry;
  return canResend ? 1 : ATTEMPTS_WITHOUT_RESEND;
}

function balancerSwitch(context: ClusterContext): Micros | null {
  const { balancer, controller, profile } = context;
  const { clientTrip } = requestTimes(context);
  // The checks must tell the leader from the others, and the leader must pass each one.
  if (balancer === undefined || balancer.check === 'tcp') return null;
  if (profile.network.loss > 0 || findShortLimit(balancer, clientTrip) !== null) return null;
  const staysAtOldLeader = balancer.mode === 'tcp' && balancer.shutdownSessions !== true;
  if (staysAtOldLeader && controller?.forwarding !== true) return null;
  const { markedUp, markedDown } = markingTimes(context, balancer);
  return Math.max(markedUp, markedDown);
}
