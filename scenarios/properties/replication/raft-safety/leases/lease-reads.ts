// Properties: reads-by-lease.
import { unwrapped } from '../../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../../nodes/raft-cluster/types.ts';
import type { Input, Micros } from '../../../../../sim/index.ts';
import type { MemberState } from '../../../cluster.ts';
import { majorityOf, votersIn } from '../../../tracking/log-reading.ts';
import type { StepClock } from '../step-clock.ts';
import type { SafetyContext } from '../safety-context.ts';

type LeaderRole = Extract<MemberState['role'], { kind: 'leader' }>;

/**
 * Checks reads-by-lease: a read that no round of heartbeats confirms needs a lease that is valid by the
 * leader's own clock when the read gets its index. That happens at its arrival, or when the leader commits
 * the first entry of its term.
 */
export class LeaseReads {
  private readonly safety: SafetyContext;
  private readonly clock: StepClock;

  constructor(safety: SafetyContext, clock: StepClock) {
    this.safety = safety;
    this.clock = clock;
  }

  /** Checks a step that has changed the pending reads of a leader that stays in its term. */
  onReadsChange(
    node: number,
    before: MemberState,
    after: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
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
    this.safety.exercised['reads-by-lease'].add();
    const was = before.role;
    const unconfirmed = reads.some((read) => read.round === 0 && !hasRead(was, read));
    // A read may also wait for a round that starts in a later step.
    const waitsForRound = reads.length > was.reads.length && (reads.at(-1)?.round ?? 0) > was.round;
    const hasRound = after.role.round > was.round || waitsForRound;
    if (!hasRound || unconfirmed) this.checkLease(node, before, after, input);
  }

  /**
   * Checks that a leader that serves a read without a round is configured for lease reads and has a valid
   * lease.
   */
  private checkLease(
    node: number,
    before: MemberState,
    after: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const { role } = after;
    if (before.role.kind !== 'leader' || role.kind !== 'leader') return;
    const now = this.clock.of(node);
    // The same step can start a transfer or a configuration change after it has served the reads.
    const sentAt =
      before.configuration.index === after.configuration.index
        ? role.quorumSentAt
        : quorumSentAt(before, before.role, input, now);
    const until = before.role.leaseForfeited || sentAt < 0 ? -1 : sentAt + after.fixed.lease;
    const name = this.safety.name(node);
    if (after.fixed.options.reads !== 'lease') {
      this.safety.violate(
        'reads-by-lease',
        node,
        `${name} accepts a read without starting a round of messages, although reads are set to read-index.`,
        'a new round, which a quorum must acknowledge',
        'no new round',
      );
      return;
    }
    if (now < until) return;
    this.safety.violate(
      'reads-by-lease',
      node,
      `${name} serves a read without a round of messages and without a valid lease.`,
      'a lease valid on its own clock, or a round that a quorum has acknowledged since',
      until < 0 ? 'no lease' : `a lease that ended ${now - until} µs ago`,
    );
  }
}

/**
 * Returns the sending time of the newest heartbeat that a quorum has acknowledged, including the response in
 * this step. The leader's own value cannot be used if the step served reads and then appended a configuration
 * whose quorum has acknowledged less.
 */
function quorumSentAt(
  { configuration: { members }, fixed }: MemberState,
  { progress }: LeaderRole,
  input: Input<ClusterTypes> | null,
  now: Micros,
): Micros {
  const ackedTimes = members
    .filter(({ suffrage }) => suffrage === 'voter')
    .map(({ id }) => {
      if (id === fixed.self) return now;
      const response = input !== null && input.kind === 'receive' && input.from === id ? input.message : null;
      const sentAt = response?.kind === 'append-response' ? response.sentAt : -1;
      return Math.max(progress[id]?.ackedSentAt ?? -1, sentAt);
    })
    .sort((a, b) => b - a);
  return ackedTimes[majorityOf(members) - 1] ?? -1;
}

function hasRead(role: LeaderRole, { request, tag }: LeaderRole['reads'][number]): boolean {
  return role.reads.some((read) => read.request === request && read.tag === tag && read.round === 0);
}
