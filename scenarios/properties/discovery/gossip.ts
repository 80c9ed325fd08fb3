import { isMember } from '../../../core/raft/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import { asController } from '../../raft-cluster/types.ts';
import { memberNodes } from '../../facts/members.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';

/** What {@link gossip} checks. */
const SPREADS: readonly PropertyInfo[] = [
  {
    id: 'gossip-spreads',
    sentence:
      'Once all running controllers can exchange messages with each other, and nothing changes, each member of the cluster knows within the bound the address of every other running controller, and that it is alive.',
    requirements: ['S0.2'],
    kind: 'eventually',
  },
];

/** Every fifth probe goes to a dead node, in turn; each may have to be found twice, and its refutation has to spread. */
const PROBES_FOR_EACH = 10;
/** For a suspicion that is under way when all is well again. */
const PROBES_MORE = 30;

/** Whether gossip makes all nodes known to all (S0.2). */
export function gossip(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'spreading',
    properties: SPREADS,
    monitor: (view, report) => new Spreading(context, controller, view, report),
  };
}

class Spreading implements ClusterMonitor {
  readonly stepsOf = ['cluster'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly promised: boolean;
  private readonly bound: number;
  private readonly nodes: readonly number[];
  /** True time since which nothing has changed. */
  private since = 0;
  private judged = -1;

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.nodes = memberNodes(view);
    // Where no answer to a probe can be in time, a suspected node refutes it for ever. On full links none is.
    const { latency, bandwidth } = context.profile.network;
    this.promised = bandwidth === undefined && 2 * latency[1] <= controller.gossip.probeTimeout;
    this.bound = (PROBES_FOR_EACH * this.nodes.length + PROBES_MORE) * controller.gossip.probeInterval;
  }

  onConditions(): void {
    this.changed();
  }

  /** A node belongs to another cluster than before, or to one at last: that is news. */
  onStep(): void {
    this.changed();
  }

  onWake(): void {
    const { view } = this;
    if (!this.promised || this.judged === this.since || view.now < this.since + this.bound) return;
    this.judged = this.since;
    const running = this.nodes.filter((node) => view.isUp(node));
    if (!this.connectivity.allWork(running, this.since)) return;
    for (const knower of this.nodes) {
      const state = asController(view.state(knower));
      if (state === undefined || !belongs(state)) continue;
      for (const node of this.nodes) {
        const other = asController(view.state(node));
        if (node === knower || other === undefined || !belongs(other) || other.cluster !== state.cluster)
          continue;
        this.report.exercise('gossip-spreads');
        const held = state.membership.gossip.entries.find(({ update }) => update.node === node)?.update;
        const { address } = other.fixed.settings;
        // Where messages are lost a suspicion may be under way at any time; it is refuted before it becomes a death.
        const there = held !== undefined && held.standing !== 'dead';
        if (there && held.address === address && held.cluster === other.cluster) continue;
        this.report.violate('gossip-spreads', {
          node: knower,
          others: [node],
          message: `${view.name(knower)} does not know where ${view.name(node)} is, although nothing has changed for ${this.bound} µs.`,
          expected: `alive at ${address}, in cluster ${other.cluster}`,
          seen:
            held === undefined
              ? 'nothing'
              : `${held.standing} at ${held.address}, in cluster ${held.cluster}`,
        });
        return;
      }
    }
  }

  private changed(): void {
    this.since = Math.max(this.view.now, this.connectivity.clearFrom);
    this.report.wakeAt(this.since + this.bound);
  }
}

function belongs({ raft, cluster }: ControllerState): boolean {
  return cluster !== 0 && isMember(raft) && !raft.durable.removed;
}
