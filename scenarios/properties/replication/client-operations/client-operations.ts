import { FORWARD_TIMEOUT } from '../../../../core/controller/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { balancerNode } from '../../tracking/balancer-of.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Payload,
  Reporter,
  View,
  ClusterContext,
} from '../../cluster.ts';
import { ClockTrust } from '../../tracking/clock-trust.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import { ResponseDeadlines } from './response-deadlines.ts';
import { LinearizabilityCheck } from './linearizable.ts';
import { OwnWrites } from './own-writes.ts';
import { declared } from '../../declaration.ts';

/** The properties that {@link clientOperations} checks. */
const CLIENT_OPERATIONS = declared({ tier: 'guarantee', subject: 'replication' }, [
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
      'Clients receive the responses that a single machine would give if it executed one operation at a time, each between its request and its response.',
    requirements: ['S3.3'],
    kind: 'always',
  },
]);

/**
 * Returns the family of guarantees to clients (requirement S3.3), beyond those that raft-safety checks for
 * reads and writes.
 */
export function clientOperations(context: ClusterContext): ClusterFamily {
  return {
    name: 'client-operations',
    properties: CLIENT_OPERATIONS,
    monitor: (view, report) => new ClientOperationsMonitor(context, view, report),
  };
}

/**
 * Routes the requests and responses of clients to the checkers of deadlines, read-your-writes and
 * linearizability.
 */
class ClientOperationsMonitor implements ClusterMonitor {
  readonly sendsOf = ['read', 'command'];
  readonly deliversOf = ['result', 'answer'];
  private readonly isMember: readonly boolean[];
  private readonly balancer: number;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly responses: ResponseDeadlines;
  /** The deadlines of operators' requests to controllers, which take longer than a single Raft request. */
  private readonly operatorResponses: ResponseDeadlines;
  private readonly ownWrites: OwnWrites;
  private readonly linearizable: LinearizabilityCheck;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const isMember: boolean[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) isMember.push(view.isMember(node));
    this.isMember = isMember;
    this.balancer = balancerNode(view);
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity, ClockTrust.of(context, view)];
    const given = context.controller;
    const forwarded = given?.forwarding === true ? 2 * FORWARD_TIMEOUT : 0;
    this.responses = new ResponseDeadlines(context, forwarded, view, report, this.connectivity);
    const longest = given === undefined ? 0 : Math.max(given.join.timeout, given.operate.timeout);
    this.operatorResponses = new ResponseDeadlines(context, longest, view, report, this.connectivity);
    this.ownWrites = new OwnWrites(context, view, report);
    this.linearizable = new LinearizabilityCheck(context, view, report);
  }

  onSend(from: number, _to: number, payload: Payload): void {
    if (this.isMember[from] === true) return;
    this.ownWrites.onSend(from, payload);
    // A request that the balancer forwards is the client's operation, not a second one.
    if (from !== this.balancer) this.linearizable.onSend(from, payload);
  }

  onDeliver(from: number, to: number, payload: Payload): void {
    if (this.isMember[to] !== true) this.ownWrites.onDeliver(to, from, payload);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    // An API outage is a fault that is delivered as a request, and has no response.
    if (this.isMember[node] !== true || body.kind === 'api-outage') return;
    const isOperatorRequest = body.kind === 'join' || body.kind === 'operate' || body.kind === 'init';
    if (isOperatorRequest) this.operatorResponses.onRequest(node, id, body.kind);
    else this.responses.onRequest(node, id, body.kind);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (this.isMember[node] !== true) {
      this.linearizable.onOutcome(node, body);
      return;
    }
    this.responses.onResponse(id);
    this.operatorResponses.onResponse(id);
  }

  onStart(node: number): void {
    if (this.isMember[node] !== true) this.ownWrites.onStart(node);
  }

  onStop(node: number): void {
    if (this.isMember[node] !== true) this.linearizable.onStop(node);
  }

  onEnd(): void {
    this.linearizable.onEnd();
  }

  onConditions(): void {
    this.responses.onConditions();
    this.operatorResponses.onConditions();
  }
}
