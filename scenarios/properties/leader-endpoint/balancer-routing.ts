import type { Micros } from '../../../sim/index.ts';
import { isUp } from '../../nodes/balancer/server-health.ts';
import type { BalancerSettings } from '../../nodes/balancer/balancer-settings.ts';
import type { BalancerState } from '../../nodes/balancer/balancer-state.ts';
import { downWithin, longestCheck, findShortLimit, upWithin } from '../../nodes/balancer/check-times.ts';
import { asBalancer } from '../../nodes/raft-cluster/types.ts';
import type { Reporter, View } from '../cluster.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';
import { areLinked, isAwake } from '../availability/conditions.ts';

/**
 * The highest one-way latency of the balancer's links, in microseconds, at which the monitor can be sure that
 * a running node's response arrives in time.
 */
const MAX_DELAY: Micros = 50_000;

/** The time within which a running node responds to a check: three round trips and a few saves. */
const MAX_RESPONSE_TIME: Micros = 6 * MAX_DELAY + 300_000;

/**
 * Checks balancer-follows: the balancer sends no request to a node that has long been unable to return 200,
 * and marks a node up that has long been able to. Doubt favours the balancer: the first rule counts a node as
 * able if it might have returned 200, the second only if it certainly would have.
 */
export class BalancerRouting {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly connectivity: Connectivity;
  private readonly balancer: number;
  private readonly settings: BalancerSettings;
  /**
   * By node: when it might have returned 200, for the first rule. `certain` serves the second rule. Both get
   * the same leases, and `refresh` decides what counts as reachable for each.
   */
  private readonly possible: LeaderAvailability[] = [];
  private readonly certain: LeaderAvailability[] = [];
  /** By node: the true time since which it certainly responds to checks, with any status, or Infinity. */
  private readonly responsiveSince: Micros[] = [];
  private readonly waits: Waits;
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
    this.waits = new Waits(view, report, connectivity);
    // The balancer's clock may run slow.
    this.drift = 1 + (2 * driftPpm) / 1_000_000;
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.possible.push(new LeaderAvailability());
      this.certain.push(new LeaderAvailability());
      this.responsiveSince.push(Infinity);
    }
  }

  /** Updates each node's availability after a change of the conditions. */
  refresh(): void {
    const { view, balancer } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (!view.isMember(node)) continue;
      const there = view.link(balancer, node);
      const back = view.link(node, balancer);
      const passable = areLinked(view, balancer, node);
      this.possible[node]?.setReachable(isAwake(view, node) && passable, view.now);
      const clear = there.loss === 0 && back.loss === 0;
      const slowest = Math.max(there.latency[1], back.latency[1]);
      // A check that times out before a response can arrive reveals nothing about the node.
      const roundTrip = there.latency[1] + back.latency[1];
      const prompt = slowest <= MAX_DELAY && findShortLimit(this.settings, roundTrip) === null;
      const held = view.heldUpUntil(balancer, node) > view.now || view.heldUpUntil(node, balancer) > view.now;
      const surely = this.connectivity.runs(node) && passable && clear && prompt && !held;
      this.certain[node]?.setReachable(surely, view.now);
      this.responsiveSince[node] = surely
        ? Math.min(this.responsiveSince[node] ?? Infinity, view.now)
        : Infinity;
      this.scheduleCheck(node);
    }
  }

  /** Records the true time at which a node's lease ends, or 0 if it has none. */
  onLease(node: number, end: Micros): void {
    const { now } = this.view;
    this.possible[node]?.setLease(end, now);
    this.certain[node]?.setLease(end, now);
    this.scheduleCheck(node);
  }

  /** Records that a node's 200 response has arrived at the balancer. */
  onSuccessResponse(node: number, sentAt: Micros): void {
    this.possible[node]?.onSuccessResponse(sentAt, this.view.now);
  }

  /** Checks a client request that the balancer forwards to a node that it has just chosen. */
  checkForwarded(node: number): void {
    const unable = this.possible[node]?.unavailableFor(this.view.now) ?? 0;
    if (unable > 0) this.report.exercise('balancer-follows');
    // A check that began before the node became responsive can take the full timeout.
    const wasResponsive =
      (this.responsiveSince[node] ?? Infinity) + longestCheck(this.settings) <= this.view.now - unable;
    const bound = this.withDrift(downWithin(this.settings, wasResponsive ? MAX_RESPONSE_TIME : Infinity));
    if (unable <= bound) return;
    const seen = `a request to a node that has been unable to for ${unable} µs`;
    this.violate(
      node,
      `still sends requests to ${this.view.name(node)}, which has long been unable to return 200`,
      `only to nodes able to return 200 ${bound} µs ago`,
      seen,
      unable,
    );
  }

  /**
   * Reports a violation if the balancer marks a server down that has been reachable with a lease for long
   * enough to pass its health checks.
   */
  onMarkedDown(node: number): void {
    if ((this.certain[node]?.availableFor(this.view.now) ?? 0) >= this.reachBound) this.checkMarkedUp(node);
  }

  private get reachBound(): Micros {
    return this.withDrift(upWithin(this.settings, MAX_RESPONSE_TIME));
  }

  private withDrift(duration: Micros): Micros {
    return Math.ceil(duration * this.drift) + 2;
  }

  private scheduleCheck(node: number): void {
    if (!this.waits.has(node) && this.timeLeft(node) >= 0) this.waits.start(this.expectMarkedUp(node), node);
  }

  /** Returns the time until a node has been reachable with a lease for long enough to pass its health checks, or NaN if it is not now. */
  private timeLeft(node: number): Micros {
    const [certain, { now }] = [this.certain[node], this.view];
    return certain?.isAvailable(now) === true ? this.reachBound - certain.availableFor(now) : NaN;
  }

  private *expectMarkedUp(node: number): Wait {
    do yield this.view.now + this.timeLeft(node);
    while (this.timeLeft(node) > 0);
    if (this.timeLeft(node) <= 0) this.checkMarkedUp(node);
  }

  private checkMarkedUp(node: number): void {
    this.report.exercise('balancer-follows');
    const state = asBalancer(this.view.state(this.balancer));
    if (state === undefined || isServerUp(state, node)) return;
    const able = this.certain[node]?.availableFor(this.view.now) ?? 0;
    const expected = `up within ${this.reachBound} µs`;
    this.violate(
      node,
      `has not marked ${this.view.name(node)} up, although it has long been able to return 200`,
      expected,
      `down, although it has been able to return 200 for ${able} µs`,
      able,
    );
  }

  private violate(node: number, what: string, expected: string, seen: string, waited: Micros): void {
    const { view, balancer } = this;
    this.report.violate('balancer-follows', {
      node: balancer,
      others: [node],
      message: `${view.name(balancer)} ${what}.`,
      expected,
      seen,
      since: Math.max(0, view.now - waited),
    });
  }
}

/** Returns whether the balancer has this node marked up, and so would send clients to it. */
export function isServerUp(state: BalancerState, node: number): boolean {
  const server = state.fixed.servers.indexOf(node);
  const health = state.backends[server]?.health;
  return health !== undefined && isUp(health, state.fixed.settings);
}

/** The rounding error of converting a lease's end from local to true time, in microseconds. */
const ROUNDING = 2;

/**
 * Tracks the periods in which one node is available as leader, that is, is reachable and holds a lease. It is
 * updated only on changes.
 */
class LeaderAvailability {
  private isReachable = false;
  /** The true time at which the node's lease ends. */
  private leaseEnd = 0;
  /** The true time at which the current or last period of availability began. */
  private since = 0;
  /** The last true time at which the node is known to have been available. */
  private last = 0;

  /** Sets whether the node is running and reachable. */
  setReachable(isReachable: boolean, now: Micros): void {
    this.settle(now);
    const was = this.isAvailable(now);
    this.isReachable = isReachable;
    if (!was && this.isAvailable(now)) this.since = now;
  }

  setLease(end: Micros, now: Micros): void {
    this.settle(now);
    const was = this.isAvailable(now);
    this.leaseEnd = end;
    if (!was && this.isAvailable(now)) this.since = now;
  }

  isAvailable(now: Micros): boolean {
    return this.isReachable && now < this.leaseEnd;
  }

  /**
   * Records that a 200 response has arrived at the balancer. If it was sent while the node was available as
   * leader, that period is extended to now, because the balancer cannot know that it has ended.
   */
  onSuccessResponse(sentAt: Micros, now: Micros): void {
    this.settle(now);
    if (sentAt <= this.last + ROUNDING) this.last = Math.max(this.last, now);
  }

  /** Returns the time for which the node has been unavailable, or 0 if it is available. */
  unavailableFor(now: Micros): Micros {
    this.settle(now);
    return this.isAvailable(now) ? 0 : now - this.last;
  }

  /** Returns the time for which the node has been available without interruption, or 0 if it is not. */
  availableFor(now: Micros): Micros {
    return this.isAvailable(now) ? now - this.since : 0;
  }

  /** Brings `last` up to date. Call it before reading `last`, and before changing reachability or lease. */
  private settle(now: Micros): void {
    if (this.isReachable) this.last = Math.max(this.last, Math.min(now, this.leaseEnd));
  }
}
