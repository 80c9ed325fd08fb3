import type { NodeIndex } from '../../primitives/process/process.ts';
import type { Standing } from '../../checks/property/world-view.ts';
import { appliedIndexOf } from './member-reader.ts';
import type { ObservedCluster } from './observed-cluster.ts';

/** Returns the standing of a node, or undefined if it is no member, or the declaration does not show it. */
export function standingOf({ membership, reader }: ObservedCluster, node: NodeIndex): Standing | undefined {
  const member = membership.lastSeen.get(node);
  if (member === undefined) return undefined;
  const leads = member.role === 'leader';
  if (leads && member.term < membership.highestLedTerm) return 'deposed';
  if (reader.declared.applied === undefined) return undefined;
  if (appliedIndexOf(member) >= membership.highestApplied) return 'current';
  return leads ? 'leads-behind' : 'behind';
}
