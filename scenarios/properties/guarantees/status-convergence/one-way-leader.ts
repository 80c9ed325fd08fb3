import { isOnline } from '../../../../core/controller/index.ts';
import type { StatusState } from '../../../../core/controller/index.ts';
import type { Reporter, View } from '../../cluster.ts';
import { formatStatus } from '../../documented/true-statuses.ts';

/**
 * Checks heard-leader-counts. If a leader's status update reports its receiver as offline, the leader does
 * not hear the receiver, which must then list the statuses that it observes itself. converges-in-3s would
 * miss a bug here, because the receiver soon considers such a leader offline.
 */
export class OneWayLeader {
  private readonly view: View;
  private readonly report: Reporter;
  /**
   * The function that computes a listed status. It is the core's `isOnline`, unless a test injects a faulty
   * one.
   */
  private readonly isListedOnline: typeof isOnline;

  constructor(view: View, report: Reporter, lists = isOnline) {
    this.view = view;
    this.report = report;
    this.isListedOnline = lists;
  }

  /** Checks a controller's list after a change of its status state. */
  check(node: number, status: StatusState): void {
    const { leaderReport, peers } = status;
    if (status.view !== null || leaderReport === null || leaderReport.view.online[node] === true) return;
    this.report.exercise('heard-leader-counts');
    for (let id = 0; id < this.view.nodeCount; id += 1) {
      const peer = peers[id];
      if (id !== node && peer === undefined) continue;
      const sees = id === node || peer?.online === true;
      const lists = this.isListedOnline(status, node, id);
      if (lists === sees) continue;
      const { view } = this;
      this.report.violate('heard-leader-counts', {
        node,
        others: id === node || id === leaderReport.from ? [leaderReport.from] : [leaderReport.from, id],
        message: `${view.name(node)} uses the view of ${view.name(leaderReport.from)}, which does not hear it.`,
        expected: `${view.name(id)} ${formatStatus(sees)}, as it sees it`,
        seen: formatStatus(lists),
      });
      return;
    }
  }
}
