import { ACTOR, PEER } from '../../plan/awaited-state.ts';
import type { NodeIndex, ProcessTypes } from '../../process/process.ts';
import type { WorldView } from '../../property/world-view.ts';
import type { StateDefinition } from '../../world/spec/state-definition.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { Member, MemberReader } from '../members/member-reader.ts';
import { LEADER, resolveSymbol } from './symbols.ts';

/** The states of a consensus cluster that faults and requests can wait for. */
export type ConsensusState = 'leader-serving' | 'election-begun' | 'voted' | 'elected' | 'committed';

/** What a step returns if it has reached a state that has no second participant. */
const NO_PEER = -1;

/** Returns the states that a declaration can show. */
export function statesOf(reader: MemberReader): ReadonlyMap<ConsensusState, StateDefinition<ProcessTypes>> {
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
          const [actor] = resolveSymbol(reader, LEADER, view);
          return actor !== undefined && reachesMajority(reader, actor, view) ? { actor } : null;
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

/** Whether a member can exchange messages with most voters, itself included. A member that is down counts as a voter. */
function reachesMajority(reader: MemberReader, member: NodeIndex, view: WorldView<ProcessTypes>): boolean {
  const isOpen = (from: NodeIndex, to: NodeIndex): boolean => {
    const { cut, clogged } = view.link(from, to);
    return !cut && !clogged;
  };
  const voters = reader.members.filter((node) => isVoter(reader.of(view, node)));
  const reached = voters.filter(
    (node) =>
      reader.of(view, node) !== null &&
      !view.isPaused(node) &&
      (node === member || (isOpen(member, node) && isOpen(node, member))),
  );
  return reached.includes(member) && 2 * reached.length > voters.length;
}

function isVoter(member: Member | null): boolean {
  return member?.role !== 'learner' && member?.role !== 'removed';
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
