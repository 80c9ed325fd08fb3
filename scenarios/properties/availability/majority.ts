import type { Micros, NodeIndex } from '../../../sim/index.ts';
import { asMember, isBlank } from '../../nodes/raft-cluster/types.ts';
import { isWithinVoterLimit } from '../bounds.ts';
import type { Member, MemberState, View } from '../cluster.ts';
import { isActiveAs, isVoterIn, lastIndexOf, majorityOf, termOf, votersIn } from '../tracking/log-reading.ts';
import type { Connectivity } from './connectivity.ts';

/** Decides whether two nodes count as connected. With one node twice, it decides whether that node counts at all. */
export type AreConnected = (a: NodeIndex, b: NodeIndex) => boolean;

/**
 * Returns whether the voters among `members` for which `counts` holds are a majority. A voter counts only while it
 * runs with the disk with which it has joined.
 */
export function isMajority(
  view: View,
  members: readonly Member[],
  counts: (node: NodeIndex, state: MemberState) => boolean,
): boolean {
  let voters = 0;
  for (const member of members) {
    const state = asMember(view.state(member.id));
    if (member.suffrage === 'voter' && isActiveAs(state, member) && counts(member.id, state)) voters += 1;
  }
  return voters >= majorityOf(members);
}

/**
 * Returns a member that has a *connected majority*, or undefined if there is none: it leads or could be elected, by
 * a majority of its own configuration that is connected to it. A leader is preferred to a possible candidate.
 *
 * A superseded configuration needs no rule of its own, because a majority of it has a longer log.
 */
export function findMajority(view: View, areConnected: AreConnected): MemberState | undefined {
  const contenders = contendersIn(view, areConnected);
  const hasMajority = (contender: MemberState): boolean =>
    isMajority(
      view,
      contender.configuration.members,
      (node, state) => areConnected(contender.fixed.self, node) && supports(state, contender),
    );
  return (
    contenders.find((each) => each.role.kind === 'leader' && hasMajority(each)) ??
    contenders.find((each) => each.role.kind !== 'leader' && hasMajority(each))
  );
}

/** Returns whether the nodes for which `runs` holds would have a connected majority if all links worked. */
export function hasRunningMajority(view: View, runs: (node: NodeIndex) => boolean): boolean {
  return findMajority(view, (a, b) => runs(a) && runs(b)) !== undefined;
}

/**
 * Returns whether there is a connected majority whose members have all had working connections to each other since
 * the true time `from`. The time limit of an election holds only for such a majority, and only up to the number of
 * voters that {@link isWithinVoterLimit} allows.
 */
export function hasWorkingMajority(view: View, connectivity: Connectivity, from: Micros): boolean {
  const works: AreConnected = (a, b) => connectivity.heldSince('works', a, b, from);
  const contenders = contendersIn(view, (node) => works(node, node) && !isBlank(view.state(node)));
  if (contenders.some(({ configuration }) => !isWithinVoterLimit(votersIn(configuration.members))))
    return false;
  return contenders.some((contender) => {
    const { members } = contender.configuration;
    const isEnough = (chosen: readonly NodeIndex[]): boolean =>
      isMajority(view, members, (node, state) => chosen.includes(node) && supports(state, contender));
    const others = members
      .filter(({ id, suffrage }) => suffrage === 'voter' && id !== contender.fixed.self)
      .map(({ id }) => id)
      .filter((node) => !isBlank(view.state(node)));
    return extendsTo(isEnough, [contender.fixed.self], others, works);
  });
}

/** Returns the members that lead or may campaign, among the nodes that count. */
function contendersIn(view: View, areConnected: AreConnected): MemberState[] {
  const contenders: MemberState[] = [];
  for (let node = 0; node < view.nodeCount; node += 1) {
    const state = asMember(view.state(node));
    if (state === undefined || state.durable.removed || !areConnected(node, node)) continue;
    if (state.role.kind === 'leader' || isVoterIn(state.configuration, node, state.durable.incarnation))
      contenders.push(state);
  }
  return contenders;
}

/**
 * Returns whether a voter accepts the contender as its leader, or could vote for it (Raft paper, section 5.4.1).
 * A follower's log can be ahead of its leader's, which sends entries before it has saved them.
 */
function supports({ durable: voter }: MemberState, { role, durable: contender }: MemberState): boolean {
  if (role.kind === 'leader' && voter.term <= contender.term) return true;
  const last = lastIndexOf(contender.log);
  const voterLast = lastIndexOf(voter.log);
  const ahead = termOf(contender.log, last) - termOf(voter.log, voterLast);
  return ahead > 0 || (ahead === 0 && last >= voterLast);
}

/** Returns whether some of `others` extend `chosen` to a set that is enough, and in which every pair is connected. */
function extendsTo(
  isEnough: (chosen: readonly NodeIndex[]) => boolean,
  chosen: readonly NodeIndex[],
  others: readonly NodeIndex[],
  areConnected: AreConnected,
): boolean {
  return (
    isEnough(chosen) ||
    others.some(
      (next, at) =>
        chosen.every((each) => areConnected(each, next)) &&
        extendsTo(isEnough, [...chosen, next], others.slice(at + 1), areConnected),
    )
  );
}
