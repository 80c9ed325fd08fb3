import { committedConfiguration } from '../../../core/raft/index.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import { asController, asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { ClusterMonitor, Configuration, MemberState, Reporter, View } from '../cluster.ts';
import { isActiveAs, majorityOf } from '../tracking/log-reading.ts';

/** The measures of failovers, each with the measure of its part in which there was a majority. */
const FAILOVERS = [
  ['failoverMs', 'failoverWithMajorityMs'],
  ['loadBalancerFailoverMs', 'balancerFailoverWithMajorityMs'],
] as const;

/**
 * Measures the periods in which no leader is possible, because no running voter can exchange messages with a majority
 * (`majorityLostMs`), and subtracts them from the failover times. Slow disks and lossy links leave a majority, so the
 * time that they cost remains part of a failover. Like those times, it follows the cluster that had the first leader.
 */
export class MajorityOutages implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  private readonly report: Reporter;
  private cluster: number | undefined;
  /** The last state of the leader with the highest term, whose configurations say who votes. */
  private leader: MemberState | undefined;
  private readonly ended: { readonly from: Micros; readonly until: Micros }[] = [];
  /** The start of the current outage, or null if there is a majority. */
  private lostAt: Micros | null = null;

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    for (const [whole, part] of FAILOVERS) {
      // A failover is recorded at its end.
      report.onMeasure?.(whole, ({ value, isOpen }) => {
        const rest = Math.max(0, value - Math.round(this.lostSince(view.now - value * 1000) / 1000));
        if (isOpen === true) report.measureOpen?.(part, rest);
        else report.measure(part, rest);
      });
    }
  }

  onStep(_node: NodeIndex, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const state = asMember(after);
    const last = this.leader;
    let isReconfigured = false;
    if (state?.role.kind === 'leader' && state.durable.term >= (last?.durable.term ?? 0)) {
      const cluster = asController(after)?.cluster ?? 0;
      if (cluster !== (this.cluster ??= cluster)) return;
      this.leader = state;
      const { configuration } = state;
      isReconfigured = configuration !== last?.configuration || last.commit < configuration.index;
    }
    // An outage can also end when a node starts, or becomes a member.
    const mayEndOutage =
      this.lostAt !== null && state?.durable.incarnation !== asMember(before)?.durable.incarnation;
    if (isReconfigured || mayEndOutage) this.onConditions();
  }

  onStop(): void {
    this.onConditions();
  }

  onConditions(): void {
    const { leader, lostAt, view } = this;
    if (leader === undefined) return;
    // The others may never learn of a configuration that is not committed.
    const hasMajority =
      this.hasMajority(leader.configuration) || this.hasMajority(committedConfiguration(leader));
    if (!hasMajority) this.lostAt ??= view.now;
    if (!hasMajority || lostAt === null) return;
    this.lostAt = null;
    if (lostAt === view.now) return;
    this.ended.push({ from: lostAt, until: view.now });
    this.report.measure('majorityLostMs', Math.round((view.now - lostAt) / 1000));
  }

  onEnd(): void {
    if (this.lostAt !== null)
      this.report.measureOpen?.('majorityLostMs', Math.round((this.view.now - this.lostAt) / 1000));
  }

  /** Returns the total time without a majority since a true time. */
  private lostSince(start: Micros): Micros {
    const { now } = this.view;
    return [...this.ended, { from: this.lostAt ?? now, until: now }].reduce(
      (sum, { from, until }) => sum + Math.max(0, until - Math.max(from, start)),
      0,
    );
  }

  private hasMajority({ members }: Configuration): boolean {
    const { view } = this;
    const running = members.filter(
      (member) =>
        member.suffrage === 'voter' &&
        view.isUp(member.id) &&
        !view.isPaused(member.id) &&
        isActiveAs(asMember(view.state(member.id)), member),
    );
    const majority = majorityOf(members);
    return running.some(
      ({ id: a }) =>
        running.filter(({ id: b }) => a === b || (this.reaches(a, b) && this.reaches(b, a))).length >=
        majority,
    );
  }

  private reaches(from: NodeIndex, to: NodeIndex): boolean {
    const { cut, clogged, loss } = this.view.link(from, to);
    return !cut && !clogged && loss < 1;
  }
}
