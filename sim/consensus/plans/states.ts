import { ACTOR, PEER } from '../../primitives/plan/awaited-state.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { StateDefinition } from '../../world/spec/state-definition.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { Member, MemberReader } from '../members/member-reader.ts';
import { hasQuorum } from '../members/configuration.ts';
import type { ClusterOf, ObservedCluster } from '../members/observed-cluster.ts';
import { LEADER, resolveSymbol } from './symbols.ts';

/** The states of a consensus cluster that faults and requests can wait for. */
export type ConsensusState = 'leader-serving' | 'election-begun' | 'voted' | 'elected' | 'committed';

/** What a step returns if it has reached a state that has no second participant. */
const NO_PEER = -1;

/** Returns the states that a declaration can show. */
export function statesOf(
  reader: MemberReader,
  clusterOf: ClusterOf,
): ReadonlyMap<ConsensusState, StateDefinition<ProcessTypes>> {
  const step = (
    label: string,
    reachedBy: (before: Member, after: Member) => NodeIndex | null,
  ): StateDefinition<ProcessTypes> => ({
    kind: 'step',
    label,
    reachedBy(before, after) {
      if (before === after) return null;
      const [from, to] = [reader.ofAnyState(before), reader.ofAnyState(after)];
      return from === null || to === null ? null : reachedBy(from, to);
    },
  });
  const becomes =
    (role: Member['role']) =>
    (before: Member, after: Member): NodeIndex | null =>
      after.role === role && (before.role !== role || before.term !== after.term) ? NO_PEER : null;
  const states = new Map<ConsensusState, StateDefinition<ProcessTypes>>([
    [
      'leader-serving',
      {
        kind: 'condition',
        label: `${ACTOR} serves as the leader`,
        holds(view) {
          const cluster = clusterOf(view);
          const [actor] = resolveSymbol(cluster, LEADER);
          return actor !== undefined && reachesQuorum(cluster, actor) ? { actor } : null;
        },
      },
    ],
    ['election-begun', step(`${ACTOR} has begun an election`, becomes('candidate'))],
    [
      'voted',
      reader.declared.vote === undefined
        ? step(`${ACTOR} has followed into a new term`, followsIntoTerm)
        : step(`${ACTOR} has voted for ${PEER}`, newVote),
    ],
    ['elected', step(`${ACTOR} has been elected`, becomes('leader'))],
  ]);
  if (reader.declared.applied !== undefined)
    states.set('committed', step(`${ACTOR} has committed an entry`, commits));
  return states;
}

/** Whether a leader runs, and can exchange messages with a quorum of its configuration. */
function reachesQuorum(cluster: ObservedCluster, leader: NodeIndex): boolean {
  const reached = cluster.reader.members.filter(
    (node) => cluster.member(node) !== null && cluster.reaches(leader, node),
  );
  return reached.includes(leader) && hasQuorum(cluster.membership.seenBy(leader), reached);
}

/** Without the votes, this is the best sign of one. */
function followsIntoTerm(before: Member, after: Member): NodeIndex | null {
  return after.role === 'follower' && after.term > before.term ? NO_PEER : null;
}

function newVote(before: Member, after: Member): NodeIndex | null {
  return after.role === 'follower' && (after.term !== before.term || after.vote !== before.vote)
    ? after.vote
    : null;
}

function commits(before: Member, after: Member): NodeIndex | null {
  return after.role === 'leader' && appliedIndexOf(after) > appliedIndexOf(before) ? NO_PEER : null;
}
