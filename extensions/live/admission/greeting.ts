import { voterCount } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { Generation } from '../recovery/generation.ts';
import type { Acknowledged } from './acknowledgements.ts';
import { clusterIdentityFor, clusterIds } from './cluster-identity.ts';
import type { ClusterIdentity, Membership } from './cluster-identity.ts';

/** What a node tells a peer about itself, at the start of each connection and whenever it changes. */
export interface Greeting {
  /** The generation of the sender's cluster, or of the one that it is going to join. It never changes on a connection. */
  readonly generation: Generation | null;
  /** Whether the sender belongs to no cluster, and has no part in the bootstrap of one. */
  readonly isBlank: boolean;
  /** It is null if the sender is a member of no cluster. */
  readonly cluster: ClusterIdentity | null;
  readonly standing: Standing;
}

/** The part of a greeting that is the same for all peers. */
export interface Standing {
  /** The id of the sender's cluster is one of these. */
  readonly ids: readonly number[];
  /** Whether the sender knows a leader, which shows that a majority of its cluster runs. */
  readonly isServing: boolean;
  /** Whether the sender has begun its cluster alone, and is still its only voter. */
  readonly isAlone: boolean;
  /** Whether its state file was written by a release up to 0.3.0, so that any later recovery by one replaces it. */
  readonly isLegacy: boolean;
  /** What the members of its cluster have acknowledged, as far as the sender has seen or heard. */
  readonly acknowledged: readonly Acknowledged[];
  /**
   * The generation of a recovered sender that has not served yet. It is not in the greeting's `generation`, where it
   * would halt the old members.
   */
  readonly proposed?: Generation;
}

/** What a node's data directory says about its cluster, as of its last save. */
export interface StoredStanding {
  readonly generation: Generation | null;
  readonly isBlank: boolean;
  readonly isLegacy: boolean;
}

/** Returns a node's greeting for one peer. */
export function greetingFor(
  peer: NodeIndex,
  membership: Membership,
  { generation, isBlank, isLegacy }: StoredStanding,
  acknowledged: readonly Acknowledged[],
  isAsking: boolean,
): Greeting {
  const { configuration, leader } = membership.raft;
  const cluster = clusterIdentityFor(peer, membership);
  const ids = clusterIds(configuration, membership);
  if (isAsking && generation !== null) {
    const standing = { ids, isServing: false, isAlone: false, isLegacy, acknowledged, proposed: generation };
    return { generation: null, isBlank: false, cluster, standing };
  }
  const isAlone =
    cluster?.isInitialMember === true &&
    membership.bootstrap?.decided?.founders.length === 1 &&
    voterCount(configuration) === 1;
  return {
    generation,
    isBlank: isBlank && ids.length === 0,
    cluster,
    standing: { ids, isServing: leader >= 0, isAlone, isLegacy, acknowledged },
  };
}
