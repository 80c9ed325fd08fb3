import type { Fault, PropertyInfo } from '../../../sim/index.ts';
import { asMember, isBlank } from '../../raft-cluster/types.ts';
import { isLivenessChecked, progressWithin } from '../bounds.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { lastIndexOf, memberOf, isActiveAs } from '../log-reading.ts';
import { Connectivity } from '../connectivity.ts';

/** What {@link catchingUp} checks. */
const CATCHING_UP: readonly PropertyInfo[] = [
  {
    id: 'catches-up',
    sentence:
      'A member that can exchange messages with a leader, and has not committed everything that the leader has, commits more within the bound.',
    requirements: ['C4', 'S0.7'],
    kind: 'eventually',
  },
];

/** Members that lag behind their leader. */
export function catchingUp(context: ClusterContext): ClusterFamily {
  return {
    name: 'catching-up',
    properties: CATCHING_UP,
    monitor: (view, report) => new CatchingUp(context, view, report),
  };
}

/** A member that lacked something which its leader had committed. */
interface Laggard {
  readonly leader: number;
  readonly term: number;
  readonly node: number;
  readonly incarnation: number;
  /** Commit index of the member and of the leader. */
  readonly commit: number;
  readonly ahead: number;
}

/**
 * Looks at all pairs of leader and member once in each bound. Who lagged at the last look must have made progress since
 * then, if the two worked both ways all the time and the leader led on.
 */
class CatchingUp implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly bound: number;
  private laggards: readonly Laggard[] = [];
  private lookedAt = 0;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.bound = progressWithin(context);
    if (isLivenessChecked(context)) report.wakeAt(this.bound);
  }

  onFault(fault: Fault): void {
    if (fault.kind !== 'diskFull') return;
    // Its saves wait, or have just waited, for room.
    const concerns = (node: number): boolean => this.view.name(node) === fault.node;
    this.laggards = this.laggards.filter(({ leader, node }) => !concerns(leader) && !concerns(node));
  }

  onWake(): void {
    for (const laggard of this.laggards) this.judge(laggard);
    this.laggards = this.look();
    this.lookedAt = this.view.now;
    this.report.wakeAt(this.view.now + this.bound);
  }

  private look(): readonly Laggard[] {
    const { view } = this;
    const found: Laggard[] = [];
    for (let leader = 0; leader < view.nodeCount; leader += 1) {
      const state = asMember(view.state(leader));
      if (state?.role.kind !== 'leader') continue;
      for (const { id, incarnation } of state.configuration.members) {
        const commit = this.memberOf(state, id, incarnation)?.commit ?? state.commit;
        if (commit >= state.commit || !this.connectivity.heldSince('works', leader, id, view.now)) continue;
        const { term } = state.durable;
        found.push({ leader, term, node: id, incarnation, commit, ahead: state.commit });
      }
    }
    return found;
  }

  private judge({ leader, term, node, incarnation, commit, ahead }: Laggard): void {
    const { view, connectivity } = this;
    if (!connectivity.heldSince('works', leader, node, this.lookedAt)) return;
    if (!connectivity.keepsUp(leader) || !connectivity.keepsUp(node)) return;
    const state = asMember(view.state(leader));
    if (state?.role.kind !== 'leader' || state.durable.term !== term) return;
    const member = this.memberOf(state, node, incarnation);
    if (member === undefined) return;
    this.report.exercise('catches-up');
    if (member.commit > commit) return;
    this.report.violate('catches-up', {
      node,
      message: `${view.name(node)} can exchange messages with ${view.name(leader)}, the leader of term ${term}, and has made no progress for ${view.now - this.lookedAt} µs.`,
      expected: `a commit index above ${commit}: the leader had committed up to ${ahead}`,
      seen: `commit index ${member.commit}, a log up to ${lastIndexOf(member.durable.log)}`,
      others: [leader],
    });
  }

  /** The state of this very member, if it runs and the leader counts it among its members. */
  private memberOf(leader: MemberState, id: number, incarnation: number): MemberState | undefined {
    const member = memberOf(leader.configuration, id);
    const node = this.view.state(id);
    const state = asMember(node);
    if (member?.incarnation !== incarnation || !isActiveAs(state, member) || isBlank(node)) return undefined;
    return state;
  }
}
