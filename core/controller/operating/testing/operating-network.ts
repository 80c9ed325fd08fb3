import type { Micros, NodeId } from '../../../process/process.ts';
import type { Member, MembershipChange } from '../../../raft/index.ts';
import { applyChange, configurationIn, isReady, mayChange } from '../../joining/testing/fake-raft.ts';
import {
  NO_OPERATIONS,
  onOperateMessage,
  onOperateRequest,
  onOperateTimer,
  onRaftResponse,
  onOperateContextChanged,
} from '../index.ts';
import type {
  OperateContext,
  OperateMessage,
  OperateOutbox,
  OperateSettings,
  OperatingState,
  OperatorOutcome,
  OperatorVerb,
  RaftChangeResponse,
} from '../index.ts';

const TEST_TIMES: OperateSettings = {
  timeout: 6_000_000,
  retryInterval: 200_000,
  leaderTimeout: 4_000_000,
};

interface Entry {
  readonly term: number;
  readonly members: readonly Member[] | null;
  readonly record: null;
  readonly ticket: number;
}

interface Node {
  readonly id: NodeId;
  alive: boolean;
  start: number;
  state: OperatingState;
  wakeAt: Micros;
  log: Entry[];
  commit: number;
  term: number;
  leader: NodeId;
  leads: boolean;
  removed: boolean;
  /** The token of the leadership transfer in progress, or -1 if there is none. */
  transfer: number;
  transferTo: NodeId | null;
}

interface TrackedRequest {
  readonly at: NodeId;
  readonly operation: OperatorVerb;
  readonly since: Micros;
  readonly length: number;
  lost: boolean;
  outcome: OperatorOutcome | null;
}

/**
 * A simulated cluster for testing operator requests, with voters 0 to 3 and learner 4. Its fake Raft
 * replicates by copying whole logs.
 */
export class OperatingNetwork {
  now: Micros = 1_000_000;
  term = 1;
  readonly nodes: Node[] = [];
  readonly flights: { readonly from: NodeId; readonly to: NodeId; readonly message: OperateMessage }[] = [];
  readonly requests: TrackedRequest[] = [];
  /** Every membership change that was submitted to the fake Raft, in order. */
  readonly changes: MembershipChange[] = [];
  /** The number of leadership transfers that have been started. */
  transfers = 0;
  committed: Entry[];
  private starts = 100;

  constructor() {
    const members = [0, 1, 2, 3, 4].map((id): Member => ({
      id,
      incarnation: 10 + id,
      suffrage: id === 4 ? 'learner' : 'voter',
    }));
    this.committed = [{ term: 1, members, record: null, ticket: -1 }];
    for (const { id } of members) {
      this.nodes.push({
        id,
        alive: true,
        start: id,
        state: NO_OPERATIONS,
        wakeAt: Infinity,
        log: [...this.committed],
        commit: 1,
        term: 1,
        leader: -1,
        leads: false,
        removed: false,
        transfer: -1,
        transferTo: null,
      });
    }
  }

  node(id: NodeId): Node {
    const node = this.nodes[id];
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  leader(): Node | undefined {
    return this.nodes.find((node) => node.alive && node.leads && node.term === this.term);
  }

  members(): readonly Member[] {
    return configurationIn(this.committed, this.committed.length).members;
  }

  request(at: NodeId, operation: OperatorVerb): number {
    const node = this.node(at);
    const request = this.requests.length;
    const length = this.committed.length;
    this.requests.push({ at, operation, since: this.now, length, lost: !node.alive, outcome: null });
    const body = { kind: 'operate', tag: request, wish: operation } as const;
    this.run(node, (state, context, out) => onOperateRequest(state, request, body, context, out));
    return request;
  }

  deliver(at: number): void {
    const [flight] = this.flights.splice(at, 1);
    if (flight === undefined) return;
    const { from, to, message } = flight;
    this.run(this.node(to), (state, context, out) => onOperateMessage(state, from, message, context, out));
  }

  advance(by: Micros): void {
    this.now += by;
    for (const node of this.nodes) {
      if (node.wakeAt > this.now) continue;
      node.wakeAt = Infinity;
      this.run(node, onOperateTimer);
    }
    for (const [request, { outcome, lost, since }] of this.requests.entries()) {
      const late = outcome === null && !lost && this.now - since > TEST_TIMES.timeout;
      this.expect(!late, `request ${request} is answered in time`);
    }
  }

  crash(id: NodeId): void {
    const node = this.node(id);
    if (!node.alive) return;
    node.alive = false;
    node.leads = false;
    node.leader = -1;
    node.transfer = -1;
    node.state = NO_OPERATIONS;
    node.wakeAt = Infinity;
    for (const tracked of this.requests) if (tracked.at === id) tracked.lost = true;
  }

  restart(id: NodeId): void {
    const node = this.node(id);
    if (node.alive) return;
    this.starts += 1;
    node.alive = true;
    node.start = this.starts;
  }

  elect(pick: number): void {
    const able = this.nodes.filter((node) => {
      const { members } = configurationIn(node.log, node.log.length);
      const votes = members.some((each) => each.id === node.id && each.suffrage === 'voter');
      return node.alive && votes && this.committed.every((entry, at) => node.log[at] === entry);
    });
    const chosen = able[pick % Math.max(1, able.length)];
    if (chosen !== undefined) this.makeLeader(chosen);
  }

  private makeLeader(chosen: Node): void {
    this.term += 1;
    chosen.term = this.term;
    chosen.leader = chosen.id;
    chosen.leads = true;
    chosen.log.push({ term: this.term, members: null, record: null, ticket: -1 });
    this.run(chosen, onOperateContextChanged);
  }

  replicate(to: NodeId): void {
    const leader = this.leader();
    const node = this.node(to);
    if (leader === undefined || leader === node || !node.alive || node.removed) return;
    const { members } = configurationIn(leader.log, leader.log.length);
    if (!members.some((each) => each.id === to)) return;
    if (node.leads) this.depose(node);
    node.log = [...leader.log];
    node.commit = Math.max(node.commit, leader.commit);
    node.term = leader.term;
    node.leader = leader.id;
    this.run(node, onOperateContextChanged);
  }

  private depose(node: Node): void {
    node.leads = false;
    for (const { ticket } of node.log.slice(node.commit)) {
      if (ticket >= 0) this.respondToChange(node, ticket, { kind: 'refused', reason: 'UNKNOWN_OUTCOME' });
    }
  }

  commit(): void {
    const leader = this.leader();
    if (leader === undefined || leader.commit === leader.log.length) return;
    const last = leader.log.at(-1);
    const voters = configurationIn(leader.log, leader.log.length).members.filter(
      (each) => each.suffrage === 'voter',
    );
    const holders = voters.filter(({ id }) => last !== undefined && this.node(id).log.includes(last));
    if (2 * holders.length <= voters.length) return;
    const fresh = leader.log.slice(leader.commit);
    leader.commit = leader.log.length;
    this.committed = [...leader.log];
    for (const { ticket } of fresh)
      if (ticket >= 0) this.respondToChange(leader, ticket, { kind: 'changed' });
    this.run(leader, onOperateContextChanged);
  }

  /** Completes each leadership transfer in progress, or lets it time out. */
  handOver(succeeds: boolean): void {
    for (const node of this.nodes) {
      const token = node.transfer;
      if (token < 0) continue;
      node.transfer = -1;
      const target = this.nodes.find(
        ({ id, alive, log }) =>
          alive &&
          id !== node.id &&
          (node.transferTo === null || id === node.transferTo) &&
          log.length === node.log.length &&
          configurationIn(log, log.length).members.some(
            (each) => each.id === id && each.suffrage === 'voter',
          ),
      );
      if (succeeds && node.leads && node.term === this.term && target !== undefined) {
        this.makeLeader(target);
        node.leads = false;
        node.leader = target.id;
        node.term = this.term;
        this.respondToChange(node, token, { kind: 'transferred' });
      } else this.respondToChange(node, token, { kind: 'refused', reason: 'TRANSFER_FAILED' });
    }
  }

  /** Replicates the log to every node, commits it, and completes pending transfers. */
  replicateAll(): void {
    if (this.leader() === undefined) this.elect(0);
    for (let round = 0; round < 2; round += 1) {
      for (const { id } of this.nodes) this.replicate(id);
      this.commit();
    }
    this.handOver(true);
    for (const node of this.nodes) {
      if (node.alive && !node.removed && !this.members().some((each) => each.id === node.id)) {
        node.removed = true;
        node.leads = false;
        node.leader = -1;
        this.run(node, onOperateContextChanged);
      }
    }
  }

  runWithoutFaults(seconds: number): void {
    for (let step = 0; step < 10 * seconds; step += 1) {
      for (let count = this.flights.length; count > 0; count -= 1) this.deliver(0);
      this.replicateAll();
      this.advance(100_000);
    }
  }

  private contextOf(node: Node): OperateContext {
    const committed = configurationIn(node.log, node.commit);
    return {
      settings: TEST_TIMES,
      now: this.now,
      self: node.id,
      startIncarnation: node.start,
      cluster: 1,
      leader: node.leader,
      term: node.term,
      contacts: [],
      isMember: !node.removed,
      committedIndex: committed.index,
      leads: node.leads,
      holdsLease: node.leads && node.term === Math.max(...this.nodes.map(({ term }) => term)),
      ready: isReady({ ...node, cluster: 1, incarnation: 0 }),
      active: configurationIn(node.log, node.log.length).members,
      committed: committed.members,
    };
  }

  private run(
    node: Node,
    step: (state: OperatingState, context: OperateContext, out: OperateOutbox) => OperatingState,
  ): void {
    if (!node.alive) return;
    const later: (() => void)[] = [];
    node.state = step(node.state, this.contextOf(node), {
      send: (to, message) => this.flights.push({ from: node.id, to, message }),
      operateAfter: (delay) => (node.wakeAt = this.now + delay),
      respond: (request, body) => {
        this.responded(node, request, body.outcome);
      },
      note: () => undefined,
      requestChange: (_requester, token, change) => later.push(() => this.change(node, token, change)),
      requestTransfer: (_requester, token, target) => later.push(() => this.transfer(node, token, target)),
    });
    for (const each of later) each();
  }

  private change(node: Node, token: number, change: MembershipChange): void {
    this.changes.push(change);
    const refuse = (reason: Extract<RaftChangeResponse, { kind: 'refused' }>['reason']): void =>
      this.respondToChange(node, token, { kind: 'refused', reason });
    if (!node.leads) return refuse('NOT_LEADER');
    if (!mayChange({ ...node, cluster: 1, incarnation: 0 }) || node.transfer >= 0) {
      return refuse('CHANGE_IN_PROGRESS');
    }
    const { members } = configurationIn(node.log, node.log.length);
    if (change.id === node.id) {
      // Like the real Raft, the leader transfers leadership first and does not make the change.
      const other = members.find((each) => each.suffrage === 'voter' && each.id !== node.id);
      if (other === undefined) return refuse('INVALID_CHANGE');
      node.transfer = 1_000_000;
      node.transferTo = null;
      return refuse('BUSY');
    }
    const changed = applyChange(members, change);
    if (changed === null || !changed.some((each) => each.suffrage === 'voter'))
      return refuse('INVALID_CHANGE');
    if (changed === members) this.respondToChange(node, token, { kind: 'changed' });
    else {
      node.log.push({ term: node.term, members: changed, record: null, ticket: token });
      this.run(node, onOperateContextChanged);
    }
  }

  private transfer(node: Node, token: number, target: NodeId | null): void {
    if (!node.leads) return this.respondToChange(node, token, { kind: 'refused', reason: 'NOT_LEADER' });
    if (node.transfer >= 0) return this.respondToChange(node, token, { kind: 'refused', reason: 'BUSY' });
    this.transfers += 1;
    node.transfer = token;
    node.transferTo = target;
  }

  private respondToChange(node: Node, token: number, response: RaftChangeResponse): void {
    this.run(node, (state, context, out) => onRaftResponse(state, token, response, context, out));
  }

  private responded(node: Node, request: number, outcome: OperatorOutcome): void {
    const tracked = this.requests[request];
    this.expect(tracked?.outcome === null, `request ${request} is answered once`);
    if (tracked === undefined) return;
    tracked.outcome = outcome;
    if (outcome.kind !== 'done') {
      this.expect(outcome.refusal.remedy.endsWith('.'), 'a refusal says what to do');
      return;
    }
    // An acknowledged request was committed after it was made, and the acknowledging node has committed as far.
    const { operation, length } = tracked;
    const seen = this.committed.some((entry, at) => {
      const latest = configurationIn(this.committed, at + 1).members;
      return entry !== undefined && at + 1 >= length && isFulfilled(operation, latest);
    });
    this.expect(seen, `request ${request} is acknowledged and was committed`);
    const shown = configurationIn(node.log, node.commit).index >= outcome.index || node.removed;
    this.expect(shown, `the node that acknowledges request ${request} shows it`);
  }

  private expect(condition: boolean, rule: string): void {
    if (!condition) throw new Error(`violated at ${this.now}: ${rule}`);
  }
}

function isFulfilled(operation: OperatorVerb, members: readonly Member[]): boolean {
  switch (operation.verb) {
    case 'remove':
      return !members.some((member) => member.id === operation.node);
    case 'set-suffrage':
      return members.some((member) => member.id === operation.node && member.suffrage === operation.suffrage);
    case 'transfer-leadership':
      return true;
  }
}
