import { AttemptCounter } from '../../sim/index.ts';
import type { Attempts, NodeIndex } from '../../sim/index.ts';
import type { ClusterMonitor } from '../properties/cluster.ts';
import { clientTerms } from '../raft-cluster/client-terms.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { UnservedOperations } from './attention.ts';

/** Why an operation was not served whose client still waited as the run ended. */
const OPEN = 'NO_ANSWER';

/** Counts what clients have asked for, and why it came to nothing. */
export class ClientAttempts implements ClusterMonitor {
  private readonly open = new Map<number, { readonly client: NodeIndex; readonly what: string }>();
  /** How often each reason was given for not serving an operation. */
  private readonly reasons = new Map<string, number>();
  private served = 0;
  private unknownWrites = 0;

  onRequest(node: NodeIndex, id: number, body: ClusterTypes['Request'], origin: NodeIndex): void {
    const what = origin < 0 ? clientTerms.asks(body) : null;
    if (what !== null) this.open.set(id, { client: node, what });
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
    // Clients alone refuse with this reason, and readers would look for servers with too much to do.
    const reason = body.reason === 'OVERLOADED' ? 'CLIENT_QUEUE_FULL' : body.reason;
    this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + 1);
  }

  /** Who goes down waits no longer. */
  onStop(node: NodeIndex): void {
    for (const [id, { client }] of this.open) if (client === node) this.open.delete(id);
  }

  /** All that came to an end, and what came of it; null: nothing. */
  get attempts(): Attempts | null {
    const counter = new AttemptCounter('operations');
    counter.succeed(this.served);
    for (const [reason, times] of this.reasons) counter.fail(reason, reason, times);
    return counter.attempts;
  }

  /** What was not served; null: nothing. `passed`: a violation ends a run in the middle of everything, and what is open then is no news. */
  unserved(passed: boolean): UnservedOperations | null {
    const { open, served, unknownWrites } = this;
    const reasons = new Map(this.reasons);
    if (passed && open.size > 0) reasons.set(OPEN, (reasons.get(OPEN) ?? 0) + open.size);
    const [first, ...others] = [...reasons].sort(([, a], [, b]) => b - a);
    if (first === undefined) return null;
    const [reason, times] = first;
    const unserved = others.reduce((sum, [, each]) => sum + each, times);
    const asked = served + unserved;
    return { asked, unserved, reason, times, ...(unknownWrites > 0 && { unknownWrites }) };
  }
}
