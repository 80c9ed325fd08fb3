import type { Image, MemberState } from '../../../cluster.ts';
import { majorityOf, memberOf, votersIn } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

/**
 * Checks elections against every vote that was ever durable. No fault exempts it.
 *
 * - vote-sound: no vote is cast twice in a term, sent before it is durable, or counted without having been cast.
 * - counts-only-members, elected-by-majority: a candidate counts only its configuration's voters, and needs a majority.
 * - term-vote-monotonic: the term on a disk never decreases, and a vote is not withdrawn within its term.
 */
export class VoteLedger extends SafetyChecker {
  /** The votes that were cast: by incarnation and then by term, the candidate. */
  private readonly cast = new Map<number, Map<number, number>>();

  /** Checks and records a change of the term or the vote on a disk. `before` is undefined for a new member. */
  onSave(node: number, before: Image | undefined, after: Image): void {
    if (before !== undefined) this.checkMonotonic(node, before, after);
    if (after.vote >= 0) this.record(node, after.incarnation, after.term, after.vote);
  }

  onVoteSent(node: number, to: number, term: number): void {
    this.exercised['vote-sound'].add();
    const image = this.images[node];
    if (image === undefined || image.term < term || (image.term === term && image.vote !== to)) {
      this.violate('vote-sound', node, {
        message: `${this.name(node)} grants ${this.name(to)} its vote in term ${term} before that vote is durable.`,
        expected: `term ${term} and the vote for ${this.name(to)} on disk`,
        seen: image ? `term ${image.term}, vote ${this.voteName(image.vote)} on disk` : 'a blank disk',
        others: [to],
      });
    }
    if (image !== undefined) this.record(node, image.incarnation, term, to);
  }

  /** Checks that the votes or pre-votes that a member counts come from voters, and that the votes were cast for it. */
  checkVotes(node: number, state: MemberState, role: { kind: string; granted: readonly number[] }): void {
    const { term } = state.durable;
    for (const voter of role.granted) {
      const member = memberOf(state.configuration, voter);
      this.exercised['counts-only-members'].add();
      if (member?.suffrage !== 'voter') {
        this.violate('counts-only-members', node, {
          message: `${this.name(node)} counts ${this.name(voter)}, which is not a voter in its configuration.`,
          expected: 'only voters of its own active configuration are counted',
          seen: `${this.name(voter)} among those counted`,
          others: [voter],
        });
      } else if (role.kind === 'candidate') {
        this.exercised['vote-sound'].add();
        const candidate = this.cast.get(member.incarnation)?.get(term);
        if (candidate === node) continue;
        this.violate('vote-sound', node, {
          message: `${this.name(node)} counts a vote of ${this.name(voter)} in term ${term} that ${this.name(voter)} did not cast.`,
          expected: `a durable vote of member ${this.name(voter)} (incarnation ${member.incarnation}) for ${this.name(node)} in term ${term}`,
          seen: candidate === undefined ? 'none in that term' : `its vote for ${this.name(candidate)}`,
          others: [voter],
        });
      }
    }
  }

  checkMajority(node: number, { durable: { term }, configuration: { members } }: MemberState): void {
    this.exercised['elected-by-majority'].add();
    const votes = votersIn(members, ({ incarnation }) => this.cast.get(incarnation)?.get(term) === node);
    if (votes >= majorityOf(members)) return;
    this.violate('elected-by-majority', node, {
      message: `${this.name(node)} leads term ${term} without the votes of a majority of its configuration.`,
      expected: `at least ${majorityOf(members)} durable votes of its voters`,
      seen: `${votes}`,
    });
  }

  private checkMonotonic(node: number, before: Image, after: Image): void {
    this.exercised['term-vote-monotonic'].add();
    if (after.term < before.term)
      this.violate('term-vote-monotonic', node, {
        message: `The term on the disk of ${this.name(node)} has decreased.`,
        expected: `at least ${before.term}`,
        seen: `${after.term}`,
      });
    else if (after.term === before.term && before.vote >= 0 && after.vote < 0)
      this.violate('term-vote-monotonic', node, {
        message: `${this.name(node)} has lost its vote in term ${after.term}.`,
        expected: `its vote for ${this.name(before.vote)} until the term ends`,
        seen: 'vote none',
      });
  }

  private record(node: number, incarnation: number, term: number, to: number): void {
    const known = this.cast.getOrInsert(incarnation, new Map()).getOrInsert(term, to);
    if (known === to) return;
    this.violate('vote-sound', node, {
      message: `${this.name(node)} votes twice in term ${term}.`,
      expected: `its vote for ${this.name(known)} until the term ends`,
      seen: `a vote for ${this.name(to)}`,
    });
  }

  private voteName(vote: number): string {
    return vote < 0 ? 'none' : this.name(vote);
  }
}
