import type { ExpectedService, Micros, NodeIndex } from '../../sim/index.ts';
import { isLivenessChecked, isWithinVoterLimit } from '../properties/bounds.ts';
import type { ClusterContext, ClusterMonitor, View } from '../properties/cluster.ts';
import { Connectivity } from '../properties/tracking/connectivity.ts';
import { hasConnectedMajority } from '../properties/guarantees/single-leader/connected-majority.ts';
import { memberNodes } from '../facts/members.ts';
import { clientTerms } from '../raft-cluster/client-terms.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';

/**
 * Counts the reads and writes that a cluster could be expected to serve: those during which one majority of the voters
 * stayed connected. The faults take the majority away on purpose, so the share of all requests says little.
 */
export class MajorityService implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly connectivity: Connectivity;
  /** Whether a connected majority can be recognized. With heavy loss or many members, it never is. */
  private readonly applies: boolean;
  /** By request id: the true time at which a pending request began. */
  private readonly open = new Map<number, Micros>();
  private readonly withMajority = { asked: 0, served: 0 };
  private readonly inOutages = { asked: 0, served: 0 };

  constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.applies = isLivenessChecked(context) && isWithinVoterLimit(memberNodes(view).length);
  }

  onRequest(_node: NodeIndex, id: number, body: ClusterTypes['Request'], origin: NodeIndex): void {
    if (this.applies && origin < 0 && clientTerms.asks(body) !== null) this.open.set(id, this.view.now);
  }

  onRespond(_node: NodeIndex, id: number, body: ClusterTypes['Response']): void {
    const from = this.open.get(id);
    if (from === undefined) return;
    this.open.delete(id);
    this.record(from, !('reason' in body));
  }

  onEnd(): void {
    for (const from of this.open.values()) this.record(from, false);
  }

  /** Returns the counts, or null if there was no request, or if a majority cannot be recognized. */
  result(): ExpectedService | null {
    const { withMajority: expected, inOutages } = this;
    return expected.asked + inOutages.asked === 0
      ? null
      : { condition: 'a connected majority', expected, inOutages };
  }

  private record(from: Micros, isServed: boolean): void {
    const tally = hasConnectedMajority(this.view, this.connectivity, from)
      ? this.withMajority
      : this.inOutages;
    tally.asked += 1;
    if (isServed) tally.served += 1;
  }
}
