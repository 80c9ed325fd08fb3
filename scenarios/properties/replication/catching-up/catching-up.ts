import type { Micros } from '../../../../sim/index.ts';
import { asMember, isBlank } from '../../../nodes/raft-cluster/types.ts';
import { SLOW_SAVE, isLivenessChecked, progressWithin } from '../../bounds.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Reporter,
  View,
  ClusterContext,
} from '../../cluster.ts';
import { lastIndexOf, memberOf, isActiveAs } from '../../tracking/log-reading.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import { declared } from '../../declaration.ts';
import { Waits } from '../../time/waits.ts';

/** The property that {@link catchingUp} checks. */
const CATCHING_UP = declared({ tier: 'guarantee', subject: 'replication' }, [
  {
    id: 'catches-up',
    sentence:
      'A member that can exchange messages with a leader, and has not committed everything that the leader has, commits more within the bound.',
    requirements: ['C4', 'S0.7'],
    kind: 'eventually',
  },
]);

/** Returns the family with the property that lagging members catch up with their leader. */
export function catchingUp(context: ClusterContext): ClusterFamily {
  return {
    name: 'catching-up',
    properties: CATCHING_UP,
    monitor: (view, report) => new CatchUpMonitor(context, view, report),
  };
}

/** A member whose commit index was behind its leader's at the last check. */
interface Laggard {
  readonly leader: number;
  readonly term: number;
  readonly node: number;
  readonly incarnation: number;
  /** The member's commit index. `leaderCommit` is the leader's. */
  readonly commit: number;
  readonly leaderCommit: number;
}

/**
 * Checks that lagging members make progress. It samples the commit index of every leader and member at
 * intervals of {@link progressWithin}. A member that lagged in the previous sample must have advanced,
 * provided that the two stayed connected and the leader stayed in its term.
 */
class CatchUpMonitor implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private laggards: readonly Laggard[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    if (!isLivenessChecked(context)) return;
    const bound = progressWithin(context);
    new Waits(view, report, this.connectivity).every(bound, () => {
      for (const laggard of this.laggards) this.checkProgress(laggard, view.now - bound);
      this.laggards = this.findLaggards();
    });
  }

  private findLaggards(): readonly Laggard[] {
    const { view } = this;
    const found: Laggard[] = [];
    for (let leader = 0; leader < view.nodeCount; leader += 1) {
      const state = asMember(view.state(leader));
      if (state?.role.kind !== 'leader') continue;
      for (const { id, incarnation } of state.configuration.members) {
        const commit = this.stateOfMember(state, id, incarnation)?.commit ?? state.commit;
        if (commit >= state.commit || !this.connectivity.heldSince('works', leader, id, view.now)) continue;
        const { term } = state.durable;
        found.push({ leader, term, node: id, incarnation, commit, leaderCommit: state.commit });
      }
    }
    return found;
  }

  private checkProgress(
    { leader, term, node, incarnation, commit, leaderCommit }: Laggard,
    since: Micros,
  ): void {
    const { view, connectivity } = this;
    if (!connectivity.heldSince('works', leader, node, since)) return;
    if ([leader, node].some((each) => connectivity.time.longestSaveSince(each, since) > SLOW_SAVE)) return;
    const state = asMember(view.state(leader));
    if (state?.role.kind !== 'leader' || state.durable.term !== term) return;
    const member = this.stateOfMember(state, node, incarnation);
    if (member === undefined) return;
    this.report.exercise('catches-up');
    if (member.commit > commit) return;
    this.report.violate('catches-up', {
      node,
      message: `${view.name(node)} can exchange messages with ${view.name(leader)}, the leader of term ${term}, but has made no progress for ${view.now - since} µs.`,
      expected: `a commit index above ${commit}: the leader had committed up to ${leaderCommit}`,
      seen: `commit index ${member.commit}, a log up to ${lastIndexOf(member.durable.log)}`,
      others: [leader],
      since,
    });
  }

  /**
   * Returns the state of this incarnation of a member, if it is running and is in the leader's configuration.
   */
  private stateOfMember(leader: MemberState, id: number, incarnation: number): MemberState | undefined {
    const member = memberOf(leader.configuration, id);
    const node = this.view.state(id);
    const state = asMember(node);
    if (member?.incarnation !== incarnation || !isActiveAs(state, member) || isBlank(node)) return undefined;
    return state;
  }
}
