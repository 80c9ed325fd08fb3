// Properties: lease-sound.
import { leaseUntil } from '../../../../../core/raft/index.ts';
import type { ClockTrust } from '../../../tracking/clock-trust.ts';
import type { MemberState } from '../../../cluster.ts';
import type { CommittedLog } from '../commitment/committed-log.ts';
import type { SafetyContext } from '../safety-context.ts';

/**
 * Checks lease-sound, an invariant over global state: while a leader holds a valid lease, nothing is
 * committed in a higher term.
 */
export class LeaseSoundness {
  private readonly safety: SafetyContext;
  private readonly committed: CommittedLog;
  private readonly trust: ClockTrust;

  constructor(safety: SafetyContext, committed: CommittedLog, trust: ClockTrust) {
    this.safety = safety;
    this.committed = committed;
    this.trust = trust;
  }

  /** Checks a leader whose lease has been renewed. */
  onLeaseRenewal(node: number, state: MemberState): void {
    this.safety.exercised['lease-sound'].add();
    if (state.durable.term < this.committed.commitTerm) this.check(node, state);
  }

  /** Checks all leaders after a commit in a higher term than any before. */
  onHigherCommitTerm(leaders: readonly number[]): void {
    for (const leader of leaders) {
      const state = this.safety.stateOf(leader);
      if (state !== undefined && state.durable.term < this.committed.commitTerm) this.check(leader, state);
    }
  }

  private check(node: number, state: MemberState): void {
    const until = leaseUntil(state);
    const now = this.safety.view.localClock(node);
    if (now >= until || !this.trust.isTrusted) return;
    this.safety.violate(
      'lease-sound',
      node,
      `${this.safety.name(node)} holds a valid lease in term ${state.durable.term} while term ${this.committed.commitTerm} has committed already.`,
      `no commit above term ${state.durable.term} while the lease is valid`,
      `a lease valid for ${until - now} µs more on its own clock, and a commit in term ${this.committed.commitTerm}`,
    );
  }
}
