import { FORWARD_TIMEOUT } from '../../../../core/controller/index.ts';
import type { LogIndex } from '../../../../core/raft/index.ts';
import { entryWithin, leaderReturnsWithin } from '../../bounds.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { ClusterContext, MemberState } from '../../cluster.ts';
import { inheritedBacklog, lastIndexOf } from '../../tracking/log-reading.ts';
import type { Wait } from '../../time/waits.ts';
import { Checker } from '../../checker.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../../observers/facts/members.ts';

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
 * Checks answered: a member that stays up responds to every request within a bound, if only with a refusal. The bound
 * allows for a new leader, a transfer and a lease, plus the configured timeout for that kind of request.
 *
 * It restarts when a link, a clock or a node changes, while a member is paused, while this one has a slow disk or a
 * link that is degraded but not broken, and while the entries ahead of the request are applied at the rate that the
 * settings allow. A run is exempt if its timeouts are too short for its network and disks, or its profile has over 5 %
 * loss, a bandwidth limit or saves over 100 ms.
 */
export class ResponseDeadlines extends Checker {
  private readonly isChecked = this.checksLiveness('answered');
  private readonly clientBound = boundOf(this.context, 'client');
  private readonly operatorBound = boundOf(this.context, 'operator');
  /** The true time of the last change of a link, a clock or a node, which restarts every deadline. */
  private changedAt: Micros = 0;

  onRequest(node: number, id: number, { kind }: ClusterTypes['Request']): void {
    // An API outage is a fault that is delivered as a request, and has no response.
    if (this.isChecked && this.view.isMember(node) && kind !== 'api-outage')
      this.waits.start(this.expectResponse(node, id, kind), id);
  }

  onRespond(_node: number, id: number): void {
    if (this.waits.cancel(id)) this.report.exercise('answered');
  }

  onConditions(): void {
    this.changedAt = this.view.now;
  }

  private *expectResponse(node: number, request: number, kind: string): Wait {
    const { view } = this;
    const bound =
      kind === 'join' || kind === 'operate' || kind === 'init' ? this.operatorBound : this.clientBound;
    let [since, before] = [view.now, this.stateOf(node)];
    const ahead = before === undefined ? 0 : lastIndexOf(before.durable.log);
    for (;;) {
      yield* this.waits.whileUp(node, since + bound);
      const state = this.stateOf(node);
      const enough = Math.floor(bound / (SLACK * entryWithin(this.context)));
      if (this.changedAt > since) since = this.changedAt;
      else if (hasQueueMoved(ahead, enough, before, state) || !this.hasClearConditions(node))
        [since, before] = [view.now, state];
      else
        return this.violate('answered', node, {
          message: `${this.name(node)} has left a request (${kind}) unanswered for ${bound} µs, although it is running and nothing has changed.`,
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

  private hasClearConditions(node: number): boolean {
    const { view, connectivity } = this;
    const isClear = (from: number, to: number): boolean =>
      connectivity.linkCondition(from, to) !== 'degraded';
    const others = memberNodes(view).filter((other) => other !== node);
    return (
      connectivity.keepsUp(node) &&
      others.every((other) => isClear(node, other) && isClear(other, node) && !view.isPaused(other))
    );
  }
}

function boundOf(context: ClusterContext, requester: 'client' | 'operator'): Micros {
  const { controller, options } = context;
  let timeout = controller?.forwarding === true ? 2 * FORWARD_TIMEOUT : 0;
  if (controller && requester === 'operator')
    timeout = Math.max(controller.join.timeout, controller.operate.timeout);
  const forRaft = leaderReturnsWithin(context) + options.leaderLeaseTimeout + 2 * options.electionTimeout;
  return forRaft + Math.ceil(timeout * (1 + MAX_DRIFT));
}

/** Returns whether a member has got through the entries up to the index `ahead`, which precede a request, or through `enough` of them. */
function hasQueueMoved(ahead: LogIndex, enough: number, before?: MemberState, after?: MemberState): boolean {
  return PROGRESS_MEASURES.some((progressOf) => {
    const queued = ahead - progressOf(before);
    return queued > 0 && progressOf(after) - progressOf(before) >= Math.max(1, Math.min(queued, enough));
  });
}

/**
 * The measures of a member's progress through its log. A restarted leader first replicates its log, and then
 * applies it from the beginning.
 */
const PROGRESS_MEASURES: readonly ((state: MemberState | undefined) => LogIndex)[] = [
  (state) => (state === undefined ? 0 : Math.max(state.replica.applied, inheritedBacklog(state) ?? 0)),
  (state) => state?.replica.applied ?? 0,
];
