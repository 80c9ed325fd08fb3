import { missing } from '../../../sim/primitives/values/missing.ts';
import { ClockTrust } from '../tracking/clock-trust.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { memberOf } from '../tracking/log-reading.ts';

const MILLION = 1_000_000;

/**
 * The length of the commit history that is kept, in election timeouts. A leader that resumes after a longer
 * stall is not checked.
 */
const HISTORY_TIMEOUTS = 20;

/** The role state of a leader. */
type LeaderRole = Extract<MemberState['role'], { kind: 'leader' }>;

/**
 * Checks promoted-when-caught-up (Raft dissertation, section 4.2.1). A catch-up round replicates the log as
 * it was at the round's start, and promotes the member if it took at most an election timeout. A new voter
 * therefore has every entry that was committed an election timeout before the decision. A save hides the
 * exact time of the decision, so the check uses a lower bound: the sending of the last message that a peer
 * has acknowledged.
 */
export class Promotions {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly trust: ClockTrust;
  private readonly timeout: number;
  private readonly driftPpm: number;
  /**
   * The true times at which the highest commit index increased. `indices` holds the new values. Old records
   * are dropped.
   */
  private times: number[] = [];
  private indices: number[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.trust = ClockTrust.of(context, view);
    this.timeout = context.options.electionTimeout;
    this.driftPpm = context.options.clockDriftPpm;
  }

  /** Records a new highest commit index. */
  onCommit(index: number): void {
    this.times.push(this.view.now);
    this.indices.push(index);
    if (this.times.length < 4096) return;
    const oldest = this.view.now - HISTORY_TIMEOUTS * this.timeout;
    // Keep the last record before that time, which was still current then.
    const first = Math.max(0, this.times.findIndex((time) => time >= oldest) - 1);
    this.times = this.times.slice(first);
    this.indices = this.indices.slice(first);
  }

  /** Checks each member that a leader's new configuration makes a voter. */
  onConfiguration(node: number, was: MemberState, now: MemberState): void {
    const role = now.role;
    if (role.kind !== 'leader' || was.role.kind !== 'leader' || was.durable.term !== now.durable.term) return;
    for (const member of now.configuration.members) {
      // A leader has the chance to promote it too early.
      if (member.suffrage === 'staging' && this.trust.isTrusted)
        this.report.exercise('promoted-when-caught-up');
      if (member.suffrage !== 'voter') continue;
      const before = memberOf(was.configuration, member.id);
      if (before?.incarnation === member.incarnation && before.suffrage === 'voter') continue;
      this.check(node, member.id, now, role);
    }
  }

  private check(node: number, id: number, state: MemberState, role: LeaderRole): void {
    if (!this.trust.isTrusted) return;
    this.report.exercise('promoted-when-caught-up');
    const requiredIndex = this.committedBefore(this.view.now - this.ageOfCutoff(node, role));
    const match = role.progress[id]?.match ?? 0;
    if (match >= requiredIndex) return;
    const { view } = this;
    this.report.violate('promoted-when-caught-up', {
      node,
      others: [id],
      message: `${view.name(node)} promotes ${view.name(id)}, which has not caught up.`,
      expected: `a log that equals the leader's up to ${requiredIndex}, committed more than an election timeout ago`,
      seen: `up to ${match}; the leader has committed ${state.commit}`,
    });
  }

  /**
   * Returns how long ago, at most, a promoted member's last catch-up round can have begun, in true time. That
   * moment is one election timeout before the leader's last contact with a peer.
   */
  private ageOfCutoff(node: number, role: LeaderRole): number {
    let heard = role.electedAt;
    for (const peer of role.progress)
      if (peer !== undefined && peer.ackedSentAt > heard) heard = peer.ackedSentAt;
    const elapsed = this.view.localClock(node) - heard + this.timeout;
    return Math.ceil((elapsed * MILLION) / (MILLION - this.driftPpm)) + 1;
  }

  /** Returns the highest index that was committed before a true time, or 0 if that has been forgotten. */
  private committedBefore(time: number): number {
    let at = this.times.length - 1;
    while (at >= 0 && (this.times[at] ?? missing('time')) >= time) at -= 1;
    return this.indices[at] ?? 0;
  }
}
