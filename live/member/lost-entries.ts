import type { AppendResponse, MachineTypes, RaftState } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';

/**
 * The number of consecutive rejections that prove a follower has lost entries. A single one may have been
 * delayed by the network.
 */
const REJECTIONS_NEEDED = 10;

/**
 * Detects followers that lack entries which they have acknowledged. Raft assumes that this cannot happen, so
 * the leader never resends those entries. It does happen when an operator restores an older copy of a data
 * directory.
 */
export class LostEntryDetector {
  /** For each follower, the number of consecutive responses that indicated lost entries. */
  private readonly refusals = new Map<NodeIndex, number>();

  /**
   * Records a follower's response. Returns true exactly once, when it becomes certain that the follower has
   * lost entries.
   */
  recordResponse<M extends MachineTypes>(
    from: NodeIndex,
    response: AppendResponse,
    { role, durable }: RaftState<M>,
  ): boolean {
    const peer = role.kind === 'leader' && response.term === durable.term ? role.progress[from] : undefined;
    // A rejection without a conflicting term carries the index after the end of the follower's log.
    const isShort = !response.success && response.conflictTerm === 0 && response.conflictIndex > 0;
    if (!isShort || peer?.incarnation !== response.incarnation || response.conflictIndex > peer.match) {
      this.refusals.delete(from);
      return false;
    }
    const count = (this.refusals.get(from) ?? 0) + 1;
    this.refusals.set(from, count);
    return count === REJECTIONS_NEEDED;
  }
}
