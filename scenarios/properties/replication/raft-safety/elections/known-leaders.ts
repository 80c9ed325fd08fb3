// Properties: leader-belief, answers-its-leader.
import type { AppendResponse } from '../../../../../core/raft/index.ts';
import type { MemberState } from '../../../cluster.ts';
import type { SafetyContext } from '../safety-context.ts';

/**
 * Checks leader-belief and answers-its-leader by tracking the leader that nodes know for each term. Client
 * redirects and the leaderless warning depend on that knowledge. A response to the leader of another term
 * must not echo its request, because that node could count the echo as contact in a later term.
 */
export class KnownLeaders {
  private readonly safety: SafetyContext;
  /**
   * By term: the leader that any node has named, or -1. The array grows only with the number of elections.
   */
  private readonly leaderOf: number[] = [];

  constructor(safety: SafetyContext) {
    this.safety = safety;
  }

  /** Checks the leader that a member names after a change of its role, term or known leader. */
  checkBelief(node: number, state: MemberState): void {
    const { leader } = state;
    const isLeader = state.role.kind === 'leader';
    this.safety.exercised['leader-belief'].add();
    if (isLeader !== (leader === node)) {
      const expected = isLeader ? 'itself' : 'another node or none: it does not lead';
      this.reportWrongLeader(node, state, expected);
      return;
    }
    if (leader < 0) return;
    const { term } = state.durable;
    while (this.leaderOf.length <= term) this.leaderOf.push(-1);
    const known = this.leaderOf[term] ?? -1;
    // A peer can hear from a leader before the leader's own first save has completed.
    if (known < 0) this.leaderOf[term] = leader;
    else if (known !== leader) this.reportWrongLeader(node, state, this.safety.name(known));
  }

  /**
   * Checks that a response to an append or a snapshot echoes the request's heartbeat round and send time only
   * if it goes to the leader of the response's term.
   */
  checkResponse(node: number, to: number, { term, sentAt }: AppendResponse): void {
    if (sentAt < 0) return;
    this.safety.exercised['answers-its-leader'].add();
    const known = this.leaderOf[term] ?? -1;
    if (known < 0 || known === to) return;
    this.safety.violate(
      'answers-its-leader',
      node,
      `${this.safety.name(node)} echoes in term ${term} a request that ${this.safety.name(to)} sent in another term: if ${this.safety.name(to)} is elected in term ${term} later, it will count this as quorum contact.`,
      `an echo only to ${this.safety.name(known)}, the leader of term ${term}`,
      `an echo to ${this.safety.name(to)}`,
      to,
    );
  }

  private reportWrongLeader(node: number, state: MemberState, expected: string): void {
    const { leader } = state;
    const seen = leader < 0 ? 'no leader' : leader === node ? 'itself' : this.safety.name(leader);
    this.safety.violate(
      'leader-belief',
      node,
      `${this.safety.name(node)}, a ${state.role.kind} in term ${state.durable.term}, knows the wrong leader.`,
      expected,
      seen,
      leader,
    );
  }
}
