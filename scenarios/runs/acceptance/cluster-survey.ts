import { isInitialIncarnation, OWN_JOIN } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { Fault, Micros, NodeIndex } from '../../../sim/index.ts';
import type { Obstacle } from '../../../sim/checks/property/acceptance-result.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import type { ClusterMonitor, Member, View } from '../../properties/cluster.ts';
import { whyUnsettled } from '../../properties/recovery/settled.ts';
import type { LogGrowth } from '../../properties/recovery/settled.ts';
import { hasRunningMajority, isMajority } from '../../properties/availability/majority.ts';
import { isActiveAs } from '../../properties/tracking/log-reading.ts';
import { asClient, asController } from '../../nodes/raft-cluster/types.ts';
import { currentLeader } from '../../properties/tracking/leaders.ts';

/** What the acceptance phase knows about the run's first cluster. It reads the simulator's record, and changes nothing. */
export class ClusterSurvey implements ClusterMonitor {
  readonly sendsOf = ['vote-response'];
  private readonly view: View;
  private readonly voteResponses = new Map<NodeIndex, Micros>();
  /** The latest time at which the cluster was found ready. */
  private readyAt: Micros = -1;
  /** All controllers, including the spares. */
  readonly nodes: readonly NodeIndex[];
  /** The id of the cluster, or 0 until it has formed. */
  id = 0;
  hasSeenOtherCluster = false;
  hasLostDisks = false;
  /** The leader and its members at the end of the latest wait for a ready cluster. */
  leader = -1;
  members: readonly Member[] = [];

  constructor(view: View) {
    this.view = view;
    this.nodes = memberNodes(view);
  }

  onNote(node: NodeIndex): void {
    const cluster = this.state(node)?.cluster ?? 0;
    if (this.id === 0) this.id = cluster;
    else if (cluster !== 0 && cluster !== this.id) this.hasSeenOtherCluster = true;
  }

  onSend(_from: NodeIndex, to: NodeIndex): void {
    this.voteResponses.set(to, this.view.now);
  }

  /** Returns the time at which a node last responded to a vote request of this one, or -1. */
  lastVoteResponseTo(node: NodeIndex): Micros {
    return this.voteResponses.get(node) ?? -1;
  }

  onFault({ kind }: Fault): void {
    if (kind === 'diskWipe' || kind === 'diskCorrupt') this.hasLostDisks = true;
  }

  state(node: NodeIndex): ControllerState | undefined {
    return asController(this.view.state(node));
  }

  /** Returns the running controllers of other clusters. */
  rivals(): readonly NodeIndex[] {
    return this.nodes.filter((node) => ![0, this.id].includes(this.state(node)?.cluster ?? 0));
  }

  /** Returns the members that run, with the disks with which they have joined. */
  running(members = this.members): readonly Member[] {
    return members.filter((member) => {
      const state = this.state(member.id);
      return state?.cluster === this.id && isActiveAs(state.raft, member);
    });
  }

  /** Whether a majority of these members' voters runs, not counting the nodes in `without`. */
  hasMajority(members: readonly Member[], without: readonly NodeIndex[] = []): boolean {
    const counts = (node: NodeIndex): boolean =>
      this.state(node)?.cluster === this.id && !without.includes(node);
    return isMajority(this.view, members, counts);
  }

  canElectLeader(): boolean {
    return hasRunningMajority(this.view, (node) => this.state(node)?.cluster === this.id);
  }

  /** Returns the membership in which each running node of the cluster believes. */
  configurations(): readonly (readonly Member[])[] {
    return this.nodes.flatMap((node) => {
      const state = this.state(node);
      if (state?.cluster !== this.id || state.raft.durable.removed) return [];
      const { members } = state.raft.configuration;
      return members.length === 0 ? [] : [members];
    });
  }

  /** Returns the number of changes that the cluster may make by itself: blank nodes join, and lost members are evicted. */
  ownChanges(): number {
    const blank = this.nodes.filter((node) => this.state(node)?.cluster === 0);
    const evicts = this.nodes.some(
      (node) => (this.state(node)?.fixed.settings.eviction.after ?? null) !== null,
    );
    return blank.length + (evicts ? this.members.length - this.running().length : 0);
  }

  longestLog(): number {
    return Math.max(...this.nodes.map((node) => this.state(node)?.raft.durable.log.length ?? 0));
  }

  /** Returns the node that leads in the highest term, or -1. */
  currentLeader(): NodeIndex {
    return currentLeader(this.view);
  }

  /** Returns why the cluster is not settled and idle. If it is, `leader` and `members` are brought up to date. */
  whyNotReady(growth: LogGrowth): Obstacle | null {
    const { view } = this;
    const runs = (node: NodeIndex): boolean => view.isUp(node);
    const obstacle =
      whyUnsettled(view, { runs, reaches: (_leader, node) => runs(node) }, growth) ?? this.whyBusy();
    if (obstacle !== null) return obstacle;
    this.readyAt = view.now;
    this.leader = this.currentLeader();
    this.members = this.state(this.leader)?.raft.configuration.members ?? [];
    return null;
  }

  /**
   * Brings `leader` and `members` up to date after a wait that may have been missed. Without a leader, a running member
   * takes its place, so that the later steps still show what the cluster fails to do.
   */
  updateMembers(): void {
    if (this.readyAt === this.view.now) return;
    const member = [this.currentLeader(), ...this.nodes].find((node) => {
      const state = node < 0 ? undefined : this.state(node);
      return state?.cluster === this.id && state.raft.configuration.members.length > 0;
    });
    if (member === undefined) return;
    this.leader = member;
    this.members = this.state(member)?.raft.configuration.members ?? [];
  }

  /** Returns the leader if the last heartbeat that a quorum has acknowledged is older than a duration. */
  leaderWithoutContactFor(duration: Micros): Obstacle | null {
    const node = this.currentLeader();
    const role = node < 0 ? undefined : this.state(node)?.raft.role;
    if (role?.kind !== 'leader') return null;
    return this.view.localClock(node) - Math.max(role.quorumSentAt, role.electedAt) > duration
      ? { nodes: [node], what: `${this.view.name(node)} has not heard from a quorum since the faults` }
      : null;
  }

  /** Returns a client that still has operations. */
  waitingClient(): Obstacle | null {
    const { view } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      if ((asClient(view.state(node))?.operations.length ?? 0) > 0)
        return { nodes: [node], what: `${view.name(node)} still waits for a response` };
    }
    return null;
  }

  /**
   * Returns a controller that still forwards an operator's request. Even a blank one does that, and its request may take
   * effect much later. A blank node's own join does not count, because it repeats that until it is a member.
   */
  forwardingNode(): Obstacle | null {
    const node = this.nodes.find((each) => {
      const membership = this.state(each)?.membership;
      if (membership === undefined) return false;
      const { operating, joining } = membership;
      return (
        operating.forwarding.pending.length > 0 ||
        joining.forwarding.pending.some(({ request }) => request !== OWN_JOIN)
      );
    });
    return node === undefined
      ? null
      : { nodes: [node], what: `${this.view.name(node)} still forwards an operator's request` };
  }

  /** Whether an API is down. An outage outlasts the faults if it has waited in the inbox of a paused node. */
  hasApiOutage(): boolean {
    return this.nodes.some(
      (node) => this.view.localClock(node) < (this.state(node)?.membership.apiDownUntil ?? 0),
    );
  }

  private whyBusy(): Obstacle | null {
    const { view } = this;
    for (const node of this.nodes) {
      const state = this.state(node);
      if (state?.cluster !== this.id || state.raft.durable.removed) continue;
      const { operating, joining } = state.membership;
      const open = [operating.forwarding.pending, operating.serving.operations, joining.forwarding.pending];
      if (open.some(({ length }) => length > 0))
        return { nodes: [node], what: `${view.name(node)} has not finished an operator's request` };
      if (state.raft.role.kind !== 'leader') continue;
      // The leader keeps asking a lost voter or initial member for its address, which holds up nothing.
      const lost = state.raft.configuration.members
        .filter(({ suffrage, incarnation }) => suffrage === 'voter' || isInitialIncarnation(incarnation))
        .filter((member) => this.running([member]).length === 0);
      const unbound = joining.leading.unbound.find((each) => !lost.some(({ id }) => id === each.node));
      const joiner = unbound?.node ?? joining.leading.job?.params.node;
      if (joiner !== undefined)
        return { nodes: [node, joiner], what: `the join of ${view.name(joiner)} is not finished` };
    }
    return null;
  }
}
