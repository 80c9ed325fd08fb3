import { eventTimeOf } from '../../../../sim/index.ts';
import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import type { Fault, Micros } from '../../../../sim/index.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import { asBalancer, asClient } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterContext, ClusterFamily } from '../../cluster.ts';
import { declared, eventually } from '../../declaration.ts';
import { balancerNode } from '../../tracking/balancer-of.ts';
import { isServerUp } from '../../leader-endpoint/balancer-routing.ts';
import { UndisturbedPeriod } from '../../availability/undisturbed.ts';
import { transferWithin } from '../../bounds.ts';
import { serviceBounds } from './service-bounds.ts';
import type { ServiceBounds } from './service-bounds.ts';
import type { ClientOutcome } from '../../../nodes/raft-cluster/client-state.ts';
import { Leaders } from '../../tracking/leaders.ts';
import { OpenRequests, isReadOrWrite } from '../../tracking/open-requests.ts';
import type { ClientRequest, RequestListener } from '../../tracking/open-requests.ts';
import { Checker } from '../../checker.ts';
import { LongestWait } from '../../measures/longest-wait.ts';

const LEADER_CHANGE = declared({ tier: 'guarantee', subject: 'cluster' }, [
  eventually(
    'handover-serves-clients',
    'If a leader hands over and nothing else goes wrong, each client behind the load balancer is served within the time that the balancer needs to mark the new leader up, plus three requests through a follower, even if it stays connected to the old leader.',
    ['S3.3'],
  ),
  eventually(
    'failover-serves-clients',
    "If a leader crashes and nothing else goes wrong, each client behind the load balancer is served within the time that the balancer needs to mark it down and its elected successor up, plus the client's attempt timeout and three requests through a follower.",
    ['S3.3'],
  ),
]);

/** The property and the measure of each cause of a change of leader. */
const CAUSES = {
  handover: { property: 'handover-serves-clients', measure: 'handoverClientWaitMs' },
  crash: { property: 'failover-serves-clients', measure: 'crashClientWaitMs' },
} as const;

/** A change of leader in an otherwise healthy cluster. It is followed until anything else happens. */
interface Change {
  readonly cause: keyof typeof CAUSES;
  readonly oldLeader: number;
  readonly at: Micros;
  readonly bounds: ServiceBounds;
  /** The true time from which the balancer routes to the new leader, or Infinity until that is elected. */
  routedAt: Micros;
  /** The longest time that an operation has taken, including its wait in the client's queue. */
  readonly longestWait: LongestWait;
  /** Whether the crashed leader has started again. The bounds then no longer apply, but the waits are still measured. */
  hasReturned: boolean;
}

/**
 * Returns the family of properties that bound what a change of leader costs clients (requirement S3.3). The election
 * itself is bounded by `transfer-ends` and `leader-returns`.
 */
export function leaderChange(context: ClusterContext): ClusterFamily {
  return {
    name: 'leader-change',
    properties: LEADER_CHANGE,
    monitor: (view, report) =>
      context.balancer === undefined ? {} : new LeaderChangeMonitor(context, view, report),
  };
}

/**
 * Checks handover-serves-clients and failover-serves-clients: once the new leader is elected, each client behind the
 * balancer is served within the bound declared above. A change is exempt unless the cluster was healthy ({@link
 * isHealthy}) and free of faults for a client's attempt timeout. The promise ends with any other fault, election,
 * transfer or change of the membership, with a handover that outlasts its timeout, and when the crashed leader returns.
 *
 * A run needs forwarding, no apply delay, no duplicated messages, HTTP checks, and timeouts of checks and attempts that
 * leave time for a response. A run is exempt if its timeouts are too short for an election or for two heartbeats in a
 * lease, or its profile has any loss, a bandwidth limit or saves over 10 ms.
 */
class LeaderChangeMonitor extends Checker implements RequestListener {
  private readonly balancer = balancerNode(this.view);
  private readonly undisturbed = new UndisturbedPeriod(this.context, this.view);
  private readonly leaders = this.use(Leaders.of(this.view));
  private readonly requests: OpenRequests = this.use(OpenRequests.of(this.view, this));
  private change: Change | null = null;
  /** By client behind the balancer: the true time at which it was last served, or ceased to be idle. */
  private readonly waitingSince = new Map<number, Micros>();

  private get leader(): number {
    return this.leaders.lastElected;
  }

  onFault(fault: Fault, ended: boolean): void {
    this.undisturbed.onFault(fault, ended);
  }

  onConditions(): void {
    const { view, leader, undisturbed, change } = this;
    const isOnlyCrash = leader >= 0 && !view.isUp(leader) && undisturbed.holdsWithout(leader);
    // One crash can be reported as several changes.
    if (isOnlyCrash && change?.cause === 'crash' && change.at === view.now) return;
    if (change?.cause === 'crash' && undisturbed.holdsWithout(-1)) change.hasReturned = true;
    else this.onEnd();
    if (isOnlyCrash) this.begin('crash');
    undisturbed.refresh();
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'configuration') this.onEnd();
    else if (note.kind === 'transfer-started') {
      this.onEnd();
      if (node === this.leader) this.begin('handover');
    } else if (note.kind === 'leadership-gained') this.onElection();
  }

  onOpen(request: ClientRequest): void {
    const isIdle = asClient(this.view.state(request.client))?.phase === 'idle';
    if (isIdle && this.isBehindBalancer(request)) this.restartWait(request.client);
  }

  onClose(request: ClientRequest, outcome: ClientOutcome | null): void {
    if (outcome === null || !this.waitingSince.has(request.client)) return;
    const { change } = this;
    if (isReadOrWrite(request)) {
      change?.longestWait.add({ at: request.at }, eventTimeOf(this.view));
      // Any other outcome is a response of the leader, or ends an operator's action that has held up the client.
      if ('reason' in outcome && outcome.reason !== 'SESSION_EXPIRED') return;
    }
    if (change?.hasReturned === false && this.view.now >= change.routedAt)
      this.report.exercise(CAUSES[change.cause].property);
    this.restartWait(request.client);
  }

  private checkClients(): void {
    const { change, view } = this;
    if (change === null || change.hasReturned) return;
    for (const [node, since] of this.waitingSince) {
      const operation = asClient(view.state(node))?.operations[0]?.operation;
      const deadline = deadlineOf(change, since);
      if (operation === undefined || !('key' in operation) || view.now < deadline) continue;
      const from = Math.max(since, change.at);
      const request = this.requests.find(({ client }) => client === node);
      this.violate(CAUSES[change.cause].property, node, {
        others: [change.oldLeader, this.leader],
        message: `${this.name(node)} is not served after the ${change.cause} of ${this.name(change.oldLeader)}, although ${this.name(this.leader)} leads.`,
        expected: `a served operation within ${durationOfMicros(deadline - from)}`,
        seen: 'none',
        since: from,
        ...(request && { request: request.id }),
      });
    }
  }

  /** Stops following the current change of leader, and records its measure. */
  onEnd(): void {
    const { change } = this;
    this.change = null;
    if (change === null || change.routedAt > this.view.now) return;
    // The oldest open request comes first. It may have waited longer than any that has ended.
    const oldest = this.requests.find((each) => isReadOrWrite(each) && this.isBehindBalancer(each));
    if (oldest !== undefined) change.longestWait.add({ at: oldest.at }, { at: this.view.now });
    change.longestWait.measure(this.report, CAUSES[change.cause].measure);
  }

  private isBehindBalancer({ client }: ClientRequest): boolean {
    return asClient(this.view.state(client))?.fixed.servers[0] === this.balancer;
  }

  private onElection(): void {
    const { change } = this;
    const { now } = this.view;
    if (change === null) return;
    const hasFailed = change.cause === 'handover' && now > change.at + transferWithin(this.context.options);
    if (hasFailed || change.routedAt < Infinity) {
      this.onEnd();
      return;
    }
    const { markedUp, markedDown } = change.bounds;
    change.routedAt = Math.max(now + markedUp, change.cause === 'crash' ? change.at + markedDown : 0);
    this.report.wakeAt(deadlineOf(change, now), () => this.checkClients());
  }

  private restartWait(client: number): void {
    const { change } = this;
    const { now } = this.view;
    this.waitingSince.set(client, now);
    if (change !== null && now > change.routedAt)
      this.report.wakeAt(deadlineOf(change, now), () => this.checkClients());
  }

  /** Starts to follow a change of leader, if the cluster has been healthy until now. */
  private begin(cause: Change['cause']): void {
    const { context, view } = this;
    const [first = -1] = this.waitingSince.keys();
    const client = first < 0 ? undefined : asClient(view.state(first));
    const bounds = client && context.balancer && serviceBounds(context, context.balancer, client.fixed);
    // An earlier fault may have cost a request that the client still waits for.
    if (!bounds || this.undisturbed.from + bounds.lostAttempt > view.now || !this.isHealthy()) return;
    this.change = {
      cause,
      oldLeader: this.leader,
      at: view.now,
      bounds,
      routedAt: Infinity,
      longestWait: new LongestWait(),
      hasReturned: false,
    };
  }

  /**
   * Whether the balancer uses only the leader, and the other running nodes are exactly its followers, keep up with it,
   * and have room for a request and a retry of every client.
   */
  private isHealthy(): boolean {
    const { view, leader } = this;
    const balancer = asBalancer(view.state(this.balancer));
    const nodes = memberNodes(view);
    if (balancer === undefined || nodes.some((node) => isServerUp(balancer, node) !== (node === leader)))
      return false;
    const running = nodes.flatMap((node) => this.stateOf(node) ?? []);
    const newest = Math.max(...running.map(({ commit }) => commit));
    const followers = running.filter(({ fixed }) => fixed.self !== leader);
    const load = 2 * this.waitingSince.size;
    return followers.every(
      ({ fixed: { options }, configuration, commit, ...follower }) =>
        follower.leader === leader &&
        configuration.members.length === followers.length + 1 &&
        configuration.index <= commit &&
        newest - commit <= load &&
        Math.min(options.maxPending, options.maxAppendEntries * options.maxInflight) >= load,
    );
  }
}

/** Returns the true time by which a client that has waited since then must be served. */
function deadlineOf({ cause, routedAt, bounds }: Change, since: Micros): Micros {
  return Math.max(since, routedAt) + bounds.operation + (cause === 'crash' ? bounds.lostAttempt : 0);
}
