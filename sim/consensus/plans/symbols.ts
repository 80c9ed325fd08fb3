import type { NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';
import { hasMember, hasVoter } from '../members/configuration.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';

/** The running leader of the highest term. */
export const LEADER: NodeRef = '@leader';
/** Another running voter that does not claim to lead. */
export const FOLLOWER: NodeRef = '@follower';
/** A member that still claims to lead, although a later term has a leader. */
export const DEPOSED: NodeRef = '@deposed';
/** A voter that is down, paused or cut off from the leader. */
export const ABSENT: NodeRef = '@absent';
/** A member without a vote. */
export const LEARNER: NodeRef = '@learner';
/** A running node that has never been a member. */
export const SPARE: NodeRef = '@spare';
/** A running node that is no longer a member. */
export const REMOVED: NodeRef = '@removed';

/** All symbols of a declared cluster. */
export const SYMBOLS: readonly NodeRef[] = [LEADER, FOLLOWER, DEPOSED, ABSENT, LEARNER, SPARE, REMOVED];

/** Resolves a symbol to its current nodes, best match first. The configuration is that of `viewer`, or else the leader's. */
export function resolveSymbol(
  cluster: ObservedCluster,
  symbol: NodeRef,
  viewer?: NodeIndex,
): readonly NodeIndex[] {
  const { reader, view, membership } = cluster;
  const running = reader.members.flatMap((node) => {
    const member = cluster.member(node);
    return member === null ? [] : [{ node, role: member.role, term: member.term }];
  });
  const byTerm = running.toSorted((a, b) => Number(b.term - a.term));
  const leaders = byTerm.filter(({ role }) => role === 'leader').map(({ node }) => node);
  if (symbol === LEADER) return leaders.slice(0, 1);
  if (symbol === DEPOSED) return leaders.slice(1);
  const from = viewer ?? leaders[0];
  const configuration = membership.seenBy(from);
  if (symbol === LEARNER) return configuration.learners;
  if (symbol === ABSENT) return configuration.voters.filter((node) => !cluster.reaches(from ?? node, node));
  if (symbol === SPARE || symbol === REMOVED)
    return reader.members
      .filter((node) => cluster.isRunning(node) && !hasMember(configuration, node))
      .filter((node) => membership.hasBeenMember(node) === (symbol === REMOVED));
  if (symbol !== FOLLOWER) return [];
  const followers = running.filter(({ node, role }) => role !== 'leader' && hasVoter(configuration, node));
  // The order rotates with the term, so that a plan does not always hit the same one. A fault on a paused one may have no effect.
  const first = Number((byTerm[0]?.term ?? 0n) % BigInt(Math.max(1, followers.length)));
  const isAway = (node: NodeIndex): boolean =>
    viewer === undefined ? view.isPaused(node) : !cluster.reaches(viewer, node);
  return [...followers.slice(first), ...followers.slice(0, first)]
    .map(({ node }) => node)
    .toSorted((a, b) => Number(isAway(a)) - Number(isAway(b)));
}

/**
 * Returns the member that gets a request to a symbol. A client does not know that there is no leader, so such a request goes to
 * some member, and counts as any other.
 */
export function receiverOf(cluster: ObservedCluster, symbol: NodeRef): NodeIndex | undefined {
  if (!SYMBOLS.includes(symbol)) return undefined;
  for (const each of [symbol, LEADER, FOLLOWER]) {
    const [node] = resolveSymbol(cluster, each);
    if (node !== undefined) return node;
  }
  return cluster.reader.members[0];
}
