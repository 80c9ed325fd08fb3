import { AttemptCounter } from '../../sim/index.ts';
import type { Attempts, NodeIndex } from '../../sim/index.ts';
import type { ClusterMonitor } from '../properties/cluster.ts';
import { clientTerms } from '../raft-cluster/client-terms.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { UnservedOperations } from './attention.ts';

/** The reason for an operation that was still pending at the end of the run. */
const PENDING_REASON = 'NO_ANSWER';

/** Counts the clients' operations, and the reasons why they were not served. */
export class ClientAttempts implements ClusterMonitor {
  private readonly open = new Map<number, { readonly client: NodeIndex; readonly what: string }>();
  /** The number of unserved operations for each reason. */
  private readonly reasons = new Map<string, number>();
  private served = 0;
  private unknownWrites = 0;

  onRequest(node: NodeIndex, id: number, body: ClusterTypes['Request'], origin: NodeIndex): void {
    const description = origin < 0 ? clientTerms.asks(body) : null;
    if (description !== null) this.open.set(id, { client: node, what: description });
  }

  onRespond(_node: NodeIndex, id: number, body: ClusterTypes['Response']): void {
    const operation = this.open.get(id);
    if (operation === undefined) return;
    this.open.delete(id);
    if (body.kind !== 'outcome') return;
    if (!('reason' in body)) {
      this.served += 1;
      return;
    }
    if (body.status === 'unknown' && operation.what === 'write') this.unknownWrites += 1;
    // Only clients refuse with this reason. Rename it, so that readers do not suspect overloaded servers.
    const reason = body.reason === 'OVERLOADED' ? 'CLIENT_QUEUE_FULL' : body.reason;
    this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + 1);
  }

  /** Discards the pending operations of a client that goes down. */
  onStop(node: NodeIndex): void {
    for (const [id, { client }] of this.open) if (client === node) this.open.delete(id);
  }

  /** The completed operations with their outcomes, or null if there were none. */
  get attempts(): Attempts | null {
    const counter = new AttemptCounter('operations');
    counter.succeed(this.served);
    for (const [reason, times] of this.reasons) counter.fail(reason, reason, times);
    return counter.attempts;
  }

  /**
   * Returns the unserved operations, or null if there were none. Pending ones count only if the run `passed`,
   * because a violation ends it abruptly.
   */
  unserved(passed: boolean): UnservedOperations | null {
    const { open, served, unknownWrites } = this;
    const reasons = new Map(this.reasons);
    if (passed && open.size > 0) reasons.set(PENDING_REASON, (reasons.get(PENDING_REASON) ?? 0) + open.size);
    const [first, ...others] = [...reasons].sort(([, a], [, b]) => b - a);
    if (first === undefined) return null;
    const [reason, times] = first;
    const unserved = others.reduce((sum, [, each]) => sum + each, times);
    const total = served + unserved;
    return { asked: total, unserved, reason, times, ...(unknownWrites > 0 && { unknownWrites }) };
  }
}
