// Properties: configuration-discipline, vote-kept-until-committed.
import type { ClusterEntry, Configuration, Image, Member, MemberState } from '../../../cluster.ts';
import {
  describeMembers,
  entryOf,
  lastIndexOf,
  sameMembers,
  isVoterIn,
} from '../../../tracking/log-reading.ts';
import type { CommittedLog } from './committed-log.ts';
import type { SafetyContext } from '../safety-context.ts';

const NONE: Configuration = { index: 0, members: [] };

/**
 * Checks the rules for membership changes (Raft dissertation, sections 4.1 and 4.2, with the fix of 2015).
 * The active configuration is the latest in the log or snapshot. A log has at most one uncommitted
 * configuration. Consecutive configurations differ by at most one voter. A leader appends one only after it
 * has committed an entry of its own term.
 */
export class Configurations {
  private readonly safety: SafetyContext;
  private readonly committed: CommittedLog;
  /** By node: the latest configuration on its disk, as the monitor reads it. */
  readonly latest: Configuration[] = [];
  /**
   * By node: a configuration that was saved while its predecessor was not known to be committed. It is
   * checked when the step completes, because the same step may have committed the predecessor.
   */
  private readonly pendingChecks: (
    | { readonly previous: Configuration; readonly index: number }
    | undefined
  )[] = [];

  constructor(safety: SafetyContext, committed: CommittedLog) {
    this.safety = safety;
    this.committed = committed;
    for (let node = 0; node < safety.isMember.length; node += 1) this.latest.push(NONE);
  }

  /** Takes the latest configuration of a new disk as the starting point, without checking it. */
  onNewDisk(node: number, image: Image): void {
    this.latest[node] = latestUpTo(image, lastIndexOf(image.log));
  }

  /**
   * Recomputes a disk's latest configuration after its log was truncated, compacted or replaced by a
   * snapshot. Entries from `firstNew` onwards may be new. Returns the index from which configurations must be
   * checked.
   */
  onLogRewrite(node: number, image: Image, firstNew: number): number {
    // A snapshot covers only committed entries, and carries the latest configuration among them.
    const from = Math.max(firstNew, image.snapshot.index + 1);
    this.latest[node] = latestUpTo(image, from - 1);
    return from;
  }

  /** Checks a configuration entry that has been appended to a disk's log. */
  onAppend(node: number, incarnation: number, index: number, members: readonly Member[]): void {
    const previous = this.latest[node] ?? NONE;
    this.safety.exercised['configuration-discipline'].add();
    if (!this.isCommitted(previous)) this.pendingChecks[node] = { previous, index };
    const changed = countChangedVoters(previous.members, members);
    if (changed > 1 && previous.members.length > 0) {
      this.safety.violate(
        'configuration-discipline',
        node,
        `The configuration at ${index} changes more than one voter.`,
        `{${describeMembers(previous.members, this.safety)}} with at most one voter added or removed`,
        `{${describeMembers(members, this.safety)}}`,
      );
    }
    this.latest[node] = { index, members };
    if (index > this.committed.last) this.checkVoteKept(node, incarnation, index, previous, members);
  }

  /**
   * Checks vote-kept-until-committed, a guarantee specific to this implementation. A node with an uncommitted
   * configuration that takes its vote away could neither campaign nor vote for a candidate with a shorter
   * log.
   */
  private checkVoteKept(
    node: number,
    incarnation: number,
    index: number,
    before: Configuration,
    members: readonly Member[],
  ): void {
    if (!isVoterIn(before, node, incarnation)) return;
    this.safety.exercised['vote-kept-until-committed'].add();
    if (isVoterIn({ index, members }, node, incarnation)) return;
    this.safety.violate(
      'vote-kept-until-committed',
      node,
      `The log of ${this.safety.name(node)} has an uncommitted configuration that takes its vote away.`,
      `the configuration at ${index} only after it is committed`,
      `{${describeMembers(members, this.safety)}} in its log, and a committed log up to ${this.committed.last}`,
    );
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
    this.safety.violate(
      'configuration-discipline',
      node,
      `The log of ${this.safety.name(node)} has two uncommitted configurations.`,
      `the one at ${pending.previous.index} committed before another is appended`,
      `another at ${pending.index}`,
    );
  }

  /**
   * Drops the pending check of a configuration that a node has saved, because the node stopped before that
   * step completed.
   */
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
  checkLeaderAppend(node: number, state: MemberState, index: number, entry: ClusterEntry): void {
    if (state.role.kind !== 'leader' || entry.term !== state.durable.term) return;
    this.safety.exercised['configuration-discipline'].add();
    const { firstIndex } = state.role;
    if (firstIndex < index && state.commit >= firstIndex) return;
    this.safety.violate(
      'configuration-discipline',
      node,
      `${this.safety.name(node)} appends a configuration before it has committed an entry of its own term ${entry.term}.`,
      `commit index at least ${firstIndex}`,
      `commit index ${state.commit}`,
    );
  }

  /** Checks that a member's active configuration is the latest one on its disk. */
  checkActive(node: number, state: MemberState): void {
    const latest = this.latest[node] ?? NONE;
    const active = state.configuration;
    if (active.index === latest.index && sameMembers(active.members, latest.members)) return;
    // The disk can be ahead of the released state. The comparison is repeated when the later step is
    // released.
    if (state.durable !== this.safety.images[node]) return;
    this.safety.violate(
      'configuration-discipline',
      node,
      `The active configuration of ${this.safety.name(node)} is not the latest in its log or snapshot.`,
      `{${describeMembers(latest.members, this.safety)}}, set at ${latest.index}`,
      `{${describeMembers(active.members, this.safety)}}, set at ${active.index}`,
    );
  }
}

/** Returns the latest configuration at or below the index `last`, from the log or else from the snapshot. */
export function latestUpTo({ log, snapshot }: Image, last: number): Configuration {
  const floor = Math.max(log.baseIndex, snapshot.index);
  for (let index = last; index > floor; index -= 1) {
    const entry = entryOf(log, index);
    if (entry?.kind === 'configuration') return { index, members: entry.members };
  }
  return snapshot.configuration;
}

/** Returns the number of voters that are in only one of the two lists. */
function countChangedVoters(before: readonly Member[], after: readonly Member[]): number {
  return countMissingVoters(before, after) + countMissingVoters(after, before);
}

function countMissingVoters(from: readonly Member[], to: readonly Member[]): number {
  let count = 0;
  for (const member of from) {
    if (member.suffrage !== 'voter') continue;
    const same = to.some(
      (each) => each.suffrage === 'voter' && each.id === member.id && each.incarnation === member.incarnation,
    );
    if (!same) count += 1;
  }
  return count;
}
