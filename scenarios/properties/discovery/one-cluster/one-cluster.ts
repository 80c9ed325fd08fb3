import { diskOf } from '../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../core/controller/index.ts';
import { isMember } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import { areTimeoutsSufficient, leaderReturnsWithin } from '../../bounds.ts';
import { Checker, familyOf } from '../../checker.ts';
import type { Configuration, NodeDisk, NodeState, Note } from '../../cluster.ts';
import { always, declared } from '../../declaration.ts';
import type { Wait } from '../../time/waits.ts';
import {
  BootstrapHistory,
  OperatorBootstraps,
  bootstrapStateOf,
  clusterOnDisk,
} from '../../tracking/bootstrap-history.ts';
import { hasMember, lastIndexOf, memberOf } from '../../tracking/log-reading.ts';
import { BootstrapCandidates, truthfulSince } from './bootstrap-candidates.ts';

const ONE_CLUSTER = declared({ tier: 'guarantee', subject: 'join-validation' }, [
  always(
    'one-cluster-id',
    "However nodes start, and whatever they learn of each other, all nodes that ever belong to a cluster belong to the same one, with two exceptions. An operator's `init` may bootstrap another on a node that knows of none. So may `bootstrapExpect` disks that took no part in bootstrapping the earlier clusters, if as many disks, or an operator, bootstrapped each of those. A node changes its cluster only by becoming blank first, and never follows the leader of another.",
    ['S0.5', 'S2.8'],
  ),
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
 * Checks one-cluster-id and forms, as declared above. No fault exempts one-cluster-id. A cluster is due once no link,
 * clock or node has changed, and no discovery service has responded wrongly, for the whole bound. It is due only among
 * nodes that no fault affects, other than loss of up to 5 %, and never if `bootstrapExpect` is 0.
 */
class OneCluster extends Checker {
  readonly stepsOf = ['cluster'];
  private readonly bound = RETRY_INTERVALS * this.controller.retry.max + leaderReturnsWithin(this.context);
  private readonly quorum = this.controller.bootstrapExpect;
  private readonly history = new BootstrapHistory(this.quorum);
  private readonly byOperators = this.use(new OperatorBootstraps());
  /** By id, in the order of their appearance: the clusters, each with the first node that belonged to it. */
  private readonly clusters = new Map<number, number>();
  /** The pairs `node/cluster` of each node and each cluster to which it has ever belonged. */
  private readonly memberships = new Set<string>();
  /** The nodes that were removed and have become blank. Whether they return is up to the operator. */
  private readonly left = new Set<number>();
  /** By node that was catching up at the last check: the end of its log then. */
  private readonly caughtUpTo = new Map<number, number>();

  onConditions(): void {
    if (this.quorum > 0) this.waits.start(this.expectCluster(), 0);
  }

  onDurable(node: number, before: NodeDisk | undefined, after: NodeDisk): void {
    const [was, is] = [bootstrapStateOf(before), bootstrapStateOf(after)];
    if (is === null || is === was || !('membership' in after)) return;
    this.history.record(after.membership.joining.incarnation, was, is);
    // The call remembers an operator's cluster while the request is still open.
    if (is.decided !== null) this.byOperators.isRequested(node, is.decided);
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const [was, cluster] = [asController(before), asController(after)?.cluster];
    const earlier = was?.cluster ?? 0;
    if (cluster === undefined || cluster === earlier) return;
    if (cluster === 0) return void this.left.add(node);
    this.report.exercise('one-cluster-id');
    if (earlier !== 0)
      return this.fail(node, 'has moved to another cluster without becoming blank', earlier, cluster);
    this.memberships.add(`${node}/${cluster}`);
    if (this.clusters.has(cluster)) return;
    if (this.clusters.size === 0 && this.quorum > 0) this.measureSince('foundedMs', { at: 0 });
    const isRequested = this.byOperators.has(cluster);
    const known = isRequested && was !== undefined ? knownCluster(was) : 0;
    if (!isRequested) this.checkUnrequested(node, cluster);
    else if (known !== 0)
      this.fail(node, 'bootstraps a cluster although it knows of another', known, cluster);
    this.clusters.set(cluster, node);
  }

  /** Checks that clusters do not merge: the leader that a node learns of has belonged to the node's cluster. */
  onNote(node: number, note: Note): void {
    if (this.clusters.size < 2 || note.kind !== 'leader-known' || note.leader < 0) return;
    const { view } = this;
    const own = clusterOnDisk(node, view.durable(node));
    if (own === 0 || this.memberships.has(`${note.leader}/${own}`)) return;
    const theirs = clusterOnDisk(note.leader, view.durable(note.leader));
    this.fail(node, `follows ${view.name(note.leader)}, the leader of another cluster`, own, theirs);
  }

  /** Nothing can prevent a new cluster whose quorum shares no disk with that of any earlier cluster. */
  private checkUnrequested(node: number, cluster: number): void {
    for (const [earlier, first] of this.clusters)
      if (!this.history.wasBootstrappedSeparately(cluster, earlier, this.byOperators.has(earlier)))
        return this.fail(node, `belongs to a different cluster than ${this.name(first)}`, earlier, cluster);
  }

  private fail(node: number, deed: string, due: number, seen: number): void {
    const others = [this.clusters.get(due) ?? node];
    this.blame('one-cluster-id', node, deed, { others, expected: `cluster ${due}`, seen: `cluster ${seen}` });
  }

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
    // A bootstrap needs no stable leader, but only a leader can join the other nodes.
    if (this.clusters.size > 0 && !areTimeoutsSufficient(this.context)) return 'done';
    const { all } = candidates;
    if (!this.connectivity.allWork(all, changedAt) || !candidates.isConnected(all)) return 'done';
    this.report.exercise('forms');
    const outsiders = all
      .flatMap((node) => asController(view.state(node)) ?? [])
      .filter((state) => this.mustJoin(state));
    const stuck = outsiders.find((state) => !this.catchesUp(state));
    if (stuck === undefined) return outsiders.length > 0 ? 'catching-up' : 'done';
    const node = stuck.raft.fixed.self;
    const hint =
      this.clusters.size === 0 && all.length < this.quorum
        ? ` Bootstrap waits for bootstrapExpect: ${this.quorum} controllers, and there are ${all.length}.`
        : '';
    const message = `${this.name(node)} belongs to no cluster, although all controllers can exchange messages and nothing has changed for ${this.bound} µs.${hint}`;
    const seen = stuck.cluster === 0 ? 'a blank node' : 'bound, and not a member';
    this.violate('forms', node, { message, expected: 'a member of the cluster', seen, since });
    return 'done';
  }

  /** Whether a node is no member, and nothing keeps it from becoming one. Only an operator may remove a member's lost disk. */
  private mustJoin({ raft, cluster, membership }: ControllerState): boolean {
    const node = raft.fixed.self;
    if (raft.durable.removed || this.left.has(node)) return false;
    if (cluster !== 0) return !isMember(raft);
    const listed = this.leadersConfigurations().flatMap((each) => memberOf(each, node) ?? []);
    return listed.every(
      ({ incarnation }) => diskOf(incarnation) === membership.joining.target.durable.incarnation,
    );
  }

  /**
   * Whether a node's log has grown since the last check, but still lacks a leader's configuration that has the node. It learns
   * of its membership only from the log, and the settings may allow only a few entries in each round trip.
   */
  private catchesUp({ raft: { durable, fixed } }: ControllerState): boolean {
    const last = lastIndexOf(durable.log);
    const hasGrown = last > (this.caughtUpTo.get(fixed.self) ?? 0);
    this.caughtUpTo.set(fixed.self, last);
    const isAhead = (each: Configuration): boolean =>
      last < each.index && hasMember(each, fixed.self, durable.incarnation);
    return hasGrown && this.leadersConfigurations().some(isAhead);
  }

  private leadersConfigurations(): Configuration[] {
    const states = memberNodes(this.view).map((node) => this.stateOf(node));
    return states.flatMap((state) => (state?.role.kind === 'leader' ? [state.configuration] : []));
  }

  /** Checks that a cluster exists if enough nodes have been able to find and reach each other. */
  private checkBootstrapped(candidates: BootstrapCandidates, since: Micros): void {
    const quorum = candidates.findQuorum();
    if (quorum === null || !candidates.isConnected(quorum)) return;
    this.report.exercise('forms');
    if (this.clusters.size > 0) return;
    const [node = -1, ...others] = quorum;
    const message = `No cluster is bootstrapped, although ${quorum.length} nodes have found and reached each other for ${this.bound} µs.`;
    this.violate('forms', node, { others, message, expected: 'a cluster', seen: 'blank nodes', since });
  }
}

/** The properties that ensure that the nodes of a deployment form exactly one cluster (requirement S0.5). */
export const oneCluster = familyOf('one-cluster', ONE_CLUSTER, OneCluster);

/** Returns a cluster of which a blank controller knows from a bootstrap, discovery or gossip, or 0 for none. */
function knownCluster({ membership: { bootstrap, discovery, gossip } }: ControllerState): number {
  const clusters = [
    bootstrap.durable.decided?.cluster ?? 0,
    ...discovery.known.map(({ contact }) => contact?.cluster ?? 0),
    ...gossip.entries.map(({ update }) => (update.standing === 'alive' ? update.cluster : 0)),
  ];
  return clusters.find((cluster) => cluster !== 0) ?? 0;
}
