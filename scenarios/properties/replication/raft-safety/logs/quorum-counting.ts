import type { Progress } from '../../../../../core/raft/index.ts';
import type { Configuration, MemberState } from '../../../cluster.ts';
import { holdsForMajority, lastIndexOf } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

/** A value that a majority of the voters must have reached, according to a leader's progress for them. */
interface Claim {
  readonly leader: number;
  readonly progress: readonly (Progress | undefined)[];
  readonly field: 'match' | 'ackedSentAt' | 'ackedRound';
  readonly least: number;
  /** The leader's own value. */
  readonly own: number;
}

/**
 * Checks counts-only-members: a majority of the voters in a leader's active configuration, including itself if it is
 * one, has acknowledged each commit index, quorum contact and confirmed read, by the leader's progress for its peers.
 * No fault exempts it, but a step that ends by appending a configuration may have counted by the previous one.
 */
export class QuorumCounting extends SafetyChecker {
  checkCommit(
    leader: number,
    before: MemberState,
    { role, commit, configuration, durable }: MemberState,
  ): void {
    if (role.kind !== 'leader') return;
    const own = lastIndexOf(durable.log);
    const claim: Claim = { leader, progress: role.progress, field: 'match', least: commit, own };
    const hasAppended = configuration.index > Math.max(commit, before.configuration.index);
    if (this.holds(claim, configuration, hasAppended ? before.configuration : configuration)) return;
    this.violate('counts-only-members', leader, {
      message: `${this.name(leader)} commits up to ${commit}, which a majority of the voters of its configuration has not acknowledged.`,
      expected: `acknowledged by a majority of ${this.setOf(configuration.members)}`,
      seen: describeProgress(claim, configuration),
    });
  }

  /** Checks that a majority of the voters supports a leader's quorum contact, after that or the configuration has changed. */
  checkContact(leader: number, { role, configuration }: MemberState): void {
    if (role.kind !== 'leader' || role.quorumSentAt < 0) return;
    const { progress, quorumSentAt: least } = role;
    const claim: Claim = { leader, progress, field: 'ackedSentAt', least, own: least };
    if (this.holds(claim, configuration, configuration)) return;
    this.violate('counts-only-members', leader, {
      message: `${this.name(leader)} assumes quorum contact, but a majority of the voters in its configuration has not responded.`,
      expected: `responses of a majority of ${this.setOf(configuration.members)} to what it sent at ${least} or later, by its own clock`,
      seen: describeProgress(claim, configuration),
    });
  }

  /** Checks that a majority has confirmed each read that has waited for a round, and is no longer pending. */
  checkReads(leader: number, before: MemberState, { role, configuration }: MemberState): void {
    if (before.role.kind !== 'leader' || role.kind !== 'leader') return;
    for (const read of before.role.reads) {
      if (read.round <= 0 || role.reads.includes(read)) continue;
      const own = Math.max(role.round, read.round);
      const claim: Claim = { leader, progress: role.progress, field: 'ackedRound', least: read.round, own };
      if (this.holds(claim, configuration, before.configuration)) continue;
      this.violate('counts-only-members', leader, {
        message: `${this.name(leader)} serves a read for which a majority of the voters of its configuration has not confirmed that it still leads.`,
        expected: `responses of a majority of ${this.setOf(configuration.members)} to round ${read.round} or later`,
        seen: describeProgress(claim, configuration),
      });
    }
  }

  /** Counts a check, and returns whether a claim holds in one of two configurations. */
  private holds(claim: Claim, active: Configuration, previous: Configuration): boolean {
    this.exercised['counts-only-members'].add();
    return holdsIn(claim, active) || holdsIn(claim, previous);
  }
}

function holdsIn({ leader, progress, field, least, own }: Claim, { members }: Configuration): boolean {
  return holdsForMajority(members, ({ id, incarnation }) => {
    const peer = progress[id];
    return id === leader ? own >= least : peer?.incarnation === incarnation && peer[field] >= least;
  });
}

function describeProgress({ leader, progress, field, own }: Claim, { members }: Configuration): string {
  return members
    .filter((member) => member.suffrage === 'voter')
    .map(({ id }) => `${id}: ${id === leader ? own : (progress[id]?.[field] ?? 'nothing')}`)
    .join(', ');
}
