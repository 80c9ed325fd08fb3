import type { NodeId } from '../../process/process.ts';
import { listedMembers } from '../known-configuration.ts';
import type { ControllerState } from '../state.ts';
import { isOnlineLocally } from '../status/status.ts';
import { addressOfNode, advertisedBy, connectedNodes } from './cluster-view.ts';
import type { ListedMember } from './member-list-types.ts';

/** OpenZiti's placeholder for the version of a disconnected peer. */
const NOT_CONNECTED = '<not connected>';

/**
 * Lists the members of the latest configuration known to be committed, and the connected non-members, sorted
 * by id. No removed node stays listed as a voter (OpenZiti #2906). A node that knows of its own removal
 * returns an empty list. A member is connected only if heartbeats prove it, because gossip can take longer than 3 s to
 * report a crash.
 */
export function listMembers(state: ControllerState): readonly ListedMember[] {
  const { raft, fixed, status } = state;
  const { self } = raft.fixed;
  if (raft.durable.removed) return [];
  const members = listedMembers(state);
  const listed: ListedMember[] = [];
  const list = (id: NodeId, isMember: boolean, isVoter: boolean): void => {
    const isSelf = id === self;
    const isConnected = !isMember || isOnlineLocally(status, self, id);
    listed.push({
      id,
      addr: addressOfNode(state, id),
      isVoter,
      isLeader: raft.leader === id,
      version: isConnected ? fixed.settings.version : NOT_CONNECTED,
      isConnected,
      isPreferredLeader: advertisedBy(id, state).preferred,
      isSelf,
      raftConnCount: isMember && isConnected && !isSelf ? 1 : 0,
    });
  };
  for (const { id, suffrage } of members) list(id, true, suffrage === 'voter');
  for (const id of connectedNodes(state))
    if (!members.some((member) => member.id === id)) list(id, false, false);
  return listed.sort((a, b) => a.id - b.id);
}

/** The list as OpenZiti's JSON. `nameOf` returns a node's display name. */
export function memberListJson(members: readonly ListedMember[], nameOf: (node: NodeId) => string): string {
  return JSON.stringify(
    members.map((member) => ({
      id: nameOf(member.id),
      addr: member.addr,
      isVoter: member.isVoter,
      isLeader: member.isLeader,
      version: member.version,
      isConnected: member.isConnected,
      isPreferredLeader: member.isPreferredLeader,
      isSelf: member.isSelf,
      raftConnCount: member.raftConnCount,
    })),
  );
}
