// Detects what a step has changed in a member's state, once its saves are durable, and notifies the checkers concerned.
import type { Input } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { MemberState } from '../../cluster.ts';
import type { Checkers } from './checkers.ts';
import { recordCommit } from './commits.ts';

type Cause = Input<ClusterTypes> | null;

/** Checks the state with which a member starts. */
export function checkFirstState(checkers: Checkers, node: number, now: MemberState): void {
  checkers.knownLeaders.checkBelief(node, now);
  checkers.voting.onStart(node);
  checkers.logs.checkIndexOrder(node, now);
  checkers.configurations.checkActive(node, now);
  recordCommit(checkers, node, undefined, now);
  checkers.replicas.checkApplied(node, undefined, now);
}

/** Checks each part of the state that a step has replaced. States are immutable, so a comparison of references is enough. */
export function checkStep(
  checkers: Checkers,
  node: number,
  was: MemberState,
  now: MemberState,
  input: Cause,
): void {
  const { configurations, counting, guarantees, logs, replicas } = checkers;
  const isNewImage = was.durable !== now.durable;
  const isNewTerm = was.durable.term !== now.durable.term;
  if (was.role !== now.role) checkRole(checkers, node, was, now, input);
  if (was.leader !== now.leader || was.role.kind !== now.role.kind || isNewTerm)
    checkers.knownLeaders.checkBelief(node, now);
  if (isNewImage || was.configuration !== now.configuration) configurations.checkActive(node, now);
  if (was.configuration !== now.configuration) counting.checkContact(node, now);
  if (isNewImage) logs.onRelease(node, now);
  if (was.durable.vote !== now.durable.vote || isNewTerm) checkers.voting.onVoteChange(node, was, now, input);
  if (was.durable.log !== now.durable.log) {
    if (was.configuration.index !== now.configuration.index) configurations.checkLeaderAppend(node, now);
    if (input?.kind === 'request') guarantees.onAppend(node, input.id, was, now);
    else if (input?.kind === 'receive' && input.message.kind === 'forward')
      guarantees.onForwardedAppend(input.message.request, was, now);
  }
  if (was.commit !== now.commit) {
    logs.onCommitChange(node, was, now);
    counting.checkCommit(node, was, now);
    recordCommit(checkers, node, was, now);
  }
  if (was.replica !== now.replica) {
    logs.checkMonotonic(node, 'applied index', was.replica.applied, now.replica.applied);
    replicas.checkApplied(node, was, now);
  }
  if (isNewImage) {
    replicas.onRelease(node);
    configurations.onRelease(node);
  }
  if (isNewImage || was.commit !== now.commit || was.replica !== now.replica) logs.checkIndexOrder(node, now);
  guarantees.onRelease(node);
}

/** Checks a new role object: the progress of a leader that stays in its term, or a transition to another role or term. */
function checkRole(checkers: Checkers, node: number, was: MemberState, now: MemberState, input: Cause): void {
  const { counting, replication, votes } = checkers;
  const before = was.role;
  const after = now.role;
  if (before.kind === 'leader' && after.kind === 'leader' && was.durable.term === now.durable.term) {
    if (before.progress !== after.progress) replication.onProgressChange(node, before, after, now);
    else if (before.proposals !== after.proposals || before.reads !== after.reads)
      replication.checkLimits(node, now, after, 0);
    if (before.quorumSentAt !== after.quorumSentAt) {
      checkers.leases.onLeaseRenewal(node, now);
      counting.checkContact(node, now);
    }
    if (before.reads === after.reads) return;
    checkers.leaseReads.onReadsChange(node, was, now, input);
    counting.checkReads(node, was, now);
  } else if (after.kind !== 'follower') {
    if (before.kind === 'follower' && input?.kind === 'timer') checkers.voting.onElectionStart(node);
    if (after.kind !== 'leader') return votes.checkVotes(node, now, after);
    votes.checkMajority(node, now);
    checkers.logs.onElection(node, now);
    replication.onElection(node, now, after);
    counting.checkContact(node, now);
  }
}
