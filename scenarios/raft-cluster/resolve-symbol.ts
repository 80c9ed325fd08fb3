import { committedConfiguration, isLeader, isVoter, wasRemoved } from '../../core/raft/index.ts';
import type { Configuration } from '../../core/raft/index.ts';
import type { NodeIndex, NodeRef, WorldView } from '../../sim/index.ts';
import { asImage, asMember } from './types.ts';
import type { ClusterTypes } from './types.ts';

/**
 * Resolves a role symbol to nodes.
 *
 * - `@leader`: the running leader of the highest term.
 * - `@follower`, `@learner`: the running members of that kind. Their order rotates, so that a plan does not
 *   always hit the same one.
 * - `@removed`: the removed members, whether or not they are running or know of their removal. An operator
 *   wipes their disks before they can join again.
 */
export function resolveSymbol(
  symbol: NodeRef,
  view: WorldView<ClusterTypes>,
  memberCount: number,
): readonly NodeIndex[] {
  let leader = -1;
  let leaderTerm = -1;
  const followers: NodeIndex[] = [];
  // Paused followers come last, because a fault on them may have no effect.
  const stalled: NodeIndex[] = [];
  const learners: NodeIndex[] = [];
  const configuration = symbol === '@removed' ? latestCommitted(view, memberCount) : undefined;
  const removed: NodeIndex[] = [];
  for (let offset = 0; offset < memberCount; offset++) {
    const node = (offset + view.events) % memberCount;
    const disk = asImage(view.durable(node));
    if (configuration !== undefined && disk !== undefined) {
      if (disk.removed || wasRemoved(configuration, node, disk.incarnation)) removed.push(node);
    }
    const member = asMember(view.state(node));
    if (member === undefined) continue;
    if (isLeader(member)) {
      if (member.durable.term > leaderTerm) {
        leader = node;
        leaderTerm = member.durable.term;
      }
    } else if (isVoter(member, node)) {
      (view.isPaused(node) ? stalled : followers).push(node);
    } else {
      learners.push(node);
    }
  }
  switch (symbol) {
    case '@leader':
      return leader < 0 ? [] : [leader];
    case '@follower':
      return [...followers, ...stalled];
    case '@learner':
      return learners;
    case '@removed':
      return removed;
    default:
      return [];
  }
}

/** Returns the latest configuration that any running member knows to be committed. */
function latestCommitted(view: WorldView<ClusterTypes>, memberCount: number): Configuration | undefined {
  let latest: Configuration | undefined;
  for (let node = 0; node < memberCount; node++) {
    const member = asMember(view.state(node));
    if (member === undefined) continue;
    const configuration = committedConfiguration(member);
    if (latest === undefined || configuration.index > latest.index) latest = configuration;
  }
  return latest;
}
