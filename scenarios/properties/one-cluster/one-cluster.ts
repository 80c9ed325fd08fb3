import type { PropertyInfo } from '../../../sim/index.ts';
import { isMember } from '../../../core/raft/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import { memberNodes } from '../../facts/members.ts';
import { leaderReturnsWithin, areTimeoutsSufficient } from '../bounds.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { OperatorBootstraps, BootstrapHistory, bootstrapStateOf } from '../founding-record.ts';
import { Connectivity } from '../connectivity.ts';
import { PossibleFounders, truthfulSince } from './possible-founders.ts';

/** What {@link OneCluster} checks. */
const ONE_CLUSTER: readonly PropertyInfo[] = [
  {
    id: 'one-cluster-id',
    sentence:
      'However nodes start, and whatever they learn of each other, all nodes that ever belong to a cluster belong to the same one. The exception: bootstrapExpect disks that took no part in bootstrapping the first cluster may bootstrap another, if as many disks, or an operator, bootstrapped the first.',
    requirements: ['S0.5', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'forms',
    sentence:
      'A cluster is bootstrapped within the bound once bootstrapExpect controllers run, can exchange messages pairwise, and can find each other through correct responses; among them must be every controller that ever accepted a charter, or that an accepted charter names. Once all controllers do so, each that was not removed belongs to the cluster, if the timeouts leave time for elections.',
    requirements: ['S0.2', 'S0.4', 'S0.5'],
    kind: 'eventually',
  },
];

/**
 * As many of the longest waits: until all have asked where the others are, until founders try again, until those that were
 * not founders ask to be joined, and once more for what was lost or came to nothing.
 */
const WAITS = 4;
/** Between two looks at whether services tell the truth at last. */
const LOOKS = 10_000_000;

/** Whether the nodes of a deployment end up in one cluster, and only in one (S0.5). */
export function oneCluster(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'one-cluster',
    properties: ONE_CLUSTER,
    monitor: (view, report) => new OneCluster(context, controller, view, report),
  };
}

class OneCluster implements ClusterMonitor {
  readonly stepsOf = ['cluster'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly bound: number;
  private readonly expect: number;
  private readonly record: BootstrapHistory;
  private readonly asked = new OperatorBootstraps();
  /** Who founds it themselves; elsewhere the cluster is there from the start. */
  private readonly founds: boolean;
  /** Whether the settings let a leader stay in contact: founding needs none, but only a leader joins the others. */
  private readonly leads: boolean;
  /** The cluster that the first node belonged to; 0 before. */
  private cluster = 0;
  private first = -1;
  private since = 0;
  /** The beginning of the span whose bound has been looked at. */
  private judged = -1;
  /** Nodes that were removed and have left: whether they come back is up to the operator. */
  private readonly left = new Set<number>();

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity, this.asked];
    this.founds = controller.bootstrapExpect > 0;
    this.leads = areTimeoutsSufficient(context);
    this.bound = WAITS * controller.retry.max + leaderReturnsWithin(context);
    this.expect = controller.bootstrapExpect;
    this.record = new BootstrapHistory(this.expect);
  }

  onConditions(): void {
    this.since = this.view.now;
    if (this.founds) this.report.wakeAt(this.since + this.bound);
  }

  onDurable(node: number, before: ClusterTypes['Durable'] | undefined, after: ClusterTypes['Durable']): void {
    const now = bootstrapStateOf(after);
    if (!this.founds || now === null || !('membership' in after)) return;
    const was = bootstrapStateOf(before);
    if (now === was) return;
    this.record.record(after.membership.joining.incarnation, was, now);
    if (now.decided !== null) this.asked.isRequested(node, now.decided);
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    const was = asController(before)?.cluster ?? 0;
    if (now === undefined || now.cluster === was) return;
    if (now.cluster === 0) {
      this.left.add(node);
      return;
    }
    this.report.exercise('one-cluster-id');
    if (this.cluster === 0) {
      this.cluster = now.cluster;
      this.first = node;
      if (this.founds) this.report.measure('foundedMs', Math.round(this.view.now / 1000));
    }
    if (now.cluster === this.cluster) return;
    // Two quorums without a disk in common, or an operator's word: nothing can be promised of so many disks.
    if (this.founds && this.isExcused(now.cluster)) return;
    this.report.violate('one-cluster-id', {
      node,
      others: [this.first],
      message: `${this.view.name(node)} belongs to another cluster than ${this.view.name(this.first)}.`,
      expected: `cluster ${String(this.cluster)}`,
      seen: `cluster ${String(now.cluster)}`,
    });
  }

  onWake(): void {
    const { view } = this;
    const since = Math.max(this.since, truthfulSince(view));
    if (!this.founds || this.judged >= since) return;
    if (view.now < since + this.bound) {
      if (view.now >= this.since + this.bound)
        this.report.wakeAt(Math.max(since + this.bound, view.now + LOOKS));
      return;
    }
    this.judged = since;
    const candidates = new PossibleFounders(view, this.expect, (a, b) =>
      this.connectivity.heldSince('works', a, b, since),
    );
    this.mustHaveFormed(candidates);
    if (this.cluster !== 0 && !this.leads) return;
    if (!this.connectivity.allWork(candidates.all, this.since) || !candidates.isConnected(candidates.all))
      return;
    this.report.exercise('forms');
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = asController(view.state(node));
      if (state === undefined || state.raft.durable.removed || this.left.has(node)) continue;
      if (state.cluster !== 0 && isMember(state.raft)) continue;
      this.report.violate('forms', {
        node,
        message: `${view.name(node)} belongs to no cluster, although all controllers can exchange messages and nothing has changed for ${String(this.bound)} µs.${this.tooFew()}`,
        expected: 'a member of the cluster',
        seen: state.cluster === 0 ? 'a blank node' : 'bound, and not a member',
      });
      return;
    }
  }

  /** Enough founders have found and reached each other: there is a cluster by now. */
  private mustHaveFormed(candidates: PossibleFounders): void {
    const founders = candidates.founders();
    if (founders === null || !candidates.isConnected(founders)) return;
    this.report.exercise('forms');
    if (this.cluster !== 0) return;
    const [node = -1] = founders;
    this.report.violate('forms', {
      node,
      others: founders.slice(1),
      message: `No cluster is bootstrapped, although ${String(founders.length)} nodes have found and reached each other for ${String(this.bound)} µs.`,
      expected: 'a cluster',
      seen: 'blank nodes',
    });
  }

  /** What to add where no cluster can ever be founded. */
  private tooFew(): string {
    const { view, expect } = this;
    const members = memberNodes(view).length;
    return this.cluster === 0 && members < expect
      ? ` Bootstrap waits for bootstrapExpect: ${expect} controllers, and there are ${members}.`
      : '';
  }

  /** An operator's founding needs no quorum; for any other, a quorum must have known nothing of the first. */
  private isExcused(cluster: number): boolean {
    if (this.asked.has(cluster)) return true;
    return this.record.wasBootstrappedSeparately(cluster, this.cluster, this.asked.has(this.cluster));
  }
}
