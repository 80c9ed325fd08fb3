import type { VoteRequest, VoteResponse } from '../../../core/raft/index.ts';
import { asImage, asMember } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type {
  Configuration,
  Image,
  Member,
  MemberState,
  NodeDisk,
  NodeState,
  Payload,
  StepInput,
} from '../cluster.ts';
import { entryOf, hasMember, lastIndexOf, termOf } from '../tracking/log-reading.ts';

const ON_DISK = 'a record of the removal on disk';

/**
 * Checks removal-is-final: a removed node can return only with a blank disk, as a new incarnation. A member considers
 * itself removed only if a committed configuration has removed it, and keeps that on its disk. No fault exempts a
 * member.
 *
 * A _notice_ of removal is a vote response whose `removedAt` is above 0. A member that has committed a removal owes one
 * to each pre-vote request of the removed member. That member must record its removal on a notice, or when it commits
 * it.
 */
export class Removals extends Checker {
  readonly stepsOf = ['raft'];
  readonly sendsOf = ['vote-response', 'append'];
  readonly deliversOf = ['vote', 'vote-response'];
  /** The highest index that any member's state has shown as committed. */
  private committed = 0;
  /** The index up to which committed configurations have been read, and the members at that index. */
  private readTo = 0;
  private members: readonly Member[] = [];
  /** By node and incarnation: the index of the committed configuration that removed it. */
  private readonly removedAt = new Map<number, Map<number, number>>();
  /** By node: the pre-vote request to which it must respond with a notice. */
  private readonly dueNotices = new Map<number, { readonly to: number; readonly request: VoteRequest }>();
  /** By node: the notice of its own removal that it has received as a candidate, until its reaction has been checked. */
  private readonly received = new Map<number, VoteResponse>();

  onDurable(node: number, before: NodeDisk | undefined, after: NodeDisk): void {
    const [was, is] = [asImage(before), asImage(after)];
    if (was?.incarnation !== is.incarnation) return;
    // If one step both commits and compacts a configuration, no later state of the member shows it. Logs that agree at one
    // entry agree on all earlier entries.
    const { baseIndex, baseTerm } = is.log;
    if (was.log !== is.log && baseIndex > this.readTo && termOf(was.log, baseIndex) === baseTerm)
      this.readUpTo(node, was, baseIndex);
    if (!was.removed) return;
    this.report.exercise('removal-is-final');
    if (!is.removed) this.fail(node, 'has lost the record of its removal', 'the record on its disk', 'none');
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState, input: StepInput): void {
    if (input?.kind !== 'receive' || input.message !== this.dueNotices.get(node)?.request)
      this.checkNoticeSent(node);
    const [was, is] = [asMember(before), asMember(after)];
    if (before === after || is === undefined) return;
    this.checkReaction(node, is);
    if (is.commit > this.committed) this.readUpTo(node, is.durable, is.commit);
    this.committed = Math.max(this.committed, is.commit);
    if (is.durable.removed && was?.durable.removed !== true) this.checkBelief(node, is);
    if (was !== undefined && was.commit !== is.commit) this.checkOwnRemoval(node, is);
  }

  onSend(node: number, to: number, payload: Payload): void {
    if (payload.kind === 'vote-response' && payload.removedAt > 0)
      this.checkNotice(node, to, payload.removedAt);
    if (payload.kind !== 'append' || payload.commit <= this.readTo) return;
    // The leader may crash before this step completes, so that none of its states ever shows this commit.
    const image = asImage(this.view.durable(node));
    if (image !== undefined) this.readUpTo(node, image, payload.commit);
  }

  onDeliver(from: number, node: number, payload: Payload): void {
    const state = this.stateOf(node);
    if (state === undefined) return;
    if (payload.kind === 'vote') this.onVoteRequest(node, state, from, payload);
    else if (payload.kind === 'vote-response') this.onVoteResponse(node, state, payload);
  }

  onStop(node: number): void {
    this.dueNotices.delete(node);
    this.received.delete(node);
  }

  /** A member that is saving may still be recording its removal. */
  onEnd(): void {
    for (const node of this.received.keys()) {
      const state = this.stateOf(node);
      if (state !== undefined && this.view.savingSince(node) < 0) this.checkReaction(node, state);
    }
  }

  private onVoteRequest(node: number, state: MemberState, from: number, request: VoteRequest): void {
    this.checkNoticeSent(node);
    if (state.durable.removed || request.to !== state.durable.incarnation) return;
    const isDue = request.preVote && state.commit >= this.removalOf(from, request.incarnation);
    // A sender that is only unknown to this member must not be told that it was removed.
    if (isDue || !hasMember(state.configuration, from, request.incarnation))
      this.report.exercise('removal-is-final');
    if (isDue) this.dueNotices.set(node, { to: from, request });
  }

  /** The committed log decides whether a notice is valid, because the candidate's own configuration may be uncommitted. */
  private onVoteResponse(node: number, state: MemberState, message: VoteResponse): void {
    this.checkReaction(node, state);
    const { durable, role } = state;
    if (role.kind !== 'pre-candidate' && role.kind !== 'candidate') return;
    if (message.to !== durable.incarnation || message.removedAt < this.removalOf(node, message.to)) return;
    this.report.exercise('removal-is-final');
    this.received.set(node, message);
  }

  private checkNoticeSent(node: number): void {
    const due = this.dueNotices.get(node);
    if (due === undefined) return;
    const deed = `knows that ${this.name(due.to)} was removed, but does not report that in response to its pre-vote request`;
    this.fail(node, deed, 'a notice of removal', 'none', [due.to]);
  }

  /** Checks that a notice refers to a configuration that its sender has committed. */
  private checkNotice(node: number, to: number, index: number): void {
    if (this.dueNotices.get(node)?.to === to) this.dueNotices.delete(node);
    const state = this.stateOf(node);
    if (state === undefined) return;
    this.report.exercise('removal-is-final');
    if (index <= state.commit) return;
    const deed = `tells ${this.name(to)} that it was removed, by a configuration that is not committed`;
    this.fail(node, deed, `one at ${state.commit} or before`, `the one at ${index}`, [to]);
  }

  /** This is checked at the member's next event. One that ignores a notice changes nothing, so the monitor sees no step. */
  private checkReaction(node: number, { durable }: MemberState): void {
    const notice = this.received.get(node);
    if (notice === undefined) return;
    this.received.delete(node);
    const seen = `no record of it, although the configuration at ${notice.removedAt} does not contain it`;
    if (!durable.removed) this.fail(node, 'continues after a notice of its removal', ON_DISK, seen);
  }

  /** Checks a member that has come to consider itself removed, and stops taking part: that must be true, and on its disk. */
  private checkBelief(node: number, { durable: { incarnation }, configuration, commit }: MemberState): void {
    this.report.exercise('removal-is-final');
    const image = asImage(this.view.durable(node));
    if (image?.incarnation === incarnation && !image.removed)
      this.fail(node, 'knows that it was removed, but its disk has no record of it', ON_DISK, 'none');
    if (this.removalOf(node, incarnation) < Infinity) return;
    // The member's own configuration can be older than the first committed one that the monitor saw.
    if (configuration.index <= commit && !hasMember(configuration, node, incarnation)) return;
    const deed = 'considers itself removed, although no committed configuration has removed it';
    this.fail(node, deed, 'a committed configuration without it', 'none that it is missing from');
  }

  /** Checks that a member whose commit index has passed its own removal knows of it. */
  private checkOwnRemoval(node: number, { commit, durable }: MemberState): void {
    const index = this.removalOf(node, durable.incarnation);
    if (commit < index) return;
    this.report.exercise('removal-is-final');
    const seen = `no record of it, although the configuration at ${index} is committed and does not contain it`;
    if (!durable.removed) this.fail(node, 'continues although its log contains its removal', ON_DISK, seen);
  }

  /** Returns the index of the committed configuration that removed this member, or Infinity if there is none. */
  private removalOf(node: number, incarnation: number): number {
    return this.removedAt.get(node)?.get(incarnation) ?? Infinity;
  }

  /** Reads the committed configurations up to `index` from a disk image. */
  private readUpTo(node: number, { log, snapshot: { configuration } }: Image, index: number): void {
    if (this.members.length === 0) this.members = configuration.members;
    // One save can both append and compact, and then only the snapshot's configuration is left.
    if (configuration.index > this.readTo && configuration.index <= log.baseIndex)
      this.record(node, configuration);
    const from = Math.max(this.readTo, log.baseIndex);
    this.readTo = Math.max(from, Math.min(index, lastIndexOf(log)));
    for (let at = from + 1; at <= this.readTo; at += 1) {
      const entry = entryOf(log, at);
      if (entry?.kind === 'configuration') this.record(node, { index: at, members: entry.members });
    }
  }

  private record(node: number, configuration: Configuration): void {
    const { index, members } = configuration;
    for (const { id, incarnation } of this.members)
      if (!hasMember(configuration, id, incarnation))
        this.removedAt.getOrInsert(id, new Map()).set(incarnation, index);
    this.members = members;
    for (const { id, incarnation } of members.filter((member) => this.removedAt.has(member.id))) {
      this.report.exercise('removal-is-final');
      if (this.removalOf(id, incarnation) === Infinity) continue;
      const deed = `is a member again from ${index} on, as the incarnation that was removed`;
      this.fail(id, deed, 'another incarnation, of a blank disk', `incarnation ${incarnation}`, [node]);
    }
  }

  private fail(node: number, deed: string, expected: string, seen: string, others: number[] = []): void {
    this.blame('removal-is-final', node, deed, { others, expected, seen });
  }
}
