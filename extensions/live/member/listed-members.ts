import type { Member } from '../../../core/raft/index.ts';

/**
 * Returns the members of a configuration that the member `self` reports to its user. A member that has lost its disk
 * replays old configurations while it catches up, and these list its earlier incarnation as a voter. That entry is left
 * out, because an operator who took it for the restored member would stop another voter too early.
 */
export function listedMembers(
  members: readonly Member[],
  self: Pick<Member, 'id' | 'incarnation'>,
): readonly Member[] {
  return members.filter(({ id, incarnation }) => id !== self.id || incarnation === self.incarnation);
}
