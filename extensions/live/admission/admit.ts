import type { Durable, MachineTypes } from '../../../core/raft/index.ts';
import { compareGenerations, isSameGeneration, lastWithoutId } from '../recovery/generation.ts';
import type { Generation } from '../recovery/generation.ts';
import { lacks } from './acknowledgements.ts';
import type { Greeting } from './greeting.ts';
import type { Listing } from './listing.ts';

/** What a node knows beside the two greetings. */
export interface Facts {
  readonly durable: Pick<Durable<MachineTypes>, 'incarnation' | 'log'>;
  /** For a blank node, a recent greeting from the cluster that it is going to join, or null if it has met none. */
  readonly joining: Greeting | null;
  /** Whether a blank node has recently refused a member of a cluster, which it may yet join. Default: false. */
  readonly awaitsCluster?: boolean;
  /** For a blank node, what is at the addresses in its settings. By default, it has none. */
  readonly listing?: Listing | undefined;
  /** Whether a blank node joins only a cluster that has reserved it, so that it can listen to several. */
  readonly joinsByReservation?: boolean | undefined;
}

/** What a node does about a peer. */
export type Verdict =
  /** It exchanges messages with the peer. */
  | { readonly kind: 'admit' }
  /** It is blank, takes over the peer's generation, and connects to all its peers again. */
  | { readonly kind: 'follow' }
  /** It exchanges only greetings with the peer. */
  | { readonly kind: 'refuse'; readonly reason: Refusal }
  /** It stops, and never starts from its data directory again. */
  | { readonly kind: 'halt'; readonly reason: 'lost-entries' | 'second-cluster' }
  | { readonly kind: 'halt'; readonly reason: 'replaced'; readonly by: Generation };

/**
 * - `replaced-peer`, `lone-founder`: the peer halts when it reads this node's greeting.
 * - `other-cluster`: both keep running.
 * - `joins-another`: this node is blank, and is going to join another cluster than the peer's.
 * - `not-meant`: this node is blank, and its settings lead to another cluster than the peer's, or to two that serve.
 * - `undecided`: one of the two is blank and may yet follow the other, or is recovered and may yet halt the other.
 * - `old-cluster`, `old-cluster-serves`: this node is recovered, and the peer's cluster is one that it is going to replace
 *   although the operator has not named it. The peer knows no leader, or knows one.
 * - `rival`: this node is recovered, and so is the peer's cluster, from a common predecessor.
 */
export type Refusal =
  | 'replaced-peer'
  | 'lone-founder'
  | 'other-cluster'
  | 'joins-another'
  | 'not-meant'
  | 'undecided'
  | 'old-cluster'
  | 'old-cluster-serves'
  | 'rival';

const ADMIT: Verdict = { kind: 'admit' };
const FOLLOW: Verdict = { kind: 'follow' };
const refuse = (reason: Refusal): Verdict => ({ kind: 'refuse', reason });

/**
 * Decides what a node does about a peer, from the greetings that they send each other. It keeps five rules:
 *
 * 1. Nobody outside a serving majority stops it, except a recovery that names its cluster, and a serving cluster that
 *    lists a lone founder.
 * 2. A process that lacks what its member has acknowledged never votes, once a peer knows that. It reads the peer's
 *    greeting before any message, and halts.
 * 3. No wall clock decides anything, except among the folders that releases up to 0.3.0 have written.
 * 4. A recovered node halts nobody before it serves. It does not begin to serve beside a rival, or beside a leader of its
 *    old cluster, unless it names that cluster.
 * 5. A blank node asks all addresses in its settings before it joins a cluster. It joins none that has merely dialed it while
 *    they lead to another one, and neither of two that serve there.
 */
export function admit(own: Greeting, peer: Greeting, facts: Facts): Verdict {
  if (own.standing.proposed !== undefined)
    return inquire({ ...own, generation: own.standing.proposed }, peer);
  if (peer.standing.proposed !== undefined) return refuse('undecided');
  if (!own.isBlank && peer.generation !== null && replaces(peer, own))
    return { kind: 'halt', reason: 'replaced', by: peer.generation };
  if (!peer.isBlank && replaces(own, peer)) return refuse('replaced-peer');
  if (!own.isBlank && !peer.isBlank && areUnrelated(own, peer)) {
    if (yieldsTo(own, peer)) return { kind: 'halt', reason: 'second-cluster' };
    return refuse(yieldsTo(peer, own) ? 'lone-founder' : 'other-cluster');
  }
  if (peer.standing.acknowledged.some((entry) => lacks(facts.durable, entry)))
    return { kind: 'halt', reason: 'lost-entries' };
  if (own.isBlank) return chooseCluster(own, peer, facts);
  return isSameGeneration(own.generation, peer.generation) ? ADMIT : refuse('undecided');
}

/** Decides for a recovered node that has not served yet. It admits nobody. */
function inquire(own: Greeting & { readonly generation: Generation }, peer: Greeting): Verdict {
  const { proposed, ids, isServing } = peer.standing;
  const { named = [], replaces: predecessors = [] } = own.generation;
  if (peer.generation !== null && replaces(peer, own))
    return { kind: 'halt', reason: 'replaced', by: peer.generation };
  if (peer.isBlank || shareAny(named, ids)) return refuse('undecided');
  if (replaces(own, peer)) return refuse(isServing ? 'old-cluster-serves' : 'old-cluster');
  return refuse(
    shareAny((proposed ?? peer.generation)?.replaces ?? [], predecessors) ? 'rival' : 'other-cluster',
  );
}

/** Returns whether the recovery from which one node descends has replaced the cluster of another. */
function replaces({ generation }: Greeting, old: Greeting): boolean {
  if (generation === null || isSameGeneration(generation, old.generation)) return false;
  if (shareAny(generation.replaces ?? [], old.standing.ids)) return true;
  const legacy = lastWithoutId(generation);
  if (legacy === null || old.generation?.id !== undefined) return false;
  const order = compareGenerations(legacy, old.generation);
  return order === 0 || (order > 0 && old.standing.isLegacy);
}

/** Returns whether two nodes that are not blank are known to belong to different clusters. */
function areUnrelated(first: Greeting, second: Greeting): boolean {
  if (!isSameGeneration(first.generation, second.generation)) return true;
  // A node without a configuration must still hear the outcome of its bootstrap or its join.
  if (!first.cluster || !second.cluster) return false;
  return !shareAny(first.standing.ids, second.standing.ids);
}

/** Returns whether `node` has begun a cluster alone although the serving cluster of an unrelated peer lists its name. */
function yieldsTo(node: Greeting, peer: Greeting): boolean {
  const isSame = isSameGeneration(node.generation, peer.generation);
  // A recovered member is alone too, but an operator has confirmed its cluster.
  if (!node.standing.isAlone || (node.generation !== null && !isSame)) return false;
  const { isServing } = peer.standing;
  const isListed = (peer.cluster?.knowsReceiverAs.length ?? 0) > 0;
  // Two clusters that list each other would both stop.
  return isServing && isListed && node.cluster?.knowsReceiverAs.length === 0;
}

/** Decides for a blank node. Without reservations, it listens to one cluster at a time, because two could both add it. */
function chooseCluster(
  own: Greeting,
  peer: Greeting,
  { joining, joinsByReservation, awaitsCluster, listing }: Facts,
): Verdict {
  // The members that are to join a cluster must not bootstrap another while they wait for it.
  if (awaitsCluster === true && !peer.cluster) return refuse('undecided');
  const doubt = peer.cluster && listing ? doubtAbout(peer, listing) : null;
  if (doubt !== null) return refuse(doubt);
  const isSame = isSameGeneration(own.generation, peer.generation);
  if (isSame && joinsByReservation === true) return ADMIT;
  if (!peer.cluster) {
    if (isSame) return ADMIT;
    // Blank nodes need a common generation to bootstrap a cluster.
    return joining === null && isPreferred(peer.generation, own.generation) ? FOLLOW : refuse('undecided');
  }
  if (joining === null || mayShareCluster(joining, peer)) return isSame ? ADMIT : FOLLOW;
  const isBetter = replaces(peer, joining) || (peer.standing.isServing && !joining.standing.isServing);
  return isBetter ? FOLLOW : refuse('joins-another');
}

/** Returns why the cluster of a peer may not be the one that a blank node's settings mean, or null. */
function doubtAbout(peer: Greeting, { hasPeer, others, isComplete }: Listing): Refusal | null {
  const members = others.map(({ greeting }) => greeting).filter(({ cluster }) => cluster);
  const rivals = members.filter((each) => !mayShareCluster(each, peer) && !replaces(peer, each));
  if (hasPeer || members.some((each) => mayShareCluster(each, peer))) {
    if (rivals.some(({ standing }) => standing.isServing)) return 'not-meant';
  } else {
    const isTaken = others.some(({ greeting, isNamesake }) => isNamesake && !greeting.cluster);
    if (rivals.length > 0 || isTaken) return 'not-meant';
  }
  // A cluster that is at none of the addresses may have moved, or an operator adds this node by hand.
  return isComplete ? null : 'undecided';
}

/** Returns whether two greetings to the same node may come from one cluster. */
function mayShareCluster(first: Greeting, second: Greeting): boolean {
  if (!isSameGeneration(first.generation, second.generation)) return false;
  return shareAny(first.standing.ids, second.standing.ids);
}

/** Orders generations arbitrarily, but alike on all nodes. */
function isPreferred(first: Generation | null, second: Generation | null): boolean {
  if (first?.id === undefined || second?.id === undefined) return compareGenerations(first, second) > 0;
  return first.id > second.id;
}

function shareAny(first: readonly number[], second: readonly number[]): boolean {
  return first.some((each) => second.includes(each));
}
