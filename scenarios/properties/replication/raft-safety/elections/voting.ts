// Properties: votes-for-up-to-date, waits-after-vote.
import type { VoteRequest, VoteResponse } from '../../../../../core/raft/index.ts';
import type { MemberState } from '../../../cluster.ts';
import { lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import type { SafetyContext } from '../safety-context.ts';

/**
 * Checks that voters elect only candidates with up-to-date logs (Raft paper, section 5.4.1), and wait after a
 * vote before they start an election themselves (figure 2).
 */
export class Voting {
  private readonly safety: SafetyContext;
  private readonly timeout: number;
  /**
   * By node: the local time at which it last granted a vote, or -Infinity if it has granted none since its
   * start.
   */
  private readonly grantedAt: number[] = [];
  private readonly nodes: number;
  /**
   * By candidate and voter: the pre-vote request with the most up-to-date log among those for the last
   * requested term.
   */
  private readonly preVoteRequests: (VoteRequest | undefined)[] = [];

  /**
   * Creates the checker. `timeout` is the shortest local time without a leader after which a follower starts
   * an election.
   */
  constructor(safety: SafetyContext, timeout: number) {
    this.safety = safety;
    this.timeout = timeout;
    this.nodes = safety.isMember.length;
    for (let node = 0; node < this.nodes; node += 1) this.grantedAt.push(-Infinity);
  }

  /** Forgets the last vote of a node that has started. */
  onStart(node: number): void {
    this.grantedAt[node] = -Infinity;
  }

  /**
   * Checks that an outgoing request for a vote or pre-vote states the end of the candidate's log correctly.
   */
  onRequestSent(node: number, to: number, request: VoteRequest): void {
    const log = this.safety.images[node]?.log;
    if (log === undefined) return;
    this.safety.exercised['votes-for-up-to-date'].add();
    const last = lastIndexOf(log);
    const lastTerm = termOf(log, last);
    if (request.preVote) this.remember(node * this.nodes + to, request);
    if (request.lastIndex === last && request.lastTerm === lastTerm) return;
    this.safety.violate(
      'votes-for-up-to-date',
      node,
      `${this.safety.name(node)} requests a vote from ${this.safety.name(to)} and misstates the end of its log.`,
      `last index ${last}, of term ${lastTerm}`,
      `last index ${request.lastIndex}, of term ${request.lastTerm}`,
      to,
    );
  }

  /** Checks a vote that a node has granted for this request. `state` is the node's state before the step. */
  onVoteGranted(node: number, to: number, request: VoteRequest, state: MemberState): void {
    this.grantedAt[node] = this.safety.view.localClock(node);
    // The wait counts even if a leader ends it, so that no election follows.
    this.safety.exercised['waits-after-vote'].add();
    this.checkUpToDate(node, to, 'votes for', request.lastIndex, request.lastTerm, state);
  }

  /** Checks an outgoing response that grants a pre-vote. */
  onResponseSent(node: number, to: number, response: VoteResponse): void {
    if (!response.preVote || !response.granted) return;
    const pair = to * this.nodes + node;
    const state = this.safety.stateOf(node);
    const requested = this.preVoteRequests[pair];
    if (state === undefined || requested?.term !== response.term) return;
    this.checkUpToDate(node, to, 'grants a pre-vote to', requested.lastIndex, requested.lastTerm, state);
  }

  /**
   * Remembers the most up-to-date pre-vote request of a term, because a response can belong to any of them.
   */
  private remember(pair: number, request: VoteRequest): void {
    const { term, lastIndex, lastTerm } = request;
    const requested = this.preVoteRequests[pair];
    const replaces =
      requested?.term !== term ||
      lastTerm > requested.lastTerm ||
      (lastTerm === requested.lastTerm && lastIndex > requested.lastIndex);
    if (replaces) this.preVoteRequests[pair] = request;
  }

  private checkUpToDate(
    node: number,
    to: number,
    what: string,
    index: number,
    term: number,
    state: MemberState,
  ): void {
    this.safety.exercised['votes-for-up-to-date'].add();
    const { log } = state.durable;
    const last = lastIndexOf(log);
    const lastTerm = termOf(log, last);
    if (term > lastTerm || (term === lastTerm && index >= last)) return;
    this.safety.violate(
      'votes-for-up-to-date',
      node,
      `${this.safety.name(node)} ${what} ${this.safety.name(to)}, whose log is less up to date than its own.`,
      `a log as up to date as one that ends at ${last} with term ${lastTerm}`,
      `one that ends at ${index} with term ${term}`,
      to,
    );
  }

  /** Checks that a follower whose timer starts an election has waited long enough after its last vote. */
  onElectionStart(node: number): void {
    const since = this.safety.view.localClock(node) - (this.grantedAt[node] ?? -Infinity);
    if (since === Infinity) return;
    this.safety.exercised['waits-after-vote'].add();
    if (since >= this.timeout) return;
    this.safety.violate(
      'waits-after-vote',
      node,
      `${this.safety.name(node)} starts an election too soon after it voted for another candidate.`,
      `at least ${this.timeout} µs after the vote, on its own clock`,
      `${since} µs after it`,
    );
  }
}
