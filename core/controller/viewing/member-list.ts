import type { NodeId } from '../../process/process.ts';
import { listedMembers } from '../known-configuration.ts';
import type { ControllerState } from '../state.ts';
import { addressIn, connectedNodes, isPreferred } from './cluster-view.ts';

/** Requests the cluster's members (`ziti agent cluster list`); served by any controller from its local state. */
export interface MembersRequest {
  readonly kind: 'list-members';
  readonly tag: number;
}

/** The member list. */
export interface MembersResponse {
  readonly kind: 'members';
  readonly tag: number;
  readonly members: readonly ListedMember[];
}

/** One line of the list, OpenZiti's fields in OpenZiti's order. */
export interface ListedMember {
  readonly id: NodeId;
  readonly addr: string;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
  /** {@link NOT_CONNECTED} for a disconnected peer: only the peer itself reports its version. */
  readonly version: string;
  readonly isConnected: boolean;
  readonly isPreferredLeader: boolean;
  readonly isSelf: boolean;
  /** Number of Raft connections: 1 to each connected member, 0 to this node itself and to non-members. */
  readonly raftConnCount: number;
}

/** OpenZiti's placeholder for the version of a disconnected peer. */
const NOT_CONNECTED = '<not connected>';

/**
 * The members of the latest configuration known to be committed, and connected nodes that are no members, sorted by id:
 * so no removed node stays listed as a voter (OpenZiti #2906). A node that knows of its own removal lists none.
 */
export function listMembers(state: ControllerState): readonly ListedMember[] {
  const { raft, fixed } = state;
  const { self } = raft.fixed;
  if (raft.durable.removed) return [];
  const members = listedMembers(state);
  const connected = connectedNodes(state);
  const listed: ListedMember[] = [];
  const list = (id: NodeId, isMember: boolean, isVoter: boolean): void => {
    const isSelf = id === self;
    const isConnected = isSelf || connected.includes(id);
    listed.push({
      id,
      addr: addressIn(state, id),
      isVoter,
      isLeader: raft.leader === id,
      version: isConnected ? fixed.settings.version : NOT_CONNECTED,
      isConnected,
      isPreferredLeader: isPreferred(id, state),
      isSelf,
      raftConnCount: isMember && isConnected && !isSelf ? 1 : 0,
    });
  };
  for (const { id, suffrage } of members) list(id, true, suffrage === 'voter');
  for (const id of connected) if (!members.some((member) => member.id === id)) list(id, false, false);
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
