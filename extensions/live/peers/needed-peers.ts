import { committedConfiguration } from '../../../core/raft/index.ts';
import type { MachineTypes, RaftState } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { nodeNumber } from '../identity/node-number.ts';
import type { AddressBook } from './address-book.ts';
import type { NeededAddresses } from './dialer.ts';

/**
 * Returns the other members, to which a node must stay connected. They include those of the committed configuration,
 * because a removal that is not committed can be undone.
 */
export function neededPeers<M extends MachineTypes>(raft: RaftState<M>): readonly NodeIndex[] {
  if (raft.durable.removed) return [];
  const members = [...raft.configuration.members, ...committedConfiguration(raft).members];
  return [...new Set(members.map(({ id }) => id))].filter((id) => id !== raft.fixed.self);
}

/** Returns the addresses that a member of `lockstep/raft` dials. `listed` has those of its option `members`, by name. */
export function memberAddresses<M extends MachineTypes>(
  raft: RaftState<M>,
  listed: ReadonlyMap<string, string>,
  book: AddressBook,
): NeededAddresses {
  const addressesOf = (node: NodeIndex): readonly string[] =>
    [book.get(node)?.address, [...listed].find(([name]) => nodeNumber(name) === node)?.[1]].filter(
      (address) => address !== undefined,
    );
  return { listed: [...listed.values()], members: neededPeers(raft).map(addressesOf) };
}
