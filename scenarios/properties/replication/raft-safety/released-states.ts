import type { Input } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { MemberState } from '../../cluster.ts';
import { entryOf } from '../../tracking/log-reading.ts';
import type { Checkers } from './checkers.ts';

/**
 * Detects what a step has changed in a member's state, once the step's saves are durable (it is released),
 * and notifies the checkers concerned.
 */
export class ReleasedStates {
  private readonly checkers: Checkers;
  private readonly commits: CommitTracker;

  constructor(checkers: Checkers, commits: CommitTracker) {
    this.checkers = checkers;
    this.commits = commits;
  }

  /**
   * Handles a controller that has joined or left a cluster. It is a new member then, as after a restart with
   * a new disk.
   */
  onNewIncarnation(node: number, now: MemberState): void {
    this.checkers.replication.onLeadershipLost(node);
    this.onStart(node, now);
  }

  onStart(node: number, now: MemberState): void {
    const { checkers } = this;
    checkers.knownLeaders.checkBelief(node, now);
    checkers.voting.onStart(node);
    checkers.logs.checkIndexOrder(node, now);
    checkers.configurations.checkActive(node, now);
    this.commits.onCommit(node, undefined, now);
    checkers.replicas.checkApplied(node, undefined, now);
    if (now.role.kind === 'leader') checkers.replication.onLeadershipGained(node, now);
  }

  /**
   * Notifies the checkers of each part of the state that a step has replaced. States are immutable, so a
   * comparison of references is enough.
   */
  onStep(node: number, was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    const { checkers } = this;
    const isNewImage = was.durable !== now.durable;
    if (was.role !== now.role) this.onRoleChange(node, was, now, input);
    if (
      was.leader !== now.leader ||
      was.role.kind !== now.role.kind ||
      was.durable.term !== now.durable.term
    ) {
      checkers.knownLeaders.checkBelief(node, now);
    }
    if (isNewImage || was.configuration !== now.configuration) {
      checkers.configurations.checkActive(node, now);
      if (was.configuration !== now.configuration) checkers.counting.checkContact(node, now);
      if (isNewImage) {
        checkers.logs.onRelease(node, now);
        if (was.durable.vote !== now.durable.vote || was.durable.term !== now.durable.term) {
          this.onVoteChange(node, was, now, input);
        }
        if (was.durable.log !== now.durable.log) {
          this.checkAppendedConfiguration(node, was, now);
          if (input?.kind === 'request') checkers.guarantees.onAppend(node, input.id, was, now);
          else if (input?.kind === 'receive' && input.message.kind === 'forward')
            checkers.guarantees.onForwardedAppend(input.message.request, was, now);
        }
      }
    }
    if (was.commit !== now.commit) {
      checkers.logs.onCommitChange(node, was, now);
      checkers.counting.checkCommit(node, was, now);
      this.commits.onCommit(node, was, now);
    }
    if (was.replica !== now.replica) {
      checkers.logs.onAppliedChange(node, was, now);
      checkers.replicas.checkApplied(node, was, now);
    }
    if (isNewImage) {
      checkers.replicas.onRelease(node);
      checkers.configurations.onRelease(node);
    }
    if (isNewImage || was.commit !== now.commit || was.replica !== now.replica)
      checkers.logs.checkIndexOrder(node, now);
    checkers.guarantees.onRelease(node);
  }

  /**
   * Checks a change of the vote or the term. A vote for another node requires that node's request in the same
   * step.
   */
  private onVoteChange(
    node: number,
    was: MemberState,
    now: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const { vote } = now.durable;
    const isVoteRequest = input !== null && input.kind === 'receive' && input.message.kind === 'vote';
    if (isVoteRequest && vote === input.from)
      this.checkers.voting.onVoteGranted(node, input.from, input.message, was);
    else if (vote >= 0 && vote !== node) this.checkers.votes.reportUnrequested(node, vote, now.durable.term);
  }

  /**
   * Handles a new role object: either the progress of a leader that stays in its term, or a transition to
   * another role or term.
   */
  private onRoleChange(
    node: number,
    was: MemberState,
    now: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const { checkers } = this;
    const before = was.role;
    const after = now.role;
    if (before.kind === 'leader' && after.kind === 'leader' && was.durable.term === now.durable.term) {
      if (before.progress !== after.progress) {
        checkers.replication.onProgressChange(node, before, after, now);
      } else if (before.proposals !== after.proposals || before.reads !== after.reads) {
        checkers.replication.checkLimits(node, now, after, 0);
      }
      if (before.quorumSentAt !== after.quorumSentAt) {
        checkers.leases.onLeaseRenewal(node, now);
        checkers.counting.checkContact(node, now);
      }
      if (before.reads !== after.reads) {
        checkers.leaseReads.onReadsChange(node, was, now, input);
        if (before.reads.length > 0) checkers.counting.checkReads(node, was, now);
      }
      return;
    }
    if (before.kind !== after.kind || was.durable.term !== now.durable.term) {
      if (before.kind === 'leader') {
        checkers.replication.onLeadershipLost(node);
      }
      const startsElection = before.kind === 'follower' && after.kind !== 'follower';
      if (startsElection && input !== null && input.kind === 'timer') checkers.voting.onElectionStart(node);
    }
    switch (after.kind) {
      case 'follower':
        return;
      case 'pre-candidate':
        checkers.votes.checkPreVotes(node, now, after.granted);
        return;
      case 'candidate':
        checkers.votes.checkVotes(node, now, after.granted);
        return;
      case 'leader':
        checkers.votes.checkMajority(node, now);
        checkers.logs.onElection(node, now);
        checkers.replication.onLeadershipGained(node, now);
        checkers.counting.checkContact(node, now);
    }
  }

  /** Checks that a leader that appended a configuration in this step had committed in its own term. */
  private checkAppendedConfiguration(node: number, was: MemberState, now: MemberState): void {
    if (now.role.kind !== 'leader' || was.configuration.index === now.configuration.index) return;
    const index = now.configuration.index;
    const entry = entryOf(now.durable.log, index);
    if (entry?.kind === 'configuration')
      this.checkers.configurations.checkLeaderAppend(node, now, index, entry);
  }
}

/** Extends the committed log, and notifies the checkers when it grows. */
export class CommitTracker {
  private readonly checkers: Checkers;

  constructor(checkers: Checkers) {
    this.checkers = checkers;
  }

  /**
   * Records a commit index that a leader reveals in the middle of a step, as in a message before a further save.
   * The entry is of the leader's own term, because a leader commits no others directly.
   */
  onUnreleasedCommit(node: number, { commit, term }: { commit: number; term: number }): void {
    const { checkers } = this;
    const lastBefore = checkers.committed.last;
    const termBefore = checkers.committed.commitTerm;
    checkers.committed.commitFromHistory(commit, term, term);
    this.notifyCheckers(node, term, lastBefore, termBefore);
  }

  /**
   * Records the commit of a leader that has saved a snapshot of it, and then stops before the step is released. No state
   * and no message has shown that commit, but the node restarts from the snapshot.
   */
  onStop(node: number): void {
    const { safety, committed, durability, replicas } = this.checkers;
    const image = safety.images[node];
    if (image === undefined || image.snapshot.index <= committed.last) return;
    const commit = durability.commitBehindSnapshot(node, image);
    if (commit === null) return;
    this.onUnreleasedCommit(node, { commit, term: image.term });
    replicas.checkSnapshot(node, undefined, image.snapshot);
  }

  /** Records the increase of a member's commit index since `was`, or since its snapshot at a start. */
  onCommit(node: number, was: MemberState | undefined, now: MemberState): void {
    const from = was === undefined ? now.durable.snapshot.index : was.commit;
    if (now.commit <= from) return;
    const { committed } = this.checkers;
    const lastBefore = committed.last;
    const termBefore = committed.commitTerm;
    committed.onCommit(node, from, now.commit, now);
    this.notifyCheckers(node, now.durable.term, lastBefore, termBefore);
    if (now.role.kind === 'leader') this.checkers.durability.checkCommit(node, was, now);
  }

  /** Notifies the checkers of any entries that have been committed after `lastBefore`. */
  private notifyCheckers(node: number, term: number, lastBefore: number, termBefore: number): void {
    const { checkers } = this;
    const { committed } = this.checkers;
    if (committed.last === lastBefore) return;
    for (let index = lastBefore + 1; index <= committed.last; index += 1) {
      const entry = committed.at(index);
      if (entry === undefined) continue;
      checkers.reference.apply(index, entry);
      checkers.guarantees.onCommit(index);
    }
    checkers.durability.checkStillDurable(node);
    const { leaders } = checkers.replication;
    if (leaders.length > 1) checkers.logs.checkNewerLeaders(term, leaders);
    if (committed.commitTerm > termBefore && leaders.length > 1) checkers.leases.onHigherCommitTerm(leaders);
  }
}
