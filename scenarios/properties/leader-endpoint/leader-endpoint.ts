import type { HttpRequest, HttpResponse } from '../../../core/controller/index.ts';
import { kindOf, payloadKinds } from '../../nodes/raft-cluster/digest.ts';
import type { BalancerState } from '../../nodes/balancer/balancer-state.ts';
import { FORWARDED_KINDS, isReused } from '../../nodes/balancer/connections.ts';
import { handshakeAfter, handshakeIn } from '../../nodes/balancer/handshakes.ts';
import { asBalancer, asController, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { Micros } from '../../../sim/index.ts';
import { balancerNode } from '../tracking/balancer-of.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Payload,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { HealthCheckCounter } from './health-check-counter.ts';
import { expectedResponse, leaseEndOf, formatResponse } from './expected-response.ts';
import { FailoverTimer } from './failover.ts';
import { BalancerRouting } from './balancer-routing.ts';
import { watchSharedBalancer } from './shared-balancer.ts';
import { declared } from '../declaration.ts';

/** The properties that {@link leaderEndpoint} checks. */
const LEADER_ENDPOINT = declared({ tier: 'guarantee', subject: 'simulator' }, [
  {
    id: 'endpoint-exact',
    subject: 'leader-endpoint',
    sentence:
      "The leader endpoint returns 200 if and only if the node is leader with a valid lease by its own clock, and 429 otherwise; other health checks return 200 everywhere, and other paths 404. The body is OpenZiti's.",
    requirements: ['S3.1', 'S3.2', 'S3.5'],
    kind: 'always',
  },
  {
    id: 'balancer-follows',
    sentence:
      'A load balancer stops choosing a node that cannot return 200 within the time that `fall` failed checks and their intervals take. It starts using a node that can return 200 and stays reachable within the time that one failed check, `rise` passed checks and their intervals take.',
    requirements: ['S3.3', 'S3.4'],
    kind: 'eventually',
  },
  {
    id: 'balancer-counts',
    sentence:
      'The load balancer marks a server up after exactly `rise` successful checks in a row, and down after exactly `fall` failed ones, or when the very first check fails.',
    requirements: ['S3.3'],
    kind: 'always',
  },
]);

type State = ClusterTypes['State'];

/**
 * Returns the family of properties that ensure that health checks identify the leader, and that a load
 * balancer follows them (requirement S3).
 */
export function leaderEndpoint(context: ClusterContext): ClusterFamily {
  return {
    name: 'leader-endpoint',
    properties: LEADER_ENDPOINT,
    monitor: (view, report) => new LeaderEndpointMonitor(context, view, report),
  };
}

/**
 * Checks each health check response, and routes the events to the balancer's checkers and the failover
 * measures.
 */
class LeaderEndpointMonitor implements ClusterMonitor {
  readonly stepsOf?: readonly string[];
  readonly sendsOf = ['connect', ...FORWARDED_KINDS];
  readonly deliversOf: readonly string[];
  private readonly context: ClusterContext;
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  /** The health check requests that have no response yet, by id. */
  private readonly open = new Map<number, HttpRequest>();
  /** The balancer's node, or -1 if there is none. */
  private readonly balancer: number;
  private readonly failover: FailoverTimer;
  private readonly clientWait: ClientWait;
  /** Null without a balancer, and with TCP checks. `checkCounter` is null only without a balancer. */
  private readonly routing: BalancerRouting | null;
  private readonly checkCounter: HealthCheckCounter | null;
  private readonly isTcpCheck: boolean;
  /**
   * Whether the request that the balancer forwards in this step uses an existing connection that it must keep
   * open or has just opened, or is a retry that must go to the same server. Each step of the balancer sets it, and `onSend` then reads it for that step's messages.
   */
  private usesKeptConnection = false;
  /** The clients' connections after the balancer's latest step. */
  private connections: BalancerState['connections'] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.context = context;
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    const balancer = context.balancer === undefined ? -1 : balancerNode(view);
    this.balancer = balancer;
    this.parts = [this.connectivity, ...(balancer < 0 ? [] : [watchSharedBalancer(view, report, balancer)])];
    // With a balancer, all steps are observed, because even one that leaves its state unchanged must be
    // checked.
    if (balancer < 0) this.stepsOf = ['raft', 'contact'];
    this.failover = new FailoverTimer(view, report, balancer, context.options.heartbeatInterval);
    this.clientWait = new ClientWait(view, report);
    const { balancer: settings, options, profile } = context;
    const drift = Math.max(options.clockDriftPpm, profile.clocks.driftPpm);
    // A TCP check does not identify the leader.
    this.isTcpCheck = settings?.check === 'tcp';
    this.deliversOf = [this.isTcpCheck ? 'connected' : 'http-response', 'connection-refused'];
    this.routing =
      settings === undefined || this.isTcpCheck
        ? null
        : new BalancerRouting(view, report, this.connectivity, balancer, settings, drift);
    this.checkCounter =
      settings === undefined ? null : new HealthCheckCounter(view, report, balancer, settings);
  }

  onStep(node: number, before: State | undefined, after: State): void {
    if (node === this.balancer) {
      this.onBalancerStep(before, after);
      return;
    }
    const now = asMember(after);
    if (now === undefined) return;
    this.failover.onStep(node, now, asController(after)?.cluster);
    const was = asMember(before);
    if (was?.role === now.role) return;
    if (was !== undefined && was.role.kind !== 'leader' && now.role.kind !== 'leader') return;
    this.updateLease(node, now);
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (from !== this.balancer) return;
    if (payload.kind === 'connect') {
      if (payload.tls === true) return;
      if (!this.connections.some(({ tag }) => tag === payload.tag))
        this.checkCounter?.onCheckSent(to, payload);
      else if (!this.usesKeptConnection) this.routing?.checkForwarded(to);
    } else if (!this.usesKeptConnection && FORWARDED_KINDS.includes(payloadKinds[kindOf(payload)] ?? ''))
      this.routing?.checkForwarded(to);
  }

  onDeliver(from: number, to: number, payload: Payload, sentAt: Micros): void {
    const { balancer: settings } = this.context;
    if (to !== this.balancer || settings === undefined) return;
    if (
      payload.kind === 'connected' &&
      this.isTcpCheck &&
      handshakeAfter(handshakeIn(payload), settings, 'check') === null
    )
      this.checkCounter?.onResponse(from, payload.tag, true);
    if (payload.kind === 'connection-refused') this.checkCounter?.onResponse(from, payload.tag, false);
    if (payload.kind !== 'http-response') return;
    this.checkCounter?.onResponse(from, payload.tag, payload.status === 200);
    if (payload.status === 200) this.routing?.onSuccessResponse(from, sentAt);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request'], _origin: number, sentAt: Micros): void {
    if (!this.view.isMember(node)) this.clientWait.onRequest(id, body, sentAt);
    if (body.kind === 'http' && this.view.isMember(node)) this.open.set(id, body);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    this.clientWait.onResponse(id);
    const request = this.open.get(id);
    if (request === undefined) return;
    this.open.delete(id);
    if (body.kind === 'http-response') this.checkResponse(node, request, body);
  }

  onStart(node: number): void {
    if (node === this.balancer) this.checkCounter?.reset();
  }

  onStop(node: number): void {
    this.failover.onLeaderEnd(node);
    if (this.view.isMember(node)) this.routing?.onLease(node, 0);
  }

  onConditions(): void {
    const { view } = this;
    // A clock's rate may have changed, which moves the end of its lease.
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = view.isMember(node) ? asMember(view.state(node)) : undefined;
      if (state?.role.kind === 'leader') this.updateLease(node, state);
    }
    this.routing?.refresh();
  }

  onEnd(): void {
    this.clientWait.end();
    this.failover.end();
  }

  private updateLease(node: number, state: MemberState): void {
    const end = leaseEndOf(state, this.context.options);
    const ends = end < 0 ? 0 : this.view.trueTimeOf(node, end);
    this.routing?.onLease(node, ends);
  }

  private onBalancerStep(before: State | undefined, after: State): void {
    const state = asBalancer(after);
    if (state === undefined) return;
    const was = asBalancer(before);
    this.connections = state.connections;
    this.usesKeptConnection =
      forwardsOverKeptConnection(was, state) || retriesSameServer(was, state) || endsOpening(was, state);
    const fallen = this.checkCounter?.onStep(state) ?? [];
    for (const node of fallen) this.routing?.onMarkedDown(node);
    this.failover.checkBalancer();
  }

  private checkResponse(node: number, request: HttpRequest, response: HttpResponse): void {
    const { view } = this;
    const state = asMember(view.state(node));
    if (state === undefined) return;
    this.report.exercise('endpoint-exact');
    const now = view.localClock(node);
    const expected = expectedResponse(request, state, this.context.options, now);
    const seen = formatResponse(response);
    if (seen === expected) return;
    this.report.violate('endpoint-exact', {
      node,
      message: `${view.name(node)} responds incorrectly to ${request.method} ${request.target}.`,
      expected,
      seen,
    });
  }
}

/**
 * Returns whether a step forwards a client's request over a connection that stays open regardless of its
 * server's health.
 */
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

/**
 * Measures `longestClientWaitMs`: the longest time that a client waited for an operation in this run,
 * including retries.
 */
class ClientWait {
  private readonly view: View;
  private readonly report: Reporter;
  /** By request id: the true time at which the client was given the operation. */
  private readonly open = new Map<number, Micros>();
  /** The longest wait so far, or -1 if none has been measured. */
  private longest: Micros = -1;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /**
   * Records the start of a client's read or write. Operators' requests are not measured, because other
   * properties limit their duration.
   */
  onRequest(id: number, body: ClusterTypes['Request'], at: Micros): void {
    if (body.kind !== 'operation') return;
    if (body.op === 'put' || body.op === 'cas' || body.op === 'get') this.open.set(id, at);
  }

  onResponse(id: number): void {
    const at = this.open.get(id);
    if (at === undefined) return;
    this.open.delete(id);
    this.longest = Math.max(this.longest, this.view.now - at);
  }

  /** Reports the measure at the end of the run, including the operations that are still pending. */
  end(): void {
    for (const at of this.open.values()) this.longest = Math.max(this.longest, this.view.now - at);
    if (this.longest >= 0) this.report.measure('longestClientWaitMs', Math.round(this.longest / 1000));
  }
}
