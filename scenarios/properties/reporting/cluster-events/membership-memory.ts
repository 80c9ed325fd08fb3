import { listControllers, listMembers } from '../../../../core/controller/index.ts';
import type { ClusterEvent, ControllerState } from '../../../../core/controller/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import type { Reporter, View } from '../../cluster.ts';
import { idsOf } from './expected-events.ts';

/** The last `members.changed` event that a controller has reported since it got its current disk. */
interface MembersReport {
  readonly incarnation: number;
  /** The number of times that the node had started at the time of the report. */
  readonly index: number;
  /** The ids of the members, in ascending order. */
  readonly ids: readonly number[];
}

/**
 * Checks membership-remembered: no controller reports older members than it has reported before. It compares
 * events only with earlier events, not with what the controller considers committed.
 */
export class MembershipMemory {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly lastReports: (MembersReport | undefined)[] = [];
  private readonly checkedViews: ControllerState['view'][] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.lastReports.push(undefined);
      this.checkedViews.push(null);
    }
  }

  /** Checks that a `members.changed` event is not older than the previous one from the same disk. */
  onMembersChanged(node: number, { index, peers }: ClusterEvent): void {
    const incarnation = asController(this.view.state(node))?.raft.durable.incarnation ?? -1;
    const before = this.lastReportOf(node, incarnation);
    const now = {
      incarnation,
      index: index ?? -1,
      ids: (peers ?? []).map(({ id }) => id).sort((a, b) => a - b),
    };
    this.lastReports[node] = now;
    if (before === undefined) return;
    this.report.exercise('membership-remembered');
    if (now.index >= before.index) return;
    const format = ({ index: at, ids }: MembersReport): string =>
      `members.changed at ${at}: ${ids.join(' ')}`;
    this.violate(node, 'reports older members than it reported before', format(before), format(now));
  }

  /** Checks that a controller lists the members that it reported last. Call it after all events of a step. */
  checkLists(node: number, state: ControllerState): void {
    if (this.checkedViews[node] === state.view) return;
    this.checkedViews[node] = state.view;
    const { removed, incarnation } = state.raft.durable;
    const listed = listControllers(state);
    if (removed) {
      this.report.exercise('membership-remembered');
      const members = listMembers(state);
      if (listed.length + members.length > 0)
        this.violate(
          node,
          'knows that it was removed, but still lists members',
          'none',
          `${idsOf(listed)} / ${idsOf(members)}`,
        );
      return;
    }
    const expected = this.lastReportOf(node, incarnation)?.ids ?? [];
    if (expected.length > 0) this.report.exercise('membership-remembered');
    if (listed.length === expected.length && expected.every((id) => listed.some((line) => line.id === id)))
      return;
    this.violate(node, 'lists different members than it has reported', expected.join(' '), idsOf(listed));
  }

  /** Returns the node's last report if it came from this incarnation. */
  private lastReportOf(node: number, incarnation: number): MembersReport | undefined {
    const last = this.lastReports[node];
    return last?.incarnation === incarnation ? last : undefined;
  }

  private violate(node: number, what: string, expected: string, seen: string): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('membership-remembered', { node, message, expected, seen });
  }
}
