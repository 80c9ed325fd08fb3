import type { LogIndex } from '../../../../core/raft/index.ts';
import { missing } from '../../../../sim/primitives/values/missing.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import { entryWithin, leaderReturnsWithin, livenessExemptions } from '../../bounds.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../../cluster.ts';
import { inheritedBacklog, lastIndexOf } from '../../tracking/log-reading.ts';
import type { Connectivity } from '../../availability/connectivity.ts';

/**
 * The fraction by which a response deadline is extended in case the member's clock is slow. A fault slows a
 * clock by at most a tenth, so that a timeout takes a ninth longer.
 */
const MAX_DRIFT = 0.2;

/**
 * The factor by which a member may apply the entries ahead of a request more slowly than {@link entryWithin}
 * predicts. It allows for an election and for resent entries.
 */
const SLACK = 10;

/** A request to which a member has not responded yet. */
interface PendingRequest {
  readonly node: number;
  readonly id: number;
  readonly kind: string;
  /** The member's last log index when the request arrived. All entries up to it are applied first. */
  readonly ahead: LogIndex;
  /**
   * The true time from which the request's deadline counts: its arrival, the last change of a link, clock or
   * node, or the last progress in applying the entries ahead of it.
   */
  since: number;
  /**
   * The member's state when the request's deadline last started. It is compared with the current state only
   * if the request becomes overdue, to see whether the member has made progress.
   */
  state: MemberState | undefined;
}

/**
 * Checks the property `answered`: while the conditions stay the same, a running member responds to every
 * request within a bound, if only with a refusal. Each of its links must work or be broken; degraded links
 * exempt it. The bound allows for a new leader, a transfer and a lease, plus the configured timeout for that
 * kind of request.
 *
 * Requests are served in log order, so the queue of an overloaded leader can exceed any fixed bound. The
 * bound therefore restarts as long as the entries before the request are applied at the rate that the
 * settings allow.
 */
export class ResponseDeadlines {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly bound: number;
  /**
   * The number of log entries ahead of a request that a member must apply before the request's deadline for
   * that deadline to be extended.
   */
  private readonly minProgress: number;
  private readonly isChecked: boolean;
  private readonly connectivity: Connectivity;
  /**
   * The pending requests, in the order in which their deadlines started. Completed ones stay until they reach
   * the front.
   */
  private queue: PendingRequest[] = [];
  private readonly pending = new Map<number, PendingRequest>();
  private isWakeScheduled = false;

  /**
   * Creates the checker. `timeout` is the configured timeout for its kind of request, by the member's own
   * clock.
   */
  constructor(
    context: ClusterContext,
    timeout: Micros,
    view: View,
    report: Reporter,
    connectivity: Connectivity,
  ) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    const { leaderLeaseTimeout, electionTimeout } = context.options;
    const longest = Math.ceil(timeout * (1 + MAX_DRIFT));
    this.bound = leaderReturnsWithin(context) + leaderLeaseTimeout + 2 * electionTimeout + longest;
    this.minProgress = Math.floor(this.bound / (SLACK * entryWithin(context)));
    const exemptions = livenessExemptions(context);
    this.isChecked = exemptions.length === 0;
    if (!this.isChecked) report.exempt?.('answered', exemptions.join(', '));
  }

  onRequest(node: number, id: number, kind: string): void {
    if (!this.isChecked) return;
    const state = asMember(this.view.state(node));
    const ahead = state === undefined ? 0 : lastIndexOf(state.durable.log);
    const request = { node, id, kind, ahead, since: this.view.now, state };
    this.pending.set(id, request);
    this.queue.push(request);
    this.scheduleWake();
  }

  onResponse(id: number): void {
    if (this.pending.delete(id)) this.report.exercise('answered');
  }

  /** Forgets the pending requests of a node that has stopped. */
  onStop(node: number): void {
    for (const [id, request] of this.pending) if (request.node === node) this.pending.delete(id);
  }

  /** Restarts the deadline of every pending request after a link, a clock or a node has changed. */
  onConditions(): void {
    if (this.pending.size === 0) return;
    this.queue = [...this.pending.values()];
    for (const request of this.queue) request.since = this.view.now;
  }

  wake(): void {
    if (!this.isWakeScheduled) return;
    this.isWakeScheduled = false;
    const late: PendingRequest[] = [];
    const due = this.view.now - this.bound;
    let first = 0;
    for (; first < this.queue.length; first += 1) {
      const request = this.queue[first];
      if (request === undefined || request.since > due) break;
      if (this.pending.has(request.id)) late.push(request);
    }
    // Skip the requests that have been completed meanwhile, which are nearly all, so that they cause no
    // wake-up.
    while (first < this.queue.length && !this.pending.has(this.queue[first]?.id ?? missing('request')))
      first += 1;
    this.queue.splice(0, first);
    for (const request of late) this.checkOverdue(request);
    this.scheduleWake();
  }

  private checkOverdue(request: PendingRequest): void {
    const { view } = this;
    const state = asMember(view.state(request.node));
    const queueMoved = PROGRESS_MEASURES.some((progressOf) => {
      const before = progressOf(request.state);
      const queued = request.ahead - before;
      return queued > 0 && progressOf(state) - before >= Math.max(1, Math.min(queued, this.minProgress));
    });
    if (queueMoved || !this.hasClearConditions(request.node)) {
      request.since = view.now;
      request.state = state;
      this.queue.push(request);
      return;
    }
    this.report.violate('answered', {
      node: request.node,
      message: `${view.name(request.node)} has left a request (${request.kind}) unanswered for ${this.bound} µs, although it is running and nothing has changed.`,
      expected: 'a response or a refusal',
      since: request.since,
      request: request.id,
      seen:
        state === undefined
          ? 'nothing'
          : `nothing; it is ${state.role.kind} in term ${state.durable.term}, commit ${state.commit}, applied ${state.replica.applied}`,
    });
  }

  /**
   * Returns whether the node keeps up, no other member is paused, and each of its links either works or is
   * broken.
   */
  private hasClearConditions(node: number): boolean {
    const { view, connectivity } = this;
    if (!connectivity.keepsUp(node)) return false;
    for (let other = 0; other < view.nodeCount; other += 1) {
      if (other === node || !view.isMember(other)) continue;
      if (!this.isClear(node, other) || !this.isClear(other, node)) return false;
      if (view.isPaused(other)) return false;
    }
    return true;
  }

  private isClear(from: number, to: number): boolean {
    return this.connectivity.linkCondition(from, to) !== 'degraded';
  }

  private scheduleWake(): void {
    const head = this.queue[0];
    if (this.isWakeScheduled || head === undefined) return;
    this.isWakeScheduled = true;
    this.report.wakeAt(Math.max(this.view.now + 1, head.since + this.bound));
  }
}

/**
 * The measures of a member's progress through its log. A restarted leader first replicates its log, and then
 * applies it from the beginning.
 */
const PROGRESS_MEASURES: readonly ((state: MemberState | undefined) => LogIndex)[] = [
  (state) => (state === undefined ? 0 : Math.max(state.replica.applied, inheritedBacklog(state) ?? 0)),
  (state) => state?.replica.applied ?? 0,
];
