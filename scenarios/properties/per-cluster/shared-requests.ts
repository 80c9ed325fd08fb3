import { operatorRefusal } from '../../../core/controller/operating/operate-context.ts';
import { asController, sessionClusterOf } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Payload } from '../cluster.ts';

type Response = ClusterTypes['Response'];

/** An operator's request to which a controller has not responded yet. */
interface OpenCommand {
  readonly node: number;
  readonly id: number;
  readonly body: ClusterTypes['Request'];
  readonly origin: number;
  readonly sentAt: Micros;
  /** Whether its recipient has been blank since it arrived, and so may forward it to any cluster. */
  isUnbound: boolean;
  /** The cluster to whose leader it was forwarded, or 0 before that. */
  cluster: number;
}

/** Tells whether the monitors of a scope judge the cluster with this id. */
type IsOwn = (cluster: number) => boolean;

/** The outcome that a cluster's monitors get for a client's operation that another cluster has ended. */
const ENDED_ELSEWHERE: Response = { kind: 'outcome', status: 'done' };

/**
 * Attributes requests to clusters where the node does not tell: clients and blank controllers are in every
 * scope, and can reach any cluster. For the monitors of the other clusters, the outcome of such a request is
 * unknown.
 */
export class SharedRequests {
  /** The cluster from which each response in flight comes. */
  private readonly sources = new WeakMap<Payload, number>();
  /** By client or balancer: the cluster of the last response that it has received, or 0. */
  private readonly lastSource: number[] = [];
  private readonly commands = new Map<number, OpenCommand>();

  /** Records a request that reaches a controller of this cluster. */
  onRequest(request: Omit<OpenCommand, 'isUnbound' | 'cluster'>, cluster: number): void {
    this.commands.set(request.id, { ...request, isUnbound: cluster === 0, cluster: 0 });
  }

  /** Returns the operators' requests that are pending at a node. */
  openAt(node: number): readonly OpenCommand[] {
    return [...this.commands.values()].filter((command) => command.node === node);
  }

  /** Notes where a controller has forwarded its pending requests. */
  onStep(node: number, state: ClusterTypes['State']): void {
    if (this.commands.size === 0) return;
    for (const { request, cluster } of asController(state)?.membership.operating.forwarding.pending ?? []) {
      const command = this.commands.get(request);
      if (command?.node === node) command.cluster = cluster;
    }
  }

  /** Records that a controller has left its cluster. */
  onUnbound(node: number): void {
    for (const command of this.openAt(node)) command.isUnbound = true;
  }

  onStop(node: number): void {
    for (const { id } of this.openAt(node)) this.commands.delete(id);
  }

  /** Records that a response to a client comes from this cluster. */
  setSource(response: Payload, cluster: number): void {
    this.sources.set(response, cluster);
  }

  /** Records a message from a client or a balancer. The latter forwards the response that it has just received. */
  onClientSend(from: number, payload: Payload): void {
    if (payload.kind === 'result' || payload.kind === 'answer')
      this.sources.set(payload, this.lastSource[from] ?? 0);
  }

  /** Records a delivery to a client or a balancer. */
  onClientDeliver(to: number, payload: Payload): void {
    this.lastSource[to] = this.sources.get(payload) ?? 0;
  }

  /** Returns the cluster to which a client's write or a response to a client belongs, or 0 for any other message. */
  clusterOf(payload: Payload): number {
    if (payload.kind === 'command') return sessionClusterOf(payload);
    return payload.kind === 'result' || payload.kind === 'answer' ? (this.sources.get(payload) ?? 0) : 0;
  }

  /** Returns a response as the monitors of one cluster get it, in a run that has several. */
  responseFor(isOwn: IsOwn, node: number, id: number, body: Response): Response {
    if (body.kind === 'outcome') {
      // A client loses its session whenever it turns to another cluster.
      if ('reason' in body) return body.reason === 'SESSION_EXPIRED' ? ENDED_ELSEWHERE : body;
      const source = this.lastSource[node] ?? 0;
      return source === 0 || isOwn(source) ? body : ENDED_ELSEWHERE;
    }
    if (body.kind !== 'operated' || body.outcome.kind !== 'done') return body;
    const command = this.commands.get(id);
    if (command?.isUnbound !== true || command.cluster === 0 || isOwn(command.cluster)) return body;
    const refusal = operatorRefusal('TIMEOUT', 'another cluster has served the request');
    return { kind: 'operated', tag: body.tag, outcome: { kind: 'refused', refusal } };
  }

  onResponded(id: number): void {
    this.commands.delete(id);
  }
}
