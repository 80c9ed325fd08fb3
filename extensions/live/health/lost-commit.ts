import { entryAt, termAt } from '../../../core/raft/index.ts';
import type { AppendRequest, MachineTypes, RaftState } from '../../../core/raft/index.ts';
import { entryMark } from '../admission/entry-mark.ts';
import { commitIn } from '../storage/knowledge.ts';
import type { Knowledge } from '../storage/knowledge.ts';
import { contradict } from './landmarks.ts';
import type { Landmark, MarkedOffer } from './landmarks.ts';

/**
 * Returns whether a request shows that its leader lacks an entry which this node knows to be committed. Raft assumes that
 * this cannot happen. It does if a majority has started from older copies of its disks.
 */
export function lacksCommitted<M extends MachineTypes>(
  request: AppendRequest<M> | MarkedOffer<M>,
  { durable: { incarnation, term: ownTerm, log }, commit }: Pick<RaftState<M>, 'durable' | 'commit'>,
  stored: Knowledge['committed'],
  own: readonly Landmark[] = [],
): boolean {
  if (request.to !== incarnation || request.term < ownTerm) return false;
  const committed = Math.max(commit, commitIn(log, stored));
  // Terms never decrease along a log, so that of the last discarded entry limits those before it.
  const conflicts = (index: number, term: number): boolean =>
    index <= committed && (index < log.baseIndex ? term > log.baseTerm : term !== termAt(log, index));
  const differs = ([index, term, mark]: Landmark): boolean =>
    conflicts(index, term) ||
    (mark !== undefined &&
      index > log.baseIndex &&
      index <= committed &&
      mark !== entryMark(entryAt(log, index)));
  if (request.kind === 'snapshot') {
    const { snapshot, landmarks = [] } = request;
    const offered: readonly Landmark[] = [...landmarks, [snapshot.index, snapshot.term]];
    return offered.some(differs) || contradict([...own, ...offered]);
  }
  const { prevIndex, prevTerm, entries } = request;
  if (conflicts(prevIndex, prevTerm)) return true;
  return entries
    .slice(0, Math.max(0, committed - prevIndex))
    .some((entry, at) => differs([prevIndex + 1 + at, entry.term, entryMark(entry)]));
}
