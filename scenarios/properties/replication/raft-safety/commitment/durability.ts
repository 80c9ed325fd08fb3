import type { AppendResponse, VoteRequest } from '../../../../../core/raft/index.ts';
import type { Image, Member, MemberState } from '../../../cluster.ts';
import {
  configurationsIn,
  hasEntry,
  lastIndexOf,
  majorityOf,
  termOf,
  votersIn,
} from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

/**
 * Checks that what is committed or reported is on disk. No fault exempts it.
 *
 * - durable-quorum: a leader commits only what a majority of its voters has saved, even if a disk was lost since, and
 *   every quorum that can still form has a member with all committed entries.
 * - message-term: a message's term is on its sender's disk, except the prospective term of a pre-vote.
 * - durable-before-send: a candidate has saved its own vote, and a follower the entries that it acknowledges.
 */
export class Durability extends SafetyChecker {
  /** By node: the contents of the disks that it has lost. */
  private readonly lostDisks: Image[][] = [];

  onDiskLost(node: number, image: Image): void {
    if (lastIndexOf(image.log) > 0) (this.lostDisks[node] ??= []).push(image);
  }

  /**
   * Checks that a majority of the voters has a leader's newly committed entry on disk, or had it when the
   * disk was lost. A step that commits and then appends a configuration has counted by the previous
   * configuration.
   */
  checkCommit(
    node: number,
    was: MemberState | undefined,
    { commit, configuration, durable }: MemberState,
  ): void {
    const term = termOf(durable.log, commit);
    const { members, index } = configuration;
    this.exercised['durable-quorum'].add();
    if (this.isOnMajority(members, commit, term)) return;
    const hasAppended = was !== undefined && was.configuration.index < index && index > commit;
    if (hasAppended && this.isOnMajority(was.configuration.members, commit, term)) return;
    this.violate('durable-quorum', node, {
      message: `${this.name(node)} commits up to ${commit} (term ${term}), which is on too few disks of ${this.setOf(members)}.`,
      expected: `at least ${majorityOf(members)} voters that hold it`,
      seen: `${this.countHolders(members, commit, term)} voters that hold it`,
    });
  }

  /**
   * Returns the lowest index that a leader must have committed to take the snapshot in its image, or null if the disks
   * do not allow that commit. It needs an entry of the leader's own term that a majority has.
   */
  commitBehindSnapshot(node: number, image: Image): number | null {
    const { log, snapshot, term, vote } = image;
    let index = snapshot.index;
    while (index < lastIndexOf(log) && termOf(log, index) < term) index += 1;
    if (vote !== node || termOf(log, index) !== term) return null;
    // The step may have appended a configuration after its commit.
    const all = configurationsIn(image);
    const counted = all.slice(all.some((each) => each.index > index) ? -2 : -1);
    return counted.some(({ members }) => this.isOnMajority(members, index, term)) ? index : null;
  }

  /**
   * Checks that every quorum that can still form includes a member that has all committed entries. Members
   * that have lost their disks or know of their removal belong to no quorum.
   */
  checkStillDurable(node: number): void {
    const { configuration, last, lastTerm } = this.committed;
    if (configuration === undefined) return;
    const { members } = configuration;
    this.exercised['durable-quorum'].add();
    const lacking = votersIn(members, ({ id, incarnation }) => {
      const image = this.images[id];
      return image?.incarnation === incarnation && !image.removed && !hasEntry(image, last, lastTerm);
    });
    if (lacking < majorityOf(members)) return;
    this.violate('durable-quorum', node, {
      message: `The entries committed up to ${last} (term ${lastTerm}) are on too few disks of ${this.setOf(members)}.`,
      expected: `at most ${majorityOf(members) - 1} voters without it`,
      seen: `${lacking} voters without it`,
    });
  }

  checkTerm(node: number, message: { readonly kind: string; readonly term: number }): void {
    this.exercised['message-term'].add();
    const image = this.images[node];
    if (image !== undefined && message.term <= image.term) return;
    this.violate('message-term', node, {
      message: `${this.name(node)} sends a message (${message.kind}) with a term that is not yet on its disk.`,
      expected: image === undefined ? 'nothing from a blank disk' : `a term of at most ${image.term}`,
      seen: `term ${message.term}`,
    });
  }

  checkVoteRequest(node: number, request: VoteRequest): void {
    this.checkTerm(node, request);
    this.exercised['durable-before-send'].add();
    const image = this.images[node];
    if (image?.term === request.term && image.vote === node) return;
    this.violate('durable-before-send', node, {
      message: `${this.name(node)} requests votes in term ${request.term} before its vote for itself is durable.`,
      expected: `term ${request.term} and its own vote on disk`,
      seen: image === undefined ? 'a blank disk' : `term ${image.term} and vote ${image.vote} on disk`,
    });
  }

  checkResponse(node: number, to: number, response: AppendResponse): void {
    const { index, term, success } = response;
    this.checkTerm(node, response);
    if (!success) return;
    this.exercised['durable-before-send'].add();
    const image = this.images[node];
    if (image !== undefined && lastIndexOf(image.log) >= index && image.term >= term) return;
    this.violate('durable-before-send', node, {
      message: `${this.name(node)} acknowledges entries up to ${index} to ${this.name(to)} before they are durable.`,
      expected: `a log on disk up to ${index}, in term ${term}`,
      seen: image ? `a log up to ${lastIndexOf(image.log)}, in term ${image.term}` : 'a blank disk',
      others: [to],
    });
  }

  private isOnMajority(members: readonly Member[], index: number, term: number): boolean {
    return this.countHolders(members, index, term) >= majorityOf(members);
  }

  private countHolders(members: readonly Member[], index: number, term: number): number {
    return votersIn(members, ({ id, incarnation }) => {
      let image = this.images[id];
      if (image?.incarnation !== incarnation)
        image = this.lostDisks[id]?.find((lost) => lost.incarnation === incarnation);
      return image !== undefined && hasEntry(image, index, term);
    });
  }
}
