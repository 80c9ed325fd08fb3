import { leaseUntil } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { Checker } from '../../checker.ts';
import type { MemberState } from '../../cluster.ts';

/** Tracks, in true time, since when each leader has held a lease without interruption, and for how long any leader has held one. */
export class LeaseTimes extends Checker {
  private readonly leases = new Map<number, { since: Micros; end: Micros; term: number }>();
  /** The start of the first lease, and the time up to which `held` has been accumulated. Both are Infinity before it. */
  private firstAt = Infinity;
  private settledAt = Infinity;
  private held = 0;

  /** Reads a node's lease from its new state. */
  update(node: number, state: MemberState): void {
    const local = leaseUntil(state);
    if (local < 0) return this.onStop(node);
    this.accumulate();
    const { now } = this.view;
    const [end, { term }] = [this.view.trueTimeOf(node, local), state.durable];
    const earlier = this.leases.get(node);
    const since = earlier?.term === term && earlier.end > now ? earlier.since : now;
    this.leases.set(node, { since, end, term });
    if (end > now && this.firstAt === Infinity) this.firstAt = this.settledAt = now;
  }

  onStop(node: number): void {
    if (this.leases.has(node)) this.accumulate();
    this.leases.delete(node);
  }

  /** A change of a clock's rate moves the true time at which a lease ends. */
  onConditions(): void {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = this.stateOf(node);
      if (state !== undefined) this.update(node, state);
    }
  }

  /** Returns the true time since which the node has held a lease without interruption, or -1 if it holds none. */
  sinceOf(node: number): Micros {
    const lease = this.leases.get(node);
    return lease !== undefined && lease.end > this.view.now ? lease.since : -1;
  }

  /** Returns the milliseconds since the run's first lease (`n`), and those in which some leader held one (`right`). */
  totals(): { readonly right: number; readonly n: number } {
    this.accumulate();
    const whole = Math.max(0, this.view.now - this.firstAt);
    return { right: Math.round(this.held / 1000), n: Math.round(whole / 1000) };
  }

  private accumulate(): void {
    const { now } = this.view;
    if (now <= this.settledAt) return;
    let latest = this.settledAt;
    for (const { end } of this.leases.values()) latest = Math.max(latest, end);
    this.held += Math.min(now, latest) - this.settledAt;
    this.settledAt = now;
  }
}
