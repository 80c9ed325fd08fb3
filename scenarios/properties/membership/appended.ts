import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { Member, MemberState, NodeState, Note } from '../cluster.ts';
import { hasMember } from '../tracking/log-reading.ts';

/** A configuration that a leader has appended: its states before and after, and the members that come and go. */
export interface Appended {
  readonly was: MemberState;
  readonly is: MemberState;
  readonly added: readonly Member[];
  readonly removed: readonly Member[];
}

/** Returns the configuration that a step has appended, or null. A follower's new configuration is no decision of its own. */
export function appendedIn(before: NodeState | undefined, after: NodeState): Appended | null {
  const was = asMember(before);
  if (was?.role.kind !== 'leader') return null;
  const is = asMember(after);
  if (is?.role.kind !== 'leader' || is.configuration === was.configuration) return null;
  if (is.durable.term !== was.durable.term) return null;
  const onlyIn = (one: MemberState, other: MemberState): Member[] =>
    one.configuration.members.filter(
      ({ id, incarnation }) => !hasMember(other.configuration, id, incarnation),
    );
  return { was, is, added: onlyIn(is, was), removed: onlyIn(was, is) };
}

/** The members whose removal a leader has announced in its log, because of an eviction or an unfinished join. */
export class AnnouncedRemovals {
  private readonly members = new Set<string>();

  onNote(_node: number, note: Note): void {
    if (note.kind === 'evicted') this.members.add(`${note.node}/${note.incarnation}`);
    else if (note.kind === 'join-given-up') this.members.add(`${note.node}/${note.ticket}`);
  }

  has({ id, incarnation }: Member): boolean {
    return this.members.has(`${id}/${incarnation}`);
  }
}
