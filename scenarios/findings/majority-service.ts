import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Micros, NodeIndex } from '../../sim/index.ts';
import { isLivenessChecked, isWithinVoterLimit } from '../properties/bounds.ts';
import type { ClusterContext, ClusterMonitor, View } from '../properties/cluster.ts';
import { Connectivity } from '../properties/connectivity.ts';
import { hasConnectedMajority } from '../properties/single-leader/connected-majority.ts';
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
  private readonly withMajority = { served: 0, total: 0 };
  private readonly inOutages = { served: 0, total: 0 };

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

  /** Returns the phrases for a summary, or null if no request had a connected majority. */
  summary(): readonly string[] | null {
    const { withMajority, inOutages } = this;
    if (withMajority.total === 0) return null;
    const first = `${count(withMajority.served)} of ${formatCount(withMajority.total, 'request')} served while a majority was connected`;
    if (inOutages.total === 0) return [first];
    return [
      first,
      `${count(inOutages.total)} more met outages caused on purpose, and ${count(inOutages.total - inOutages.served)} of those failed`,
    ];
  }

  private record(from: Micros, isServed: boolean): void {
    const tally = hasConnectedMajority(this.view, this.connectivity, from)
      ? this.withMajority
      : this.inOutages;
    tally.total += 1;
    if (isServed) tally.served += 1;
  }
}
