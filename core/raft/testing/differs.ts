import type { RaftState } from '../types/state.ts';
import type { WordList } from './test-machine.ts';

/**
 * Returns whether two member states differ in any field. Roles are compared field by field, so an equal copy
 * of a role is not a difference.
 */
export function differs(before: RaftState<WordList>, after: RaftState<WordList>): boolean {
  if (before.durable !== after.durable || before.replica !== after.replica) return true;
  if (before.configuration !== after.configuration || before.leader !== after.leader) return true;
  if (before.heardAt !== after.heardAt || before.commit !== after.commit) return true;
  const fields = new Map(Object.entries(before.role));
  return Object.entries(after.role).some(([field, value]) => fields.get(field) !== value);
}
