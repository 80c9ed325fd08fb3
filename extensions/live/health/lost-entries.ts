import type { AppendResponse, MachineTypes, RaftState } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';

/** A follower had acknowledged the entries up to `match` before the leader's heartbeat round `round` was over. */
interface Acknowledged {
  readonly term: number;
  readonly incarnation: number;
  readonly match: number;
  readonly round: number;
}

/**
 * Detects, at the leader, a follower that lacks entries which it has acknowledged. Raft assumes that this cannot
 * happen. It does when an operator restores an older copy of a data directory, or a disk loses synced data.
 *
 * Admission halts most such followers earlier. This also finds one that has lost entries which
 * are not committed yet.
 *
 * The rejection of an acknowledged index proves nothing by itself, because it may be older than the acknowledgement.
 * It is proof if the rejected request was sent after the acknowledgement had arrived, which its round shows.
 */
export class LostEntryDetector {
  /** For each follower that has rejected an acknowledged index: what the leader knew at that moment. */
  private readonly suspects = new Map<NodeIndex, Acknowledged>();

  /** Records a follower's response, and returns whether it proves that the follower has lost entries. */
  recordResponse<M extends MachineTypes>(
    from: NodeIndex,
    { success, term, incarnation, index, round }: AppendResponse,
    { role, durable }: RaftState<M>,
  ): boolean {
    if (success || role.kind !== 'leader' || term !== durable.term) return false;
    const peer = role.progress[from];
    // The rejection of a stale term has the index 0.
    if (peer?.incarnation !== incarnation || index === 0 || index > peer.match) return false;
    const known = this.suspects.get(from);
    if (known?.term === term && known.incarnation === incarnation && index <= known.match)
      return round > known.round;
    this.suspects.set(from, { term, incarnation, match: peer.match, round: role.round });
    return false;
  }
}

/** Returns whether a follower's response is its first acknowledgement of an entry that this leader has created. */
export function acknowledgesNewEntries<M extends MachineTypes>(
  from: NodeIndex,
  { success, term, incarnation, index }: AppendResponse,
  { role, durable }: RaftState<M>,
): boolean {
  if (!success || role.kind !== 'leader' || term !== durable.term) return false;
  const peer = role.progress[from];
  return peer?.incarnation === incarnation && index > peer.match && index >= role.firstIndex;
}
