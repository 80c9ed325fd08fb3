import type { PropertyInfo } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { balancerNode } from '../balancer-of.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View, ClusterContext } from '../cluster.ts';
import { ClockTrust } from '../clock-trust.ts';
import { Connectivity } from '../connectivity.ts';
import { Answers } from './answers.ts';
import { Linearizable } from './linearizable.ts';
import { OwnWrites } from './own-writes.ts';

/** What {@link clientOperations} checks. */
const CLIENT_OPERATIONS: readonly PropertyInfo[] = [
  {
    id: 'answered',
    sentence:
      'While nothing changes, a running member responds to every request, at least with a refusal, within the bound after it has applied what came before the request.',
    requirements: ['S3.3'],
    kind: 'eventually',
  },
  {
    id: 'read-your-writes',
    sentence: 'A read that a client sends after its own write was acknowledged reflects that write.',
    requirements: ['S3.3'],
    kind: 'always',
  },
  {
    id: 'linearizable',
    sentence:
      'Clients receive the responses of a single machine that executes one operation after the other, each between its request and its response.',
    requirements: ['S3.3'],
    kind: 'always',
  },
];

/** What clients may expect (S3.3), besides what raft-safety says of their reads and writes. */
export function clientOperations(context: ClusterContext): ClusterFamily {
  return {
    name: 'client-operations',
    properties: CLIENT_OPERATIONS,
    monitor: (view, report) => new ClientOperations(context, view, report),
  };
}

class ClientOperations implements ClusterMonitor {
  readonly sendsOf = ['read', 'command'];
  readonly deliversOf = ['result', 'answer'];
  private readonly isMember: readonly boolean[];
  private readonly balancer: number;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly answers: Answers;
  /** Of what is asked of controllers, and takes more than Raft's one answer. */
  private readonly verbs: Answers;
  private readonly ownWrites: OwnWrites;
  private readonly linearizable: Linearizable;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const isMember: boolean[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) isMember.push(view.isMember(node));
    this.isMember = isMember;
    this.balancer = balancerNode(view);
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity, ClockTrust.of(context, view)];
    this.answers = new Answers(context, 0, view, report, this.connectivity);
    const given = context.controller;
    const longest = given === undefined ? 0 : Math.max(given.join.timeout, given.operate.timeout);
    this.verbs = new Answers(context, longest, view, report, this.connectivity);
    this.ownWrites = new OwnWrites(context, view, report);
    this.linearizable = new Linearizable(context, view, report);
  }

  onSend(from: number, _to: number, payload: Payload): void {
    if (this.isMember[from] === true) return;
    this.ownWrites.sent(from, payload);
    // What the balancer passes on is still the client's operation, and no other one.
    if (from !== this.balancer) this.linearizable.sent(from, payload);
  }

  onDeliver(from: number, to: number, payload: Payload): void {
    if (this.isMember[to] !== true) this.ownWrites.received(to, from, payload);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (this.isMember[node] !== true) return;
    const isVerb = body.kind === 'join' || body.kind === 'operate' || body.kind === 'init';
    if (isVerb) this.verbs.asked(node, id, body.kind);
    else this.answers.asked(node, id, body.kind);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (this.isMember[node] !== true) {
      this.linearizable.told(node, body);
      return;
    }
    this.answers.answered(id);
    this.verbs.answered(id);
  }

  onStart(node: number): void {
    if (this.isMember[node] !== true) this.ownWrites.started(node);
  }

  onStop(node: number): void {
    if (this.isMember[node] !== true) this.linearizable.stopped(node);
    this.answers.stopped(node);
    this.verbs.stopped(node);
  }

  onConditions(): void {
    this.answers.changed();
    this.verbs.changed();
  }

  onWake(): void {
    this.answers.wake();
    this.verbs.wake();
  }
}
