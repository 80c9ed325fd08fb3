import type { LogIndex } from '../../../../core/raft/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import { entryWithin, leaderReturnsWithin, livenessExemptions } from '../../bounds.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../../cluster.ts';
import { inheritedBacklog, lastIndexOf } from '../../tracking/log-reading.ts';
import type { Connectivity } from '../../availability/connectivity.ts';
import { Waits } from '../../time/waits.ts';
import type { Wait } from '../../time/waits.ts';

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
  private readonly waits: Waits;
  /** The true time of the last change of a link, a clock or a node, which restarts every deadline. */
  private changedAt: Micros = 0;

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
    this.waits = new Waits(view, report, connectivity);
    const { leaderLeaseTimeout, electionTimeout } = context.options;
    const longest = Math.ceil(timeout * (1 + MAX_DRIFT));
    this.bound = leaderReturnsWithin(context) + leaderLeaseTimeout + 2 * electionTimeout + longest;
    this.minProgress = Math.floor(this.bound / (SLACK * entryWithin(context)));
    const exemptions = livenessExemptions(context);
    this.isChecked = exemptions.length === 0;
    if (!this.isChecked) report.exempt?.('answered', exemptions.join(', '));
  }

  onRequest(node: number, id: number, kind: string): void {
    if (this.isChecked) this.waits.start(this.expectResponse(node, id, kind), id);
  }

  onResponse(id: number): void {
    if (this.waits.cancel(id)) this.report.exercise('answered');
  }

  onConditions(): void {
    this.changedAt = this.view.now;
  }

  private *expectResponse(node: number, request: number, kind: string): Wait {
    const { view } = this;
    let [since, before] = [view.now, asMember(view.state(node))];
    const ahead = before === undefined ? 0 : lastIndexOf(before.durable.log);
    for (;;) {
      yield* this.waits.whileUp(node, since + this.bound);
      const state = asMember(view.state(node));
      if (this.changedAt > since) since = this.changedAt;
      else if (this.hasQueueMoved(ahead, before, state) || !this.hasClearConditions(node))
        [since, before] = [view.now, state];
      else
        return this.report.violate('answered', {
          node,
          message: `${view.name(node)} has left a request (${kind}) unanswered for ${this.bound} µs, although it is running and nothing has changed.`,
          expected: 'a response or a refusal',
          since,
          request,
          seen:
            state === undefined
              ? 'nothing'
              : `nothing; it is ${state.role.kind} in term ${state.durable.term}, commit ${state.commit}, applied ${state.replica.applied}`,
        });
    }
  }

  /** Returns whether a member has made enough progress with the entries up to the index `ahead`, which precede a request. */
  private hasQueueMoved(
    ahead: LogIndex,
    before: MemberState | undefined,
    after: MemberState | undefined,
  ): boolean {
    return PROGRESS_MEASURES.some((progressOf) => {
      const queued = ahead - progressOf(before);
      return (
        queued > 0 &&
        progressOf(after) - progressOf(before) >= Math.max(1, Math.min(queued, this.minProgress))
      );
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
}

/**
 * The measures of a member's progress through its log. A restarted leader first replicates its log, and then
 * applies it from the beginning.
 */
const PROGRESS_MEASURES: readonly ((state: MemberState | undefined) => LogIndex)[] = [
  (state) => (state === undefined ? 0 : Math.max(state.replica.applied, inheritedBacklog(state) ?? 0)),
  (state) => state?.replica.applied ?? 0,
];
