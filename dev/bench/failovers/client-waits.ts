import type { ClusterTypes } from '../../../scenarios/nodes/raft-cluster/types.ts';
import type { Fault, Micros, Monitor, WorldView } from '../../../sim/index.ts';

/**
 * Measures, for each leader crash and each simulated client, the time until a request sent after the crash is
 * served.
 */
export class ClientWaits implements Monitor<ClusterTypes> {
  readonly sendsOf = ['command', 'read', 'open-session'];
  readonly all: Micros[] = [];
  private readonly view: WorldView<ClusterTypes>;
  private readonly sentAt = new Map<number, Micros>();
  private readonly waiting = new Set<number>();
  private crashedAt: Micros = 0;

  constructor(view: WorldView<ClusterTypes>) {
    this.view = view;
  }

  onFault({ kind }: Fault, ended: boolean): void {
    if (kind !== 'crash' || ended) return;
    this.crashedAt = this.view.now;
    for (const client of this.sentAt.keys()) this.waiting.add(client);
  }

  onSend(from: number): void {
    this.sentAt.set(from, this.view.now);
  }

  onRespond(node: number, _id: number, body: ClusterTypes['Response']): void {
    const isServed = body.kind === 'outcome' && (body.status === 'written' || body.status === 'read');
    if (!isServed || (this.sentAt.get(node) ?? 0) < this.crashedAt || !this.waiting.delete(node)) return;
    this.all.push(this.view.now - this.crashedAt);
  }
}
