import type { ControllerState } from '../../../core/controller/index.ts';
import { isMember } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { neededPeers } from '../peers/needed-peers.ts';

/**
 * Returns the members to which a controller must stay connected. One that has joined, and whose log does not list it yet,
 * knows them from its join. It cannot leave the dialing to them, because it may be behind a firewall.
 */
export function neededMembers({ raft, membership }: ControllerState): readonly NodeIndex[] {
  const peers = neededPeers(raft);
  if (raft.durable.removed || isMember(raft)) return peers;
  const contacts = membership.joining.target.durable.contacts.filter((id) => id !== raft.fixed.self);
  return [...new Set([...peers, ...contacts])];
}

/**
 * Returns the newest address that a controller's state holds for a node, or undefined. It reads the log as well as the
 * replicated state, because a restarted controller applies no entry until there is a leader.
 */
export function storedAddress({ raft, membership }: ControllerState, node: NodeIndex): string | undefined {
  const { entries, length, baseIndex } = raft.durable.log;
  for (let at = length - 1; at >= 0 && baseIndex + at >= raft.replica.applied; at -= 1) {
    const entry = entries[at];
    if (entry?.kind === 'command' && entry.command.kind === 'bound' && entry.command.node === node)
      return entry.command.address;
  }
  const initialMembers = membership.bootstrap.durable.decided?.founders ?? [];
  return (raft.replica.machine.bound[node] ?? initialMembers.find((each) => each.node === node))?.address;
}
