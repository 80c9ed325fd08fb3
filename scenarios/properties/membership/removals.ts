import type { VoteRequest, VoteResponse } from '../../../core/raft/index.ts';
import type { Input } from '../../../sim/index.ts';
import { asImage, asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { Image, Member, MemberState, Reporter, View } from '../cluster.ts';
import { entryOf, lastIndexOf, termOf, hasMember } from '../log-reading.ts';

/**
 * removal-is-final: who was removed can come back only blank, as another incarnation. It reads the committed
 * configurations itself, and does not rely on what they say of earlier removals.
 */
export class Removals {
  private readonly view: View;
  private readonly report: Reporter;
  /** The members of the latest committed configuration. */
  private members: readonly Member[] = [];
  /** Up to where the committed configurations have been read. */
  private readTo = 0;
  /**
   * By id and incarnation, for members that were removed: the index of the committed configuration that removed them.
   * Grows with the number of removals alone.
   */
  private readonly gone = new Map<number, Map<number, number>>();
  /** By node, the removed member that has just asked it for a pre-vote and is owed a notice, and its request. */
  private readonly owed = new Map<number, { readonly to: number; readonly request: VoteRequest }>();
  /** By node, the notice of its removal that a candidate has received, until it is seen what it has done about it. */
  private readonly received = new Map<number, VoteResponse>();

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  /** A disk that said that its member was removed is written to. */
  saved(node: number, before: Image, after: Image): void {
    if (after.incarnation !== before.incarnation) return;
    this.report.exercise('removal-is-final');
    if (after.removed) return;
    this.violate(node, 'has lost the record of its removal', 'the record on its disk', 'none');
  }

  /** A member knows that it was removed, since this step or since its start. */
  learnt(node: number, state: MemberState): void {
    this.report.exercise('removal-is-final');
    const image = asImage(this.view.durable(node));
    if (image?.incarnation === state.durable.incarnation && !image.removed) {
      const what = 'knows that it was removed, and its disk has no record of it';
      this.violate(node, what, 'a record of the removal on disk', 'none');
    }
    this.isTrue(node, state);
  }

  /** A request for a vote arrives: a member that has committed the removal of the candidate must say so. */
  asked(node: number, from: number, request: VoteRequest): void {
    this.unanswered(node);
    const state = asMember(this.view.state(node));
    if (state === undefined || state.durable.removed || request.to !== state.durable.incarnation) return;
    const index = this.gone.get(from)?.get(request.incarnation) ?? Infinity;
    if (!request.preVote || state.commit < index) return;
    this.report.exercise('removal-is-final');
    this.owed.set(node, { to: from, request });
  }

  /** A member has taken a step, after which the notice that it owed has left it. */
  stepped(node: number, input: Input<ClusterTypes> | null): void {
    if (this.owed.size === 0) return;
    const owed = this.owed.get(node);
    if (owed === undefined || (input?.kind === 'receive' && input.message === owed.request)) return;
    this.unanswered(node);
  }

  /** A member has gone down. */
  stopped(node: number): void {
    this.owed.delete(node);
    this.received.delete(node);
  }

  private unanswered(node: number): void {
    const owed = this.owed.get(node);
    if (owed === undefined) return;
    const what = `knows that ${this.view.name(owed.to)} was removed, and does not say so in response to its pre-vote request`;
    this.violate(node, what, 'a notice of removal', 'none', owed.to);
  }

  /** A member notifies another of its removal by the configuration at `index`. */
  says(node: number, to: number, index: number): void {
    if (this.owed.get(node)?.to === to) this.owed.delete(node);
    const state = asMember(this.view.state(node));
    if (state === undefined) return;
    this.report.exercise('removal-is-final');
    if (index <= state.commit) return;
    const what = `tells ${this.view.name(to)} that it was removed, by a configuration that is not committed`;
    this.violate(node, what, `one at ${state.commit} or before`, `the one at ${index}`, to);
  }

  /** Who knows that it was removed takes no part any more: it must be so. */
  private isTrue(node: number, { durable, configuration, commit }: MemberState): void {
    const { incarnation } = durable;
    if (this.gone.get(node)?.has(incarnation) === true) return;
    // What it holds itself may be older than what was first seen of the committed log.
    if (configuration.index <= commit && !hasMember(configuration, node, incarnation)) return;
    const what = 'considers itself removed';
    this.violate(node, what, 'a committed configuration without it', 'none that it is missing from');
  }

  /**
   * A candidate receives a notice of removal. Whether it is true is read off the committed log: the candidate's own
   * configuration may be an uncommitted one of an earlier term, whose index says nothing.
   */
  told(node: number, message: VoteResponse): void {
    const state = asMember(this.view.state(node));
    if (state === undefined) return;
    this.heeded(node, state);
    const { durable, role } = state;
    if (role.kind !== 'pre-candidate' && role.kind !== 'candidate') return;
    if (message.to !== durable.incarnation || message.removedAt < this.removalOf(node, state)) return;
    this.report.exercise('removal-is-final');
    this.received.set(node, message);
  }

  /**
   * Something else happens to a member, so that it has dealt with the notice that it received. A step that changed nothing
   * is not reported, and that is just what a member does that ignores one.
   */
  heeded(node: number, now: MemberState): void {
    if (this.received.size === 0) return;
    const notice = this.received.get(node);
    if (notice === undefined) return;
    this.received.delete(node);
    if (now.durable.removed) return;
    const seen = `no record of it, although the configuration at ${notice.removedAt} does not contain it`;
    this.violate(node, 'continues after a notice of its removal', 'a record of the removal on disk', seen);
  }

  /** The run is over: a member that still writes to its disk may be recording its removal. */
  ended(): void {
    for (const node of [...this.received.keys()]) {
      const state = asMember(this.view.state(node));
      if (state !== undefined && this.view.savingSince(node) < 0) this.heeded(node, state);
    }
  }

  /** A member's commit index has risen, perhaps over its own removal. */
  read(node: number, now: MemberState): void {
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

  /** The index of the committed configuration that removed this member; above every index if none did. */
  private removalOf(node: number, { durable }: MemberState): number {
    return this.gone.get(node)?.get(durable.incarnation) ?? Infinity;
  }

  /**
   * A disk is written to whose log may begin later than before. What is compacted is committed; and a step may commit and
   * compact at once, so that its log lacks, when it is released, what the disk has held.
   */
  compacted(node: number, before: Image, after: Image): void {
    const { baseIndex, baseTerm } = after.log;
    if (baseIndex <= this.readTo || after.incarnation !== before.incarnation) return;
    // Logs that agree in one entry agree in all before it.
    if (termOf(before.log, baseIndex) === baseTerm) this.readUpTo(node, before, baseIndex);
  }

  /** More is committed than ever before: what the member holds. */
  committed(node: number, { commit, durable }: MemberState): void {
    this.readUpTo(node, durable, commit);
  }

  /**
   * A leader says how far it has committed. It may crash before the step is over in which it has, so that no state ever shows it.
   */
  announced(node: number, commit: number): void {
    if (commit <= this.readTo) return;
    const image = asImage(this.view.durable(node));
    if (image !== undefined) this.readUpTo(node, image, commit);
  }

  /** Everything up to `index` is committed, and stands in the image's log or below its base. */
  private readUpTo(node: number, { log, snapshot }: Image, index: number): void {
    const { configuration } = snapshot;
    if (this.members.length === 0) this.members = configuration.members;
    // One save may append and compact: then the latest configuration is all that is left.
    if (configuration.index > this.readTo && configuration.index <= log.baseIndex) {
      this.replaced(node, configuration.index, configuration.members);
    }
    const from = Math.max(this.readTo, log.baseIndex);
    this.readTo = Math.max(from, Math.min(index, lastIndexOf(log)));
    for (let at = from + 1; at <= this.readTo; at += 1) {
      const entry = entryOf(log, at);
      if (entry?.kind === 'configuration') this.replaced(node, at, entry.members);
    }
  }

  private replaced(node: number, index: number, members: readonly Member[]): void {
    for (const { id, incarnation } of this.members) {
      if (members.some((each) => each.id === id && each.incarnation === incarnation)) continue;
      const gone = this.gone.get(id);
      if (gone === undefined) this.gone.set(id, new Map([[incarnation, index]]));
      else gone.set(incarnation, index);
    }
    this.members = members;
    for (const { id, incarnation } of members) {
      const gone = this.gone.get(id);
      if (gone === undefined) continue;
      this.report.exercise('removal-is-final');
      if (!gone.has(incarnation)) continue;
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
