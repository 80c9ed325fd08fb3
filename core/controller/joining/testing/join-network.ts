import type { Micros, NodeId } from '../../../process/process.ts';
import type { Member, MembershipChange } from '../../../raft/index.ts';
import {
  markVoted,
  onJoinContextChanged,
  onChangeResponse,
  onJoinMessage,
  onJoinRequest,
  onJoinTimer,
  startJoining,
} from '../index.ts';
import type {
  BoundRecord,
  ChangeResponse,
  ClusterId,
  JoinContext,
  JoiningState,
  JoinMessage,
  JoinNote,
  JoinOutbox,
  JoinResponse,
  JoinDurable,
} from '../index.ts';
import { blankRaft, applyChange, configurationIn, initialMemberRaft, mayChange } from './fake-raft.ts';
import type { FakeEntry, FakeRaft } from './fake-raft.ts';
import { addressOf, contextOf } from './test-context.ts';
import type { NodeSetup } from './test-context.ts';
import { JoinChecker } from './join-checker.ts';

/** A node in the join tests, with its persistent and volatile state. */
export interface TestNode {
  readonly id: NodeId;
  alive: boolean;
  raft: FakeRaft | null;
  durable: JoinDurable | null;
  state: JoiningState | null;
  start: number;
  wakeAt: Micros;
  contacts: readonly NodeId[];
  traits: NodeSetup;
}

/** The test harness's global view of a cluster: its current term and its committed log. */
export interface TestCluster {
  readonly id: ClusterId;
  readonly initialMembers: readonly NodeId[];
  term: number;
  committed: readonly FakeEntry[];
}

/** A join message in flight. */
export interface InFlightMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: JoinMessage;
}

type Effect =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: JoinMessage }
  | { readonly kind: 'wake'; readonly at: Micros }
  | { readonly kind: 'save'; readonly durable: JoinDurable; readonly raft: FakeRaft | null | undefined }
  | { readonly kind: 'respond'; readonly request: number; readonly body: JoinResponse }
  | { readonly kind: 'note'; readonly note: JoinNote }
  | { readonly kind: 'change'; readonly ticket: number; readonly change: MembershipChange }
  | { readonly kind: 'record'; readonly record: BoundRecord };

/**
 * A simulated network for the join tests, with clusters and blank nodes. A fake Raft that copies whole logs
 * replaces the real one.
 */
export class JoinNetwork {
  now: Micros = 1_000_000;
  readonly nodes: TestNode[] = [];
  readonly clusters: TestCluster[] = [];
  readonly flights: InFlightMessage[] = [];
  readonly checker: JoinChecker = new JoinChecker(this);
  /**
   * The number of effects that may still be performed before the node performing them crashes, or `Infinity`
   * for no crash.
   */
  crashAfter = Infinity;
  /** The nodes that are cut off from both join messages and log replication. */
  readonly isolated = new Set<NodeId>();
  private requests = 0;
  private starts = 1000;

  constructor(initialMembers: readonly (readonly NodeId[])[], count: number) {
    for (let id = 0; id < count; id += 1) {
      this.nodes.push({
        id,
        alive: false,
        raft: null,
        durable: null,
        state: null,
        start: 0,
        wakeAt: Infinity,
        contacts: [],
        traits: {},
      });
    }
    for (const [at, group] of initialMembers.entries()) {
      const members = group.map((id): Member => ({ id, incarnation: 10 + id, suffrage: 'voter' }));
      const cluster = 7001 + at;
      for (const id of group) this.node(id).raft = initialMemberRaft(cluster, 10 + id, members, addressOf);
      const committed = initialMemberRaft(cluster, 0, members, addressOf).log;
      this.clusters.push({ id: cluster, initialMembers: group, term: 1, committed });
      // The members share the same entry objects, so that logs can be compared by identity.
      for (const id of group) {
        const raft = this.node(id).raft;
        if (raft !== null) raft.log = [...committed];
      }
    }
    for (const node of this.nodes) this.restart(node.id);
  }

  node(id: NodeId): TestNode {
    const node = this.nodes[id];
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  cluster(at: number): TestCluster {
    const cluster = this.clusters[at];
    if (cluster === undefined) throw new Error(`no cluster ${at}`);
    return cluster;
  }

  committed(cluster: TestCluster): readonly Member[] {
    return configurationIn(cluster.committed, cluster.committed.length).members;
  }

  leaderOf(cluster: TestCluster): TestNode | undefined {
    return this.nodes.find(
      ({ alive, raft }) =>
        alive && raft !== null && raft.cluster === cluster.id && raft.leads && raft.term === cluster.term,
    );
  }

  // Requests, message delivery, time and faults.

  requestJoin(
    at: NodeId,
    node: NodeId,
    suffrage: 'voter' | 'learner',
    address: string = addressOf(node),
  ): number {
    this.requests += 1;
    const request = this.requests;
    if (!this.node(at).alive) return request;
    this.checker.onRequest(request, at, node);
    const body = { kind: 'join', tag: request, node, address, suffrage } as const;
    this.run(at, (state, context, out) => onJoinRequest(state, request, body, context, out));
    return request;
  }

  deliver(at: number): void {
    const [flight] = this.flights.splice(at, 1);
    if (flight === undefined) return;
    const { from, to, message } = flight;
    if (this.isolated.has(from) || this.isolated.has(to)) return;
    if (this.node(to).alive)
      this.run(to, (state, context, out) => onJoinMessage(state, from, message, context, out));
  }

  advance(by: Micros): void {
    this.now += by;
    for (const node of this.nodes) {
      if (!node.alive || node.wakeAt > this.now) continue;
      node.wakeAt = Infinity;
      this.run(node.id, onJoinTimer);
    }
    this.checker.checkTimeouts();
  }

  crash(id: NodeId): void {
    const node = this.node(id);
    if (!node.alive) return;
    node.alive = false;
    node.state = null;
    node.wakeAt = Infinity;
    if (node.raft !== null) {
      node.raft.leads = false;
      node.raft.leader = -1;
    }
    this.checker.onCrash(id);
  }

  restart(id: NodeId): void {
    const node = this.node(id);
    if (node.alive) return;
    node.alive = true;
    this.starts += 1;
    node.start = this.starts;
    this.perform(node, (out) => startJoining(node.durable, this.contextOf(node), out));
  }

  /** Erases a node's disk and restarts the node. */
  wipe(id: NodeId): void {
    const node = this.node(id);
    this.crash(id);
    node.raft = null;
    node.durable = null;
    this.checker.wiped.add(id);
    this.restart(id);
  }

  // The fake Raft.

  elect(cluster: TestCluster, pick: number): void {
    const able = this.nodes.filter((node) => this.mayLead(node, cluster));
    const chosen = able[pick % Math.max(1, able.length)];
    if (chosen?.raft === undefined || chosen.raft === null) return;
    cluster.term += 1;
    const raft = chosen.raft;
    const wasLeader = raft.leads;
    raft.term = cluster.term;
    raft.leader = chosen.id;
    raft.leads = true;
    raft.log.push({ term: raft.term, members: null, record: null, ticket: -1 });
    if (wasLeader) this.failPendingChanges(chosen);
    this.notifyContextChanged(chosen);
  }

  private mayLead(node: TestNode, cluster: TestCluster): boolean {
    const { raft, alive, id } = node;
    if (!alive || raft === null || raft.cluster !== cluster.id || this.isolated.has(id)) return false;
    const { members } = configurationIn(raft.log, raft.log.length);
    const votes = members.some(
      (each) => each.id === id && each.incarnation === raft.incarnation && each.suffrage === 'voter',
    );
    return votes && cluster.committed.every((entry, at) => raft.log[at] === entry);
  }

  /** Makes a leader step down without knowing its successor. */
  depose(cluster: TestCluster, pick: number): void {
    const node = this.nodes[pick % this.nodes.length];
    if (node?.alive !== true || node.raft?.cluster !== cluster.id || !node.raft.leads) return;
    node.raft.leads = false;
    node.raft.leader = -1;
    this.failPendingChanges(node);
    this.notifyContextChanged(node);
  }

  private failPendingChanges(node: TestNode): void {
    const raft = node.raft;
    if (raft === null) return;
    for (const { ticket } of raft.log.slice(raft.commit)) {
      if (ticket >= 0) this.respondToChange(node, ticket, { kind: 'refused', reason: 'UNKNOWN_OUTCOME' });
    }
  }

  replicate(cluster: TestCluster, to: NodeId): void {
    const leader = this.leaderOf(cluster);
    const node = this.node(to);
    if (leader === undefined || leader.raft === null || leader === node) return;
    if (this.isolated.has(to) || this.isolated.has(leader.id)) return;
    const raft = node.raft;
    if (!node.alive || raft?.cluster !== cluster.id || raft.removed) return;
    const { members } = configurationIn(leader.raft.log, leader.raft.log.length);
    if (!members.some((each) => each.id === to && each.incarnation === raft.incarnation)) return;
    if (raft.leads) this.failPendingChanges(node);
    raft.log = [...leader.raft.log];
    raft.commit = Math.max(raft.commit, leader.raft.commit);
    raft.term = leader.raft.term;
    raft.leader = leader.id;
    raft.leads = false;
    this.notifyContextChanged(node);
  }

  /** Commits the leader's log if a majority of the voters holds it. */
  commit(cluster: TestCluster): void {
    const leader = this.leaderOf(cluster);
    const raft = leader?.raft ?? null;
    if (leader === undefined || raft === null) return;
    const { members } = configurationIn(raft.log, raft.log.length);
    const voters = members.filter((each) => each.suffrage === 'voter');
    const last = raft.log.at(-1);
    const holders = voters.filter(({ id, incarnation }) => {
      const its = this.node(id).raft;
      return (
        its?.cluster === cluster.id && its.incarnation === incarnation && its.log.includes(last ?? missing)
      );
    });
    if (2 * holders.length <= voters.length || raft.commit === raft.log.length) return;
    const fresh = raft.log.slice(raft.commit);
    raft.commit = raft.log.length;
    cluster.committed = [...raft.log];
    for (const { ticket } of fresh)
      if (ticket >= 0) this.respondToChange(leader, ticket, { kind: 'changed' });
    this.notifyContextChanged(leader);
  }

  /** Promotes a staging member that has the whole log to voter. */
  promote(cluster: TestCluster): void {
    const leader = this.leaderOf(cluster);
    const raft = leader?.raft ?? null;
    if (leader === undefined || raft === null || !mayChange(raft)) return;
    const { members } = configurationIn(raft.log, raft.log.length);
    const staging = members.find(({ id, incarnation, suffrage }) => {
      const its = this.node(id).raft;
      return suffrage === 'staging' && its?.incarnation === incarnation && its.log.length === raft.log.length;
    });
    if (staging === undefined) return;
    this.propose(leader, -1, { kind: 'promote', id: staging.id });
    const promoted = this.node(staging.id);
    if (promoted.state !== null) promoted.state = markVoted(promoted.state);
    if (promoted.state !== null) promoted.durable = promoted.state.target.durable;
  }

  /** Removes a member, as an operator would. */
  remove(cluster: TestCluster, id: NodeId): void {
    const leader = this.leaderOf(cluster);
    if (leader !== undefined) this.propose(leader, -1, { kind: 'remove', id });
  }

  /** Lets a node that was removed learn of its removal from Raft. */
  learnRemoval(cluster: TestCluster, id: NodeId): void {
    const node = this.node(id);
    const raft = node.raft;
    if (!node.alive || this.isolated.has(id)) return;
    if (raft?.cluster !== cluster.id || raft.log.length === 0 || raft.removed) return;
    const member = this.committed(cluster).some(
      (each) => each.id === id && each.incarnation === raft.incarnation,
    );
    if (member) return;
    raft.removed = true;
    raft.leads = false;
    raft.leader = -1;
    this.notifyContextChanged(node);
  }

  private propose(leader: TestNode, ticket: number, change: MembershipChange): void {
    const raft = leader.raft;
    if (raft?.leads !== true) {
      if (ticket >= 0) this.respondToChange(leader, ticket, { kind: 'refused', reason: 'NOT_LEADER' });
      return;
    }
    if (!mayChange(raft)) {
      if (ticket >= 0)
        this.respondToChange(leader, ticket, { kind: 'refused', reason: 'CHANGE_IN_PROGRESS' });
      return;
    }
    const { members } = configurationIn(raft.log, raft.log.length);
    const changed = applyChange(members, change);
    if (changed === null) this.respondToChange(leader, ticket, { kind: 'refused', reason: 'INVALID_CHANGE' });
    else if (changed === members) this.respondToChange(leader, ticket, { kind: 'changed' });
    else {
      raft.log.push({ term: raft.term, members: changed, record: null, ticket });
      this.notifyContextChanged(leader);
    }
  }

  private respondToChange(node: TestNode, ticket: number, response: ChangeResponse): void {
    this.run(node.id, (state, context, out) => onChangeResponse(state, ticket, response, context, out));
  }

  private notifyContextChanged(node: TestNode): void {
    this.run(node.id, onJoinContextChanged);
    this.checker.afterStep();
  }

  // Running the steps of the join component.

  contextOf(node: TestNode): JoinContext {
    return contextOf(node.id, node.raft, node.start, this.now, node.contacts, node.traits);
  }

  private run(
    id: NodeId,
    step: (state: JoiningState, context: JoinContext, out: JoinOutbox) => JoiningState,
  ): void {
    const node = this.node(id);
    const state = node.state;
    if (!node.alive || state === null) return;
    this.perform(node, (out) => step(state, this.contextOf(node), out));
  }

  private perform(node: TestNode, step: (out: JoinOutbox) => JoiningState): void {
    const effects: Effect[] = [];
    const before = node.raft;
    node.state = step(this.outbox(effects, node));
    const proposals: Effect[] = [];
    for (const effect of effects) {
      if (this.crashAfter <= 0) {
        this.crashAfter = Infinity;
        this.crash(node.id);
        return;
      }
      this.crashAfter -= 1;
      this.effect(node, effect, proposals);
    }
    for (const proposal of proposals) this.applyProposal(node, proposal);
    if (node.raft !== before) this.notifyContextChanged(node);
    this.checker.afterStep();
  }

  private effect(node: TestNode, effect: Effect, proposals: Effect[]): void {
    switch (effect.kind) {
      case 'send':
        this.checker.onSend(node, effect.to, effect.message);
        this.flights.push({ from: node.id, to: effect.to, message: effect.message });
        return;
      case 'wake':
        node.wakeAt = effect.at;
        return;
      case 'save':
        this.checker.onSave(node, effect.durable);
        node.durable = effect.durable;
        if (effect.raft !== undefined) node.raft = effect.raft;
        return;
      case 'respond':
        this.checker.onResponse(node, effect.request, effect.body.outcome);
        return;
      case 'note':
        this.checker.onNote(node, effect.note);
        return;
      case 'change':
      case 'record':
        proposals.push(effect);
        return;
    }
  }

  private applyProposal(node: TestNode, effect: Effect): void {
    if (!node.alive) return;
    if (effect.kind === 'change') {
      this.checker.changeProposed(node, effect.ticket, effect.change);
      this.propose(node, effect.ticket, effect.change);
    }
    if (effect.kind === 'record' && node.raft?.leads === true) {
      node.raft.log.push({ term: node.raft.term, members: null, record: effect.record, ticket: -1 });
    }
  }

  private outbox(effects: Effect[], node: TestNode): JoinOutbox {
    return {
      send: (to, message) => effects.push({ kind: 'send', to, message }),
      joinAfter: (delay) => effects.push({ kind: 'wake', at: this.now + delay }),
      saveJoining: (durable) => effects.push({ kind: 'save', durable, raft: undefined }),
      bind: (cluster, ticket, durable) => {
        effects.push({ kind: 'save', durable, raft: blankRaft(cluster, ticket) });
        this.checker.onBind(node, cluster);
      },
      unbind: (durable) => effects.push({ kind: 'save', durable, raft: null }),
      respond: (request, body) => effects.push({ kind: 'respond', request, body }),
      note: (note) => effects.push({ kind: 'note', note }),
      requestChange: (_requester, ticket, change) => effects.push({ kind: 'change', ticket, change }),
      recordBound: (record) => effects.push({ kind: 'record', record }),
    };
  }
}

const missing: FakeEntry = { term: -1, members: null, record: null, ticket: -1 };
