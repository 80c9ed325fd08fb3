import type { Micros, NodeIndex } from '../../../sim/index.ts';
import type { ClientOperation, ClientOutcome } from '../../nodes/raft-cluster/client-state.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterMonitor, View } from '../cluster.ts';

/** A read, a write or an operator's action that a client has been given. */
export interface ClientRequest {
  readonly id: number;
  readonly client: NodeIndex;
  readonly op: ClientOperation['op'];
  /** The true time at which the client was given it. */
  readonly at: Micros;
}

/** Each function is called just before the record changes, so it sees what has held until now. */
export interface RequestListener {
  onOpen?(request: ClientRequest): void;
  /** The outcome is null if the client has gone down, so that the request is neither served nor failed. */
  onClose?(request: ClientRequest, outcome: ClientOutcome | null): void;
}

const instances = new WeakMap<View, OpenRequests>();

/** Records the requests to which clients have not responded yet. */
export class OpenRequests implements ClusterMonitor {
  private readonly view: View;
  private readonly open = new Map<number, ClientRequest>();
  private readonly listeners: RequestListener[] = [];

  private constructor(view: View) {
    this.view = view;
  }

  /** Returns the shared instance of a run, and adds a listener to it. A monitor must list it in its `parts`. */
  static of(view: View, listener: RequestListener): OpenRequests {
    const known = instances.getOrInsertComputed(view, () => new OpenRequests(view));
    known.listeners.push(listener);
    return known;
  }

  /** The open requests, oldest first. */
  get all(): readonly ClientRequest[] {
    return [...this.open.values()];
  }

  /** Returns the oldest open request that fulfils a condition. */
  find(isWanted: (request: ClientRequest) => boolean): ClientRequest | undefined {
    for (const request of this.open.values()) if (isWanted(request)) return request;
    return undefined;
  }

  onRequest(client: NodeIndex, id: number, body: ClusterTypes['Request']): void {
    if (body.kind !== 'operation' || this.view.isMember(client)) return;
    const request = { id, client, op: body.op, at: this.view.now };
    for (const listener of this.listeners) listener.onOpen?.(request);
    this.open.set(id, request);
  }

  onRespond(_node: NodeIndex, id: number, body: ClusterTypes['Response']): void {
    const request = body.kind === 'outcome' ? this.open.get(id) : undefined;
    if (request !== undefined && body.kind === 'outcome') this.close(request, body);
  }

  onStop(node: NodeIndex): void {
    for (const request of this.open.values()) if (request.client === node) this.close(request, null);
  }

  private close(request: ClientRequest, outcome: ClientOutcome | null): void {
    for (const listener of this.listeners) listener.onClose?.(request, outcome);
    this.open.delete(request.id);
  }
}

/** Returns whether a request is a read or a write, and no action of an operator. */
export function isReadOrWrite({ op }: ClientRequest): boolean {
  return op === 'get' || op === 'put' || op === 'cas';
}
