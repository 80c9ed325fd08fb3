import { unwrapped } from '../../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../../nodes/raft-cluster/types.ts';
import type { Input, Micros } from '../../../../../sim/index.ts';
import type { Member, MemberState } from '../../../cluster.ts';
import { reachedByMajority, votersIn } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

type Cause = Input<ClusterTypes> | null;
type LeaderRole = Extract<MemberState['role'], { kind: 'leader' }>;

/**
 * Checks reads-by-lease: a read that no round of heartbeats confirms needs `reads: lease`, and a lease that is valid by
 * the leader's own clock when the read gets its index. That happens at its arrival, or when the leader commits the
 * first entry of its term. No fault exempts it, but a single voter needs no confirmation.
 */
export class LeaseReads extends SafetyChecker {
  /** Checks a step that has changed the pending reads of a leader that stays in its term. */
  onReadsChange(node: number, before: MemberState, after: MemberState, input: Cause): void {
    if (before.role.kind !== 'leader' || after.role.kind !== 'leader') return;
    const { firstIndex, reads } = after.role;
    if (after.commit < firstIndex) return;
    const arrived =
      input !== null &&
      input.kind !== 'timer' &&
      unwrapped(input.kind === 'request' ? input.body : input.message).kind === 'read';
    const waited = before.commit < firstIndex && before.role.reads.length > 0;
    if (!arrived && !waited) return;
    // A single voter needs no confirmation.
    if (votersIn(after.configuration.members) === 1) return;
    this.exercised['reads-by-lease'].add();
    const was = before.role;
    const unconfirmed = reads.some((read) => read.round === 0 && !hasRead(was, read));
    // A read may also wait for a round that starts in a later step.
    const waitsForRound = reads.length > was.reads.length && (reads.at(-1)?.round ?? 0) > was.round;
    const hasRound = after.role.round > was.round || waitsForRound;
    if (hasRound && !unconfirmed) return;
    if (after.fixed.options.reads !== 'lease')
      return this.violate('reads-by-lease', node, {
        message: `${this.name(node)} accepts a read without starting a round of messages, although reads are set to read-index.`,
        expected: 'a new round, which a quorum must acknowledge',
        seen: 'no new round',
      });
    const now = this.safety.connectivity.time.stepStartOf(node);
    // The same step can start a transfer or a configuration change after it has served the reads.
    const isReconfigured = before.configuration.index !== after.configuration.index;
    const sentAt = isReconfigured ? quorumSentAt(before, was, input, now) : after.role.quorumSentAt;
    const until = was.leaseForfeited || sentAt < 0 ? -1 : sentAt + after.fixed.lease;
    if (now < until) return;
    this.violate('reads-by-lease', node, {
      message: `${this.name(node)} serves a read without a round of messages and without a valid lease.`,
      expected: 'a lease valid on its own clock, or a round that a quorum has acknowledged since',
      seen: until < 0 ? 'no lease' : `a lease that ended ${now - until} µs ago`,
    });
  }
}

/**
 * Returns the sending time of the newest heartbeat that a quorum has acknowledged, including the response in
 * this step. The leader's own value cannot be used if the step served reads and then appended a configuration
 * whose quorum has acknowledged less.
 */
function quorumSentAt(state: MemberState, { progress }: LeaderRole, input: Cause, now: Micros): Micros {
  const ackedAt = ({ id }: Member): Micros => {
    if (id === state.fixed.self) return now;
    const response = input?.kind === 'receive' && input.from === id ? input.message : null;
    return Math.max(
      progress[id]?.ackedSentAt ?? -1,
      response?.kind === 'append-response' ? response.sentAt : -1,
    );
  };
  return reachedByMajority(state.configuration.members, ackedAt) ?? -1;
}

function hasRead(role: LeaderRole, { request, tag }: LeaderRole['reads'][number]): boolean {
  return role.reads.some((read) => read.request === request && read.tag === tag && read.round === 0);
}
