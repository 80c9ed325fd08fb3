import type { Micros } from '../../../sim/index.ts';
import type { Member } from '../cluster.ts';

/** A member that a leader's new configuration does not contain any more. */
export interface Departure {
  readonly leader: number;
  readonly member: Member;
  /** Voters before it. */
  readonly voters: number;
  /** True time, and the leader's own clock, of the input that made it do so. */
  readonly at: Micros;
  readonly local: Micros;
}

/** Since when each node has been a member, and which have voted. */
export class MembershipTimes {
  /** By node: the incarnation that is a member, and since when. */
  private readonly incarnation: number[] = [];
  private readonly since: Micros[] = [];
  /** By node: the latest incarnation that was a voter in a committed configuration, and the first term of a leader that knew it. */
  private readonly voter: { readonly incarnation: number; readonly term: number }[] = [];

  /** A leader of this term has it as a member of a committed configuration. */
  isCommitted(member: Member, term: number): void {
    const { id, incarnation, suffrage } = member;
    const voter = this.voter[id];
    if (suffrage === 'voter' && (voter?.incarnation !== incarnation || voter.term > term)) {
      this.voter[id] = { incarnation, term };
    }
    this.isMember(member, 0);
  }

  /** A leader has it as a member, and has had it since then if that was not known before. */
  isMember({ id, incarnation }: Member, since: Micros): void {
    if (this.incarnation[id] === incarnation) return;
    this.incarnation[id] = incarnation;
    this.since[id] = since;
  }

  /** Whether it was a voter in this term or before. A leader that was deposed cannot know what came later. */
  hasVoted({ id, incarnation }: Member, term: number): boolean {
    const voter = this.voter[id];
    return voter?.incarnation === incarnation && voter.term <= term;
  }

  /** Since when it has been a member. */
  sinceOf({ id, incarnation }: Member): Micros {
    return this.incarnation[id] === incarnation ? (this.since[id] ?? 0) : 0;
  }
}

/** How many members automatic removal may take: at most ⌊(voters − 1)/2⌋ in any one eviction time. */
export class Quota {
  private readonly span: Micros;
  private recent: Departure[] = [];

  constructor(span: Micros) {
    this.span = span;
  }

  /** One more has gone: how many have in the time that ends now, and how many may. */
  take(departure: Departure): { readonly taken: number; readonly allowed: number } {
    this.recent = this.recent.filter(({ at }) => departure.at - at < this.span);
    this.recent.push(departure);
    const before = this.recent[0]?.voters ?? departure.voters;
    return { taken: this.recent.length, allowed: Math.floor((before - 1) / 2) };
  }

  /** From when on one more may surely go, of so many voters; never where none may. */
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
