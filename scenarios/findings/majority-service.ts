import type { ExpectedService, Micros, NodeIndex, ServedCount } from '../../sim/index.ts';
import type { ExclusionCause } from '../../sim/results/activity.ts';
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
}

/** What became of a request. `failed` is the only outcome that counts against the cluster. */
type Outcome = 'served' | 'failed' | ExclusionCause;

/**
 * Counts the reads and writes that a cluster could be expected to serve: those during which one majority of the voters
 * stayed connected. The faults take the majority away on purpose, so the share of all requests says little. Unserved
 * requests are counted by cause.
 */
export class MajorityService implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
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
    if (origin >= 0) this.onAttempt(origin, body);
    else if (this.applies && clientTerms.asks(body) !== null)
      this.open.set(id, { client: node, from: this.view.now, hasArrived: false });
  }

  onRespond(_node: NodeIndex, id: number, body: ClusterTypes['Response']): void {
    const request = this.open.get(id);
    if (request === undefined) return;
    this.open.delete(id);
    if (!('reason' in body)) this.record(request, 'served');
    // Only clients give these two reasons. Any other is a member's response.
    else if (body.reason === 'OVERLOADED') this.record(request, 'queueFull');
    else this.record(request, body.reason === 'TIMEOUT' && !request.hasArrived ? 'neverArrived' : 'failed');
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

  /** A client has one request in progress, whose attempts all carry its current tag. */
  private onAttempt(origin: NodeIndex, body: ClusterTypes['Request']): void {
    const client = asClient(this.view.state(origin));
    if (client === undefined || !('tag' in body) || body.tag !== client.tag) return;
    const request = this.open.get(client.operations[0]?.request ?? -1);
    if (request !== undefined) request.hasArrived = true;
  }

  /** A client notices a timeout only before its next attempt, so an open request may already be overdue. */
  private outcomeAtEnd({ client, from, hasArrived }: OpenRequest): Outcome {
    const timeout = asClient(this.view.state(client))?.fixed.patience ?? 0;
    if (this.view.now - from < timeout) return 'pending';
    return hasArrived ? 'failed' : 'neverArrived';
  }

  private record({ from }: OpenRequest, outcome: Outcome): void {
    if (hasConnectedMajority(this.view, this.connectivity, from))
      this.withMajority = counting(this.withMajority, outcome);
    else this.inOutages = counting(this.inOutages, outcome);
  }
}

/** Returns the counts with one more request. */
function counting(before: ServedCount, outcome: Outcome): ServedCount {
  const { asked, served, excluded } = before;
  if (outcome === 'served') return { ...before, asked: asked + 1, served: served + 1 };
  if (outcome === 'failed') return { ...before, asked: asked + 1 };
  return { asked: asked + 1, served, excluded: { ...excluded, [outcome]: (excluded?.[outcome] ?? 0) + 1 } };
}
