import { eventTimeOf } from '../../../sim/index.ts';
import type { HttpRequest } from '../../../core/controller/index.ts';
import type { EventTime, Micros } from '../../../sim/index.ts';
import { Checker } from '../checker.ts';
import type { ClusterContext, ClusterFamily, ClusterMonitor, Request, Response } from '../cluster.ts';
import { always, declared, eventually } from '../declaration.ts';
import { BalancerRouting } from './balancer-routing.ts';
import { expectedResponse, formatResponse } from './expected-response.ts';
import { FailoverTimer } from './failover.ts';
import { HealthCheckCounter } from './health-check-counter.ts';
import { watchSharedBalancer } from './shared-balancer.ts';
import { LongestWait } from '../measures/longest-wait.ts';

const LEADER_ENDPOINT = declared({ tier: 'guarantee', subject: 'simulator' }, [
  {
    id: 'endpoint-exact',
    subject: 'leader-endpoint',
    sentence:
      "The leader endpoint returns 200 if and only if the node is leader with a valid lease by its own clock, and 429 otherwise; other health checks return 200 everywhere, and other paths 404. The body is OpenZiti's.",
    requirements: ['S3.1', 'S3.2', 'S3.5'],
    kind: 'always',
  },
  eventually(
    'balancer-follows',
    'A load balancer stops choosing a node that cannot return 200 within the time that `fall` failed checks and their intervals take. It starts using a node that can return 200 and stays reachable within the time that one failed check, `rise` passed checks and their intervals take.',
    ['S3.3', 'S3.4'],
  ),
  always(
    'balancer-counts',
    'The load balancer marks a server up after exactly `rise` successful checks in a row, and down after exactly `fall` failed ones, or when the very first check fails.',
    ['S3.3'],
  ),
]);

/** Returns the properties that ensure that health checks identify the leader, and that a load balancer follows them (requirement S3). */
export function leaderEndpoint(context: ClusterContext): ClusterFamily {
  const { balancer } = context;
  return {
    name: 'leader-endpoint',
    properties: LEADER_ENDPOINT,
    monitor(view, report) {
      const partsOf = (...checkers: (typeof Checker)[]) =>
        checkers.map((Part) => new Part(context, view, report));
      const parts: ClusterMonitor[] = partsOf(ExactEndpoint, ClientWait, FailoverTimer);
      if (balancer === undefined) return { parts };
      // A TCP check does not identify the leader.
      const routing = balancer.check === 'tcp' ? [] : [BalancerRouting];
      return {
        parts: [...parts, watchSharedBalancer(view, report), ...partsOf(HealthCheckCounter, ...routing)],
      };
    },
  };
}

/**
 * Checks endpoint-exact: each HTTP response of a member has the status and body that its state and clock require. The
 * leader endpoint returns 200 exactly while the member holds a lease. No fault exempts it.
 */
class ExactEndpoint extends Checker {
  /** The health check requests that have no response yet, by id. */
  private readonly open = new Map<number, HttpRequest>();

  onRequest(node: number, id: number, body: Request): void {
    if (body.kind === 'http' && this.view.isMember(node)) this.open.set(id, body);
  }

  onRespond(node: number, id: number, body: Response): void {
    const request = this.open.get(id);
    if (request === undefined) return;
    this.open.delete(id);
    const state = this.stateOf(node);
    if (body.kind !== 'http-response' || state === undefined) return;
    this.report.exercise('endpoint-exact');
    const expected = expectedResponse(request, state, this.context.options, this.view.localClock(node));
    const [seen, deed] = [
      formatResponse(body),
      `responds incorrectly to ${request.method} ${request.target}`,
    ];
    if (seen !== expected) this.blame('endpoint-exact', node, deed, { expected, seen });
  }
}

/**
 * Measures `longestClientWaitMs`: the longest time that a client has waited for a read or a write, with its retries, or still
 * waits at the end. Operators' requests are not measured, because other properties limit their duration.
 */
class ClientWait extends Checker {
  /** By request id: when the client was given the operation. */
  private readonly open = new Map<number, EventTime>();
  private readonly longest = new LongestWait();

  onRequest(node: number, id: number, body: Request, _origin: number, sentAt: Micros): void {
    if (body.kind !== 'operation' || this.view.isMember(node)) return;
    if (body.op === 'put' || body.op === 'cas' || body.op === 'get')
      this.open.set(id, { at: sentAt, event: this.view.currentEvent });
  }

  onRespond(_node: number, id: number): void {
    const began = this.open.get(id);
    if (began !== undefined) this.longest.add(began, eventTimeOf(this.view));
    this.open.delete(id);
  }

  onEnd(): void {
    for (const began of this.open.values()) this.longest.add(began, { at: this.view.now });
    this.longest.measure(this.report, 'longestClientWaitMs');
  }
}
