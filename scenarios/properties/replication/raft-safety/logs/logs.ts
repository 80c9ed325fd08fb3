import type { Image, MemberState } from '../../../cluster.ts';
import { entryOf, hasEntry, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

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
export class LogRules extends SafetyChecker {
  /** By node: whether its log on disk was truncated since its last completed step. */
  private readonly wasTruncated: boolean[] = [];

  /**
   * Checks that a save may remove the log entries from index `cutFrom` onwards. The member's visible state is
   * still the one before the step that saves.
   */
  onTruncation(node: number, cutFrom: number, image: Image): void {
    const state = this.safety.stateOf(node);
    this.wasTruncated[node] = true;
    this.exercised['truncation-discipline'].add();
    if (state === undefined) return;
    if (state.role.kind === 'leader' && image.term === state.durable.term) {
      this.violate('leader-append-only', node, {
        message: `${this.name(node)} removes entries from its log while it leads term ${image.term}.`,
        expected: 'a leader only appends',
        seen: `entries from ${cutFrom} on are gone or replaced`,
      });
    }
    if (cutFrom <= state.commit) {
      this.violate('truncation-discipline', node, {
        message: `${this.name(node)} removes entries that it knows to be committed.`,
        expected: `nothing at or below its commit index ${state.commit} is removed`,
        seen: `entries from ${cutFrom} on are gone or replaced`,
      });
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
      this.exercised['leader-append-only'].add();
    else this.exercised['truncation-discipline'].add();
  }

  /** Checks that a step that truncated the log leaves the member a follower. */
  onRelease(node: number, after: MemberState): void {
    if (this.wasTruncated[node] !== true) return;
    this.wasTruncated[node] = false;
    if (after.role.kind === 'follower') return;
    this.violate('truncation-discipline', node, {
      message: `${this.name(node)} removes entries from its log as a ${after.role.kind}.`,
      expected: 'only a follower or learner truncates',
      seen: `a ${after.role.kind} after the step`,
    });
  }

  /** Checks that a new leader has every entry that was committed in a lower term. */
  onElection(node: number, state: MemberState): void {
    const { committed } = this;
    const term = state.durable.term;
    // Commit terms increase along the log, so by log matching it is enough to check the last such entry.
    let index = committed.last;
    while (index >= committed.first && committed.committedIn(index) >= term) index -= 1;
    this.checkCompleteness(node, state, index);
  }

  /** Checks a change of a running member's commit index. */
  onCommitChange(node: number, before: MemberState, after: MemberState): void {
    this.checkMonotonic(node, 'commit index', before.commit, after.commit);
    const wasLeaderOfTerm = before.role.kind === 'leader' && after.durable.term === before.durable.term;
    if (!wasLeaderOfTerm && after.role.kind !== 'leader') return;
    this.exercised['commit-own-term'].add();
    const term = termOf(after.durable.log, after.commit);
    if (term === after.durable.term) return;
    this.violate('commit-own-term', node, {
      message: `${this.name(node)}, leader of term ${after.durable.term}, commits an entry of an earlier term by counting its replicas.`,
      expected: `commit index onto an entry of term ${after.durable.term}`,
      seen: `index ${after.commit}, of term ${term}`,
    });
  }

  /** Checks the order of a member's base, snapshot, applied, commit and last indices. */
  checkIndexOrder(node: number, state: MemberState): void {
    const { log, snapshot } = state.durable;
    const { applied } = state.replica;
    const { commit } = state;
    const last = lastIndexOf(log);
    this.exercised['index-order'].add();
    if (log.baseIndex <= snapshot.index && snapshot.index <= applied && applied <= commit && commit <= last)
      return;
    this.violate('index-order', node, {
      message: `${this.name(node)} has its indexes out of order.`,
      expected: 'log base <= snapshot <= applied <= commit <= last',
      seen: `log base ${log.baseIndex}, snapshot ${snapshot.index}, applied ${applied}, commit ${commit}, last ${last}`,
    });
  }

  /** Checks that a leader has a committed entry, by default the last one. */
  checkCompleteness(node: number, state: MemberState, index = this.committed.last): void {
    const term = this.committed.at(index)?.term;
    if (term === undefined) return;
    this.exercised['leader-completeness'].add();
    if (hasEntry(state.durable, index, term)) return;
    const entry = entryOf(state.durable.log, index);
    this.violate('leader-completeness', node, {
      message: `${this.name(node)} leads term ${state.durable.term} without the entry committed at ${index} in a lower term.`,
      expected: `an entry of term ${term} at ${index}`,
      seen: entry ? `one of term ${entry.term}` : `a log that ends at ${lastIndexOf(state.durable.log)}`,
    });
  }

  /** Checks a change of a running member's commit index or applied index. */
  checkMonotonic(node: number, what: string, from: number, to: number): void {
    this.exercised['commit-applied-monotonic'].add();
    if (to >= from) return;
    this.violate('commit-applied-monotonic', node, {
      message: `The ${what} of ${this.name(node)} has decreased.`,
      expected: `at least ${from}`,
      seen: `${to}`,
    });
  }
}
