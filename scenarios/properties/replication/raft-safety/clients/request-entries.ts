import type { Replicated } from '../../../../../core/controller/index.ts';
import type { MembershipChange, RaftRequest, RaftResponse } from '../../../../../core/raft/index.ts';
import type { ClusterEntry, Member } from '../../../cluster.ts';

/** Returns whether a log entry is the one that this request would append. */
export function isEntryFor(request: RaftRequest<Replicated>, entry: ClusterEntry | undefined): boolean {
  if (request.kind === 'command')
    return (
      entry?.kind === 'command' && entry.session === request.session && entry.sequence === request.sequence
    );
  if (request.kind === 'change') return entry?.kind === 'configuration';
  return request.kind === 'open-session' && entry?.kind === 'open-session';
}

/** Returns the log index that a response reports as committed, or 0 if it reports none. */
export function committedIndexOf(response: RaftResponse<Replicated>): number {
  if (response.kind === 'session') return response.session;
  return response.kind === 'result' || response.kind === 'changed' ? response.index : 0;
}

/** Returns whether a membership change is in force, given the affected member's entry in a configuration. */
export function isChangeInForce(change: MembershipChange, member: Member | undefined): boolean {
  switch (change.kind) {
    case 'add':
      return member !== undefined && member.incarnation === change.incarnation;
    case 'promote':
      return member !== undefined && member.suffrage !== 'learner';
    case 'demote':
      return member !== undefined && member.suffrage === 'learner';
    case 'remove':
      return member === undefined;
  }
}
