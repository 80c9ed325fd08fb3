import { diskOf } from '../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../core/controller/index.ts';
import { isMember } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../../nodes/raft-cluster/system.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import { leaderReturnsWithin, areTimeoutsSufficient } from '../../bounds.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../../cluster.ts';
import {
  OperatorBootstraps,
  BootstrapHistory,
  bootstrapStateOf,
  clusterOnDisk,
} from '../../tracking/bootstrap-history.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import { lastIndexOf, memberOf } from '../../tracking/log-reading.ts';
import { BootstrapCandidates, truthfulSince } from './bootstrap-candidates.ts';
import { declared } from '../../declaration.ts';
import { Waits } from '../../time/waits.ts';
import type { Wait } from '../../time/waits.ts';

/** The properties that {@link oneCluster} checks. */
const ONE_CLUSTER = declared({ tier: 'guarantee', subject: 'join-validation' }, [
  {
    id: 'one-cluster-id',
    sentence:
      "However nodes start, and whatever they learn of each other, all nodes that ever belong to a cluster belong to the same one, with two exceptions. An operator's `init` may bootstrap another on a node that knows of none. So may `bootstrapExpect` disks that took no part in bootstrapping the earlier clusters, if as many disks, or an operator, bootstrapped each of those. A node changes its cluster only by becoming blank first, and never follows the leader of another.",
    requirements: ['S0.5', 'S2.8'],
    kind: 'always',
  },
  {
    id: 'forms',
    subject: 'discovery',
    sentence:
      'A cluster is bootstrapped within the bound once `bootstrapExpect` controllers run, can exchange messages pairwise, and can find each other through correct responses; among them must be every controller that has accepted a proposed initial configuration, or that such a proposal names. Once all controllers do so, each that was not removed, and has not lost the disk of a member, belongs to the cluster or is catching up with it, if the timeouts leave time for elections.',
    requirements: ['S0.2', 'S0.4', 'S0.5'],
    kind: 'eventually',
  },
]);

/**
 * The time allowed for forming a cluster, besides the election, as a multiple of the longest retry interval.
 * There is one interval each for discovery, for another bootstrap attempt, for the other nodes' join
 * requests, and for lost or failed attempts.
 */
const RETRY_INTERVALS = 4;
/** The interval between checks while a discovery service still responds wrongly, or a node catches up, in microseconds. */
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
  /** By id, in the order of their appearance: the clusters, each with the first node that belonged to it. */
  private readonly clusters = new Map<number, number>();
  /** The pairs `node/cluster` of each node and each cluster to which it has ever belonged. */
  private readonly memberships = new Set<string>();
  private readonly waits: Waits;
  /** The nodes that were removed and have become blank. Whether they return is up to the operator. */
  private readonly left = new Set<number>();
  /** By node that was catching up at the last check: the end of its log then. */
  private readonly caughtUpTo = new Map<number, number>();

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity, this.byOperators];
    this.waits = new Waits(view, report, this.connectivity);
    this.isBootstrapping = controller.bootstrapExpect > 0;
    this.canHaveLeader = areTimeoutsSufficient(context);
    this.bound = RETRY_INTERVALS * controller.retry.max + leaderReturnsWithin(context);
    this.quorum = controller.bootstrapExpect;
    this.history = new BootstrapHistory(this.quorum);
  }

  onConditions(): void {
    if (this.isBootstrapping) this.waits.start(this.expectCluster(), 0);
  }

  /**
   * Records the bootstraps. `isRequested` is called for its side effect: it remembers an
   * operator's cluster while the request is still open.
   */
  onDurable(node: number, before: ClusterTypes['Durable'] | undefined, after: ClusterTypes['Durable']): void {
    const now = bootstrapStateOf(after);
    if (now === null || !('membership' in after)) return;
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
    if (was !== 0) {
      this.violate(node, 'has moved to another cluster without becoming blank', was, now.cluster);
      return;
    }
    this.memberships.add(`${node}/${now.cluster}`);
    if (this.clusters.has(now.cluster)) return;
    if (this.clusters.size === 0 && this.isBootstrapping)
      this.report.measure('foundedMs', Math.round(this.view.now / 1000));
    if (this.byOperators.has(now.cluster)) this.checkInit(node, asController(before), now.cluster);
    else this.checkUnrequested(node, now.cluster);
    this.clusters.set(now.cluster, node);
  }

  /** Checks that clusters do not merge: the leader that a node learns of has belonged to the node's cluster. */
  onNote(node: number, note: ClusterTypes['Note']): void {
    if (this.clusters.size < 2 || note.kind !== 'leader-known' || note.leader < 0) return;
    const { view } = this;
    const own = clusterOnDisk(node, view.durable(node));
    if (own === 0 || this.memberships.has(`${note.leader}/${own}`)) return;
    const theirs = clusterOnDisk(note.leader, view.durable(note.leader));
    this.violate(node, `follows ${view.name(note.leader)}, the leader of another cluster`, own, theirs);
  }

  /** Checks that a node knew of no cluster before the step in which it executed an operator's `init`. */
  private checkInit(node: number, before: ControllerState | undefined, cluster: number): void {
    const known = before === undefined ? 0 : knownCluster(before);
    if (known !== 0) this.violate(node, 'bootstraps a cluster although it knows of another', known, cluster);
  }

  /**
   * Checks a new cluster that no operator has requested. Nothing can prevent it if its quorum shares no disk with
   * that of any earlier cluster.
   */
  private checkUnrequested(node: number, cluster: number): void {
    for (const [earlier, first] of this.clusters) {
      if (this.history.wasBootstrappedSeparately(cluster, earlier, this.byOperators.has(earlier))) continue;
      this.violate(node, `belongs to a different cluster than ${this.view.name(first)}`, earlier, cluster);
      return;
    }
  }

  private violate(node: number, what: string, expected: number, seen: number): void {
    const first = this.clusters.get(expected) ?? node;
    this.report.violate('one-cluster-id', {
      node,
      others: first === node ? [] : [first],
      message: `${this.view.name(node)} ${what}.`,
      expected: `cluster ${String(expected)}`,
      seen: `cluster ${String(seen)}`,
    });
  }

  /** Checks `forms` once nothing has changed, and no discovery service has responded wrongly, for the whole bound. */
  private *expectCluster(): Wait {
    const { view } = this;
    const changedAt = view.now;
    for (let next = changedAt + this.bound; ;) {
      yield next;
      const since = Math.max(changedAt, truthfulSince(view));
      if (view.now >= since + this.bound && this.checkMembers(since, changedAt) === 'done') return;
      next = Math.max(since + this.bound, view.now + CHECK_INTERVAL);
    }
  }

  private checkMembers(since: Micros, changedAt: Micros): 'done' | 'catching-up' {
    const { view } = this;
    const candidates = new BootstrapCandidates(view, this.quorum, (a, b) =>
      this.connectivity.heldSince('works', a, b, since),
    );
    this.checkBootstrapped(candidates, since);
    if (this.clusters.size > 0 && !this.canHaveLeader) return 'done';
    if (!this.connectivity.allWork(candidates.all, changedAt) || !candidates.isConnected(candidates.all))
      return 'done';
    let isCatchingUp = false;
    this.report.exercise('forms');
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = asController(view.state(node));
      if (state === undefined || state.raft.durable.removed || this.left.has(node)) continue;
      if (state.cluster === 0 ? this.awaitsRemoval(node) : isMember(state.raft)) continue;
      if (this.catchesUp(node, state)) {
        isCatchingUp = true;
        continue;
      }
      this.report.violate('forms', {
        node,
        message: `${view.name(node)} belongs to no cluster, although all controllers can exchange messages and nothing has changed for ${String(this.bound)} µs.${this.tooFewHint()}`,
        expected: 'a member of the cluster',
        seen: state.cluster === 0 ? 'a blank node' : 'bound, and not a member',
        since,
      });
      return 'done';
    }
    return isCatchingUp ? 'catching-up' : 'done';
  }

  /**
   * Whether a node's log has grown since the last check, but still lacks a leader's configuration that has the node. It learns
   * of its membership only from the log, and the settings may allow only a few entries in each round trip.
   */
  private catchesUp(node: number, { raft: { durable } }: ControllerState): boolean {
    const { view, caughtUpTo } = this;
    const hasGrown = lastIndexOf(durable.log) > (caughtUpTo.get(node) ?? 0);
    caughtUpTo.set(node, lastIndexOf(durable.log));
    return (
      hasGrown &&
      memberNodes(view).some((other) => {
        const raft = asController(view.state(other))?.raft;
        return (
          raft?.role.kind === 'leader' &&
          lastIndexOf(durable.log) < raft.configuration.index &&
          memberOf(raft.configuration, node)?.incarnation === durable.incarnation
        );
      })
    );
  }

  /** Whether a leader still has a blank node's lost disk as a member, which only an operator may remove. */
  private awaitsRemoval(node: number): boolean {
    const { view } = this;
    const disk = (): number | undefined =>
      asController(view.state(node))?.membership.joining.target.durable.incarnation;
    return memberNodes(view).some((other) => {
      const raft = asController(view.state(other))?.raft;
      const member = raft?.role.kind === 'leader' ? memberOf(raft.configuration, node) : undefined;
      return member !== undefined && diskOf(member.incarnation) !== disk();
    });
  }

  /** Checks that a cluster exists if enough nodes have been able to find and reach each other. */
  private checkBootstrapped(candidates: BootstrapCandidates, since: Micros): void {
    const initialMembers = candidates.findQuorum();
    if (initialMembers === null || !candidates.isConnected(initialMembers)) return;
    this.report.exercise('forms');
    if (this.clusters.size > 0) return;
    const [node = -1] = initialMembers;
    this.report.violate('forms', {
      node,
      others: initialMembers.slice(1),
      message: `No cluster is bootstrapped, although ${String(initialMembers.length)} nodes have found and reached each other for ${String(this.bound)} µs.`,
      expected: 'a cluster',
      seen: 'blank nodes',
      since,
    });
  }

  /**
   * Returns a hint for the violation message if there are too few controllers for a bootstrap, or an empty
   * string.
   */
  private tooFewHint(): string {
    const { view, quorum } = this;
    const members = memberNodes(view).length;
    return this.clusters.size === 0 && members < quorum
      ? ` Bootstrap waits for bootstrapExpect: ${quorum} controllers, and there are ${members}.`
      : '';
  }
}

/** Returns a cluster of which a blank controller knows from a bootstrap, discovery or gossip, or 0 for none. */
function knownCluster({ membership: { bootstrap, discovery, gossip } }: ControllerState): number {
  const clusters = [
    bootstrap.durable.decided?.cluster ?? 0,
    ...discovery.known.map(({ contact }) => contact?.cluster ?? 0),
    ...gossip.entries.map(({ update }) => (update.standing === 'alive' ? update.cluster : 0)),
  ];
  return clusters.find((cluster) => cluster !== 0) ?? 0;
}
