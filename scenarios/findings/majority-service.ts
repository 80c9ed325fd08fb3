import type { ExpectedService, Micros, NodeIndex, ServedCount } from '../../sim/index.ts';
import type { ExclusionCause } from '../../sim/results/activity.ts';
import type { ClientWait } from '../../sim/results/client-wait.ts';
import { addServed } from '../../sim/results/served-counts.ts';
import { ClientWaits, isPending } from '../../sim/service/client-waits.ts';
import { isLivenessChecked, isWithinVoterLimit } from '../properties/bounds.ts';
import type { ClusterContext, ClusterMonitor, View } from '../properties/cluster.ts';
import { Connectivity } from '../properties/tracking/connectivity.ts';
import {
  hasConnectedMajority,
  hasRunningMajority,
} from '../properties/guarantees/single-leader/connected-majority.ts';
import { memberNodes } from '../facts/members.ts';
import { clientTerms } from '../raft-cluster/client-terms.ts';
import { asClient } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { CutOffClients } from '../regions/cut-off-clients.ts';

/** What became of a request. */
interface Outcome {
  readonly isInOutage: boolean;
  /** The count of this one request. */
  readonly count: ServedCount;
}

const NONE: ServedCount = { asked: 0, served: 0 };

/** The outcome of a request that a full queue has rejected, although the request at its head was served. */
const QUEUE_FULL = failed('CLIENT_QUEUE_FULL');

/**
 * Explains the reads and writes that {@link ClientWaits} counts, as it does for objectives. Each unserved request is a
 * failure, unless one of the excuses in `sim/service/request-excuses.ts` applies. A request that a client's full queue
 * rejects is charged to the request at the head of that queue.
 */
export class MajorityService implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  readonly deliversOf = ['refused', 'balancer-refusal', 'connection-refused'];
  private readonly view: View;
  private readonly connectivity: Connectivity;
  private readonly waits: ClientWaits;
  /** Whether a connected majority can be recognized. With heavy loss or many members, it never is. */
  private readonly knowsMajority: boolean;
  /** The requests without an outcome, oldest first, each with the last refusal that has held it up. */
  private readonly open = new Map<ClientWait, string>();
  private readonly outcomes = new Map<ClientWait, Outcome>();
  /** By request that a full queue has rejected: the request at the head of that queue. */
  private readonly blockers = new Map<ClientWait, ClientWait>();
  private readonly cutOff: CutOffClients;
  private hasHadFault = false;
  /** The reason in the response that `waits` is handling. */
  private reason = '';

  constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    this.cutOff = new CutOffClients(view);
    this.parts = [this.connectivity, this.cutOff];
    this.waits = new ClientWaits(view, clientTerms, true, (wait) => this.onWait(wait));
    this.knowsMajority = isLivenessChecked(context) && isWithinVoterLimit(memberNodes(view).length);
  }

  onRequest(
    node: NodeIndex,
    id: number,
    body: ClusterTypes['Request'],
    origin: NodeIndex,
    sentAt: Micros,
  ): void {
    this.waits.onRequest(node, id, body, origin, sentAt);
  }

  onRespond(node: NodeIndex, id: number, body: ClusterTypes['Response'], origin: NodeIndex): void {
    this.reason = 'reason' in body ? body.reason : '';
    this.waits.onRespond(node, id, body, origin);
  }

  /** A client has one request in progress, whose refusals carry its current tag, and hold up its whole queue. */
  onDeliver(_from: NodeIndex, to: NodeIndex, refusal: ClusterTypes['Message' | 'Response']): void {
    if (!('tag' in refusal) || refusal.tag !== asClient(this.view.state(to))?.tag) return;
    for (const wait of this.openAt(to))
      this.open.set(wait, 'reason' in refusal ? refusal.reason : 'CONNECTION_REFUSED');
  }

  onStop(node: NodeIndex): void {
    this.waits.onStop(node);
    for (const wait of this.openAt(node)) this.settle(wait, QUEUE_FULL);
  }

  onFault(): void {
    this.hasHadFault = true;
  }

  /** A client notices a timeout only before its next attempt, so an open request may already be overdue. */
  onEnd(): void {
    for (const wait of this.open.keys()) {
      const timeout = asClient(this.view.state(wait.client))?.fixed.patience ?? 0;
      this.settle(wait, this.view.now - wait.from < timeout ? excused('pending') : this.timedOut(wait));
    }
  }

  /** Returns the counts, or null if there was no request. Requests that a violation has interrupted are not counted. */
  result(): ExpectedService | null {
    let [expected, inOutages] = [NONE, NONE];
    for (const wait of this.waits.all) {
      const outcome = this.outcomeOf(wait);
      if (outcome?.isInOutage === true) inOutages = addServed(inOutages, outcome.count);
      else if (outcome !== undefined) expected = addServed(expected, outcome.count);
    }
    return expected.asked + inOutages.asked === 0
      ? null
      : { condition: 'a connected majority', expected, inOutages };
  }

  private outcomeOf(wait: ClientWait): Outcome | undefined {
    const blocker = this.blockers.get(wait);
    if (blocker === undefined) return this.outcomes.get(wait);
    const { isInOutage = false, count = excused('pending') } = this.outcomes.get(blocker) ?? {};
    if (count.excluded !== undefined) return { isInOutage, count: excused('queueFull') };
    return { isInOutage, count: count.served === 0 ? count : QUEUE_FULL };
  }

  private onWait(wait: ClientWait): void {
    if (isPending(wait)) this.open.set(wait, 'NO_RESPONSE');
    else if (wait.isServed) this.settle(wait, { asked: 1, served: 1 });
    // Only clients give these two reasons. Any other is a member's response.
    else if (this.reason === 'OVERLOADED') this.onQueueFull(wait);
    else this.settle(wait, this.reason === 'TIMEOUT' ? this.timedOut(wait) : failed(this.reason));
  }

  private onQueueFull(wait: ClientWait): void {
    this.open.delete(wait);
    const [blocker] = this.openAt(wait.client);
    // An operator's actions can fill the queue too.
    if (blocker === undefined) this.settle(wait, QUEUE_FULL);
    else this.blockers.set(wait, blocker);
  }

  private openAt(client: NodeIndex): readonly ClientWait[] {
    return [...this.open.keys()].filter((wait) => wait.client === client);
  }

  private timedOut(wait: ClientWait): ServedCount {
    return failed(this.open.get(wait) ?? 'NO_RESPONSE');
  }

  private settle(wait: ClientWait, count: ServedCount): void {
    this.open.delete(wait);
    const isInOutage =
      this.hasHadFault && (!this.hadMajority(wait.from) || this.cutOff.wasSince(wait.client, wait.from));
    this.outcomes.set(wait, { isInOutage, count });
  }

  /** Where links cannot be judged, only members that were down or paused show an outage. */
  private hadMajority(from: Micros): boolean {
    const { view, connectivity } = this;
    return this.knowsMajority
      ? hasConnectedMajority(view, connectivity, from)
      : hasRunningMajority(view, (node) => connectivity.heldSince('works', node, node, from));
  }
}

function failed(reason: string): ServedCount {
  return { asked: 1, served: 0, failures: [{ reason, times: 1 }] };
}

function excused(cause: ExclusionCause): ServedCount {
  return { asked: 1, served: 0, excluded: { [cause]: 1 } };
}
