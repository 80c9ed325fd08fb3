import type { PropertyInfo } from '../../../sim/index.ts';
import { isMember } from '../../../core/raft/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../raft-cluster/system.ts';
import { memberNodes } from '../../facts/members.ts';
import { leaderReturnsWithin, areTimeoutsSufficient } from '../bounds.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { OperatorBootstraps, BootstrapHistory, bootstrapStateOf } from '../bootstrap-history.ts';
import { Connectivity } from '../connectivity.ts';
import { BootstrapCandidates, truthfulSince } from './bootstrap-candidates.ts';

/** The properties that {@link oneCluster} checks. */
const ONE_CLUSTER: readonly PropertyInfo[] = [
  {
    id: 'one-cluster-id',
    sentence:
      'However nodes start, and whatever they learn of each other, all nodes that ever belong to a cluster belong to the same one. As an exception, `bootstrapExpect` disks that took no part in bootstrapping the first cluster may bootstrap another, if as many disks, or an operator, bootstrapped the first.',
    requirements: ['S0.5', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'forms',
    sentence:
      'A cluster is bootstrapped within the bound once `bootstrapExpect` controllers run, can exchange messages pairwise, and can find each other through correct responses; among them must be every controller that has accepted a proposed initial configuration, or that such a proposal names. Once all controllers do so, each that was not removed belongs to the cluster, if the timeouts leave time for elections.',
    requirements: ['S0.2', 'S0.4', 'S0.5'],
    kind: 'eventually',
  },
];

/**
 * The time allowed for forming a cluster, besides the election, as a multiple of the longest retry interval.
 * There is one interval each for discovery, for another bootstrap attempt, for the other nodes' join
 * requests, and for lost or failed attempts.
 */
const RETRY_INTERVALS = 4;
/** The interval between checks while a discovery service still responds wrongly, in microseconds. */
const CHECK_INTERVAL = 10_000_000;

/**
 * Returns the family of properties that ensure that the nodes of a deployment form exactly one cluster
 * (requirement S0.5).
 */
export function oneCluster(context: ClusterContext, controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'one-cluster',
    properties: ONE_CLUSTER,
    monitor: (view, report) => new OneClusterMonitor(context, controller, view, report),
  };
}

/**
 * Checks that all nodes join the same cluster, and that a cluster forms in time once links, clocks and nodes
 * have stopped changing.
 */
class OneClusterMonitor implements ClusterMonitor {
  readonly stepsOf = ['cluster'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly bound: number;
  private readonly quorum: number;
  private readonly history: BootstrapHistory;
  private readonly byOperators = new OperatorBootstraps();
  /** Whether the nodes bootstrap the cluster themselves. Otherwise, it exists from the start. */
  private readonly isBootstrapping: boolean;
  /**
   * Whether the timeouts allow a stable leader. A bootstrap needs none, but only a leader can join the other
   * nodes.
   */
  private readonly canHaveLeader: boolean;
  /** The id of the first cluster to which any node belonged, or 0. */
  private cluster = 0;
  /** The first node that belonged to `cluster`, or -1 while that is 0. */
  private first = -1;
  /** The true time of the last change of a link, a clock or a node. */
  private since = 0;
  /**
   * The start, in true time, of the last undisturbed period for which the monitor has checked that a cluster
   * formed in time, or -1.
   */
  private checkedPeriod = -1;
  /** The nodes that were removed and have become blank. Whether they return is up to the operator. */
  private readonly left = new Set<number>();

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity, this.byOperators];
    this.isBootstrapping = controller.bootstrapExpect > 0;
    this.canHaveLeader = areTimeoutsSufficient(context);
    this.bound = RETRY_INTERVALS * controller.retry.max + leaderReturnsWithin(context);
    this.quorum = controller.bootstrapExpect;
    this.history = new BootstrapHistory(this.quorum);
  }

  onConditions(): void {
    this.since = this.view.now;
    if (this.isBootstrapping) this.report.wakeAt(this.since + this.bound);
  }

  /**
   * Records the bootstraps for `isExcused`. `isRequested` is called for its side effect: it remembers an
   * operator's cluster while the request is still open.
   */
  onDurable(node: number, before: ClusterTypes['Durable'] | undefined, after: ClusterTypes['Durable']): void {
    const now = bootstrapStateOf(after);
    if (!this.isBootstrapping || now === null || !('membership' in after)) return;
    const was = bootstrapStateOf(before);
    if (now === was) return;
    this.history.record(after.membership.joining.incarnation, was, now);
    if (now.decided !== null) this.byOperators.isRequested(node, now.decided);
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
      if (this.isBootstrapping) this.report.measure('foundedMs', Math.round(this.view.now / 1000));
    }
    if (now.cluster === this.cluster) return;
    // A second cluster cannot be prevented if there are enough disks for disjoint quorums, or if an operator
    // requests it.
    if (this.isBootstrapping && this.isExcused(now.cluster)) return;
    this.report.violate('one-cluster-id', {
      node,
      others: [this.first],
      message: `${this.view.name(node)} belongs to a different cluster than ${this.view.name(this.first)}.`,
      expected: `cluster ${String(this.cluster)}`,
      seen: `cluster ${String(now.cluster)}`,
    });
  }

  /**
   * Checks `forms` once per undisturbed period, when that has lasted for `bound` microseconds. A period
   * starts at `since`, or later if a discovery service still responds wrongly then.
   */
  onWake(): void {
    const { view } = this;
    const since = Math.max(this.since, truthfulSince(view));
    if (!this.isBootstrapping || this.checkedPeriod >= since) return;
    if (view.now < since + this.bound) {
      if (view.now >= this.since + this.bound)
        this.report.wakeAt(Math.max(since + this.bound, view.now + CHECK_INTERVAL));
      return;
    }
    this.checkedPeriod = since;
    const candidates = new BootstrapCandidates(view, this.quorum, (a, b) =>
      this.connectivity.heldSince('works', a, b, since),
    );
    this.checkBootstrapped(candidates);
    if (this.cluster !== 0 && !this.canHaveLeader) return;
    if (!this.connectivity.allWork(candidates.all, this.since) || !candidates.isConnected(candidates.all))
      return;
    this.report.exercise('forms');
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = asController(view.state(node));
      if (state === undefined || state.raft.durable.removed || this.left.has(node)) continue;
      if (state.cluster !== 0 && isMember(state.raft)) continue;
      this.report.violate('forms', {
        node,
        message: `${view.name(node)} belongs to no cluster, although all controllers can exchange messages and nothing has changed for ${String(this.bound)} µs.${this.tooFewHint()}`,
        expected: 'a member of the cluster',
        seen: state.cluster === 0 ? 'a blank node' : 'bound, and not a member',
      });
      return;
    }
  }

  /** Checks that a cluster exists if enough nodes have been able to find and reach each other. */
  private checkBootstrapped(candidates: BootstrapCandidates): void {
    const initialMembers = candidates.findQuorum();
    if (initialMembers === null || !candidates.isConnected(initialMembers)) return;
    this.report.exercise('forms');
    if (this.cluster !== 0) return;
    const [node = -1] = initialMembers;
    this.report.violate('forms', {
      node,
      others: initialMembers.slice(1),
      message: `No cluster is bootstrapped, although ${String(initialMembers.length)} nodes have found and reached each other for ${String(this.bound)} µs.`,
      expected: 'a cluster',
      seen: 'blank nodes',
    });
  }

  /**
   * Returns a hint for the violation message if there are too few controllers for a bootstrap, or an empty
   * string.
   */
  private tooFewHint(): string {
    const { view, quorum } = this;
    const members = memberNodes(view).length;
    return this.cluster === 0 && members < quorum
      ? ` Bootstrap waits for bootstrapExpect: ${quorum} controllers, and there are ${members}.`
      : '';
  }

  /**
   * Returns whether a second cluster is allowed, because an operator bootstrapped it, or because a quorum did
   * that shares no disk with the first cluster's.
   */
  private isExcused(cluster: number): boolean {
    if (this.byOperators.has(cluster)) return true;
    return this.history.wasBootstrappedSeparately(cluster, this.cluster, this.byOperators.has(this.cluster));
  }
}
