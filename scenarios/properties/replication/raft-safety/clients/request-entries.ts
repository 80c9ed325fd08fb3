import type { Replicated } from '../../../../../core/controller/index.ts';
import type { MembershipChange, RaftRequest, RaftResponse } from '../../../../../core/raft/index.ts';
import type { ClusterEntry, Member } from '../../../cluster.ts';

type Response = RaftResponse<Replicated>;

/** Returns whether a log entry is the one that this request would append. */
export function isEntryFor(request: RaftRequest<Replicated>, entry: ClusterEntry | undefined): boolean {
  if (entry === undefined) return false;
  switch (request.kind) {
    case 'command':
      return (
        entry.kind === 'command' && entry.session === request.session && entry.sequence === request.sequence
      );
    case 'open-session':
      return entry.kind === 'open-session';
    case 'change':
      return entry.kind === 'configuration';
    case 'read':
    case 'transfer':
      return false;
  }
}

/** Returns the log index that a response reports as committed, or 0 if it reports none. */
export function committedIndexOf(response: Response): number {
  switch (response.kind) {
    case 'result':
    case 'changed':
      return response.index;
    case 'session':
      return response.session;
    case 'answer':
    case 'transferred':
    case 'refused':
      return 0;
  }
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
