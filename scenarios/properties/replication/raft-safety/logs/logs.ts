import type { Image, MemberState } from '../../../cluster.ts';
import { entryOf, hasEntry, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import type { CommittedLog } from '../commitment/committed-log.ts';
import type { SafetyContext } from '../safety-context.ts';

/**
 * Checks how each member's log and indexes may change (Raft paper, figures 2 and 3, and section 5.4). No fault exempts it.
 *
 * - leader-append-only: a leader removes no entry.
 * - truncation-discipline: only a follower removes entries, and none that it knows to be committed.
 * - leader-completeness: a leader has every entry that was committed in a lower term.
 * - commit-own-term: a leader advances its commit index only onto an entry of its own term.
 * - commit-applied-monotonic: neither index decreases while the member runs.
 * - index-order: log base <= snapshot <= applied <= commit <= last.
 */
export class LogRules {
  private readonly safety: SafetyContext;
  private readonly committed: CommittedLog;
  /** By node: whether its log on disk was truncated since its last completed step. */
  private readonly wasTruncated: boolean[] = [];

  constructor(safety: SafetyContext, committed: CommittedLog) {
    this.safety = safety;
    this.committed = committed;
  }

  /**
   * Checks that a save may remove the log entries from index `cutFrom` onwards. The member's visible state is
   * still the one before the step that saves.
   */
  onTruncation(node: number, cutFrom: number, image: Image): void {
    const state = this.safety.stateOf(node);
    this.wasTruncated[node] = true;
    this.safety.exercised['truncation-discipline'].add();
    if (state === undefined) return;
    if (state.role.kind === 'leader' && image.term === state.durable.term) {
      this.safety.violate(
        'leader-append-only',
        node,
        `${this.safety.name(node)} removes entries from its log while it leads term ${image.term}.`,
        'a leader only appends',
        `entries from ${cutFrom} on are gone or replaced`,
      );
    }
    if (cutFrom <= state.commit) {
      this.safety.violate(
        'truncation-discipline',
        node,
        `${this.safety.name(node)} removes entries that it knows to be committed.`,
        `nothing at or below its commit index ${state.commit} is removed`,
        `entries from ${cutFrom} on are gone or replaced`,
      );
    }
  }

  /** Forgets that a node's log was truncated, because the node stopped before that step completed. */
  onStop(node: number): void {
    this.wasTruncated[node] = false;
  }

  /** Counts leader-append-only as exercised when a leader's log has grown without a truncation. */
  onAppend(node: number, image: Image): void {
    const state = this.safety.stateOf(node);
    if (state?.role.kind === 'leader' && image.term === state.durable.term)
      this.safety.exercised['leader-append-only'].add();
    else this.safety.exercised['truncation-discipline'].add();
  }

  /** Checks that a step that truncated the log leaves the member a follower. */
  onRelease(node: number, after: MemberState): void {
    if (this.wasTruncated[node] !== true) return;
    this.wasTruncated[node] = false;
    if (after.role.kind === 'follower') return;
    this.safety.violate(
      'truncation-discipline',
      node,
      `${this.safety.name(node)} removes entries from its log as a ${after.role.kind}.`,
      'only a follower or learner truncates',
      `a ${after.role.kind} after the step`,
    );
  }

  /** Checks that a new leader has every entry that was committed in a lower term. */
  onElection(node: number, state: MemberState): void {
    const { committed } = this;
    const term = state.durable.term;
    // Commit terms increase along the log, so by log matching it is enough to check the last such entry.
    let index = committed.last;
    while (index >= committed.first && committed.committedIn(index) >= term) index -= 1;
    const entry = committed.at(index);
    if (entry !== undefined) this.checkCompleteness(node, state, index, entry.term);
  }

  /**
   * Checks that leaders of terms above `term` already have the entries that were just committed in `term`.
   */
  checkNewerLeaders(term: number, leaders: readonly number[]): void {
    for (const leader of leaders) {
      const state = this.safety.stateOf(leader);
      if (state === undefined || state.role.kind !== 'leader' || state.durable.term <= term) continue;
      this.checkCompleteness(leader, state, this.committed.last, this.committed.lastTerm);
    }
  }

  /** Checks a change of a running member's commit index. */
  onCommitChange(node: number, before: MemberState, after: MemberState): void {
    this.safety.exercised['commit-applied-monotonic'].add();
    if (after.commit < before.commit) this.reportDecrease(node, 'commit index', before.commit, after.commit);
    const wasLeaderOfTerm = before.role.kind === 'leader' && after.durable.term === before.durable.term;
    if (!wasLeaderOfTerm && after.role.kind !== 'leader') return;
    this.safety.exercised['commit-own-term'].add();
    const term = termOf(after.durable.log, after.commit);
    if (term === after.durable.term) return;
    this.safety.violate(
      'commit-own-term',
      node,
      `${this.safety.name(node)}, leader of term ${after.durable.term}, commits an entry of an earlier term by counting its replicas.`,
      `commit index onto an entry of term ${after.durable.term}`,
      `index ${after.commit}, of term ${term}`,
    );
  }

  /** Checks a change of a running member's applied index. */
  onAppliedChange(node: number, before: MemberState, after: MemberState): void {
    this.safety.exercised['commit-applied-monotonic'].add();
    if (after.replica.applied < before.replica.applied) {
      this.reportDecrease(node, 'applied index', before.replica.applied, after.replica.applied);
    }
  }

  /** Checks the order of a member's base, snapshot, applied, commit and last indices. */
  checkIndexOrder(node: number, state: MemberState): void {
    const { log, snapshot } = state.durable;
    const { applied } = state.replica;
    const { commit } = state;
    const last = lastIndexOf(log);
    this.safety.exercised['index-order'].add();
    if (log.baseIndex <= snapshot.index && snapshot.index <= applied && applied <= commit && commit <= last)
      return;
    this.safety.violate(
      'index-order',
      node,
      `${this.safety.name(node)} has its indexes out of order.`,
      'log base <= snapshot <= applied <= commit <= last',
      `log base ${log.baseIndex}, snapshot ${snapshot.index}, applied ${applied}, commit ${commit}, last ${last}`,
    );
  }

  private checkCompleteness(node: number, state: MemberState, index: number, term: number): void {
    this.safety.exercised['leader-completeness'].add();
    if (hasEntry(state.durable, index, term)) return;
    const entry = entryOf(state.durable.log, index);
    this.safety.violate(
      'leader-completeness',
      node,
      `${this.safety.name(node)} leads term ${state.durable.term} without the entry committed at ${index} in a lower term.`,
      `an entry of term ${term} at ${index}`,
      entry === undefined
        ? `a log that ends at ${lastIndexOf(state.durable.log)}`
        : `one of term ${entry.term}`,
    );
  }

  private reportDecrease(node: number, what: string, from: number, to: number): void {
    this.safety.violate(
      'commit-applied-monotonic',
      node,
      `The ${what} of ${this.safety.name(node)} has decreased.`,
      `at least ${from}`,
      `${to}`,
    );
  }
}
