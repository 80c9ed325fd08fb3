import { ClockTrust, leaseHint } from '../../tracking/clock-trust.ts';
import type { Payload, Reporter, View, ClusterContext } from '../../cluster.ts';

/**
 * Checks read-your-writes: a read that a client sends after its own write was acknowledged reflects that
 * write. Reads are identified by their tags.
 */
export class OwnWrites {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly trust: ClockTrust;
  /** Whether reads can rely on leases, and therefore on clocks. */
  private readonly byLease: boolean;
  /** By client: the highest index of a write that was acknowledged to it. */
  private readonly known: number[] = [];
  /** By client: the number (tag) that identifies its current read request, and that retries repeat. */
  private readonly tags: number[] = [];
  /** By client: the index of its last acknowledged write when it first sent its current read. */
  private readonly floors: number[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.trust = ClockTrust.of(context, view);
    this.byLease = context.options.reads === 'lease';
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.known.push(0);
      this.tags.push(-1);
      this.floors.push(0);
    }
  }

  /**
   * Records the start of a client's read. A retry, which has the same request number (tag), is the same read.
   */
  onSend(client: number, payload: Payload): void {
    if (payload.kind !== 'read' || this.tags[client] === payload.tag) return;
    this.tags[client] = payload.tag;
    this.floors[client] = this.known[client] ?? 0;
  }

  /** Records an acknowledged write, or checks the response to a read. */
  onDeliver(client: number, from: number, payload: Payload): void {
    if (payload.kind === 'result') {
      if (payload.index > (this.known[client] ?? 0)) this.known[client] = payload.index;
    } else if (payload.kind === 'answer' && payload.tag === this.tags[client]) {
      this.checkRead(client, from, payload.index);
    }
  }

  /** Forgets the writes of a client that has restarted. */
  onStart(client: number): void {
    this.known[client] = 0;
    this.tags[client] = -1;
  }

  private checkRead(client: number, from: number, index: number): void {
    const floor = this.floors[client] ?? 0;
    if (floor > 0) this.report.exercise('read-your-writes');
    if (index >= floor) return;
    this.report.violate('read-your-writes', {
      node: from,
      others: [client],
      message: `${this.view.name(client)} reads a state from ${this.view.name(from)} that does not include its own earlier write.${leaseHint(this.trust, this.byLease)}`,
      expected: `a state at ${floor} or later`,
      seen: `the state at ${index}`,
    });
  }
}
