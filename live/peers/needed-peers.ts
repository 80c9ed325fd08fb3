import { committedConfiguration } from '../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';

/**
 * Returns the other members, to which a node must stay connected. They include those of the committed configuration,
 * because a removal that is not committed can be undone.
 */
export function neededPeers<M extends MachineTypes>(raft: RaftState<M>): readonly NodeIndex[] {
  if (raft.durable.removed) return [];
  const members = [...raft.configuration.members, ...committedConfiguration(raft).members];
  return [...new Set(members.map(({ id }) => id))].filter((id) => id !== raft.fixed.self);
}
