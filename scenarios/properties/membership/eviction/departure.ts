import type { Micros } from '../../../../sim/index.ts';
import type { Member } from '../../cluster.ts';

/** Tracks since when each node has been a member of the cluster, and which members have ever been voters. */
export class MembershipTimes {
  /** By node: the incarnation that is a member, and the true time since which it has been one. */
  private readonly members: { readonly incarnation: number; readonly since: Micros }[] = [];
  /** By node: the latest incarnation that was a voter in a committed configuration, and the first term of a leader that knew it. */
  private readonly voter: { readonly incarnation: number; readonly term: number }[] = [];

  /** Records a member of a configuration that a leader of this term knows to be committed. */
  recordCommitted(member: Member, term: number): void {
    const { id, incarnation, suffrage } = member;
    const voter = this.voter[id];
    if (suffrage === 'voter' && (voter?.incarnation !== incarnation || voter.term > term))
      this.voter[id] = { incarnation, term };
    this.recordMember(member, 0);
  }

  /** Records a member of a leader's configuration. `since` is used only if this incarnation is new. */
  recordMember({ id, incarnation }: Member, since: Micros): void {
    if (this.members[id]?.incarnation !== incarnation) this.members[id] = { incarnation, since };
  }

  /** Returns whether the member was a voter in this term or an earlier one. A deposed leader cannot know of later terms. */
  hasVoted({ id, incarnation }: Member, term: number): boolean {
    const voter = this.voter[id];
    return voter?.incarnation === incarnation && voter.term <= term;
  }

  /** Returns the true time since which the member has been one, or 0 if that is unknown. */
  sinceOf({ id, incarnation }: Member): Micros {
    return this.members[id]?.incarnation === incarnation ? this.members[id].since : 0;
  }
}

/** Tracks the limit on evictions: at most ⌊(voters − 1)/2⌋ within any period as long as the eviction time. */
export class EvictionQuota {
  private readonly span: Micros;
  /** The true time of each recent eviction, and the number of voters before it. */
  private recent: { readonly at: Micros; readonly voters: number }[] = [];

  constructor(span: Micros) {
    this.span = span;
  }

  /** Records an eviction. Returns the number of evictions in the period that ends now, and the number allowed. */
  record(now: Micros, voters: number): { readonly taken: number; readonly allowed: number } {
    this.recent = [...this.recent.filter(({ at }) => now - at < this.span), { at: now, voters }];
    const before = this.recent[0]?.voters ?? voters;
    return { taken: this.recent.length, allowed: Math.floor((before - 1) / 2) };
  }

  /** Returns the true time from which another eviction is certainly allowed with this number of voters, or Infinity. */
  freeFrom(voters: number, now: Micros): Micros {
    const recent = this.recent.filter(({ at }) => now - at <= 2 * this.span);
    const fewest = Math.min(voters, ...recent.map((each) => each.voters));
    const allowed = Math.floor((fewest - 1) / 2);
    if (allowed === 0) return Infinity;
    const last = recent.at(-1);
    return last === undefined || recent.length < allowed ? 0 : last.at + 2 * this.span;
  }
}
