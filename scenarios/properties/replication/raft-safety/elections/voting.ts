import type { VoteRequest } from '../../../../../core/raft/index.ts';
import type { Input, Micros } from '../../../../../sim/index.ts';
import type { ClusterTypes } from '../../../../nodes/raft-cluster/types.ts';
import type { MemberState } from '../../../cluster.ts';
import { endOf, isUpToDate } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

/**
 * Checks that voters vote only on request (vote-sound), and only for candidates with up-to-date logs, who state them
 * truly (votes-for-up-to-date; Raft paper, section 5.4.1). After a vote, a voter's timer starts no election for a
 * heartbeat timeout (waits-after-vote; figure 2). No fault exempts it, but a restart ends that wait.
 */
export class Voting extends SafetyChecker {
  /** By node: the local time at which it last granted a vote, if it has granted one since its start. */
  private readonly grantedAt = new Map<number, Micros>();
  /** By candidate and voter: the most up-to-date pre-vote request of the last term, because a response can belong to any of them. */
  private readonly preVoteRequests: (VoteRequest | undefined)[][] = [];

  onStart(node: number): void {
    this.grantedAt.delete(node);
  }

  /** Checks that an outgoing request for a vote or pre-vote states the end of the candidate's log correctly. */
  onRequestSent(node: number, to: number, request: VoteRequest): void {
    const log = this.images[node]?.log;
    if (log === undefined) return;
    this.exercised['votes-for-up-to-date'].add();
    const requests = (this.preVoteRequests[node] ??= []);
    const earlier = requests[to];
    if (request.preVote && (earlier?.term !== request.term || isUpToDate(request, earlier)))
      requests[to] = request;
    const { lastIndex, lastTerm } = endOf(log);
    if (request.lastIndex === lastIndex && request.lastTerm === lastTerm) return;
    this.violate('votes-for-up-to-date', node, {
      message: `${this.name(node)} requests a vote from ${this.name(to)} and misstates the end of its log.`,
      expected: `last index ${lastIndex}, of term ${lastTerm}`,
      seen: `last index ${request.lastIndex}, of term ${request.lastTerm}`,
      others: [to],
    });
  }

  /** Checks a step that has changed a member's vote or term. */
  onVoteChange(node: number, was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    const { vote, term } = now.durable;
    if (input?.kind === 'receive' && input.message.kind === 'vote' && vote === input.from) {
      this.grantedAt.set(node, this.safety.view.localClock(node));
      // The wait counts even if a leader ends it, so that no election follows.
      this.exercised['waits-after-vote'].add();
      this.checkUpToDate(node, vote, 'votes for', input.message, was);
    } else if (vote >= 0 && vote !== node)
      this.violate('vote-sound', node, {
        message: `${this.name(node)} has a vote in term ${term} that no candidate requested.`,
        expected: `a vote for ${this.name(vote)} only on its request`,
        seen: `vote ${this.name(vote)}`,
        others: [vote],
      });
  }

  onPreVoteGranted(node: number, to: number, term: number): void {
    const state = this.safety.stateOf(node);
    const request = this.preVoteRequests[to]?.[node];
    if (state !== undefined && request?.term === term)
      this.checkUpToDate(node, to, 'grants a pre-vote to', request, state);
  }

  /** Checks that a follower whose timer starts an election has waited long enough after its last vote. */
  onElectionStart(node: number): void {
    const grantedAt = this.grantedAt.get(node);
    if (grantedAt === undefined) return;
    this.exercised['waits-after-vote'].add();
    const waited = this.safety.view.localClock(node) - grantedAt;
    const { heartbeatTimeout } = this.safety.context.options;
    if (waited >= heartbeatTimeout) return;
    this.violate('waits-after-vote', node, {
      message: `${this.name(node)} starts an election too soon after it voted for another candidate.`,
      expected: `at least ${heartbeatTimeout} µs after the vote, on its own clock`,
      seen: `${waited} µs after it`,
    });
  }

  private checkUpToDate(
    node: number,
    to: number,
    what: string,
    request: VoteRequest,
    state: MemberState,
  ): void {
    this.exercised['votes-for-up-to-date'].add();
    const own = endOf(state.durable.log);
    if (isUpToDate(request, own)) return;
    this.violate('votes-for-up-to-date', node, {
      message: `${this.name(node)} ${what} ${this.name(to)}, whose log is less up to date than its own.`,
      expected: `a log as up to date as one that ends at ${own.lastIndex} with term ${own.lastTerm}`,
      seen: `one that ends at ${request.lastIndex} with term ${request.lastTerm}`,
      others: [to],
    });
  }
}
