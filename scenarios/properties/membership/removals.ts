import type { VoteRequest, VoteResponse } from '../../../core/raft/index.ts';
import type { Input } from '../../../sim/index.ts';
import { asImage, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { Image, Member, MemberState, Reporter, View } from '../cluster.ts';
import { entryOf, lastIndexOf, termOf, hasMember } from '../tracking/log-reading.ts';

/**
 * Checks removal-is-final: a removed node can return only with a blank disk, as a new incarnation. It derives
 * the removals from the committed configurations, and does not rely on their lists of removed members.
 *
 * A notice of removal is a vote response whose `removedAt` is above 0. `members`, `readTo` and the map
 * `removedAt` describe the whole cluster, and advance together in `readUpTo`. Within a step, `onCommit` must
 * precede `onRemovalKnown` and `checkOwnRemoval`, which look up the removals that it records.
 */
export class Removals {
  private readonly view: View;
  private readonly report: Reporter;
  /** The members of the latest committed configuration. */
  private members: readonly Member[] = [];
  /** The index up to which committed configurations have been read. */
  private readTo = 0;
  /**
   * By node and incarnation: the index of the committed configuration that removed it. The map grows only
   * with the number of removals.
   */
  private readonly removedAt = new Map<number, Map<number, number>>();
  /**
   * By node: the pre-vote request from a removed member to which it must respond with a notice of removal.
   */
  private readonly dueNotices = new Map<number, { readonly to: number; readonly request: VoteRequest }>();
  /**
   * By node: the notice of its own removal that it has received as a candidate, until its reaction has been
   * checked.
   */
  private readonly received = new Map<number, VoteResponse>();

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** Checks that a save keeps the disk's record of its member's removal. `before` must have that record. */
  onSave(node: number, before: Image, after: Image): void {
    if (after.incarnation !== before.incarnation) return;
    this.report.exercise('removal-is-final');
    if (after.removed) return;
    this.violate(node, 'has lost the record of its removal', 'the record on its disk', 'none');
  }

  /**
   * Checks a member that has learned of its removal, in a step or at its start: the removal must be real and
   * on its disk.
   */
  onRemovalKnown(node: number, state: MemberState): void {
    this.report.exercise('removal-is-final');
    const image = asImage(this.view.durable(node));
    if (image?.incarnation === state.durable.incarnation && !image.removed) {
      const what = 'knows that it was removed, but its disk has no record of it';
      this.violate(node, what, 'a record of the removal on disk', 'none');
    }
    this.checkReallyRemoved(node, state);
  }

  /**
   * Records that a notice is due if a pre-vote request comes from a candidate whose removal the receiver has
   * committed.
   */
  onVoteRequest(node: number, from: number, request: VoteRequest): void {
    this.checkNoticeSent(node);
    const state = asMember(this.view.state(node));
    if (state === undefined || state.durable.removed || request.to !== state.durable.incarnation) return;
    const index = this.removedAt.get(from)?.get(request.incarnation) ?? Infinity;
    const isNoticeDue = request.preVote && state.commit >= index;
    // A sender that is only unknown to this member must not be told that it was removed.
    if (isNoticeDue || !hasMember(state.configuration, from, request.incarnation))
      this.report.exercise('removal-is-final');
    if (!isNoticeDue) return;
    this.dueNotices.set(node, { to: from, request });
  }

  /** Checks, at a member's next step, that it has sent the notice that was due. */
  onStep(node: number, input: Input<ClusterTypes> | null): void {
    if (this.dueNotices.size === 0) return;
    const due = this.dueNotices.get(node);
    if (due === undefined || (input?.kind === 'receive' && input.message === due.request)) return;
    this.checkNoticeSent(node);
  }

  /** Forgets the pending notices of a member that has stopped. */
  onStop(node: number): void {
    this.dueNotices.delete(node);
    this.received.delete(node);
  }

  private checkNoticeSent(node: number): void {
    const due = this.dueNotices.get(node);
    if (due === undefined) return;
    const what = `knows that ${this.view.name(due.to)} was removed, but does not report that in response to its pre-vote request`;
    this.violate(node, what, 'a notice of removal', 'none', due.to);
  }

  /** Checks that a notice of removal that a member sends refers to a committed configuration at `index`. */
  onNoticeSent(node: number, to: number, index: number): void {
    if (this.dueNotices.get(node)?.to === to) this.dueNotices.delete(node);
    const state = asMember(this.view.state(node));
    if (state === undefined) return;
    this.report.exercise('removal-is-final');
    if (index <= state.commit) return;
    const what = `tells ${this.view.name(to)} that it was removed, by a configuration that is not committed`;
    this.violate(node, what, `one at ${state.commit} or before`, `the one at ${index}`, to);
  }

  /** Checks that a member that considers itself removed really was removed, because it stops taking part. */
  private checkReallyRemoved(node: number, { durable, configuration, commit }: MemberState): void {
    const { incarnation } = durable;
    if (this.removedAt.get(node)?.has(incarnation) === true) return;
    // The member's own configuration can be older than the first committed one that the monitor saw.
    if (configuration.index <= commit && !hasMember(configuration, node, incarnation)) return;
    const what = 'considers itself removed, although no committed configuration has removed it';
    this.violate(node, what, 'a committed configuration without it', 'none that it is missing from');
  }

  /**
   * Records a valid notice of removal that a candidate receives. Validity is decided by the committed log,
   * because the candidate's own configuration may be an uncommitted one of an earlier term.
   */
  onNoticeDelivered(node: number, message: VoteResponse): void {
    const state = asMember(this.view.state(node));
    if (state === undefined) return;
    this.checkReaction(node, state);
    const { durable, role } = state;
    if (role.kind !== 'pre-candidate' && role.kind !== 'candidate') return;
    if (message.to !== durable.incarnation || message.removedAt < this.removalOf(node, state)) return;
    this.report.exercise('removal-is-final');
    this.received.set(node, message);
  }

  /**
   * Checks, at a member's next event, that it has acted on a notice of its removal. The check cannot be made
   * in its step, because a member that ignores the notice changes nothing, so the monitor sees no step.
   */
  checkReaction(node: number, now: MemberState): void {
    if (this.received.size === 0) return;
    const notice = this.received.get(node);
    if (notice === undefined) return;
    this.received.delete(node);
    if (now.durable.removed) return;
    const seen = `no record of it, although the configuration at ${notice.removedAt} does not contain it`;
    this.violate(node, 'continues after a notice of its removal', 'a record of the removal on disk', seen);
  }

  /**
   * Checks the pending notices at the end of the run, except at members that may still be saving their
   * removal.
   */
  onEnd(): void {
    for (const node of [...this.received.keys()]) {
      const state = asMember(this.view.state(node));
      if (state !== undefined && this.view.savingSince(node) < 0) this.checkReaction(node, state);
    }
  }

  /** Checks that a member whose commit index has passed its own removal knows of it. */
  checkOwnRemoval(node: number, now: MemberState): void {
    const index = this.removalOf(node, now);
    if (now.commit < index) return;
    this.report.exercise('removal-is-final');
    if (now.durable.removed) return;
    const seen = `no record of it, although the configuration at ${index} is committed and does not contain it`;
    this.violate(
      node,
      'continues although its log contains its removal',
      'a record of the removal on disk',
      seen,
    );
  }

  /**
   * Returns the index of the committed configuration that removed this member, or Infinity if there is none.
   */
  private removalOf(node: number, { durable }: MemberState): number {
    return this.removedAt.get(node)?.get(durable.incarnation) ?? Infinity;
  }

  /**
   * Records the configurations that a save removes from the log by compaction. They are committed, and if one
   * step both commits and compacts them, no later state of the member shows them.
   */
  onCompaction(node: number, before: Image, after: Image): void {
    const { baseIndex, baseTerm } = after.log;
    if (baseIndex <= this.readTo || after.incarnation !== before.incarnation) return;
    // Logs that agree at one entry agree on all earlier entries.
    if (termOf(before.log, baseIndex) === baseTerm) this.readUpTo(node, before, baseIndex);
  }

  /** Reads the configurations up to a member's commit index, which is the highest so far. */
  onCommit(node: number, { commit, durable }: MemberState): void {
    this.readUpTo(node, durable, commit);
  }

  /**
   * Records the configurations up to the commit index in a leader's outgoing message. The leader may crash
   * before that step completes, so that none of its states ever shows this commit.
   */
  onCommitSent(node: number, commit: number): void {
    if (commit <= this.readTo) return;
    const image = asImage(this.view.durable(node));
    if (image !== undefined) this.readUpTo(node, image, commit);
  }

  /** Reads the committed configurations up to `index` from a disk image. */
  private readUpTo(node: number, { log, snapshot }: Image, index: number): void {
    const { configuration } = snapshot;
    if (this.members.length === 0) this.members = configuration.members;
    // One save can both append and compact, and then only the snapshot's configuration is left.
    if (configuration.index > this.readTo && configuration.index <= log.baseIndex) {
      this.recordConfiguration(node, configuration.index, configuration.members);
    }
    const from = Math.max(this.readTo, log.baseIndex);
    this.readTo = Math.max(from, Math.min(index, lastIndexOf(log)));
    for (let at = from + 1; at <= this.readTo; at += 1) {
      const entry = entryOf(log, at);
      if (entry?.kind === 'configuration') this.recordConfiguration(node, at, entry.members);
    }
  }

  private recordConfiguration(node: number, index: number, members: readonly Member[]): void {
    for (const { id, incarnation } of this.members) {
      if (members.some((each) => each.id === id && each.incarnation === incarnation)) continue;
      const removedAt = this.removedAt.get(id);
      if (removedAt === undefined) this.removedAt.set(id, new Map([[incarnation, index]]));
      else removedAt.set(incarnation, index);
    }
    this.members = members;
    for (const { id, incarnation } of members) {
      const removedAt = this.removedAt.get(id);
      if (removedAt === undefined) continue;
      this.report.exercise('removal-is-final');
      if (!removedAt.has(incarnation)) continue;
      const what = `is a member again from ${index} on, as the incarnation that was removed`;
      this.violate(id, what, 'another incarnation, of a blank disk', `incarnation ${incarnation}`, node);
    }
  }

  private violate(node: number, what: string, expected: string, seen: string, other = -1): void {
    this.report.violate('removal-is-final', {
      node,
      others: other < 0 || other === node ? [] : [other],
      message: `${this.view.name(node)} ${what}.`,
      expected,
      seen,
    });
  }
}
