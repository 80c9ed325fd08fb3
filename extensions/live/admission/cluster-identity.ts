import { isInitialMember } from '../../../core/controller/bootstrap/index.ts';
import type { BootstrapDurable } from '../../../core/controller/bootstrap/index.ts';
import { configurationAt } from '../../../core/raft/index.ts';
import type { Configuration, Durable, MachineTypes, RaftState } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';

/** What a controller or member has stored, beside its Raft state, about how it came into its cluster. */
export interface Origin {
  readonly bootstrap: Pick<BootstrapDurable, 'accepted' | 'decided'> | null;
  /** The id of the cluster that has added a controller. It is 0 for all other nodes. */
  readonly joined: number;
}

/** The parts of a controller's or member's state that say to which cluster it belongs. */
export interface Membership extends Origin {
  readonly raft: RaftState<MachineTypes>;
}

/** What a node tells one peer about its cluster. */
export interface ClusterIdentity {
  /** The sender's incarnation. */
  readonly incarnation: number;
  /** Whether this incarnation of the sender is an initial member of the cluster. */
  readonly isInitialMember: boolean;
  /** Each incarnation of the receiver that is a member of the cluster, or has been removed from it. */
  readonly knowsReceiverAs: readonly number[];
}

/** Returns what a node tells `peer` about its cluster, or null if it is a member of none. */
export function clusterIdentityFor(peer: NodeIndex, { raft, bootstrap }: Membership): ClusterIdentity | null {
  const { members, removed } = raft.configuration;
  const { incarnation } = raft.durable;
  const decided = bootstrap?.decided ?? null;
  if (members.length === 0 || raft.durable.removed) return null;
  return {
    incarnation,
    isInitialMember: decided !== null && isInitialMember(decided, raft.fixed.self, incarnation),
    knowsReceiverAs: [...members, ...removed].filter(({ id }) => id === peer).map((each) => each.incarnation),
  };
}

/**
 * Returns the id of a node's cluster, or several numbers of which one is that id. The list is empty for a blank node.
 *
 * The id is the random incarnation of one of the cluster's first members, and a configuration never forgets an
 * incarnation. So a node that has missed the id, or was first told that of another cluster, returns all that it knows.
 */
export function clusterIds(
  { members, removed }: Configuration,
  { bootstrap, joined }: Origin,
): readonly number[] {
  if (joined !== 0) return [joined];
  const known = [...members, ...removed].map(({ incarnation }) => incarnation);
  const { decided = null, accepted = null } = bootstrap ?? {};
  // A cluster may have formed with the vote of a node that has only accepted a proposal.
  if (known.length === 0) return accepted === null ? [] : [(decided ?? accepted.charter).cluster];
  const isOwn = decided !== null && decided.founders.every(({ incarnation }) => known.includes(incarnation));
  return isOwn ? [decided.cluster] : known;
}

/** Like {@link clusterIds}, for the stored state of a node that does not run. */
export function storedClusterIds(
  { log, snapshot }: Durable<MachineTypes>,
  origin: Origin,
): readonly number[] {
  return clusterIds(configurationAt(log, snapshot, log.baseIndex + log.length), origin);
}

/** Formats the result of {@link clusterIds} as an operator gives it to a recovery. */
export function clusterText(ids: readonly number[]): string {
  return ids.join(',');
}
