import {
  committedConfiguration,
  isLeader,
  isVoter,
  lastIndex,
  memberWithId,
  wasRemoved,
} from '../../../core/raft/index.ts';
import type { Configuration } from '../../../core/raft/index.ts';
import type { NodeIndex, NodeRef, WorldView } from '../../../sim/index.ts';
import { asImage, asMember, diskOf } from './types.ts';
import type { ClusterTypes } from './types.ts';

/**
 * Resolves a role symbol to nodes.
 *
 * - `@leader`: the running leader of the highest term.
 * - `@follower`, `@learner`: the running members of that kind. Their order rotates, so that a plan does not
 *   always hit the same one.
 * - `@removed`: the removed members, whether or not they are running or know of their removal. An operator
 *   wipes their disks before they can join again.
 * - `@newcomer`: the running nodes without a log that no member counts as a voter, so their disks can be lost safely.
 *   Those with a reservation or a cluster come first.
 */
export function resolveSymbol(
  symbol: NodeRef,
  view: WorldView<ClusterTypes>,
  memberCount: number,
): readonly NodeIndex[] {
  if (symbol === '@newcomer') return newcomers(view, memberCount);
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

function newcomers(view: WorldView<ClusterTypes>, memberCount: number): readonly NodeIndex[] {
  const nodes = Array.from({ length: memberCount }, (_, node) => node);
  const states = nodes.map((node) => asMember(view.state(node)));
  const isNew = (node: NodeIndex): boolean => {
    const own = states[node];
    if (own === undefined || lastIndex(own) > 0) return false;
    return !states.some(
      (other) => other !== undefined && memberWithId(other.configuration, node)?.suffrage === 'voter',
    );
  };
  const isJoining = (node: NodeIndex): boolean => {
    const joining = diskOf(view.durable(node))?.membership.joining;
    return joining !== undefined && (joining.reservation !== null || joining.cluster !== 0);
  };
  return nodes.filter(isNew).toSorted((a, b) => Number(isJoining(b)) - Number(isJoining(a)));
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
