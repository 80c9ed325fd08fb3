import type { Fault, Micros, NodeIndex } from '../../sim/index.ts';
import { memberNodes } from '../facts/members.ts';
import type { ClusterMonitor, View } from '../properties/cluster.ts';
import { hasRunningMajority } from '../properties/guarantees/single-leader/connected-majority.ts';
import { asClient } from '../raft-cluster/types.ts';

/** Tracks when a partition has left a client, or its balancer, on a side without a majority. */
export class CutOffClients implements ClusterMonitor {
  private readonly view: View;
  /** Whether a partition has named a node that is no member. Until then, there is nothing to track. */
  private isNeeded = false;
  /** By client: the end of the last period in which it was cut off, or Infinity during one. */
  private readonly cutOffUntil = new Map<NodeIndex, Micros>();

  constructor(view: View) {
    this.view = view;
  }

  onFault(fault: Fault): void {
    if (fault.kind !== 'partition') return;
    const { view } = this;
    const named = fault.groups.flat();
    for (let node = 0; node < view.nodeCount; node += 1)
      this.isNeeded ||= !view.isMember(node) && named.includes(view.name(node));
    this.onConditions();
  }

  onConditions(): void {
    if (!this.isNeeded) return;
    const { view, cutOffUntil } = this;
    for (let client = 0; client < view.nodeCount; client += 1) {
      const [server] = asClient(view.state(client))?.fixed.servers ?? [];
      if (server === undefined) continue;
      const entry = view.isMember(server) ? client : server;
      const reaches = (member: NodeIndex): boolean => this.areLinked(entry, member);
      const isConnected =
        this.areLinked(client, entry) &&
        (memberNodes(view).every(reaches) || hasRunningMajority(view, reaches));
      if (!isConnected) cutOffUntil.set(client, Infinity);
      else if (cutOffUntil.get(client) === Infinity) cutOffUntil.set(client, view.now);
    }
  }

  /** Whether the client was cut off at some time after `from`. */
  wasSince(client: NodeIndex, from: Micros): boolean {
    return (this.cutOffUntil.get(client) ?? -1) > from;
  }

  private areLinked(a: NodeIndex, b: NodeIndex): boolean {
    return a === b || !(this.view.link(a, b).cut || this.view.link(b, a).cut);
  }
}
