import type { Micros, NodeIndex } from '../../../sim/index.ts';
import { FaultPeriods } from '../../../sim/checks/service/fault-periods.ts';
import { clientTerms } from '../../nodes/raft-cluster/client-terms.ts';
import { asMember, isBlank } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterContext, ClusterFamily, ClusterMonitor, Reporter, View } from '../cluster.ts';
import { measureFollowerLag } from './follower-lag.ts';
import { MajorityOutages } from './majority-outages.ts';
import { measureSentRequests } from './sent-requests.ts';
import { Leaders } from '../tracking/leaders.ts';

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
        new LeaderlessTimes(view, report),
        new NeedlessElections(context, view, report),
        new MajorityOutages(context, view, report),
        measureFollowerLag(view, report),
        measureSentRequests(view, report),
        ...(context.controller === undefined ? [] : [warningCounter(report)]),
      ],
    }),
  };
}

function warningCounter(report: Reporter): ClusterMonitor {
  let warnings = 0;
  return {
    onNote(_node, note) {
      if (note.kind === 'leaderless' && note.level === 'warning') warnings += 1;
    },
    onEnd: () => report.measure('leaderlessWarnings', warnings),
  };
}

/** Measures each period in which a running member knows no leader. One that is cut short counts up to then. */
class LeaderlessTimes implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  private readonly report: Reporter;
  /** By node: the true time since which it has known no leader. */
  private readonly since = new Map<NodeIndex, Micros>();

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onStep(node: NodeIndex, _before: unknown, after: ClusterTypes['State']): void {
    const member = asMember(after);
    const isLeaderless =
      member !== undefined &&
      member.leader < 0 &&
      !isBlank(after) &&
      !member.durable.removed &&
      member.configuration.members.some(({ id }) => id === node);
    if (!isLeaderless) this.onStop(node);
    else if (!this.since.has(node)) this.since.set(node, this.view.now);
  }

  onStop(node: NodeIndex): void {
    const since = this.since.get(node);
    if (since === undefined) return;
    this.since.delete(node);
    this.report.measure('leaderlessMs', Math.round((this.view.now - since) / 1000));
  }

  onEnd(): void {
    for (const node of this.since.keys()) this.onStop(node);
  }
}

/**
 * Counts the terms in which an election started although nothing had disturbed the cluster: some leader had outlasted
 * the last fault, operator request and transfer by the longest time for which a follower waits.
 */
class NeedlessElections implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly report: Reporter;
  private readonly faults: FaultPeriods;
  private readonly longestWait: Micros;
  private readonly leaders: Leaders;
  /** The true time of the last operator request or transfer. */
  private operatedAt: Micros = 0;
  private lastTerm = 0;
  private elections = 0;

  constructor({ options }: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.faults = new FaultPeriods(view, clientTerms);
    this.leaders = Leaders.of(view);
    this.parts = [this.faults, this.leaders];
    this.longestWait = 3 * options.heartbeatTimeout;
  }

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
      if (this.leaders.ledUntil >= disturbedUntil + this.longestWait) this.elections += 1;
    }
  }

  onEnd(): void {
    this.report.measure('electionsWithoutFault', this.elections);
  }
}
