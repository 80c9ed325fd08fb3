import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { MemberState } from '../cluster.ts';
import { entryOf } from '../log-reading.ts';
import type { Checkers } from './checkers.ts';

/** Finds out what a step has changed in a member's state, and tells the checkers concerned. */
export class ReleasedStates {
  private readonly checkers: Checkers;
  private readonly commits: Commits;

  constructor(checkers: Checkers, commits: Commits) {
    this.checkers = checkers;
    this.commits = commits;
  }

  /** A controller has joined or left a cluster: it is another member now, as after a restart with another disk. */
  became(node: number, now: MemberState): void {
    this.checkers.replication.lost(node);
    this.started(node, now);
  }

  started(node: number, now: MemberState): void {
    const { checkers } = this;
    checkers.known.believes(node, now);
    checkers.voting.started(node);
    checkers.logs.ordered(node, now);
    checkers.configurations.active(node, now);
    this.commits.covered(node, undefined, now);
    checkers.replicas.applied(node, undefined, now);
    if (now.role.kind === 'leader') checkers.replication.gained(node, now);
  }

  stepped(node: number, was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    const { checkers } = this;
    const isNewImage = was.durable !== now.durable;
    if (was.role !== now.role) this.roleChanged(node, was, now, input);
    if (
      was.leader !== now.leader ||
      was.role.kind !== now.role.kind ||
      was.durable.term !== now.durable.term
    ) {
      checkers.known.believes(node, now);
    }
    if (isNewImage || was.configuration !== now.configuration) {
      checkers.configurations.active(node, now);
      if (was.configuration !== now.configuration) checkers.counting.contact(node, now);
      if (isNewImage) {
        checkers.logs.released(node, now);
        if (was.durable.vote !== now.durable.vote || was.durable.term !== now.durable.term) {
          this.voted(node, was, now, input);
        }
        if (was.durable.log !== now.durable.log) {
          this.leaderAppended(node, was, now);
          if (input !== null && input.kind === 'request')
            checkers.promises.appended(node, input.id, was, now);
        }
      }
    }
    if (was.commit !== now.commit) {
      checkers.logs.commitMoved(node, was, now);
      checkers.counting.committed(node, was, now);
      this.commits.covered(node, was, now);
    }
    if (was.replica !== now.replica) {
      checkers.logs.appliedMoved(node, was, now);
      checkers.replicas.applied(node, was, now);
    }
    if (isNewImage) {
      checkers.replicas.released(node);
      checkers.configurations.released(node);
    }
    if (isNewImage || was.commit !== now.commit || was.replica !== now.replica)
      checkers.logs.ordered(node, now);
    checkers.promises.released(node);
  }

  /** The vote or its term has changed: given to another, if the step has taken a request for it. */
  private voted(node: number, was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    const { vote } = now.durable;
    const asked = input !== null && input.kind === 'receive' && input.message.kind === 'vote';
    if (asked && vote === input.from) this.checkers.voting.gave(node, input.from, input.message, was);
    else if (vote >= 0 && vote !== node) this.checkers.ballots.unasked(node, vote, now.durable.term);
  }

  private roleChanged(
    node: number,
    was: MemberState,
    now: MemberState,
    input: Input<ClusterTypes> | null,
  ): void {
    const { checkers } = this;
    const before = was.role;
    const after = now.role;
    if (before.kind === 'leader' && after.kind === 'leader' && was.durable.term === now.durable.term) {
      checkers.departures.stepped(node, before, after, input);
      if (before.progress !== after.progress) {
        checkers.replication.changed(node, before, after, now);
      } else if (before.proposals !== after.proposals || before.reads !== after.reads) {
        checkers.replication.kept(node, now, after, 0);
      }
      if (before.quorumSentAt !== after.quorumSentAt) {
        checkers.leases.renewed(node, now);
        checkers.counting.contact(node, now);
      }
      if (before.reads !== after.reads) {
        checkers.leaseReads.changed(node, was, now, input);
        if (before.reads.length > 0) checkers.counting.served(node, was, now);
      }
      return;
    }
    if (before.kind !== after.kind || was.durable.term !== now.durable.term) {
      if (before.kind === 'leader') {
        checkers.replication.lost(node);
        checkers.departures.lost(node);
      }
      const stands = before.kind === 'follower' && after.kind !== 'follower';
      if (stands && input !== null && input.kind === 'timer') checkers.voting.stands(node);
    }
    switch (after.kind) {
      case 'follower':
        return;
      case 'pre-candidate':
        checkers.ballots.promised(node, now, after.granted);
        return;
      case 'candidate':
        checkers.ballots.counted(node, now, after.granted);
        return;
      case 'leader':
        checkers.ballots.elected(node, now);
        checkers.logs.elected(node, now);
        checkers.replication.gained(node, now);
        checkers.counting.contact(node, now);
    }
  }

  /** Whatever configuration a leader appended in this step has to obey the rule of its own term. */
  private leaderAppended(node: number, was: MemberState, now: MemberState): void {
    if (now.role.kind !== 'leader' || was.configuration.index === now.configuration.index) return;
    const index = now.configuration.index;
    const entry = entryOf(now.durable.log, index);
    if (entry?.kind === 'configuration')
      this.checkers.configurations.appendedByLeader(node, now, index, entry);
  }
}

/** Keeps the committed log, and tells the checkers when it grows. */
export class Commits {
  private readonly checkers: Checkers;

  constructor(checkers: Checkers) {
    this.checkers = checkers;
  }

  /**
   * A leader tells of a commit before the step that made it is released: it saves more in that step. Leaders commit entries
   * of their own terms alone.
   */
  announced(node: number, { commit, term }: { commit: number; term: number }): void {
    const { checkers } = this;
    const lastBefore = checkers.committed.last;
    const termBefore = checkers.committed.commitTerm;
    checkers.committed.announce(commit, term, term);
    this.progressed(node, term, lastBefore, termBefore);
  }

  /** The commit index of a member has risen from that of `was`, or of its snapshot. */
  covered(node: number, was: MemberState | undefined, now: MemberState): void {
    const from = was === undefined ? now.durable.snapshot.index : was.commit;
    if (now.commit <= from) return;
    const { committed } = this.checkers;
    const lastBefore = committed.last;
    const termBefore = committed.commitTerm;
    committed.cover(node, from, now.commit, now);
    this.progressed(node, now.durable.term, lastBefore, termBefore);
    if (now.role.kind === 'leader') this.checkers.durability.committedBy(node, was, now);
  }

  /** More may be committed than up to `lastBefore`. */
  private progressed(node: number, term: number, lastBefore: number, termBefore: number): void {
    const { checkers } = this;
    const { committed } = this.checkers;
    if (committed.last === lastBefore) return;
    for (let index = lastBefore + 1; index <= committed.last; index += 1) {
      const entry = committed.at(index);
      if (entry === undefined) continue;
      checkers.fold.apply(index, entry);
      checkers.promises.covered(index);
    }
    checkers.durability.stillHeld(node);
    const { leaders } = checkers.replication;
    if (leaders.length > 1) checkers.logs.committedIn(term, leaders);
    if (committed.commitTerm > termBefore && leaders.length > 1) checkers.leases.committedHigher(leaders);
  }
}
