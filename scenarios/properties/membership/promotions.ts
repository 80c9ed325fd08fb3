import { asMember } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { MemberState, NodeState } from '../cluster.ts';
import { ClockTrust } from '../tracking/clock-trust.ts';
import { isVoterIn } from '../tracking/log-reading.ts';
import { appendedIn } from './appended.ts';

const MILLION = 1_000_000;

/** The length of the commit history that is kept, in election timeouts. */
const HISTORY_TIMEOUTS = 20;

/**
 * Checks promoted-when-caught-up (Raft dissertation, section 4.2.1): a new voter has every entry that was committed an
 * election timeout before its promotion. A save hides the time of that decision, so the timeout counts back from the
 * sending of the last message that a peer has acknowledged. A leader is exempt while a clock is stopped or beyond the
 * drift bound, and for two heartbeat timeouts afterwards, and after a stall that is longer than the commit history.
 */
export class Promotions extends Checker {
  readonly stepsOf = ['raft'];
  private readonly trust = this.use(ClockTrust.of(this.context, this.view));
  /** Each increase of the highest commit index, with its true time. */
  private readonly commits: { readonly at: number; readonly index: number }[] = [];

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const commit = asMember(after)?.commit ?? 0;
    if (commit > (this.commits.at(-1)?.index ?? 0)) this.recordCommit(commit);
    const appended = appendedIn(before, after);
    if (appended === null || !this.trust.isTrusted) return;
    for (const { id, incarnation, suffrage } of appended.is.configuration.members) {
      // A leader has the chance to promote it too early.
      if (suffrage === 'staging') this.report.exercise('promoted-when-caught-up');
      if (suffrage === 'voter' && !isVoterIn(appended.was.configuration, id, incarnation))
        this.check(node, id, appended.is);
    }
  }

  private recordCommit(index: number): void {
    const { commits, view } = this;
    if (commits.push({ at: view.now, index }) < 4096) return;
    const oldest = view.now - HISTORY_TIMEOUTS * this.context.options.electionTimeout;
    // Keep the last record before that time, which was still current then.
    commits.splice(0, commits.findIndex(({ at }) => at >= oldest) - 1);
  }

  private check(node: number, id: number, { role, commit }: MemberState): void {
    if (role.kind !== 'leader') return;
    this.report.exercise('promoted-when-caught-up');
    const { electionTimeout, clockDriftPpm } = this.context.options;
    const heard = role.progress.reduce(
      (last, peer) => Math.max(last, peer?.ackedSentAt ?? last),
      role.electedAt,
    );
    // The last catch-up round has begun at most an election timeout before the leader's last contact with a peer.
    const elapsed = this.view.localClock(node) - heard + electionTimeout;
    const cutoff = this.view.now - Math.ceil((elapsed * MILLION) / (MILLION - clockDriftPpm)) - 1;
    const required = this.commits.findLast(({ at }) => at < cutoff)?.index ?? 0;
    const match = role.progress[id]?.match ?? 0;
    if (match >= required) return;
    this.blame('promoted-when-caught-up', node, `promotes ${this.name(id)}, which has not caught up`, {
      others: [id],
      expected: `a log that equals the leader's up to ${required}, committed more than an election timeout ago`,
      seen: `up to ${match}; the leader has committed ${commit}`,
    });
  }
}
