import type { NodeId } from '../../process/process.ts';
import type { Configuration, Member } from '../types/configuration.ts';
import { entryAt } from './log-view.ts';
import type { ConfigurationEntry, Log, Snapshot } from '../types/log.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { MachineTypes } from '../types/machine.ts';

/** The configuration of a node that belongs to no cluster. */
export const NO_CONFIGURATION: Configuration = { index: 0, members: [], removed: [] };

/** Returns the configuration that the log entry at `index` establishes. */
export function configurationOfEntry(entry: ConfigurationEntry, index: LogIndex): Configuration {
  return { index, members: entry.members, removed: entry.removed };
}

/** Returns the member with this node id, regardless of its incarnation. */
export function memberWithId(configuration: Configuration, id: NodeId): Member | undefined {
  for (const member of configuration.members) if (member.id === id) return member;
  return undefined;
}

/** Returns whether the configuration contains this incarnation of the node. */
export function hasMember(configuration: Configuration, id: NodeId, incarnation: number): boolean {
  const member = memberWithId(configuration, id);
  return member !== undefined && member.incarnation === incarnation;
}

/** Returns whether this incarnation of the node is a voter in the configuration. */
export function hasVoter(configuration: Configuration, id: NodeId, incarnation: number): boolean {
  const member = memberWithId(configuration, id);
  return member !== undefined && member.incarnation === incarnation && member.suffrage === 'voter';
}

/** Returns whether the configuration lists this incarnation of the node as removed. */
export function wasRemoved(configuration: Configuration, id: NodeId, incarnation: number): boolean {
  return configuration.removed.some((each) => each.id === id && each.incarnation === incarnation);
}

/** Returns the number of voters in the configuration. */
export function voterCount(configuration: Configuration): number {
  const members = configuration.members;
  let voters = 0;
  for (let i = 0; i < members.length; i += 1) if (members[i]?.suffrage === 'voter') voters += 1;
  return voters;
}

/**
 * Returns the configuration in effect at `index`: the latest one in the log at or below that index, or else
 * the snapshot's. `index` must be at least the snapshot's index. Trailing entries that the snapshot already
 * covers are not searched.
 */
export function configurationAt<M extends MachineTypes>(
  log: Log<M>,
  snapshot: Snapshot<M>,
  index: LogIndex,
): Configuration {
  const floor = Math.max(log.baseIndex, snapshot.index);
  for (let at = index; at > floor; at -= 1) {
    const entry = entryAt(log, at);
    if (entry.kind === 'configuration') return configurationOfEntry(entry, at);
  }
  return snapshot.configuration;
}
