import type { Micros } from '../../../sim/index.ts';
import { missing } from '../../../sim/primitives/values/missing.ts';
import type { BalancerState } from '../../nodes/balancer/balancer-state.ts';
import { downWithin, findShortLimit, longestCheck, upWithin } from '../../nodes/balancer/check-times.ts';
import { FORWARDED_KINDS, isReused } from '../../nodes/balancer/connections.ts';
import { isUp } from '../../nodes/balancer/server-health.ts';
import { kindOf, payloadKinds } from '../../nodes/raft-cluster/digest.ts';
import { asBalancer, asMember } from '../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import { areLinked, isAwake } from '../availability/conditions.ts';
import { Checker } from '../checker.ts';
import type { MemberState, NodeState, Payload } from '../cluster.ts';
import type { Wait } from '../time/waits.ts';
import { balancerNode } from '../tracking/balancer-of.ts';
import { leaseEndOf } from './expected-response.ts';

/** The highest one-way latency of the balancer's links at which a running node's response certainly arrives in time. */
const MAX_DELAY: Micros = 50_000;

/** The time within which a running node responds to a check: three round trips and a few saves. */
const MAX_RESPONSE_TIME: Micros = 6 * MAX_DELAY + 300_000;

/**
 * Checks balancer-follows: the balancer sends no request to a node that has been unable to return 200 for as long as
 * `fall` checks take, and marks a node up that has been able to for as long as one failed and `rise` passed checks
 * take.
 *
 * A request is exempt if the balancer has not chosen a server for it: it uses an open connection, or is a retry. A node
 * need not be marked up while a fault affects it, its links to the balancer lose messages or take over 50 ms, or a
 * check times out before its response can arrive. A run with TCP checks is exempt, because they do not identify the
 * leader.
 */
export class BalancerRouting extends Checker {
  readonly sendsOf = ['connect', ...FORWARDED_KINDS];
  readonly deliversOf = ['http-response'];
  private readonly balancer = balancerNode(this.view);
  private readonly settings = this.context.balancer ?? missing('balancer');
  /** By member: when it might have returned 200, when it certainly would have, and since when it certainly responds at all. */
  private readonly servers = memberNodes(this.view).map(() => ({
    possible: new LeaderAvailability(),
    certain: new LeaderAvailability(),
    responsiveSince: Infinity,
  }));
  private readonly reachBound = this.withDrift(upWithin(this.settings, MAX_RESPONSE_TIME));
  /** Whether the balancer's last step has chosen no server for the request that it forwards. */
  private keepsServer = false;

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    if (node === this.balancer) return this.onBalancerStep(asBalancer(before), asBalancer(after));
    const [was, is] = [asMember(before), asMember(after)];
    if (is === undefined || was?.role === is.role) return;
    if (was === undefined || was.role.kind === 'leader' || is.role.kind === 'leader')
      this.readLease(node, is);
  }

  onStop(node: number): void {
    this.readLease(node, undefined);
  }

  onConditions(): void {
    const { view, balancer } = this;
    for (const [node, server] of this.servers.entries()) {
      // A clock's rate may have changed, which moves the end of its lease.
      if (this.stateOf(node)?.role.kind === 'leader') this.readLease(node, this.stateOf(node));
      const [there, back] = [view.link(balancer, node), view.link(node, balancer)];
      const passable = areLinked(view, balancer, node);
      server.possible.update(view.now, { isReachable: isAwake(view, node) && passable });
      const clear = there.loss === 0 && back.loss === 0;
      const slowest = Math.max(there.latency[1], back.latency[1]);
      // A check that times out before a response can arrive reveals nothing about the node.
      const prompt =
        slowest <= MAX_DELAY && findShortLimit(this.settings, there.latency[1] + back.latency[1]) === null;
      const held = view.heldUpUntil(balancer, node) > view.now || view.heldUpUntil(node, balancer) > view.now;
      const isReachable = this.connectivity.runs(node) && passable && clear && prompt && !held;
      server.certain.update(view.now, { isReachable });
      server.responsiveSince = isReachable ? Math.min(server.responsiveSince, view.now) : Infinity;
      this.scheduleCheck(node);
    }
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (from !== this.balancer || this.keepsServer) return;
    const { connections = [] } = asBalancer(this.view.state(from)) ?? {};
    const isForClient =
      payload.kind === 'connect'
        ? payload.tls !== true && connections.some(({ tag }) => tag === payload.tag)
        : FORWARDED_KINDS.includes(payloadKinds[kindOf(payload)] ?? '');
    if (isForClient) this.checkForwarded(to);
  }

  onDeliver(from: number, to: number, payload: Payload, sentAt: Micros): void {
    if (to === this.balancer && payload.kind === 'http-response' && payload.status === 200)
      this.servers[from]?.possible.onSuccessResponse(sentAt, this.view.now);
  }

  private onBalancerStep(was: BalancerState | undefined, is: BalancerState | undefined): void {
    if (is === undefined) return;
    this.keepsServer =
      forwardsOverKeptConnection(was, is) || retriesSameServer(was, is) || endsOpening(was, is);
    if (was?.backends === is.backends) return;
    for (const node of is.fixed.servers) {
      const hasFallen = (was === undefined || isServerUp(was, node)) && !isServerUp(is, node);
      if (hasFallen && this.timeLeft(node) <= 0) this.checkMarkedUp(node);
    }
  }

  private readLease(node: number, state: MemberState | undefined): void {
    const end = state === undefined ? -1 : leaseEndOf(state, this.context.options);
    const lease = { leaseEnd: end < 0 ? 0 : this.view.trueTimeOf(node, end) };
    this.servers[node]?.possible.update(this.view.now, lease);
    this.servers[node]?.certain.update(this.view.now, lease);
    this.scheduleCheck(node);
  }

  private checkForwarded(node: number): void {
    const { possible, responsiveSince = Infinity } = this.servers[node] ?? {};
    const unable = possible?.unavailableFor(this.view.now) ?? 0;
    if (unable > 0) this.report.exercise('balancer-follows');
    // A check that began before the node became responsive can take the full timeout.
    const wasResponsive = responsiveSince + longestCheck(this.settings) <= this.view.now - unable;
    const bound = this.withDrift(downWithin(this.settings, wasResponsive ? MAX_RESPONSE_TIME : Infinity));
    if (unable <= bound) return;
    const deed = `still sends requests to ${this.name(node)}, which has long been unable to return 200`;
    const seen = `a request to a node that has been unable to for ${unable} µs`;
    this.fail(node, deed, `only to nodes able to return 200 ${bound} µs ago`, seen, unable);
  }

  /** The balancer's clock may run slow. */
  private withDrift(duration: Micros): Micros {
    const driftPpm = Math.max(this.context.options.clockDriftPpm, this.context.profile.clocks.driftPpm);
    return Math.ceil(duration * (1 + (2 * driftPpm) / 1_000_000)) + ROUNDING;
  }

  private scheduleCheck(node: number): void {
    if (!this.waits.has(node) && this.timeLeft(node) >= 0) this.waits.start(this.expectMarkedUp(node), node);
  }

  /** Returns the time until a node has been reachable with a lease for long enough to pass its health checks, or NaN if it is not now. */
  private timeLeft(node: number): Micros {
    const [certain, { now }] = [this.servers[node]?.certain, this.view];
    return certain?.isAvailable(now) === true ? certain.since + this.reachBound - now : NaN;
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
    const able = this.reachBound - this.timeLeft(node);
    const deed = `has not marked ${this.name(node)} up, although it has long been able to return 200`;
    const seen = `down, although it has been able to return 200 for ${able} µs`;
    this.fail(node, deed, `up within ${this.reachBound} µs`, seen, able);
  }

  private fail(node: number, deed: string, expected: string, seen: string, waited: Micros): void {
    const since = Math.max(0, this.view.now - waited);
    this.blame('balancer-follows', this.balancer, deed, { others: [node], expected, seen, since });
  }
}

/** Returns whether a step forwards a client's request over a connection that stays open regardless of its server's health. */
function forwardsOverKeptConnection(
  before: BalancerState | undefined,
  { fixed, connections }: BalancerState,
): boolean {
  const { mode, shutdownSessions } = fixed.settings;
  if (mode !== 'tcp' || shutdownSessions === true) return false;
  return connections.some(({ client, server, clientTag, tag }) => {
    const was = before?.connections.find((each) => each.client === client);
    return tag !== null && was?.server === server && isReused(was, clientTag);
  });
}

/** Returns whether a step ends the handshakes of a connection. Its server was judged when they began. */
function endsOpening(before: BalancerState | undefined, { connections }: BalancerState): boolean {
  return connections.some(({ tag, pending }, at) => {
    const was = before?.connections[at];
    return was?.tag === tag && was.pending?.opening !== undefined && pending?.opening === undefined;
  });
}

/** Returns whether a step repeats a refused request without choosing a server again. */
function retriesSameServer(before: BalancerState | undefined, { connections, tag }: BalancerState): boolean {
  const sent = connections.find((each) => each.tag === tag && (each.pending?.retries ?? 0) > 0);
  return (
    before?.connections.some(({ client, server }) => client === sent?.client && server !== null) === true
  );
}

/** Returns whether the balancer has this node marked up, and so would send clients to it. */
export function isServerUp(state: BalancerState, node: number): boolean {
  const server = state.fixed.servers.indexOf(node);
  const health = state.backends[server]?.health;
  return health !== undefined && isUp(health, state.fixed.settings);
}

/** The rounding error of converting a lease's end from local to true time, in microseconds. */
const ROUNDING = 2;

/** Tracks the periods in which one node is available as leader, that is, is reachable and holds a lease. */
class LeaderAvailability {
  /** The true time at which the current or last period of availability began. */
  since = 0;
  private isReachable = false;
  /** The true time at which the node's lease ends. */
  private leaseEnd = 0;
  /** The last true time at which the node is known to have been available. */
  private last = 0;

  update(now: Micros, change: { readonly isReachable?: boolean; readonly leaseEnd?: Micros }): void {
    this.settle(now);
    const was = this.isAvailable(now);
    this.isReachable = change.isReachable ?? this.isReachable;
    this.leaseEnd = change.leaseEnd ?? this.leaseEnd;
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

  /** Brings `last` up to date. Call it before reading `last`, and before changing reachability or lease. */
  private settle(now: Micros): void {
    if (this.isReachable) this.last = Math.max(this.last, Math.min(now, this.leaseEnd));
  }
}
