import type { Micros } from '../../../sim/index.ts';
import { isUp } from '../../balancer/server-health.ts';
import type { BalancerSettings } from '../../balancer/balancer-settings.ts';
import type { BalancerState } from '../../balancer/balancer-state.ts';
import { downWithin, longestCheck, findShortLimit, upWithin } from '../../balancer/check-times.ts';
import { asBalancer } from '../../raft-cluster/types.ts';
import type { Reporter, View } from '../cluster.ts';
import type { Connectivity } from '../connectivity.ts';
import { NodeAlarms } from '../alarms.ts';

/** The balancer's links may take this long for the bound to be promised. */
const MAX_DELAY: Micros = 50_000;

/** A node that runs answers a check within this: there and back twice, and a few saves in between. */
const ANSWERING: Micros = 4 * MAX_DELAY + 400_000;

/**
 * balancer-follows: the balancer sends nothing to a node that has long been unable to answer 200, and has one as up that
 * has long been able to. For the former a node that might have answered counts as able, for the latter only one that
 * surely would have.
 */
export class Following {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly connectivity: Connectivity;
  private readonly balancer: number;
  private readonly settings: BalancerSettings;
  private readonly might: LeaderAvailability[] = [];
  private readonly would: LeaderAvailability[] = [];
  /** Since when each node surely answers checks, 200 or not; Infinity while it may not. */
  private readonly answersSince: Micros[] = [];
  /** Set to the end of the bound within which each node is to be reached. */
  private readonly alarms: NodeAlarms;
  private readonly drift: number;

  constructor(
    view: View,
    report: Reporter,
    connectivity: Connectivity,
    balancer: number,
    settings: BalancerSettings,
    driftPpm: number,
  ) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    this.balancer = balancer;
    this.settings = settings;
    this.alarms = new NodeAlarms(view, report);
    // The balancer's clock may run slow.
    this.drift = 1 + (2 * driftPpm) / 1_000_000;
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.might.push(new LeaderAvailability());
      this.would.push(new LeaderAvailability());
      this.answersSince.push(Infinity);
    }
  }

  /** The conditions have changed. */
  refresh(): void {
    const { view, balancer } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (!view.isMember(node)) continue;
      const there = view.link(balancer, node);
      const back = view.link(node, balancer);
      const passable = !there.cut && !there.clogged && !back.cut && !back.clogged;
      const up = view.isUp(node) && !view.isPaused(node);
      this.might[node]?.setOpen(up && passable, view.now);
      const clear = there.loss === 0 && back.loss === 0;
      const slowest = Math.max(there.latency[1], back.latency[1]);
      // A check that times out before an answer can arrive says nothing of the node.
      const roundTrip = there.latency[1] + back.latency[1];
      const prompt = slowest <= MAX_DELAY && findShortLimit(this.settings, roundTrip) === null;
      const held = view.heldUpUntil(balancer, node) > view.now || view.heldUpUntil(node, balancer) > view.now;
      const surely = this.connectivity.runs(node) && passable && clear && prompt && !held;
      this.would[node]?.setOpen(surely, view.now);
      this.answersSince[node] = surely ? Math.min(this.answersSince[node] ?? Infinity, view.now) : Infinity;
      this.await(node);
    }
  }

  /** A node's lease ends at that true time. */
  leased(node: number, end: Micros): void {
    const { now } = this.view;
    this.might[node]?.setLease(end, now);
    this.would[node]?.setLease(end, now);
    this.await(node);
  }

  /** A node's 200 arrives at the balancer. */
  heard(node: number, sentAt: Micros): void {
    this.might[node]?.heard(sentAt, this.view.now);
  }

  /** The balancer passes a client's request on to a node, over a connection that it has just chosen. */
  sent(node: number): void {
    const unable = this.might[node]?.unableFor(this.view.now) ?? 0;
    if (unable > 0) this.report.exercise('balancer-follows');
    // A check that began before the node answered may take as long as any.
    const answered =
      (this.answersSince[node] ?? Infinity) + longestCheck(this.settings) <= this.view.now - unable;
    const bound = this.within(downWithin(this.settings, answered ? ANSWERING : Infinity));
    if (unable <= bound) return;
    const seen = `a request to a node that was not for ${unable} µs`;
    this.wrong(node, 'still sends requests to', `only to nodes able to return 200 ${bound} µs ago`, seen);
  }

  /** A node may have been able for as long as the bound. */
  wake(): void {
    const { now } = this.view;
    this.alarms.ring((node) => {
      if ((this.would[node]?.ableFor(now) ?? 0) >= this.reachBound) this.reaches(node);
      else this.await(node);
    });
  }

  /** The balancer has marked a server down. */
  markedDown(node: number): void {
    if ((this.would[node]?.ableFor(this.view.now) ?? 0) >= this.reachBound) this.reaches(node);
  }

  private get reachBound(): Micros {
    return this.within(upWithin(this.settings, ANSWERING));
  }

  private within(duration: Micros): Micros {
    return Math.ceil(duration * this.drift) + 2;
  }

  private await(node: number): void {
    const { now } = this.view;
    if (this.would[node]?.isAble(now) !== true || this.alarms.isSet(node)) return;
    const left = this.reachBound - (this.would[node]?.ableFor(now) ?? 0);
    if (left >= 0) this.alarms.set(node, now + left);
  }

  private reaches(node: number): void {
    this.report.exercise('balancer-follows');
    const state = asBalancer(this.view.state(this.balancer));
    if (state === undefined || isServerUp(state, node)) return;
    const able = this.would[node]?.ableFor(this.view.now) ?? 0;
    const expected = `up within ${this.reachBound} µs`;
    this.wrong(
      node,
      'does not reach',
      expected,
      `down, although it has been able to return 200 for ${able} µs`,
    );
  }

  private wrong(node: number, what: string, expected: string, seen: string): void {
    const { view, balancer } = this;
    this.report.violate('balancer-follows', {
      node: balancer,
      others: [node],
      message: `${view.name(balancer)} ${what} ${view.name(node)}.`,
      expected,
      seen,
    });
  }
}

/** Whether the balancer would send a client to this node. */
export function isServerUp(state: BalancerState, node: number): boolean {
  const server = state.fixed.servers.indexOf(node);
  const health = state.backends[server]?.health;
  return health !== undefined && isUp(health, state.fixed.settings);
}

/** A lease ends by the node's own clock: its true time is rounded. */
const ROUNDING = 2;

/**
 * Since when one node has been able to do something, and when it last was: it is able while it is `open` and its lease has
 * not ended. Told of changes only; between them nothing needs to be looked at.
 */
class LeaderAvailability {
  private open = false;
  /** True time at which its lease ends. */
  private leaseEnd = 0;
  /** True time at which the present, or the last, span of being able began. */
  private since = 0;
  /** The last true time at which it is known to have been able. */
  private last = 0;

  /** Whether it runs and can be reached. */
  setOpen(open: boolean, now: Micros): void {
    this.settle(now);
    const was = this.isAble(now);
    this.open = open;
    if (!was && this.isAble(now)) this.since = now;
  }

  setLease(end: Micros, now: Micros): void {
    this.settle(now);
    const was = this.isAble(now);
    this.leaseEnd = end;
    if (!was && this.isAble(now)) this.since = now;
  }

  isAble(now: Micros): boolean {
    return this.open && now < this.leaseEnd;
  }

  /** What it sent while it was able arrives only now: until then nobody could know better. */
  heard(sentAt: Micros, now: Micros): void {
    this.settle(now);
    if (sentAt <= this.last + ROUNDING) this.last = Math.max(this.last, now);
  }

  /** For how long it has not been able; 0 if it is. */
  unableFor(now: Micros): Micros {
    this.settle(now);
    return this.isAble(now) ? 0 : now - this.last;
  }

  /** For how long it has been able without a break; 0 if it is not. */
  ableFor(now: Micros): Micros {
    return this.isAble(now) ? now - this.since : 0;
  }

  private settle(now: Micros): void {
    if (this.open) this.last = Math.max(this.last, Math.min(now, this.leaseEnd));
  }
}
