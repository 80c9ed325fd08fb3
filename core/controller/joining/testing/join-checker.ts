import type { Micros, NodeId } from '../../../process/process.ts';
import type { MembershipChange } from '../../../raft/index.ts';
import type { ClusterId, JoinMessage, JoinNote, JoinOutcome, JoinDurable } from '../index.ts';
import type { JoinNetwork, TestNode } from './join-network.ts';
import { TEST_SETTINGS } from './test-context.ts';

interface TrackedRequest {
  readonly at: NodeId;
  readonly node: NodeId;
  readonly since: Micros;
  outcome: JoinOutcome | null;
  lost: boolean;
}

/** The observed progress of one join, across the whole network. */
interface JoinProgress {
  readonly steps: string[];
  passedNetworkCheck: boolean;
  /** Whether the target really was uninitialized when it responded to the state check. */
  wasBlank: boolean;
}

/**
 * Observes a whole test network, and throws when a safety rule of joins is violated (property
 * `join-validation`).
 */
export class JoinChecker {
  readonly requests = new Map<number, TrackedRequest>();
  readonly notes: { readonly node: NodeId; readonly note: JoinNote }[] = [];
  readonly exercised = { adds: 0, joined: 0, refused: 0, unknown: 0, unbound: 0, givenUp: 0, superseded: 0 };
  /** The nodes that have lost their disks. The configuration may still list their old incarnations. */
  readonly wiped = new Set<NodeId>();
  private readonly joins = new Map<string, JoinProgress>();
  private readonly tickets = new Map<string, ClusterId>();
  private readonly net: JoinNetwork;

  constructor(net: JoinNetwork) {
    this.net = net;
  }

  onRequest(request: number, at: NodeId, node: NodeId): void {
    this.requests.set(request, { at, node, since: this.net.now, outcome: null, lost: false });
  }

  onCrash(at: NodeId): void {
    for (const tracked of this.requests.values()) if (tracked.at === at) tracked.lost = true;
  }

  checkTimeouts(): void {
    for (const [request, tracked] of this.requests) {
      if (tracked.outcome !== null || tracked.lost) continue;
      const waited = this.net.now - tracked.since;
      this.expect(waited <= TEST_SETTINGS.timeout, `request ${request} is not answered after ${waited}`);
    }
  }

  onSend(node: TestNode, _to: NodeId, message: JoinMessage): void {
    if (message.kind === 'join-finding') {
      const { finding: checkData } = message;
      // The message does not name the requesting cluster, but the two clusters use different join numbers in
      // these tests.
      const seen = this.seen(message.join, node.id);
      if (checkData.layer === 'network') seen.passedNetworkCheck = true;
      if (checkData.layer === 'state' && node.raft === null) seen.wasBlank = true;
    }
    if (message.kind === 'join-reserved') {
      const { cluster, ticket } = message;
      this.expect(
        node.durable?.reservation?.ticket === ticket,
        'a reservation is durable before it is answered',
      );
      const key = `${node.id}/${ticket}`;
      const other = this.tickets.get(key);
      this.expect(other === undefined || other === cluster, `ticket ${key} goes to one cluster`);
      this.tickets.set(key, cluster);
    }
    if (message.kind === 'join-bound') {
      this.expect(
        node.raft?.cluster === message.cluster && node.raft.incarnation === message.ticket,
        'bound before it says so',
      );
    }
  }

  onBind(node: TestNode, cluster: ClusterId): void {
    this.expect(
      node.raft === null || node.raft.cluster === cluster,
      `node ${node.id} is bound to two clusters`,
    );
  }

  onNote(node: TestNode, note: JoinNote): void {
    this.notes.push({ node: node.id, note });
    if (note.kind === 'join-audit') {
      this.expect(note.outcome === 'passed' || note.remedy !== '', 'a refusal says what to do');
      const { steps } = this.seen(note.join, note.node);
      const order = ['network', 'state', 'consistency', 'reservation', 'entry', 'binding'];
      if (note.outcome === 'passed') {
        this.expect(order[steps.length] === note.layer, `${note.layer} follows ${steps.join(', ')}`);
        steps.push(note.layer);
      }
    }
    if (note.kind === 'join-given-up') this.exercised.givenUp += 1;
    if (note.kind === 'join-binding' && note.event === 'unbound') this.exercised.unbound += 1;
    if (note.kind === 'join-reservation' && note.event === 'superseded') this.exercised.superseded += 1;
  }

  /** Checks a save: a node must not replace an unexpired reservation with one for another cluster. */
  onSave(node: TestNode, joinDurable: JoinDurable): void {
    const before = node.durable?.reservation ?? null;
    const after = joinDurable.reservation;
    if (before === null || after === null || before.cluster === after.cluster) return;
    this.expect(before.expiresAt <= this.net.now, `node ${node.id} is reserved for one cluster at a time`);
  }

  changeProposed(node: TestNode, ticket: number, change: MembershipChange): void {
    if (change.kind !== 'add') return;
    this.exercised.adds += 1;
    const job = node.state?.leading.job;
    this.expect(job !== undefined && job !== null && job.ticket === ticket, 'an entry belongs to a join');
    if (job === undefined || job === null) return;
    const seen = this.seen(job.join, change.id);
    const passed = seen.steps.join(' ');
    this.expect(
      passed === 'network state consistency reservation',
      `proposed only after all layers: ${passed}`,
    );
    this.expect(seen.passedNetworkCheck, 'proposed only if the target answered in this join');
    this.expect(seen.wasBlank, 'proposed only if the target was not initialised');
  }

  onResponse(node: TestNode, request: number, outcome: JoinOutcome): void {
    const tracked = this.requests.get(request);
    this.expect(tracked?.outcome === null, `request ${request} is answered once`);
    if (tracked === undefined) return;
    tracked.outcome = outcome;
    if (outcome.kind === 'refused') {
      const unknown = outcome.refusal.code === 'TIMEOUT' || outcome.refusal.code === 'NO_LEADER';
      if (unknown) this.exercised.unknown += 1;
      else this.exercised.refused += 1;
      this.expect(outcome.refusal.remedy.endsWith('.'), 'a refusal says what to do');
      return;
    }
    this.exercised.joined += 1;
    const target = this.net.node(tracked.node);
    const cluster = this.net.clusters.find((each) => each.id === target.raft?.cluster);
    this.expect(cluster !== undefined, 'success only when the target is bound');
    if (cluster === undefined) return;
    const member = this.net.committed(cluster).find((each) => each.id === tracked.node);
    this.expect(
      member?.incarnation === target.raft?.incarnation,
      'success only when the bound target is a member',
    );
    // A blank node may have sent its request to one cluster and have joined the other since.
    if (node.raft !== null && node.raft.cluster === cluster.id) {
      const shown = this.net.contextOf(node).committed.some((each) => each.id === tracked.node);
      this.expect(shown, 'a node that reports a join lists the member');
    }
  }

  /** Checks after every step that each voter of a cluster is bound to that cluster, and so to no other. */
  afterStep(): void {
    for (const cluster of this.net.clusters) {
      for (const member of this.net.committed(cluster)) {
        if (member.suffrage !== 'voter' || this.wiped.has(member.id)) continue;
        const { raft } = this.net.node(member.id);
        const own = raft?.cluster === cluster.id && raft.incarnation === member.incarnation;
        this.expect(own, `voter ${member.id} of ${cluster.id} is bound to it`);
      }
    }
  }

  private seen(join: number, node: NodeId): JoinProgress {
    const key = `${join}/${node}`;
    let seen = this.joins.get(key);
    if (seen === undefined) {
      seen = { steps: [], passedNetworkCheck: false, wasBlank: false };
      this.joins.set(key, seen);
    }
    return seen;
  }

  private expect(condition: boolean, rule: string): void {
    if (!condition) throw new Error(`violated at ${this.net.now}: ${rule}`);
  }
}
