import { SECOND } from '../../../sim/index.ts';
import type { Fault, Micros, Monitor, ProcessTypes, WorldView } from '../../../sim/index.ts';

/** What a member believes about leadership. Both implementations of Raft are observed through it. */
export interface Belief {
  readonly leads: boolean;
  readonly knowsLeader: boolean;
}

/** What followed one isolation of the leader. Times count from the isolation, and are Infinity if it ended first. */
export interface Failover {
  /** The time until another member became the leader. */
  failover: Micros;
  /** The time until the isolated leader stepped down. */
  stepDown: Micros;
  /** The longest time for which one of the other members knew no leader. The leaderless warning measures this. */
  leaderless: Micros;
}

/** The times at which both clusters lose their leader. */
export const SCHEDULE = {
  /** The start of the first isolation, which leaves time for a first election with a split vote. */
  first: 20 * SECOND,
  /** The length of an isolation, which leaves time for a follower's timer (9 s) and a second attempt (10 s). */
  isolation: 20 * SECOND,
  /** The interval between isolations, which leaves time for the old leader to catch up. */
  period: 35 * SECOND,
} as const;

/** Measures a failover for each isolation of a leader. */
export class FailoverWatch<T extends ProcessTypes> implements Monitor<T> {
  readonly failovers: Failover[] = [];
  private readonly view: WorldView<T>;
  private readonly beliefOf: (state: T['State'] | undefined) => Belief | undefined;
  private isolation: { readonly name: string; readonly from: Micros; readonly times: Failover } | null = null;
  /** By node: the time at which it forgot its leader during the current isolation. */
  private readonly leaderlessSince = new Map<number, Micros>();

  constructor(view: WorldView<T>, beliefOf: (state: T['State'] | undefined) => Belief | undefined) {
    this.view = view;
    this.beliefOf = beliefOf;
  }

  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'isolate') return;
    if (!ended) {
      const times = { failover: Infinity, stepDown: Infinity, leaderless: 0 };
      this.isolation = { name: fault.node, from: this.view.now, times };
    } else if (this.isolation !== null) {
      const { times } = this.isolation;
      this.failovers.push(this.leaderlessSince.size === 0 ? times : { ...times, leaderless: Infinity });
      this.isolation = null;
      this.leaderlessSince.clear();
    }
  }

  onStep(node: number, _before: T['State'] | undefined, after: T['State']): void {
    const belief = this.beliefOf(after);
    if (this.isolation === null || belief === undefined) return;
    const { now } = this.view;
    const { name, from, times } = this.isolation;
    if (this.view.name(node) === name) {
      if (!belief.leads) times.stepDown = Math.min(times.stepDown, now - from);
      return;
    }
    if (belief.leads) times.failover = Math.min(times.failover, now - from);
    const since = this.leaderlessSince.get(node) ?? now;
    times.leaderless = Math.max(times.leaderless, now - since);
    if (belief.knowsLeader) this.leaderlessSince.delete(node);
    else this.leaderlessSince.set(node, since);
  }
}
