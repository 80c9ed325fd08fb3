import { eventTimeOf } from '../../../sim/index.ts';
import type { EventTime, Micros, NodeIndex } from '../../../sim/index.ts';
import { FaultPeriods } from '../../../sim/checks/service/fault-periods.ts';
import { clientTerms } from '../../nodes/raft-cluster/client-terms.ts';
import { asMember, isBlank } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterContext, ClusterFamily } from '../cluster.ts';
import { measureFollowerLag } from './follower-lag.ts';
import { MajorityOutages } from './majority-outages.ts';
import { measureSentRequests } from './sent-requests.ts';
import { Leaders } from '../tracking/leaders.ts';
import { Checker } from '../checker.ts';
import { leaderMissedWithin } from '../bounds.ts';

/**
 * Returns the family that measures what faults and settings cost, such as `leaderlessMs` and `followerLag` (see
 * descriptions.ts). It has no properties, because no value is wrong by itself.
 */
export function costs(context: ClusterContext): ClusterFamily {
  return {
    name: 'costs',
    properties: [],
    isAlwaysOn: true,
    monitor: (view, report) => ({
      parts: [
        new LeaderlessTimes(context, view, report),
        new NeedlessElections(context, view, report),
        new MajorityOutages(context, view, report),
        measureFollowerLag(view, report),
        measureSentRequests(view, report),
      ],
    }),
  };
}

/** Measures each period in which a running member knows no leader, even if it is cut short, and counts the warnings. */
class LeaderlessTimes extends Checker {
  readonly stepsOf = ['raft'];
  /** By node: the event since which it has known no leader. */
  private readonly since = new Map<NodeIndex, EventTime>();
  private warnings = 0;

  onStep(node: NodeIndex, _before: unknown, after: ClusterTypes['State']): void {
    const member = asMember(after);
    const isLeaderless =
      member !== undefined &&
      member.leader < 0 &&
      !isBlank(after) &&
      !member.durable.removed &&
      member.configuration.members.some(({ id }) => id === node);
    if (!isLeaderless) this.onStop(node);
    else if (!this.since.has(node)) this.since.set(node, eventTimeOf(this.view));
  }

  onStop(node: NodeIndex): void {
    const since = this.since.get(node);
    if (since === undefined) return;
    this.since.delete(node);
    this.measureSince('leaderlessMs', since);
  }

  onNote(_node: NodeIndex, note: ClusterTypes['Note']): void {
    if (note.kind === 'leaderless' && note.level === 'warning') this.warnings += 1;
  }

  onEnd(): void {
    for (const node of this.since.keys()) this.onStop(node);
    if (this.context.controller !== undefined) this.report.measure('leaderlessWarnings', this.warnings);
  }
}

/**
 * Counts the terms in which an election started although nothing had disturbed the cluster: some leader had outlasted
 * the last fault, operator request and transfer by the longest time for which a follower waits.
 */
class NeedlessElections extends Checker {
  private readonly faults = this.use(new FaultPeriods(this.view, clientTerms));
  private readonly leaders = this.use(Leaders.of(this.view));
  /** The true time of the last operator request or transfer. */
  private operatedAt: Micros = 0;
  private lastTerm = 0;
  private elections = 0;

  onRequest(_node: NodeIndex, _id: number, body: ClusterTypes['Request'], origin: NodeIndex): void {
    if (origin < 0 && body.kind !== 'http' && clientTerms.asks(body) === null)
      this.operatedAt = this.view.now;
  }

  onNote(_node: NodeIndex, note: ClusterTypes['Note']): void {
    if (note.kind === 'transfer-started') this.operatedAt = this.view.now;
    else if (note.kind === 'candidate' && note.term > this.lastTerm) {
      this.lastTerm = note.term;
      const disturbedUntil = this.faults.all.reduce(
        (last, { until }) => Math.max(last, until),
        this.operatedAt,
      );
      if (this.leaders.ledUntil >= disturbedUntil + leaderMissedWithin(this.context.options))
        this.elections += 1;
    }
  }

  onEnd(): void {
    this.report.measure('electionsWithoutFault', this.elections);
  }
}
