import type { Micros } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import { Connectivity } from '../availability/connectivity.ts';
import type { Reporter, View, ClusterContext } from '../cluster.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';

/**
 * Checks leader-steps-down (check-quorum; Raft dissertation, section 6.2): a leader whose last quorum contact
 * is older than the lease timeout steps down at its next heartbeat, by its own clock.
 */
export class CheckQuorum {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly options: ClusterContext['options'];
  private readonly waits: Waits;
  /** By node: the local time at which a configuration change has last made its quorum contact older. */
  private readonly movedBackAt: Micros[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.options = context.options;
    this.waits = new Waits(view, report, Connectivity.of(context, view));
  }

  onElection(node: number): void {
    this.waits.start(this.expectStepDown(node), node);
  }

  /** Counts leader-steps-down as exercised when a leader has stepped down without seeing a higher term. */
  onStepDown(): void {
    this.report.exercise('leader-steps-down');
  }

  /** Grants another heartbeat interval to a leader whose quorum contact has moved back in time. */
  onContactMovedBack(node: number): void {
    this.movedBackAt[node] = this.view.localClock(node);
  }

  private *expectStepDown(node: number): Wait {
    const { view, waits } = this;
    const { leaderLeaseTimeout: lease, heartbeatInterval: interval } = this.options;
    const contactAt = yield* waits.untilOverdue(node, lease + interval, () => {
      const role = asMember(view.state(node))?.role;
      if (role?.kind !== 'leader') return null;
      return Math.max(role.quorumSentAt, role.electedAt, (this.movedBackAt[node] ?? 0) - lease);
    });
    if (contactAt === null) return;
    this.report.violate('leader-steps-down', {
      node,
      message: `${view.name(node)} still leads term ${asMember(view.state(node))?.durable.term}, although no quorum has responded to it for longer than check-quorum allows.`,
      expected: `no leader without quorum contact for more than ${lease} µs at a heartbeat, of which there is one every ${interval} µs`,
      seen: `at least ${view.localClock(node) - contactAt} µs on its own clock since it sent what a quorum acknowledged, or was elected`,
      since: waits.trueTimeOfPast(node, contactAt),
    });
  }
}
