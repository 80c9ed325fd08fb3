import type { Micros } from '../../../../sim/index.ts';
import type { Member } from '../../cluster.ts';

/** A member that a leader's new configuration removes. */
export interface Departure {
  readonly leader: number;
  readonly member: Member;
  /** The number of voters before the removal. */
  readonly voters: number;
  /** The true time of the input that caused the removal. `local` is the same moment by the leader's clock. */
  readonly at: Micros;
  readonly local: Micros;
}

/** Tracks since when each node has been a member of the cluster, and which members have ever been voters. */
export class MembershipTimes {
  /** By node: the incarnation that is a member. `since` holds the true time since which it has been one. */
  private readonly incarnation: number[] = [];
  private readonly since: Micros[] = [];
  /** By node: the latest incarnation that was a voter in a committed configuration, and the first term of a leader that knew it. */
  private readonly voter: { readonly incarnation: number; readonly term: number }[] = [];

  /** Records a member of a configuration that a leader of this term knows to be committed. */
  recordCommitted(member: Member, term: number): void {
    const { id, incarnation, suffrage } = member;
    const voter = this.voter[id];
    if (suffrage === 'voter' && (voter?.incarnation !== incarnation || voter.term > term)) {
      this.voter[id] = { incarnation, term };
    }
    this.recordMember(member, 0);
  }

  /** Records a member of a leader's configuration. `since` is used only if this incarnation is new. */
  recordMember({ id, incarnation }: Member, since: Micros): void {
    if (this.incarnation[id] === incarnation) return;
    this.incarnation[id] = incarnation;
    this.since[id] = since;
  }

  /**
   * Returns whether the member was a voter in this term or an earlier one. A deposed leader cannot know of
   * later terms.
   */
  hasVoted({ id, incarnation }: Member, term: number): boolean {
    const voter = this.voter[id];
    return voter?.incarnation === incarnation && voter.term <= term;
  }

  /** Returns the true time since which the member has been one, or 0 if that is unknown. */
  sinceOf({ id, incarnation }: Member): Micros {
    return this.incarnation[id] === incarnation ? (this.since[id] ?? 0) : 0;
  }
}

/** Tracks the limit on evictions: at most ⌊(voters − 1)/2⌋ within any period as long as the eviction time. */
export class EvictionQuota {
  private readonly span: Micros;
  private recent: Departure[] = [];

  constructor(span: Micros) {
    this.span = span;
  }

  /**
   * Records an eviction. Returns the number of evictions in the period that ends now, and the number allowed.
   */
  record(departure: Departure): { readonly taken: number; readonly allowed: number } {
    this.recent = this.recent.filter(({ at }) => departure.at - at < this.span);
    this.recent.push(departure);
    const before = this.recent[0]?.voters ?? departure.voters;
    return { taken: this.recent.length, allowed: Math.floor((before - 1) / 2) };
  }

  /**
   * Returns the true time from which another eviction is certainly allowed with this number of voters, or
   * Infinity if none is.
   */
  freeFrom(voters: number, now: Micros): Micros {
    const recent = this.recent.filter(({ at }) => now - at <= 2 * this.span);
    let fewest = voters;
    for (const each of recent) fewest = Math.min(fewest, each.voters);
    const allowed = Math.floor((fewest - 1) / 2);
    if (allowed === 0) return Infinity;
    const last = recent.at(-1);
    return last === undefined || recent.length < allowed ? 0 : last.at + 2 * this.span;
  }
}
