import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor, PropertyFamily, Reporter } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import { lemma } from './lemma.ts';
import { formatLogEnd, isBehind } from './logs.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { LogEntry, Member, MemberReader } from '../members/member-reader.ts';
import { memberWatch, memberWithLostDisk } from '../members/member-watch.ts';

const TERMS_NEVER_DECREASE = lemma('terms-never-decrease', "A running member's term never decreases.");
const ONE_VOTE_PER_TERM = lemma(
  'one-vote-per-term',
  'A member votes for at most one candidate in a term, restarts included.',
);
const ELECTION_RESTRICTION = lemma(
  'election-restriction',
  'No member votes for a candidate whose log is behind its own.',
);

/** How far the members' messages and states can be taken as evidence of a vote. */
export interface VoteEvidence {
  /** Whether a message says nothing, such as an acknowledgement of TCP. */
  readonly isRoutine: (message: unknown) => boolean;
  /** Whether a state can show what is not saved yet, as a program's can. */
  readonly showsUnsaved: boolean;
}

/** Checks Raft's rules for terms and votes (sections 5.1, 5.2 and 5.4.1 of the paper). */
export function voteLemmas(reader: MemberReader, evidence: VoteEvidence): PropertyFamily<ProcessTypes> {
  return {
    name: 'consensus-votes',
    properties: [
      TERMS_NEVER_DECREASE,
      ONE_VOTE_PER_TERM,
      ...(reader.declared.log === undefined ? [] : [ELECTION_RESTRICTION]),
    ],
    monitor: (view, report) => new VoteMonitor(view, report, reader, evidence),
  };
}

interface Vote {
  readonly candidate: NodeIndex;
  readonly event: number;
}

/** What is known of one term. */
interface Election {
  leader: NodeIndex | null;
  /** The first vote of each member that has left it. */
  readonly cast: Map<NodeIndex, Vote>;
  /** The members that have shown a vote. */
  readonly voters: Set<NodeIndex>;
  /** The last entry of each candidate's log: null if it has never had one. */
  readonly candidates: Map<NodeIndex, LogEntry | null>;
}

/**
 * A program shows its vote before it has saved it, and may forget it in a crash as long as nobody knows. So a vote counts
 * as cast only with the voter's next message to the candidate. A candidate may withdraw, so its own counts once it has won.
 */
class VoteMonitor implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly reader: MemberReader;
  private readonly evidence: VoteEvidence;
  private readonly elections = new Map<bigint, Election>();
  /** The vote that each member shows, and has not sent. */
  private readonly unsent = new Map<NodeIndex, { readonly term: bigint; readonly candidate: NodeIndex }>();
  /** The event of the last message on each link, by `from/to`. */
  private readonly lastSent = new Map<string, number>();
  /** The members that have had an entry. An empty log of theirs has been compacted, and says nothing. */
  private readonly withEntries = new Set<NodeIndex>();

  constructor(view: WorldView<ProcessTypes>, report: Reporter, reader: MemberReader, evidence: VoteEvidence) {
    this.view = view;
    this.report = report;
    this.reader = reader;
    this.evidence = evidence;
    this.parts = [memberWatch(view, reader, (node, before, after) => this.handleChange(node, before, after))];
  }

  onSend(from: NodeIndex, to: NodeIndex, message: unknown): void {
    if (this.evidence.isRoutine(message)) return;
    this.lastSent.set(`${from}/${to}`, this.view.events);
    const vote = this.unsent.get(from);
    if (vote?.candidate === to) this.cast(from, vote.term, to);
  }

  onFault(fault: Fault): void {
    const node = memberWithLostDisk(this.view, this.reader, fault);
    if (node !== undefined) for (const { cast } of this.elections.values()) cast.delete(node);
  }

  private electionOf(term: bigint): Election {
    const election = this.elections.get(term) ?? {
      leader: null,
      cast: new Map(),
      voters: new Set(),
      candidates: new Map(),
    };
    this.elections.set(term, election);
    return election;
  }

  private handleChange(node: NodeIndex, before: Member | null, after: Member | null): void {
    const isSameVote = before?.term === after?.term && before?.vote === after?.vote;
    if (!isSameVote) this.unsent.delete(node);
    if (after === null) return;
    const { term, vote, role, log } = after;
    const election = this.electionOf(term);
    if (before === null && this.evidence.showsUnsaved) this.forgetVotesAfter(node, term);
    if (before !== null && before.term !== term) this.checkTerm(node, before.term, term);
    if (log.length > 0 || appliedIndexOf(after) > 0n) this.withEntries.add(node);
    if (role === 'leader' && election.leader === null) {
      election.leader = node;
      if (vote === node) this.cast(node, term, node);
    }
    if (role === 'candidate' && vote === node && this.showsLogEnd(node, after))
      election.candidates.set(node, log.at(-1) ?? null);
    // Some libraries record the leader as their vote when they first hear from it.
    if (isSameVote || vote === null || vote === node || vote === election.leader) return;
    if (before !== null && !election.voters.has(node)) this.checkRestriction(node, before, after, vote);
    election.voters.add(node);
    this.unsent.set(node, { term, candidate: vote });
    if (this.lastSent.get(`${node}/${vote}`) === this.view.events) this.cast(node, term, vote);
  }

  /** A program that restarts without a term has not saved its vote in it. What it sent may have been any other message. */
  private forgetVotesAfter(node: NodeIndex, savedTerm: bigint): void {
    for (const [term, { cast }] of this.elections) if (term > savedTerm) cast.delete(node);
  }

  /** Whether the end of a member's log is known. It is not if a snapshot has replaced or overtaken the entries. */
  private showsLogEnd(node: NodeIndex, member: Member): boolean {
    const last = member.log.at(-1);
    return last === undefined ? !this.withEntries.has(node) : last.index >= appliedIndexOf(member);
  }

  private checkTerm(node: NodeIndex, before: bigint, after: bigint): void {
    this.report.exercise(TERMS_NEVER_DECREASE.id);
    if (after > before) return;
    const message = `${this.view.name(node)} goes back from term ${before} to term ${after}.`;
    this.report.violate(TERMS_NEVER_DECREASE.id, {
      node,
      message,
      expected: `at least term ${before}`,
      seen: `term ${after}`,
    });
  }

  /** One step can both change the voter's log and vote, in either order. So the candidate must be behind both logs. */
  private checkRestriction(node: NodeIndex, before: Member, after: Member, candidate: NodeIndex): void {
    const { term } = after;
    const [own, theirs] = [before.log.at(-1), this.electionOf(term).candidates.get(candidate)];
    if (own === undefined || theirs === undefined) return;
    this.report.exercise(ELECTION_RESTRICTION.id);
    if (!isBehind(theirs, own) || !isBehind(theirs, after.log.at(-1) ?? own)) return;
    this.report.violate(ELECTION_RESTRICTION.id, {
      node,
      others: [candidate],
      message: `${this.view.name(node)} votes for ${this.view.name(candidate)} in term ${term}, whose log is behind its own.`,
      expected: `a candidate with at least ${formatLogEnd(own)}`,
      seen: formatLogEnd(theirs),
    });
  }

  private cast(node: NodeIndex, term: bigint, candidate: NodeIndex): void {
    this.unsent.delete(node);
    this.report.exercise(ONE_VOTE_PER_TERM.id);
    const { view } = this;
    const { cast } = this.electionOf(term);
    const first = cast.get(node) ?? { candidate, event: view.events };
    cast.set(node, first);
    if (first.candidate === candidate) return;
    const [earlier, later] = [view.name(first.candidate), view.name(candidate)];
    this.report.violate(ONE_VOTE_PER_TERM.id, {
      node,
      others: [first.candidate, candidate].filter((other) => other !== node),
      message: `${view.name(node)} votes for ${later} in term ${term}, in which it has already voted for ${earlier}.`,
      expected: `${earlier} as its only vote in term ${term}`,
      seen: `${earlier} and ${later}`,
      evidence: [first.event],
    });
  }
}
