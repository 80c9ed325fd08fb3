import { AttemptCounter } from '../../../../sim/index.ts';
import type { Attempts } from '../../../../sim/index.ts';
import type { ClusterMonitor, View } from '../../../properties/cluster.ts';
import { OpenRequests, isReadOrWrite } from '../../../properties/tracking/open-requests.ts';
import type { ClientRequest, RequestListener } from '../../../properties/tracking/open-requests.ts';
import type { ClientOutcome } from '../../../nodes/raft-cluster/client-state.ts';
import type { UnservedOperations } from '../attention.ts';

/** The reason for an operation that was still pending at the end of the run. */
const PENDING_REASON = 'NO_ANSWER';

/** Counts the clients' operations, and the reasons why they were not served. */
export class ClientAttempts implements ClusterMonitor, RequestListener {
  readonly parts: readonly ClusterMonitor[];
  private readonly requests: OpenRequests;
  /** The number of unserved operations for each reason. */
  private readonly reasons = new Map<string, number>();
  private served = 0;
  private unknownWrites = 0;

  constructor(view: View) {
    this.requests = OpenRequests.of(view, this);
    this.parts = [this.requests];
  }

  onClose(request: ClientRequest, body: ClientOutcome | null): void {
    if (body === null || !isReadOrWrite(request)) return;
    if (!('reason' in body)) {
      this.served += 1;
      return;
    }
    if (body.status === 'unknown' && request.op !== 'get') this.unknownWrites += 1;
    // Only clients refuse with this reason. Rename it, so that readers do not suspect overloaded servers.
    const reason = body.reason === 'OVERLOADED' ? 'CLIENT_QUEUE_FULL' : body.reason;
    this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + 1);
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
    const { served, unknownWrites } = this;
    const open = this.requests.all.filter(isReadOrWrite).length;
    const reasons = new Map(this.reasons);
    if (passed && open > 0) reasons.set(PENDING_REASON, (reasons.get(PENDING_REASON) ?? 0) + open);
    const [first, ...others] = [...reasons].sort(([, a], [, b]) => b - a);
    if (first === undefined) return null;
    const [reason, times] = first;
    const unserved = others.reduce((sum, [, each]) => sum + each, times);
    const total = served + unserved;
    return { asked: total, unserved, reason, times, ...(unknownWrites > 0 && { unknownWrites }) };
  }
}
