import type { ExpectedService, Micros, ServedCount } from '../../../../sim/index.ts';
import type { ExclusionCause } from '../../../../sim/runs/results/activity.ts';
import { addServed } from '../../../../sim/runs/results/served-counts.ts';
import { Availability, clipped, isInjectedOutage } from '../../../properties/availability/availability.ts';
import { leaderReturnsWithin } from '../../../properties/bounds.ts';
import type { ClusterContext, ClusterMonitor, View } from '../../../properties/cluster.ts';
import { markingTimes, requestTimes } from '../../../properties/leadership/leader-change/service-bounds.ts';
import { OpenRequests, isReadOrWrite } from '../../../properties/tracking/open-requests.ts';
import type { ClientRequest, RequestListener } from '../../../properties/tracking/open-requests.ts';
import type { ClientOutcome } from '../../../nodes/raft-cluster/client-state.ts';
import { asClient } from '../../../nodes/raft-cluster/types.ts';
import { ClientDelays } from './client-delays.ts';
import { FAILURE_CAUSES } from './failure-causes.ts';
import type { FailureCause } from './failure-causes.ts';
import { breakDown, leftTooLittleTime, mainCause } from './wait-breakdown.ts';

/** What became of a request. */
export type RequestFate =
  | { readonly kind: 'served'; readonly hasMetOutage: boolean }
  | { readonly kind: 'outage' }
  | { readonly kind: 'excluded'; readonly cause: ExclusionCause }
  | { readonly kind: 'failed'; readonly reason: string; readonly cause: FailureCause | undefined };

/** A request that a full queue has rejected. Its fate depends on that of the request that was in progress. */
interface Rejection {
  readonly kind: 'rejected';
  readonly blocker: ClientRequest | undefined;
  readonly isInOutage: boolean;
}

const NONE: ServedCount = { asked: 0, served: 0 };

const UNSENT: RequestFate = { kind: 'excluded', cause: 'unsent' };

/**
 * Counts the clients' reads and writes. Each unserved one that its client has sent is a failure, unless one of the excuses in
 * `sim/checks/service/request-excuses.ts` applies. A request whose client goes down is not counted.
 */
export class MajorityService implements ClusterMonitor, RequestListener {
  readonly parts: readonly ClusterMonitor[];
  private readonly context: ClusterContext;
  private readonly view: View;
  private readonly availability: Availability;
  private readonly requests: OpenRequests;
  private readonly delays: ClientDelays;
  private readonly known = new Map<ClientRequest, RequestFate | Rejection>();

  constructor(context: ClusterContext, view: View) {
    this.context = context;
    this.view = view;
    this.availability = Availability.of(context, view);
    // The delays listen first, so that they are complete when a request ends.
    this.delays = new ClientDelays(context, view);
    this.requests = OpenRequests.of(view, this);
    this.parts = [this.availability, this.requests, this.delays];
  }

  /** The fate of each request that has ended. */
  get fates(): ReadonlyMap<ClientRequest, RequestFate> {
    return new Map(
      [...this.known].map(([request, fate]) => [
        request,
        fate.kind === 'rejected' ? this.fateBehind(fate) : fate,
      ]),
    );
  }

  onClose(request: ClientRequest, outcome: ClientOutcome | null): void {
    if (outcome !== null && isReadOrWrite(request))
      this.known.set(request, this.fateOf(request, 'reason' in outcome ? outcome.reason : null));
  }

  /** A client notices a timeout only before its next attempt, so an open request may already be overdue. */
  onEnd(): void {
    for (const request of this.requests.all.filter(isReadOrWrite)) {
      const timeout = asClient(this.view.state(request.client))?.fixed.patience ?? 0;
      const isOverdue = this.view.now - request.at >= timeout;
      this.known.set(
        request,
        isOverdue ? this.fateOf(request, 'TIMEOUT') : { kind: 'excluded', cause: 'pending' },
      );
    }
  }

  /** Returns the counts, or null if there was no request. Requests that a violation has interrupted are not counted. */
  result(): ExpectedService | null {
    let [expected, inOutages] = [NONE, NONE];
    for (const fate of this.fates.values()) {
      if (fate.kind === 'outage' || (fate.kind === 'served' && fate.hasMetOutage))
        inOutages = addServed(inOutages, countOf(fate));
      else expected = addServed(expected, countOf(fate));
    }
    return this.known.size === 0 ? null : { condition: 'a connected majority', expected, inOutages };
  }

  /** Decides a request that ends now. Only clients give the reasons `OVERLOADED` and `TIMEOUT`. */
  private fateOf(request: ClientRequest, reason: string | null): RequestFate | Rejection {
    const { context } = this;
    // A rejection takes no time, and is judged by the service at that instant.
    const wait = { from: request.at, until: Math.max(this.view.now, request.at + 1) };
    const periods = this.availability.reachedBy(request.client);
    const met = clipped(periods, wait);
    if (reason === null) return { kind: 'served', hasMetOutage: met.some(isInjectedOutage) };
    const isInOutage = met.every(isInjectedOutage);
    if (reason === 'OVERLOADED') {
      const blocker = this.requests.find(({ client }) => client === request.client);
      return { kind: 'rejected', blocker, isInOutage };
    }
    if (isInOutage) return { kind: 'outage' };
    const refusal = this.delays.lastRefusal(request);
    if (reason !== 'TIMEOUT') return { kind: 'failed', reason, cause: refusal?.cause };
    const times = breakDown(wait, periods, this.delays.during(request), leaderReturnsWithin(context));
    if (leftTooLittleTime(times, timeToServe(context))) return { kind: 'outage' };
    const queuedFor = this.delays.queuedFor(request);
    if (queuedFor === null) return UNSENT;
    const main = mainCause(times);
    // A request that has spent most of its time in the queue would not profit from a shorter election.
    const isBacklog = main === 'election' && 2 * queuedFor > wait.until - wait.from;
    const cause = isBacklog ? 'backlog' : main;
    return { kind: 'failed', reason: refusal?.reason ?? 'NO_RESPONSE', cause };
  }

  /** A rejected request is pending with the one in progress, but only its own outage excuses it. */
  private fateBehind({ blocker, isInOutage }: Rejection): RequestFate {
    const isBehindOperator = blocker === undefined || !isReadOrWrite(blocker);
    const fate = isBehindOperator ? undefined : this.known.get(blocker);
    if (!isBehindOperator && (fate === undefined || fate.kind === 'excluded'))
      return { kind: 'excluded', cause: 'queueFull' };
    return isInOutage ? { kind: 'outage' } : UNSENT;
  }
}

function countOf(fate: RequestFate): ServedCount {
  switch (fate.kind) {
    case 'served':
      return { asked: 1, served: 1 };
    case 'outage':
      return { asked: 1, served: 0 };
    case 'excluded':
      return { asked: 1, served: 0, excluded: { [fate.cause]: 1 } };
    case 'failed': {
      const { reason, cause } = fate;
      const words = cause === undefined ? { cause: `× ${reason}` } : FAILURE_CAUSES[cause];
      return { asked: 1, served: 0, failures: [{ reason, times: 1 }], causes: [{ ...words, times: 1 }] };
    }
  }
}

/**
 * Returns the time that a client needs once there is a leader: for the balancer to mark it up, for the attempt that is
 * in progress, and for a redirect, a session and a write.
 */
function timeToServe(context: ClusterContext): Micros {
  const { balancer, clientAttemptTimeout = 0 } = context;
  const markedUp = balancer === undefined ? 0 : markingTimes(context, balancer).markedUp;
  return markedUp + clientAttemptTimeout + 3 * requestTimes(context).attempt;
}
