import { leaseUntil } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { MemberState, View } from '../../cluster.ts';

/**
 * Tracks, in true time, since when each leader has held a lease without interruption, and for how long any
 * leader has held one.
 */
export class LeaseTimes {
  private readonly view: View;
  private readonly since: Micros[] = [];
  private readonly end: Micros[] = [];
  private readonly term: number[] = [];
  /** The true time up to which lease time has been accumulated, or -1 before the first lease. */
  private settledAt = -1;
  private held = 0;
  private whole = 0;

  constructor(view: View) {
    this.view = view;
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.since.push(-1);
      this.end.push(-1);
      this.term.push(-1);
    }
  }

  /** Reads a node's lease from its new state. */
  update(node: number, state: MemberState): void {
    const local = leaseUntil(state);
    if (local < 0 && (this.end[node] ?? -1) < 0) return;
    const { now } = this.view;
    const end = local < 0 ? -1 : this.view.trueTimeOf(node, local);
    if (end === this.end[node] && this.term[node] === state.durable.term) return;
    this.accumulate();
    const valid = end > now;
    if (valid && this.settledAt < 0) this.settledAt = now;
    if (!valid) this.since[node] = -1;
    else if (!this.holdsLease(node) || this.term[node] !== state.durable.term) this.since[node] = now;
    this.end[node] = end;
    this.term[node] = state.durable.term;
  }

  /** Ends the lease of a node that has stopped. */
  onStop(node: number): void {
    this.accumulate();
    this.since[node] = -1;
    this.end[node] = -1;
  }

  /**
   * Returns the true time since which the node has held a lease without interruption, or -1 if it holds none.
   */
  sinceOf(node: number): Micros {
    return this.holdsLease(node) ? (this.since[node] ?? -1) : -1;
  }

  /**
   * Returns the milliseconds accumulated since the last call, and resets them. `n` is all time since the
   * run's first lease, and `right` is the part in which some leader held a lease.
   */
  takeTotals(): { readonly right: number; readonly n: number } {
    this.accumulate();
    const totals = { right: Math.round(this.held / 1000), n: Math.round(this.whole / 1000) };
    this.held = 0;
    this.whole = 0;
    return totals;
  }

  private holdsLease(node: number): boolean {
    return (this.end[node] ?? -1) > this.view.now;
  }

  private accumulate(): void {
    const { now } = this.view;
    if (this.settledAt < 0 || now <= this.settledAt) return;
    let latest = 0;
    for (const end of this.end) if (end > latest) latest = end;
    this.held += Math.max(0, Math.min(now, latest) - this.settledAt);
    this.whole += now - this.settledAt;
    this.settledAt = now;
  }
}
