import { isInitialMember } from '../../core/controller/bootstrap/index.ts';
import type { InitialConfiguration } from '../../core/controller/bootstrap/index.ts';
import type { MachineTypes, RaftState } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';

/** The parts of a controller's or member's state that say to which cluster it belongs. */
export interface Membership {
  readonly raft: Pick<RaftState<MachineTypes>, 'configuration' | 'durable' | 'fixed'>;
  /** The outcome of the cluster's bootstrap. A node that has joined later may not know it. */
  readonly decided: InitialConfiguration | null;
}

/** What a node tells one peer about its cluster, at the start of each connection and whenever it changes. */
export interface ClusterIdentity {
  /** The id that the cluster got at its bootstrap, or null if the sender does not know it. */
  readonly id: number | null;
  /** The sender's incarnation. */
  readonly incarnation: number;
  /** Whether this incarnation of the sender is an initial member of the cluster. */
  readonly isInitialMember: boolean;
  /** Each incarnation of the receiver that is a member of the cluster, or has been removed from it. */
  readonly knowsReceiverAs: readonly number[];
}

/** Returns whether a node's latest configuration has this incarnation of `peer`. A node that has not started has none. */
export function hasMember(
  raft: Membership['raft'] | undefined,
  peer: NodeIndex,
  incarnation: number,
): boolean {
  return (
    raft?.configuration.members.some((each) => each.id === peer && each.incarnation === incarnation) ?? false
  );
}

/** Returns what a node tells `peer` about its cluster, or null if it belongs to none. */
export function clusterIdentityFor(peer: NodeIndex, { raft, decided }: Membership): ClusterIdentity | null {
  const { members, removed } = raft.configuration;
  const { incarnation } = raft.durable;
  if (members.length === 0 || raft.durable.removed) return null;
  return {
    id: decided?.cluster ?? null,
    incarnation,
    isInitialMember: decided !== null && isInitialMember(decided, raft.fixed.self, incarnation),
    knowsReceiverAs: [...members, ...removed].filter(({ id }) => id === peer).map((each) => each.incarnation),
  };
}

/**
 * Returns whether `node` has bootstrapped a second cluster, although its name belongs to the cluster of `peer`. The
 * arguments are what the two tell each other.
 *
 * A cluster never forgets an incarnation of a member, and has no incarnation of an initial member before that one. So a
 * peer that knows only other incarnations of an initial member is in another cluster.
 */
function hasBootstrappedAgain(node: ClusterIdentity, peer: ClusterIdentity): boolean {
  const known = peer.knowsReceiverAs;
  return node.isInitialMember && node.id !== peer.id && known.length > 0 && !known.includes(node.incarnation);
}

/** Returns whether two nodes belong to different clusters. The arguments are what they tell each other. */
export function areInDifferentClusters(first: ClusterIdentity, second: ClusterIdentity): boolean {
  if (hasBootstrappedAgain(first, second) || hasBootstrappedAgain(second, first)) return true;
  // The ids alone prove nothing, because a node keeps the first id that it was told, even if another cluster adds it.
  return (
    first.id !== null &&
    second.id !== null &&
    first.id !== second.id &&
    !first.knowsReceiverAs.includes(second.incarnation) &&
    !second.knowsReceiverAs.includes(first.incarnation)
  );
}

/**
 * Returns whether `node` must stop because the cluster of `peer` is older than the one that it has bootstrapped. The
 * order needs no clock: the peer's cluster has had both names, and the node's cluster has never had the peer's.
 */
export function yieldsTo(node: ClusterIdentity, peer: ClusterIdentity): boolean {
  return hasBootstrappedAgain(node, peer) && node.knowsReceiverAs.length === 0;
}
