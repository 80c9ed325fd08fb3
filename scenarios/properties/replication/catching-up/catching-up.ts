import type { Micros } from '../../../../sim/index.ts';
import { isBlank } from '../../../nodes/raft-cluster/types.ts';
import { SLOW_SAVE, isLivenessChecked, progressWithin } from '../../bounds.ts';
import { Checker, familyOf } from '../../checker.ts';
import type { ClusterContext, Member, MemberState, Reporter, View } from '../../cluster.ts';
import { declared, eventually } from '../../declaration.ts';
import type { Wait } from '../../time/waits.ts';
import { leadersIn } from '../../tracking/leaders.ts';
import { hasMember, isActiveAs, lastIndexOf } from '../../tracking/log-reading.ts';

const CATCHING_UP = declared({ tier: 'guarantee', subject: 'replication' }, [
  eventually(
    'catches-up',
    'A member that can exchange messages with a leader, and has not committed everything that the leader has, commits more within the bound.',
  ),
]);

/**
 * Checks catches-up: a member that lags behind its leader commits more within {@link progressWithin}. It is exempt if
 * it is blank, or if, in that time, a fault other than loss of up to 5 % affects the two or their links, a save takes
 * over 100 ms, the leader leaves its term, or the member leaves the configuration. A run is exempt if its timeouts are
 * too short for its network and disks, or its profile has over 5 % loss, a bandwidth limit or saves over 100 ms.
 */
class CatchUpMonitor extends Checker {
  constructor(context: ClusterContext, view: View, report: Reporter) {
    super(context, view, report);
    if (!isLivenessChecked(context)) return;
    const bound = progressWithin(context);
    this.waits.every(bound, () => {
      for (const { node, state } of leadersIn(view))
        for (const member of state.configuration.members)
          this.waits.start(this.expectProgress(node, state, member, bound));
    });
  }

  private *expectProgress(leader: number, leading: MemberState, member: Member, bound: Micros): Wait {
    const { connectivity } = this;
    const [node, since, { term }] = [member.id, this.view.now, leading.durable];
    const commit = this.stateOfMember(leading, member)?.commit ?? leading.commit;
    if (commit >= leading.commit || !connectivity.heldSince('works', leader, node, since)) return;
    yield since + bound;
    if (!connectivity.heldSince('works', leader, node, since)) return;
    if ([leader, node].some((each) => connectivity.time.longestSaveSince(each, since) > SLOW_SAVE)) return;
    const state = this.stateOf(leader);
    if (state?.role.kind !== 'leader' || state.durable.term !== term) return;
    const later = this.stateOfMember(state, member);
    if (later === undefined) return;
    this.report.exercise('catches-up');
    if (later.commit > commit) return;
    this.violate('catches-up', node, {
      message: `${this.name(node)} can exchange messages with ${this.name(leader)}, the leader of term ${term}, but has made no progress for ${bound} µs.`,
      expected: `a commit index above ${commit}: the leader had committed up to ${leading.commit}`,
      seen: `commit index ${later.commit}, a log up to ${lastIndexOf(later.durable.log)}`,
      others: [leader],
      since,
    });
  }

  /** Returns the state of this incarnation of a member, if it is running and is in the leader's configuration. */
  private stateOfMember({ configuration }: MemberState, member: Member): MemberState | undefined {
    const state = this.stateOf(member.id);
    const counts = hasMember(configuration, member.id, member.incarnation) && isActiveAs(state, member);
    return counts && !isBlank(this.view.state(member.id)) ? state : undefined;
  }
}

/** The family with the property that lagging members catch up with their leader. */
export const catchingUp = familyOf('catching-up', CATCHING_UP, CatchUpMonitor);
