import type { Configuration, Image, Member, MemberState } from '../../../cluster.ts';
import {
  entryOf,
  isVoterIn,
  latestConfiguration,
  sameMembers,
  votersIn,
} from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

const NONE: Configuration = { index: 0, members: [] };

/**
 * Checks configuration-discipline (Raft dissertation, sections 4.1 and 4.2, with the fix of 2015). The active
 * configuration is the latest in the log or snapshot. A log has at most one uncommitted configuration. Consecutive
 * configurations differ by at most one voter. A leader appends one only after it has committed an entry of its own
 * term.
 *
 * Also checks vote-kept-until-committed: no log has an uncommitted configuration that takes its own member's vote away.
 * That member could neither campaign nor vote for a candidate with a shorter log. No fault exempts either property.
 */
export class Configurations extends SafetyChecker {
  /** By node: the latest configuration on its disk, as the monitor reads it. */
  private readonly latest = this.images.map(() => NONE);
  /**
   * By node: a configuration that was saved while its predecessor was not known to be committed. It is
   * checked when the step completes, because the same step may have committed the predecessor.
   */
  private readonly pendingChecks: ({ previous: Configuration; index: number } | undefined)[] = [];

  /** Takes the latest configuration up to an index as the starting point, on a new disk or after a log was rewritten. */
  restartFrom(node: number, image: Image, index: number): void {
    this.latest[node] = latestConfiguration(image, index);
  }

  /** Checks a configuration entry that has been appended to a disk's log. */
  onAppend(node: number, incarnation: number, index: number, members: readonly Member[]): void {
    const [previous, next] = [this.latest[node] ?? NONE, { index, members }];
    this.exercised['configuration-discipline'].add();
    if (!this.isCommitted(previous)) this.pendingChecks[node] = { previous, index };
    const changed = countMissingVoters(previous, next) + countMissingVoters(next, previous);
    if (changed > 1 && previous.members.length > 0) {
      this.violate('configuration-discipline', node, {
        message: `The configuration at ${index} changes more than one voter.`,
        expected: `${this.setOf(previous.members)} with at most one voter added or removed`,
        seen: this.setOf(members),
      });
    }
    this.latest[node] = next;
    if (index <= this.committed.last || !isVoterIn(previous, node, incarnation)) return;
    this.exercised['vote-kept-until-committed'].add();
    if (isVoterIn(next, node, incarnation)) return;
    this.violate('vote-kept-until-committed', node, {
      message: `The log of ${this.name(node)} has an uncommitted configuration that takes its vote away.`,
      expected: `the configuration at ${index} only after it is committed`,
      seen: `${this.setOf(members)} in its log, and a committed log up to ${this.committed.last}`,
    });
  }

  /**
   * Checks that a node has at most one uncommitted configuration, once its step has completed. A step can
   * commit one configuration and append the next, and the monitor sees the save before the commit.
   */
  onRelease(node: number): void {
    const pending = this.pendingChecks[node];
    if (pending === undefined) return;
    this.pendingChecks[node] = undefined;
    if (this.isCommitted(pending.previous)) return;
    this.violate('configuration-discipline', node, {
      message: `The log of ${this.name(node)} has two uncommitted configurations.`,
      expected: `the one at ${pending.previous.index} committed before another is appended`,
      seen: `another at ${pending.index}`,
    });
  }

  /** The step that has saved the configuration never completes. */
  onStop(node: number): void {
    this.pendingChecks[node] = undefined;
  }

  private isCommitted({ index, members }: Configuration): boolean {
    const { committed } = this;
    if (index < committed.first) return true;
    const agreed = index <= committed.last ? committed.at(index) : undefined;
    return agreed?.kind === 'configuration' && sameMembers(agreed.members, members);
  }

  /**
   * Checks that a leader has committed in its own term before appending a configuration. `state` is its state
   * after the step.
   */
  checkLeaderAppend(node: number, state: MemberState): void {
    const { index } = state.configuration;
    const entry = entryOf(state.durable.log, index);
    if (state.role.kind !== 'leader' || entry?.term !== state.durable.term) return;
    this.exercised['configuration-discipline'].add();
    const { firstIndex } = state.role;
    if (firstIndex < index && state.commit >= firstIndex) return;
    this.violate('configuration-discipline', node, {
      message: `${this.name(node)} appends a configuration before it has committed an entry of its own term ${entry.term}.`,
      expected: `commit index at least ${firstIndex}`,
      seen: `commit index ${state.commit}`,
    });
  }

  /** Checks that a member's active configuration is the latest one on its disk. */
  checkActive(node: number, state: MemberState): void {
    const latest = this.latest[node] ?? NONE;
    const active = state.configuration;
    if (active.index === latest.index && sameMembers(active.members, latest.members)) return;
    // The disk can be ahead of the released state. The comparison is repeated when the later step is
    // released.
    if (state.durable !== this.images[node]) return;
    this.violate('configuration-discipline', node, {
      message: `The active configuration of ${this.name(node)} is not the latest in its log or snapshot.`,
      expected: `${this.setOf(latest.members)}, set at ${latest.index}`,
      seen: `${this.setOf(active.members)}, set at ${active.index}`,
    });
  }
}

/** Returns the number of voters of one configuration that are no voters in the other. */
function countMissingVoters({ members }: Configuration, other: Configuration): number {
  return votersIn(members, ({ id, incarnation }) => !isVoterIn(other, id, incarnation));
}
