import type { ControllerState } from '../../../core/controller/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';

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
