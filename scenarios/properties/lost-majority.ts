import { moment } from '../../sim/clock/duration.ts';
import type { Micros, PropertyFamily } from '../../sim/index.ts';
import { memberNodes } from '../facts/members.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { isLivenessChecked, isWithinVoterLimit } from './bounds.ts';
import type { ClusterContext, ClusterMonitor, View } from './cluster.ts';
import { hasConnectedMajority, hasRunningMajority } from './guarantees/single-leader/connected-majority.ts';
import { Connectivity } from './tracking/connectivity.ts';

/** Makes a missed objective name the last period without a majority, in which no setting could have served clients. */
export function withLostMajority(
  objectives: PropertyFamily<ClusterTypes>,
  context: ClusterContext,
): PropertyFamily<ClusterTypes> {
  return {
    ...objectives,
    monitor(view, report, selected) {
      const majority = new MajorityWatch(context, view);
      const monitor = objectives.monitor(
        view,
        {
          ...report,
          violate: (id, detail) => report.violate(id, { ...detail, seen: detail.seen + majority.note() }),
        },
        selected,
      );
      return { ...monitor, parts: [majority, ...(monitor.parts ?? [])] };
    },
  };
}

/** Records the last period in which faults have left the cluster without a majority. */
class MajorityWatch implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly connectivity: Connectivity;
  /** With heavy loss or many members, only those that are down or paused count as missing. */
  private readonly judgesLinks: boolean;
  private hasHadFault = false;
  private lost: { readonly from: Micros; until: Micros | null } | undefined;

  constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.judgesLinks = isLivenessChecked(context) && isWithinVoterLimit(memberNodes(view).length);
  }

  onFault(): void {
    this.hasHadFault = true;
  }

  onConditions(): void {
    if (!this.hasHadFault) return;
    const { view, connectivity, lost } = this;
    const hasMajority = this.judgesLinks
      ? hasConnectedMajority(view, connectivity, view.now)
      : hasRunningMajority(view, (node) => connectivity.heldSince('works', node, node, view.now));
    if (lost?.until === null) lost.until = hasMajority ? view.now : null;
    else if (!hasMajority) this.lost = { from: view.now, until: null };
  }

  /** A majority also returns when a node starts, or when the members change. */
  onStep(): void {
    if (this.lost?.until === null) this.onConditions();
  }

  /** Returns a clause about the period, or an empty text if there was none. */
  note(): string {
    if (this.lost === undefined || this.lost.from === this.lost.until) return '';
    const { from, until } = this.lost;
    const end = until === null ? 'on' : `to ${moment(until)}`;
    return `; no majority of the voters was up and connected from ${moment(from)} ${end}`;
  }
}
