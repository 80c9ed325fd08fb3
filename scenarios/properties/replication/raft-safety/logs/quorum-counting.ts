// Properties: counts-only-members.
import type { Progress } from '../../../../../core/raft/index.ts';
import type { Configuration, Member, MemberState } from '../../../cluster.ts';
import { describeMembers, lastIndexOf, majorityOf } from '../../../tracking/log-reading.ts';
import type { SafetyContext } from '../safety-context.ts';

/** A leader's replication progress for each peer, by node. */
type Peers = readonly (Progress | undefined)[];

/**
 * Checks that a leader counts only acknowledgements from the voters of its active configuration, including
 * itself if it is one. It recomputes the commit index, the quorum contact and the confirmation of reads from
 * the leader's progress for its peers.
 */
export class QuorumCounting {
  private readonly safety: SafetyContext;
  private cachedMembers: readonly Member[] = [];
  private cachedMajority = 1;

  constructor(safety: SafetyContext) {
    this.safety = safety;
  }

  /** Checks that a majority of the voters has acknowledged a leader's new commit index. */
  checkCommit(node: number, before: MemberState, after: MemberState): void {
    if (after.role.kind !== 'leader') return;
    this.safety.exercised['counts-only-members'].add();
    const { progress } = after.role;
    const own = lastIndexOf(after.durable.log);
    const { commit } = after;
    if (this.isAcknowledged(after.configuration, progress, node, own, commit)) return;
    // A step that commits and then appends a configuration has counted by the previous configuration.
    const counted = before.configuration;
    const appended = after.configuration.index > commit && counted.index < after.configuration.index;
    if (appended && this.isAcknowledged(counted, progress, node, own, commit)) return;
    this.safety.violate(
      'counts-only-members',
      node,
      `${this.safety.name(node)} commits up to ${commit}, which a majority of the voters of its configuration has not acknowledged.`,
      `acknowledged by a majority of {${describeMembers(after.configuration.members, this.safety)}}`,
      describeProgress(after.configuration, progress, node, 'match', own),
    );
  }

  /**
   * Checks that a majority of the voters supports a leader's quorum contact time, after that or the
   * configuration has changed.
   */
  checkContact(node: number, state: MemberState): void {
    if (state.role.kind !== 'leader') return;
    const { progress, quorumSentAt } = state.role;
    if (quorumSentAt < 0) return;
    this.safety.exercised['counts-only-members'].add();
    const { members } = state.configuration;
    let missing = this.majority(members);
    for (let i = 0; i < members.length; i += 1) {
      const member = members[i];
      if (member === undefined || member.suffrage !== 'voter') continue;
      if (member.id !== node) {
        const peer = progress[member.id];
        if (peer === undefined || peer.ackedSentAt < quorumSentAt || peer.incarnation !== member.incarnation)
          continue;
      }
      missing -= 1;
      if (missing === 0) return;
    }
    this.safety.violate(
      'counts-only-members',
      node,
      `${this.safety.name(node)} assumes quorum contact, but a majority of the voters in its configuration has not responded.`,
      `responses of a majority of {${describeMembers(members, this.safety)}} to what it sent at ${quorumSentAt} or later, by its own clock`,
      describeProgress(state.configuration, progress, node, 'ackedSentAt', quorumSentAt),
    );
  }

  /**
   * Checks that a majority has confirmed each read that a leader has served. A read counts as served if it
   * waited for a round and is no longer pending.
   */
  checkReads(node: number, before: MemberState, after: MemberState): void {
    if (before.role.kind !== 'leader' || after.role.kind !== 'leader') return;
    const { progress, reads } = after.role;
    for (const read of before.role.reads) {
      if (read.round <= 0 || reads.includes(read)) continue;
      this.safety.exercised['counts-only-members'].add();
      // A step that serves reads and then appends a configuration has counted by the previous configuration.
      const counted = before.configuration;
      if (this.isRoundConfirmed(after.configuration, progress, node, read.round)) continue;
      if (counted !== after.configuration && this.isRoundConfirmed(counted, progress, node, read.round))
        continue;
      this.safety.violate(
        'counts-only-members',
        node,
        `${this.safety.name(node)} serves a read for which a majority of the voters of its configuration has not confirmed that it still leads.`,
        `responses of a majority of {${describeMembers(after.configuration.members, this.safety)}} to round ${read.round} or later`,
        describeProgress(after.configuration, progress, node, 'ackedRound', after.role.round),
      );
    }
  }

  /**
   * Returns whether a majority of the voters, counting the leader, has acknowledged this round or a later
   * one.
   */
  private isRoundConfirmed(
    { members }: Configuration,
    progress: Peers,
    self: number,
    round: number,
  ): boolean {
    let missing = this.majority(members);
    for (const { id, incarnation, suffrage } of members) {
      if (suffrage !== 'voter') continue;
      const peer = progress[id];
      if (id === self || (peer?.incarnation === incarnation && peer.ackedRound >= round)) missing -= 1;
    }
    return missing <= 0;
  }

  /**
   * Returns whether a majority of the voters, counting the leader's own log, has acknowledged all entries up
   * to `index`.
   */
  private isAcknowledged(
    { members }: Configuration,
    progress: Peers,
    self: number,
    own: number,
    index: number,
  ): boolean {
    let missing = this.majority(members);
    for (let i = 0; i < members.length; i += 1) {
      const member = members[i];
      if (member === undefined || member.suffrage !== 'voter') continue;
      if (member.id !== self) {
        const peer = progress[member.id];
        if (peer === undefined || peer.match < index || peer.incarnation !== member.incarnation) continue;
      } else if (own < index) continue;
      missing -= 1;
      if (missing === 0) return true;
    }
    return false;
  }

  /** Returns {@link majorityOf} the members, cached for the last list. */
  private majority(members: readonly Member[]): number {
    if (members !== this.cachedMembers) {
      this.cachedMembers = members;
      this.cachedMajority = majorityOf(members);
    }
    return this.cachedMajority;
  }
}

/** Formats one field of the leader's progress for each voter. */
function describeProgress(
  { members }: Configuration,
  progress: Peers,
  self: number,
  what: 'match' | 'ackedSentAt' | 'ackedRound',
  own: number,
): string {
  return members
    .filter((member) => member.suffrage === 'voter')
    .map(({ id }) => `${id}: ${id === self ? own : (progress[id]?.[what] ?? 'nothing')}`)
    .join(', ');
}
