import { entryAt, termAt } from '../../../core/raft/index.ts';
import type { AppendRequest, MachineTypes, RaftState, SnapshotRequest } from '../../../core/raft/index.ts';
import { entryMark } from '../admission/entry-mark.ts';
import { commitIn } from '../storage/knowledge.ts';
import type { Knowledge } from '../storage/knowledge.ts';

/**
 * Returns whether a request shows that its leader lacks an entry which this node knows to be committed. Raft assumes that
 * this cannot happen. It does if a majority has started from older copies of its disks.
 */
export function lacksCommitted<M extends MachineTypes>(
  request: AppendRequest<M> | SnapshotRequest<M>,
  { durable: { incarnation, term: ownTerm, log }, commit }: Pick<RaftState<M>, 'durable' | 'commit'>,
  stored: Knowledge['committed'],
): boolean {
  if (request.to !== incarnation || request.term < ownTerm) return false;
  const committed = Math.max(commit, commitIn(log, stored));
  // Terms never decrease along a log, so that of the last discarded entry limits those before it.
  const conflicts = (index: number, term: number): boolean =>
    index <= committed && (index < log.baseIndex ? term > log.baseTerm : term !== termAt(log, index));
  if (request.kind === 'snapshot') return conflicts(request.snapshot.index, request.snapshot.term);
  const { prevIndex, prevTerm, entries } = request;
  if (conflicts(prevIndex, prevTerm)) return true;
  return entries.slice(0, Math.max(0, committed - prevIndex)).some((entry, at) => {
    const index = prevIndex + 1 + at;
    return (
      conflicts(index, entry.term) ||
      (index > log.baseIndex && entryMark(entry) !== entryMark(entryAt(log, index)))
    );
  });
}
