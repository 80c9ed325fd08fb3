import type { ExpectedService, Micros, NodeIndex, ServedCount } from '../../sim/index.ts';
import type { ExclusionCause } from '../../sim/results/activity.ts';
import { addServed } from '../../sim/results/served-counts.ts';
import { isLivenessChecked, isWithinVoterLimit } from '../properties/bounds.ts';
import type { ClusterContext, ClusterMonitor, View } from '../properties/cluster.ts';
import { Connectivity } from '../properties/tracking/connectivity.ts';
import { hasConnectedMajority } from '../properties/guarantees/single-leader/connected-majority.ts';
import { memberNodes } from '../facts/members.ts';
import { clientTerms } from '../raft-cluster/client-terms.ts';
import { asClient } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';

/** A read or write that has no outcome yet. */
interface OpenRequest {
  readonly client: NodeIndex;
  /** The true time at which it began. */
  readonly from: Micros;
  /** Whether one of its attempts has reached a member or the load balancer. */
  hasArrived: boolean;
  /** The reason with which its last refused attempt was refused, or `NO_RESPONSE`. */
  refusal: string;
}

/** What became of a request. Only a failure counts against the cluster. */
type Outcome = 'served' | ExclusionCause | { readonly failure: string };

/**
 * Counts the reads and writes that a cluster could be expected to serve: those during which one majority of the voters
 * stayed connected. The faults take the majority away on purpose, so the share of all requests says little. Unserved
 * requests are counted by cause.
 */
export class MajorityService implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  readonly deliversOf = ['refused', 'balancer-refusal', 'connection-refused'];
  private readonly view: View;
  private readonly connectivity: Connectivity;
  /** Whether a connected majority can be recognized. With heavy loss or many members, it never is. */
  private readonly applies: boolean;
  private readonly open = new Map<number, OpenRequest>();
  private withMajority: ServedCount = { asked: 0, served: 0 };
  private inOutages: ServedCount = { asked: 0, served: 0 };

  constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.applies = isLivenessChecked(context) && isWithinVoterLimit(memberNodes(view).length);
  }

  onRequest(node: NodeIndex, id: number, body: ClusterTypes['Request'], origin: NodeIndex): void {
    const attempted = origin < 0 ? undefined : this.requestOf(origin, body);
    if (attempted !== undefined) attempted.hasArrived = true;
    if (origin < 0 && this.applies && clientTerms.asks(body) !== null)
      this.open.set(id, { client: node, from: this.view.now, hasArrived: false, refusal: 'NO_RESPONSE' });
  }

  onDeliver(_from: NodeIndex, to: NodeIndex, refusal: ClusterTypes['Message' | 'Response']): void {
    const request = this.requestOf(to, refusal);
    if (request !== undefined) request.refusal = 'reason' in refusal ? refusal.reason : 'CONNECTION_REFUSED';
  }

  onRespond(_node: NodeIndex, id: number, body: ClusterTypes['Response']): void {
    const request = this.open.get(id);
    if (request === undefined) return;
    this.open.delete(id);
    if (!('reason' in body)) this.record(request, 'served');
    // Only clients give these two reasons. Any other is a member's response.
    else if (body.reason === 'OVERLOADED') this.record(request, 'queueFull');
    else this.record(request, body.reason === 'TIMEOUT' ? timedOut(request) : { failure: body.reason });
  }

  onEnd(): void {
    for (const request of this.open.values()) this.record(request, this.outcomeAtEnd(request));
  }

  /** Returns the counts, or null if there was no request, or if a majority cannot be recognized. */
  result(): ExpectedService | null {
    const { withMajority: expected, inOutages } = this;
    return expected.asked + inOutages.asked === 0
      ? null
      : { condition: 'a connected majority', expected, inOutages };
  }

  /** A client has one request in progress, whose attempts and their responses all carry its current tag. */
  private requestOf(node: NodeIndex, payload: object): OpenRequest | undefined {
    const client = asClient(this.view.state(node));
    if (client === undefined || !('tag' in payload) || payload.tag !== client.tag) return undefined;
    return this.open.get(client.operations[0]?.request ?? -1);
  }

  /** A client notices a timeout only before its next attempt, so an open request may already be overdue. */
  private outcomeAtEnd(request: OpenRequest): Outcome {
    const timeout = asClient(this.view.state(request.client))?.fixed.patience ?? 0;
    return this.view.now - request.from < timeout ? 'pending' : timedOut(request);
  }

  private record({ from }: OpenRequest, outcome: Outcome): void {
    if (hasConnectedMajority(this.view, this.connectivity, from))
      this.withMajority = addServed(this.withMajority, countOf(outcome));
    else this.inOutages = addServed(this.inOutages, countOf(outcome));
  }
}

function timedOut({ hasArrived, refusal }: OpenRequest): Outcome {
  return hasArrived ? { failure: refusal } : 'neverArrived';
}

function countOf(outcome: Outcome): ServedCount {
  if (outcome === 'served') return { asked: 1, served: 1 };
  if (typeof outcome === 'string') return { asked: 1, served: 0, excluded: { [outcome]: 1 } };
  return { asked: 1, served: 0, failures: [{ reason: outcome.failure, times: 1 }] };
}
