import type { MachineTypes, RaftState } from '../../../core/raft/index.ts';

/** How long the requests must continue, in election timeouts. A leader sends them for two more after a removal. */
const MIN_DURATION = 3;

/**
 * Detects that the cluster still lists a member whose state this node no longer has, as after a deleted state file or
 * with an unmounted disk. Raft ignores the requests to that earlier incarnation, which is safe, but tells nobody.
 */
export class LostStateDetector {
  /** The other incarnation to which the latest requests were addressed, and when the first of them arrived. */
  private other: { readonly incarnation: number; readonly since: number; isReported: boolean } | null = null;

  /** Records a leader's request to the incarnation `to`. Returns true once for each loss. */
  recordRequest<M extends MachineTypes>(to: number, { durable, fixed }: RaftState<M>): boolean {
    if (to === durable.incarnation) {
      this.other = null;
      return false;
    }
    const now = performance.now();
    if (this.other?.incarnation !== to) this.other = { incarnation: to, since: now, isReported: false };
    if (this.other.isReported) return false;
    this.other.isReported = 1000 * (now - this.other.since) > MIN_DURATION * fixed.options.electionTimeout;
    return this.other.isReported;
  }
}
