// Properties: vote-sound, elected-by-majority, term-vote-monotonic, counts-only-members.
import { missing } from '../../../../../sim/primitives/values/missing.ts';
import type { Image, MemberState } from '../../../cluster.ts';
import { majorityOf, memberOf } from '../../../tracking/log-reading.ts';
import type { SafetyContext } from '../safety-context.ts';

/** The number of most recent votes that are remembered per member. */
const MAX_VOTES = 64;

/**
 * Records every vote that was ever durable, by member incarnation and term, and checks elections against that
 * record. No vote is cast without a request or twice in a term, sent before it is durable, or counted without
 * having been cast. A leader has the votes of a majority of its own configuration.
 */
export class VoteLedger {
  private readonly safety: SafetyContext;
  /** The votes that were cast: by incarnation and then by term, the candidate. */
  private readonly cast = new Map<number, Map<number, number>>();

  constructor(safety: SafetyContext) {
    this.safety = safety;
  }

  /** Checks and records a change of the term or the vote on a disk. */
  onSave(node: number, before: Image | undefined, after: Image): void {
    if (before !== undefined && before.incarnation === after.incarnation)
      this.checkMonotonic(node, before, after);
    if (after.vote >= 0) this.record(node, after.incarnation, after.term, after.vote);
  }

  /** Checks that a vote that a node is sending is durable. */
  onVoteSent(node: number, to: number, term: number): void {
    this.safety.exercised['vote-sound'].add();
    const image = this.safety.images[node];
    if (image === undefined || image.term < term || (image.term === term && image.vote !== to)) {
      this.safety.violate(
        'vote-sound',
        node,
        `${this.safety.name(node)} grants ${this.safety.name(to)} its vote in term ${term} before that vote is durable.`,
        `term ${term} and the vote for ${this.safety.name(to)} on disk`,
        image === undefined
          ? 'a blank disk'
          : `term ${image.term}, vote ${this.voteName(image.vote)} on disk`,
        to,
      );
    }
    if (image !== undefined) this.record(node, image.incarnation, term, to);
  }

  /** Reports a vote that a node has saved in a step without a vote request. */
  reportUnrequested(node: number, vote: number, term: number): void {
    this.safety.violate(
      'vote-sound',
      node,
      `${this.safety.name(node)} has a vote in term ${term} that no candidate requested.`,
      `a vote for ${this.safety.name(vote)} only on its request`,
      `vote ${this.safety.name(vote)}`,
      vote,
    );
  }

  /** Checks that the votes that a candidate counts come from voters and were really cast for it. */
  checkVotes(node: number, state: MemberState, granted: readonly number[]): void {
    const term = state.durable.term;
    for (let i = 0; i < granted.length; i += 1) {
      const voter = granted[i] ?? missing('voter');
      const member = memberOf(state.configuration, voter);
      this.safety.exercised['counts-only-members'].add();
      if (member === undefined || member.suffrage !== 'voter') {
        this.reportNonVoter(node, voter);
        continue;
      }
      this.safety.exercised['vote-sound'].add();
      const candidate = this.cast.get(member.incarnation)?.get(term);
      if (candidate === node) continue;
      this.safety.violate(
        'vote-sound',
        node,
        `${this.safety.name(node)} counts a vote of ${this.safety.name(voter)} in term ${term} that ${this.safety.name(voter)} did not cast.`,
        `a durable vote of member ${this.safety.name(voter)} (incarnation ${member.incarnation}) for ${this.safety.name(node)} in term ${term}`,
        candidate === undefined ? 'none in that term' : `its vote for ${this.safety.name(candidate)}`,
        voter,
      );
    }
  }

  /** Checks that the pre-votes that a pre-candidate counts come from voters. */
  checkPreVotes(node: number, state: MemberState, granted: readonly number[]): void {
    for (let i = 0; i < granted.length; i += 1) {
      const voter = granted[i] ?? missing('voter');
      const member = memberOf(state.configuration, voter);
      this.safety.exercised['counts-only-members'].add();
      if (member === undefined || member.suffrage !== 'voter') this.reportNonVoter(node, voter);
    }
  }

  /** Checks that a new leader has durable votes from a majority of its configuration. */
  checkMajority(node: number, state: MemberState): void {
    this.safety.exercised['elected-by-majority'].add();
    const term = state.durable.term;
    const members = state.configuration.members;
    let votes = 0;
    for (const member of members) {
      if (member.suffrage === 'voter' && this.cast.get(member.incarnation)?.get(term) === node) votes += 1;
    }
    const needed = majorityOf(members);
    if (votes >= needed) return;
    this.safety.violate(
      'elected-by-majority',
      node,
      `${this.safety.name(node)} leads term ${term} without the votes of a majority of its configuration.`,
      `at least ${needed} durable votes of its voters`,
      `${votes}`,
    );
  }

  private reportNonVoter(node: number, voter: number): void {
    this.safety.violate(
      'counts-only-members',
      node,
      `${this.safety.name(node)} counts ${this.safety.name(voter)}, which is not a voter in its configuration.`,
      'only voters of its own active configuration are counted',
      `${this.safety.name(voter)} among those counted`,
      voter,
    );
  }

  private checkMonotonic(node: number, before: Image, after: Image): void {
    this.safety.exercised['term-vote-monotonic'].add();
    if (after.term > before.term) return;
    if (after.term < before.term) {
      this.safety.violate(
        'term-vote-monotonic',
        node,
        `The term on the disk of ${this.safety.name(node)} has decreased.`,
        `at least ${before.term}`,
        `${after.term}`,
      );
    } else if (before.vote >= 0 && after.vote !== before.vote) {
      this.safety.violate(
        after.vote < 0 ? 'term-vote-monotonic' : 'vote-sound',
        node,
        after.vote < 0
          ? `${this.safety.name(node)} has lost its vote in term ${after.term}.`
          : `${this.safety.name(node)} votes twice in term ${after.term}.`,
        `its vote for ${this.voteName(before.vote)} until the term ends`,
        `vote ${this.voteName(after.vote)}`,
      );
    }
  }

  private record(node: number, incarnation: number, term: number, to: number): void {
    let votes = this.cast.get(incarnation);
    if (votes === undefined) {
      votes = new Map();
      this.cast.set(incarnation, votes);
    }
    const known = votes.get(term);
    if (known === to) return;
    if (known !== undefined) {
      this.safety.violate(
        'vote-sound',
        node,
        `${this.safety.name(node)} votes twice in term ${term}.`,
        `its vote for ${this.safety.name(known)} until the term ends`,
        `a vote for ${this.safety.name(to)}`,
      );
      return;
    }
    votes.set(term, to);
    if (votes.size > MAX_VOTES) {
      // Terms are inserted in increasing order, so the first key is the oldest.
      for (const oldest of votes.keys()) {
        votes.delete(oldest);
        break;
      }
    }
  }

  private voteName(vote: number): string {
    return vote < 0 ? 'none' : this.safety.name(vote);
  }
}
