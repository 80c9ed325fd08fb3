import type { NodeRef } from '../../plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../process/process.ts';
import type { WorldView } from '../../property/world-view.ts';
import type { MemberReader } from '../members/member-reader.ts';

/** The running leader of the highest term. */
export const LEADER: NodeRef = '@leader';
/** Another running voter that does not claim to lead. */
export const FOLLOWER: NodeRef = '@follower';
/** A member that still claims to lead, although a later term has a leader. */
export const DEPOSED: NodeRef = '@deposed';

/** All symbols of a declared cluster. */
export const SYMBOLS: readonly NodeRef[] = [LEADER, FOLLOWER, DEPOSED];

/** Resolves a symbol to its current members, best match first. */
export function resolveSymbol(
  reader: MemberReader,
  symbol: NodeRef,
  view: WorldView<ProcessTypes>,
): readonly NodeIndex[] {
  const running = reader.members.flatMap((node) => {
    const member = reader.of(view, node);
    return member === null ? [] : [{ node, role: member.role, term: member.term }];
  });
  const byTerm = running.toSorted((a, b) => Number(b.term - a.term));
  const leaders = byTerm.filter(({ role }) => role === 'leader').map(({ node }) => node);
  if (symbol === LEADER) return leaders.slice(0, 1);
  if (symbol === DEPOSED) return leaders.slice(1);
  if (symbol !== FOLLOWER) return [];
  const followers = running.filter(
    ({ role }) => role !== 'leader' && role !== 'learner' && role !== 'removed',
  );
  // The order rotates with the term, so that a plan does not always hit the same one. A fault on a paused one may have no effect.
  const first = Number((byTerm[0]?.term ?? 0n) % BigInt(Math.max(1, followers.length)));
  return [...followers.slice(first), ...followers.slice(0, first)]
    .map(({ node }) => node)
    .toSorted((a, b) => Number(view.isPaused(a)) - Number(view.isPaused(b)));
}

/**
 * Returns the member that gets a request to a symbol. A client does not know that there is no leader, so such a request goes to
 * some member, and counts as any other.
 */
export function receiverOf(
  reader: MemberReader,
  symbol: NodeRef,
  view: WorldView<ProcessTypes>,
): NodeIndex | undefined {
  if (!SYMBOLS.includes(symbol)) return undefined;
  for (const each of [symbol, LEADER, FOLLOWER]) {
    const [node] = resolveSymbol(reader, each, view);
    if (node !== undefined) return node;
  }
  return reader.members[0];
}
