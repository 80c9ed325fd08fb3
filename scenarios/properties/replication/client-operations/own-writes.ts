import { Checker } from '../../checker.ts';
import type { Payload } from '../../cluster.ts';
import { ClockTrust } from '../../tracking/clock-trust.ts';

/**
 * Checks read-your-writes: a read that a client sends after its own write was acknowledged reflects that write. No fault
 * exempts it, but a client that restarts forgets its writes.
 */
export class OwnWrites extends Checker {
  readonly sendsOf = ['read'];
  readonly deliversOf = ['result', 'answer'];
  private readonly trust = this.use(ClockTrust.of(this.context, this.view));
  /** By client: the highest index of a write that was acknowledged to it. */
  private readonly written: number[] = [];
  /** By client: the tag of its current read, which retries repeat, and the value of `written` when it first sent that. */
  private readonly reads: ({ readonly tag: number; readonly floor: number } | undefined)[] = [];

  onSend(client: number, _to: number, payload: Payload): void {
    if (payload.kind === 'read' && this.reads[client]?.tag !== payload.tag)
      this.reads[client] = { tag: payload.tag, floor: this.written[client] ?? 0 };
  }

  onDeliver(from: number, client: number, payload: Payload): void {
    if (payload.kind === 'result') this.written[client] = Math.max(payload.index, this.written[client] ?? 0);
    const read = this.reads[client];
    if (payload.kind !== 'answer' || payload.tag !== read?.tag) return;
    if (read.floor > 0) this.report.exercise('read-your-writes');
    if (payload.index >= read.floor) return;
    this.violate('read-your-writes', from, {
      others: [client],
      message: `${this.name(client)} reads a state from ${this.name(from)} that does not include its own earlier write.${this.trust.hint}`,
      expected: `a state at ${read.floor} or later`,
      seen: `the state at ${payload.index}`,
    });
  }

  onStart(client: number): void {
    this.written[client] = 0;
    this.reads[client] = undefined;
  }
}
