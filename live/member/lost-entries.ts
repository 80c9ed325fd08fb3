import type { AppendResponse, MachineTypes, RaftState } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';

/** A single refusal may be an old one that the network has delayed. */
const CERTAIN = 10;

/**
 * Notices followers that lack entries which they have acknowledged. Raft rules that out, so its leader never sends those entries
 * again. It happens when an operator puts an older copy of a folder back.
 */
export class LostEntries {
  /** By follower: how many of its answers in a row have shown it. */
  private readonly refusals = new Map<NodeIndex, number>();

  /** Takes note of an answer. Returns true once, when it is certain. */
  isShownBy<M extends MachineTypes>(
    from: NodeIndex,
    answer: AppendResponse,
    { role, durable }: RaftState<M>,
  ): boolean {
    const peer = role.kind === 'leader' && answer.term === durable.term ? role.progress[from] : undefined;
    // Without a conflicting term, it names the index behind the end of its log.
    const isShort = !answer.success && answer.conflictTerm === 0 && answer.conflictIndex > 0;
    if (!isShort || peer?.incarnation !== answer.incarnation || answer.conflictIndex > peer.match) {
      this.refusals.delete(from);
      return false;
    }
    const count = (this.refusals.get(from) ?? 0) + 1;
    this.refusals.set(from, count);
    return count === CERTAIN;
  }
}
