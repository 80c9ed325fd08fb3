import type { NodeId } from '../../process/process.ts';

/** Requests the cluster's members (`ziti agent cluster list`); served by any controller from its local state. */
export interface MembersRequest {
  readonly kind: 'list-members';
  readonly tag: number;
}

/** The response to a request for the cluster's member list. */
export interface MembersResponse {
  readonly kind: 'members';
  readonly tag: number;
  readonly members: readonly ListedMember[];
}

/** One row of the member list, with OpenZiti's fields in OpenZiti's order. */
export interface ListedMember {
  readonly id: NodeId;
  readonly addr: string;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
  /**
   * The peer's version, or {@link NOT_CONNECTED} for a disconnected peer, because only the peer itself
   * reports its version.
   */
  readonly version: string;
  readonly isConnected: boolean;
  readonly isPreferredLeader: boolean;
  readonly isSelf: boolean;
  /** Number of Raft connections: 1 to each connected member, 0 to this node itself and to non-members. */
  readonly raftConnCount: number;
}
