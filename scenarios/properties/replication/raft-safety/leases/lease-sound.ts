import { leaseUntil } from '../../../../../core/raft/index.ts';
import type { MemberState } from '../../../cluster.ts';
import { SafetyChecker } from '../safety-checker.ts';

/**
 * Checks lease-sound: while a leader holds a valid lease, nothing is committed in a higher term. It is exempt while a
 * clock is stopped or beyond the drift bound, and for two heartbeat timeouts afterwards.
 */
export class LeaseSoundness extends SafetyChecker {
  onLeaseRenewal(node: number, state: MemberState): void {
    this.exercised['lease-sound'].add();
    this.check(node, state);
  }

  /** Checks a leader. Call it also after a commit in a higher term than any before. */
  check(node: number, state: MemberState): void {
    const { term } = state.durable;
    const { commitTerm } = this.committed;
    if (term >= commitTerm) return;
    const left = leaseUntil(state) - this.safety.view.localClock(node);
    if (left <= 0 || !this.safety.trust.isTrusted) return;
    this.violate('lease-sound', node, {
      message: `${this.name(node)} holds a valid lease in term ${term} while term ${commitTerm} has committed already.`,
      expected: `no commit above term ${term} while the lease is valid`,
      seen: `a lease valid for ${left} µs more on its own clock, and a commit in term ${commitTerm}`,
    });
  }
}
