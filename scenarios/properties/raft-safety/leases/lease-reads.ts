// Properties: reads-by-lease.
import type { ClusterTypes } from '../../../raft-cluster/types.ts';
import type { Input, Micros } from '../../../../sim/index.ts';
import type { MemberState } from '../../cluster.ts';
import { majorityOf, votersIn } from '../../log-reading.ts';
import type { StepClock } from '../step-clock.ts';
import type { Watch } from '../watch.ts';

type Lead = Extract<MemberState['role'], { kind: 'leader' }>;

/**
 * reads-by-lease: a read that no round of messages confirms needs a lease that is valid by the leader's own clock when
 * it gets its index: at its arrival, or when the first entry of the leader's own term is committed.
 */
export class LeaseReads {
  private readonly watch: Watch;
  private readonly clock: StepClock;

  constructor(watch: Watch, clock: StepClock) {
    this.watch = watch;
    this.clock = clock;
  }

  /** A leader's reads have changed in a step; it goes on in its term. */
  changed(node: number, before: MemberState, after: MemberState, input: Input<ClusterTypes> | null): void {
    if (before.role.kind !== 'leader' || after.role.kind !== 'leader') return;
    const { firstIndex, reads } = after.role;
    if (after.commit < firstIndex) return;
    const arrived = input !== null && input.kind === 'request' && input.body.kind === 'read';
    const waited = before.commit < firstIndex && before.role.reads.length > 0;
    if (!arrived && !waited) return;
    const unconfirmed = reads.some((read) => read.round === 0 && !hasRead(before.role, read.request));
    if (after.role.round === before.role.round || unconfirmed) this.judge(node, before, after, input);
  }

  private judge(
    node: number,
    before: MemberState,
    after: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const { role } = after;
    // A single voter needs no confirmation.
    if (
      before.role.kind !== 'leader' ||
      role.kind !== 'leader' ||
      votersIn(after.configuration.members) === 1
    )
      return;
    this.watch.exercised['reads-by-lease'].add();
    const now = this.clock.of(node);
    // The same step may begin a handover, once it has served the reads.
    const sentAt =
      before.configuration.index === after.configuration.index
        ? role.quorumSentAt
        : quorumSentAt(before, before.role, input, now);
    const until = before.role.leaseForfeited || sentAt < 0 ? -1 : sentAt + after.fixed.lease;
    const name = this.watch.name(node);
    if (now < until) {
      if (after.fixed.options.reads === 'lease') return;
      this.watch.violate(
        'reads-by-lease',
        node,
        `${name} serves a read by its lease, though reads are set to read-index.`,
        'a round that a quorum has acknowledged since',
        'none',
      );
      return;
    }
    this.watch.violate(
      'reads-by-lease',
      node,
      `${name} serves a read without a round of messages and without a valid lease.`,
      'a lease valid on its own clock, or a round that a quorum has acknowledged since',
      until < 0 ? 'no lease' : `a lease that ended ${now - until} µs ago`,
    );
  }
}

/**
 * When it was sent what a quorum has answered, this very answer included. A step may serve reads by it and then begin another
 * configuration, whose quorum has answered less.
 */
function quorumSentAt(
  { configuration: { members }, fixed }: MemberState,
  { progress }: Lead,
  input: Input<ClusterTypes> | null,
  now: Micros,
): Micros {
  const answers = members
    .filter(({ suffrage }) => suffrage === 'voter')
    .map(({ id }) => {
      if (id === fixed.self) return now;
      const answered = input !== null && input.kind === 'receive' && input.from === id ? input.message : null;
      const sentAt = answered?.kind === 'append-response' ? answered.sentAt : -1;
      return Math.max(progress[id]?.ackedSentAt ?? -1, sentAt);
    })
    .sort((a, b) => b - a);
  return answers[majorityOf(members) - 1] ?? -1;
}

function hasRead(role: MemberState['role'], request: number): boolean {
  return role.kind === 'leader' && role.reads.some((read) => read.request === request && read.round === 0);
}
