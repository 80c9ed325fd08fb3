import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { MemberState, Payload } from '../cluster.ts';
import { guardEnd } from './lease-coverage.ts';
import { Checker } from '../checker.ts';

/**
 * Checks vote-guard, on which every lease depends: for one heartbeat timeout after hearing from a leader or
 * restarting, a voter grants no vote and no pre-vote, not even to itself. The guard is waived only for the
 * term that a leader has announced with TimeoutNow. A vote is checked when its step is released, one save
 * after it was granted, which favours the voter.
 *
 * With `voteGuard: 'known-leader'`, the voter also grants nothing to a candidate while it knows another leader.
 */
export class VoteGuard extends Checker {
  readonly sendsOf = ['vote-response', 'timeout-now'];
  /** The terms whose leader has sent TimeoutNow. The set grows only with the number of transfers. */
  private readonly announced = new Set<number>();
  /** By node: the local time of its last start. */
  private readonly startedAt: number[] = [];

  onStart(node: number): void {
    this.startedAt[node] = this.view.localClock(node);
  }

  onSend(node: number, to: number, payload: Payload): void {
    if (payload.kind === 'timeout-now') {
      this.announced.add(payload.term);
    } else if (payload.kind === 'vote-response' && payload.granted && payload.preVote) {
      const state = this.stateOf(node);
      if (state !== undefined) this.check(node, to, state, 'a pre-vote');
    }
  }

  /** Checks a step in which a member has voted or started an election. */
  onVoteChange(node: number, was: MemberState, now: MemberState, input: Input<ClusterTypes> | null): void {
    if (input === null || input.kind === 'request') return;
    if (input.kind === 'timer') {
      const startsElection = was.role.kind === 'follower' && now.role.kind !== 'follower';
      if (startsElection) this.check(node, node, was, 'its own vote');
      return;
    }
    const { message } = input;
    if (message.kind !== 'vote' || message.preVote) return;
    const { vote, term } = now.durable;
    if (vote !== input.from || (vote === was.durable.vote && term === was.durable.term)) return;
    const hasNoLeader = was.durable.term < term || was.leader < 0;
    const isWaived = message.transfer && this.announced.has(term - 1) && hasNoLeader;
    if (!isWaived) this.check(node, input.from, was, 'a vote');
  }

  private check(node: number, candidate: number, state: MemberState, what: string): void {
    this.report.exercise('vote-guard');
    // A member that starts an election forgets its leader in the same step.
    if (candidate !== node) this.checkKnownLeader(node, candidate, state, what);
    const sinceStart = (this.startedAt[node] ?? 0) + this.context.options.heartbeatTimeout;
    const left = Math.max(guardEnd(state, this.context), sinceStart) - this.view.localClock(node);
    if (left <= 0) return;
    this.violate('vote-guard', node, {
      others: candidate === node ? [] : [candidate],
      message: `${this.name(node)} grants ${this.name(candidate)} ${what} before its vote guard has expired.`,
      expected: `nothing for ${left} µs more on its own clock: it has heard from a leader, or has started`,
      seen: `${what} for ${this.name(candidate)}`,
    });
  }

  private checkKnownLeader(node: number, candidate: number, state: MemberState, what: string): void {
    const { leader, fixed } = state;
    if (fixed.options.voteGuard !== 'known-leader' || leader < 0 || leader === candidate) return;
    this.violate('vote-guard', node, {
      others: [candidate],
      message: `${this.name(node)} grants ${this.name(candidate)} ${what} while it knows ${this.name(leader)} as its leader.`,
      expected: 'nothing until it has forgotten that leader',
      seen: `${what} for ${this.name(candidate)}`,
    });
  }
}
