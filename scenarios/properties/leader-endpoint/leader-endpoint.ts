import type { HttpRequest, HttpResponse } from '../../../core/controller/index.ts';
import { kindOf, payloadKinds } from '../../raft-cluster/digest.ts';
import type { BalancerState } from '../../balancer/balancer-state.ts';
import { FORWARDED_KINDS, isReused } from '../../balancer/connections.ts';
import { asBalancer, asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { Micros, PropertyInfo } from '../../../sim/index.ts';
import { balancerNode } from '../balancer-of.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Payload,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';
import { CountingChecks } from './counting-checks.ts';
import { expectedAnswer, leaseEndOf, toldBy } from './expected-answer.ts';
import { Failover } from './failover.ts';
import { Following } from './following.ts';

/** What {@link leaderEndpoint} checks. */
const LEADER_ENDPOINT: readonly PropertyInfo[] = [
  {
    id: 'endpoint-exact',
    sentence:
      "The leader endpoint returns 200 if and only if the node is leader with a valid lease by its own clock, and 429 otherwise; other health checks return 200 everywhere, and other paths 404. The body is OpenZiti's.",
    requirements: ['S3.1', 'S3.2', 'S3.5'],
    kind: 'always',
  },
  {
    id: 'balancer-follows',
    sentence:
      'A load balancer chooses no node that would not have returned 200 for longer than fall intervals and fall failed checks take, and uses a node that has become able to, and stays reachable, within the time of one failed check, rise intervals and rise passed checks.',
    requirements: ['S3.3', 'S3.4'],
    kind: 'eventually',
  },
  {
    id: 'balancer-counts',
    sentence:
      'The load balancer marks a server up after exactly rise successful checks in a row, and down after exactly fall failed ones, or when the very first check fails.',
    requirements: ['S3.3'],
    kind: 'always',
  },
];

type State = ClusterTypes['State'];

/** Whether health checks tell the truth about the leader, and a load balancer that goes by them follows it (S3). */
export function leaderEndpoint(context: ClusterContext): ClusterFamily {
  return {
    name: 'leader-endpoint',
    properties: LEADER_ENDPOINT,
    monitor: (view, report) => new LeaderEndpoint(context, view, report),
  };
}

class LeaderEndpoint implements ClusterMonitor {
  readonly stepsOf?: readonly string[];
  readonly sendsOf = ['connect', ...FORWARDED_KINDS];
  readonly deliversOf: readonly string[];
  private readonly context: ClusterContext;
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  /** Health checks that are being answered, by id. */
  private readonly open = new Map<number, HttpRequest>();
  /** Node of the balancer; -1 where there is none. */
  private readonly balancer: number;
  private readonly failover: Failover;
  private readonly clientWait: ClientWait;
  private readonly following: Following | null;
  private readonly counting: CountingChecks | null;
  private readonly isPlain: boolean;
  /** Whether what the balancer passes on in this step goes over a connection that it may not close. */
  private overKept = false;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.context = context;
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    const balancer = context.balancer === undefined ? -1 : balancerNode(view);
    this.balancer = balancer;
    // A balancer is judged even where a step leaves it as it was.
    if (balancer < 0) this.stepsOf = ['raft', 'contact'];
    this.failover = new Failover(view, report, balancer, context.options.heartbeatInterval);
    this.clientWait = new ClientWait(view, report);
    const { balancer: settings, options, profile } = context;
    const drift = Math.max(options.clockDriftPpm, profile.clocks.driftPpm);
    // A plain check says nothing of the leader.
    this.isPlain = settings?.check === 'tcp';
    this.deliversOf = [this.isPlain ? 'connected' : 'http-response'];
    this.following =
      settings === undefined || this.isPlain
        ? null
        : new Following(view, report, this.connectivity, balancer, settings, drift);
    this.counting = settings === undefined ? null : new CountingChecks(view, report, balancer, settings);
  }

  onStep(node: number, before: State | undefined, after: State): void {
    if (node === this.balancer) {
      this.balanced(before, after);
      return;
    }
    const now = asMember(after);
    if (now === undefined) return;
    this.failover.stepped(node, now);
    const was = asMember(before);
    if (was?.role === now.role) return;
    if (was !== undefined && was.role.kind !== 'leader' && now.role.kind !== 'leader') return;
    this.leased(node, now);
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (from !== this.balancer) return;
    if (payload.kind === 'connect') this.counting?.asked(to, payload);
    else if (!this.overKept && FORWARDED_KINDS.includes(payloadKinds[kindOf(payload)] ?? ''))
      this.following?.sent(to);
  }

  onDeliver(from: number, to: number, payload: Payload, sentAt: Micros): void {
    if (to !== this.balancer) return;
    if (payload.kind === 'connected' && this.isPlain) this.counting?.answered(from, payload.tag, true);
    if (payload.kind !== 'http-response') return;
    this.counting?.answered(from, payload.tag, payload.status === 200);
    if (payload.status === 200) this.following?.heard(from, sentAt);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request'], _origin: number, sentAt: Micros): void {
    if (!this.view.isMember(node)) this.clientWait.asked(id, body, sentAt);
    if (body.kind === 'http' && this.view.isMember(node)) this.open.set(id, body);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    this.clientWait.answered(id);
    const request = this.open.get(id);
    if (request === undefined) return;
    this.open.delete(id);
    if (body.kind === 'http-response') this.answered(node, request, body);
  }

  onStart(node: number): void {
    if (node === this.balancer) this.counting?.reset();
  }

  onStop(node: number): void {
    this.failover.stopped(node);
    if (this.view.isMember(node)) this.following?.leased(node, 0);
  }

  onConditions(): void {
    const { view } = this;
    // A clock may run at another rate now.
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = view.isMember(node) ? asMember(view.state(node)) : undefined;
      if (state?.role.kind === 'leader') this.leased(node, state);
    }
    this.following?.refresh();
  }

  onWake(): void {
    this.following?.wake();
  }

  onEnd(): void {
    this.clientWait.end();
  }

  private leased(node: number, state: MemberState): void {
    const end = leaseEndOf(state, this.context.options);
    const ends = end < 0 ? 0 : this.view.trueTimeOf(node, end);
    this.following?.leased(node, ends);
  }

  private balanced(before: State | undefined, after: State): void {
    const state = asBalancer(after);
    if (state === undefined) return;
    this.overKept = passesOverKept(asBalancer(before), state);
    const fallen = this.counting?.stepped(state) ?? [];
    for (const node of fallen) this.following?.markedDown(node);
    this.failover.looked();
  }

  private answered(node: number, request: HttpRequest, response: HttpResponse): void {
    const { view } = this;
    const state = asMember(view.state(node));
    if (state === undefined) return;
    this.report.exercise('endpoint-exact');
    const now = view.localClock(node);
    const expected = expectedAnswer(request, state, this.context.options, now);
    const seen = toldBy(response);
    if (seen === expected) return;
    this.report.violate('endpoint-exact', {
      node,
      message: `${view.name(node)} responds incorrectly to ${request.method} ${request.target}.`,
      expected,
      seen,
    });
  }
}

/** Whether a step passes a client's request on over a connection that may stay open, whatever becomes of its server. */
function passesOverKept(before: BalancerState | undefined, { fixed, connections }: BalancerState): boolean {
  const { mode, shutdownSessions } = fixed.settings;
  if (mode !== 'tcp' || shutdownSessions === true) return false;
  return connections.some(({ client, server, clientTag, tag }) => {
    const was = before?.connections.find((each) => each.client === client);
    return tag !== 0 && was?.server === server && isReused(was, clientTag);
  });
}

/** The longest time that a client waited for an answer in this run (`longestClientWaitMs`), with its retries. */
class ClientWait {
  private readonly view: View;
  private readonly report: Reporter;
  /** By request: when the client was asked for it. */
  private readonly open = new Map<number, Micros>();
  private longest: Micros = -1;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** A client is asked to write or read. Operators' requests have bounds of their own. */
  asked(id: number, body: ClusterTypes['Request'], at: Micros): void {
    if (body.kind !== 'operation') return;
    if (body.op === 'put' || body.op === 'cas' || body.op === 'get') this.open.set(id, at);
  }

  answered(id: number): void {
    const at = this.open.get(id);
    if (at === undefined) return;
    this.open.delete(id);
    this.longest = Math.max(this.longest, this.view.now - at);
  }

  /** Clients that still wait have waited until now. */
  end(): void {
    for (const at of this.open.values()) this.longest = Math.max(this.longest, this.view.now - at);
    if (this.longest >= 0) this.report.measure('longestClientWaitMs', Math.round(this.longest / 1000));
  }
}
