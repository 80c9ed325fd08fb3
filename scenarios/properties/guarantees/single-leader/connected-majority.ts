import { asMember, isBlank } from '../../../raft-cluster/types.ts';
import { isWithinVoterLimit } from '../../bounds.ts';
import type { Configuration, MemberState, View } from '../../cluster.ts';
import {
  configurationsIn,
  lastIndexOf,
  majorityOf,
  sameMembers,
  isActiveAs,
  termOf,
  votersIn,
  isVoterIn,
} from '../../tracking/log-reading.ts';
import type { Connectivity } from '../../tracking/connectivity.ts';

/**
 * Returns whether a leader can be elected among nodes that have all been connected to each other since the
 * true time `from`. Either of two conditions is enough:
 *
 * - The nodes contain a majority of the latest committed configuration and of every later one in a running
 *   node's log, and the most up-to-date node is a voter. Earlier configurations are superseded.
 * - One of the nodes can expect the votes of a majority of its own configuration, whatever the other logs
 *   contain.
 */
export function hasConnectedMajority(view: View, connectivity: Connectivity, from: number): boolean {
  const runs = (node: number): boolean =>
    connectivity.heldSince('works', node, node, from) && !isBlank(view.state(node));
  const { found, inForce, running } = surveyCluster(view, runs);
  if (found.length === 0 || found.some(({ members }) => !isWithinVoterLimit(votersIn(members)))) return false;
  const areConnected = (a: MemberState, b: MemberState): boolean =>
    connectivity.heldSince('works', a.fixed.self, b.fixed.self, from);
  return (
    existsQuorum(running, 0, [], inForce, areConnected) ||
    running.some((each) => canWin(each, running, areConnected))
  );
}

/**
 * Returns whether a leader can be elected if all running nodes can reach each other. Unlike
 * {@link hasConnectedMajority}, it need not search subsets, so it handles any number of voters.
 */
export function hasRunningMajority(view: View, runs: (node: number) => boolean): boolean {
  const { inForce, running } = surveyCluster(view, runs);
  if (inForce.length === 0) return false;
  return (
    haveMajorities(running, inForce) ||
    running.some((each) => {
      const { configuration, durable, fixed } = each;
      if (!isVoterIn(configuration, fixed.self, durable.incarnation)) return false;
      return haveMajorities([each, ...electorsOf(each, running, () => true)], [configuration]);
    })
  );
}

/**
 * Returns all configurations that nodes know, those among them that are not superseded, and the running
 * members.
 */
function surveyCluster(
  view: View,
  runs: (node: number) => boolean,
): { found: readonly Configuration[]; inForce: readonly Configuration[]; running: readonly MemberState[] } {
  const found: Configuration[] = [];
  const running: MemberState[] = [];
  let committed = 0;
  for (let node = 0; node < view.nodeCount; node += 1) {
    const state = asMember(view.state(node));
    if (state === undefined) continue;
    for (const each of configurationsIn(state.durable)) {
      if (each.index <= state.commit) committed = Math.max(committed, each.index);
      if (!found.some((other) => other.index === each.index && sameMembers(other.members, each.members)))
        found.push(each);
    }
    if (!state.durable.removed && runs(node)) running.push(state);
  }
  return { found, inForce: found.filter(({ index }) => index >= committed), running };
}

type AreConnected = (a: MemberState, b: MemberState) => boolean;

/**
 * Returns whether a majority of the candidate's own configuration can vote for it (Raft paper, section
 * 5.4.1). That includes members that do not know this configuration yet.
 */
function canWin(
  candidate: MemberState,
  running: readonly MemberState[],
  areConnected: AreConnected,
): boolean {
  const { configuration, durable, fixed } = candidate;
  if (!isVoterIn(configuration, fixed.self, durable.incarnation)) return false;
  const electors = electorsOf(candidate, running, areConnected);
  return existsQuorum(electors, 0, [candidate], [configuration], areConnected);
}

/** Returns the other running voters that can vote for a candidate. */
function electorsOf(
  candidate: MemberState,
  running: readonly MemberState[],
  areConnected: AreConnected,
): MemberState[] {
  const { configuration } = candidate;
  return running.filter(
    (each) =>
      each !== candidate &&
      isVoterIn(configuration, each.fixed.self, each.durable.incarnation) &&
      areConnected(candidate, each) &&
      isUpToDate(candidate, each),
  );
}

function isUpToDate({ durable: { log } }: MemberState, { durable: { log: other } }: MemberState): boolean {
  const last = lastIndexOf(log);
  const otherLast = lastIndexOf(other);
  const ahead = termOf(log, last) - termOf(other, otherLast);
  return ahead > 0 || (ahead === 0 && last >= otherLast);
}

/**
 * Returns whether `chosen` can be extended with members from position `at` onwards to a fully connected set
 * that has a majority of every configuration.
 */
function existsQuorum(
  running: readonly MemberState[],
  at: number,
  chosen: MemberState[],
  configurations: readonly Configuration[],
  areConnected: AreConnected,
): boolean {
  if (haveMajorities(chosen, configurations)) return true;
  for (let i = at; i < running.length; i += 1) {
    const next = running[i];
    if (next === undefined || !chosen.every((other) => areConnected(other, next))) continue;
    chosen.push(next);
    if (existsQuorum(running, i + 1, chosen, configurations, areConnected)) return true;
    chosen.pop();
  }
  return false;
}

function haveMajorities(chosen: readonly MemberState[], configurations: readonly Configuration[]): boolean {
  return (
    configurations.every((each) => countVoters(each, chosen) >= majorityOf(each.members)) && canBeLed(chosen)
  );
}

/**
 * Returns whether one of the members is a voter in its own configuration and at least as up to date as all
 * the others. A learner that is ahead would refuse its vote.
 */
function canBeLed(members: readonly MemberState[]): boolean {
  return members.some(
    (each) =>
      isVoterIn(each.configuration, each.fixed.self, each.durable.incarnation) &&
      members.every((other) => isUpToDate(each, other)),
  );
}

function countVoters(configuration: Configuration, among: readonly MemberState[]): number {
  let count = 0;
  for (const member of configuration.members) {
    if (member.suffrage !== 'voter') continue;
    if (among.some((state) => state.fixed.self === member.id && isActiveAs(state, member))) count += 1;
  }
  return count;
}
