import type { AppendResponse } from '../../../../../core/raft/index.ts';
import type { MemberState } from '../../../cluster.ts';
import { SafetyChecker } from '../safety-checker.ts';

/**
 * Checks leader-belief: all members that name a leader of a term name the same one, and a member names itself exactly
 * while it leads. Checks answers-its-leader: a response echoes its request only to the leader of the response's term,
 * because another node could count the echo as contact in a later term. No fault exempts either.
 */
export class KnownLeaders extends SafetyChecker {
  /** By term: the first leader that any node has named. A peer can hear from it before its own first save has completed. */
  private readonly leaderOf = new Map<number, number>();

  /** Checks the leader that a member names after a change of its role, term or known leader. */
  checkBelief(node: number, state: MemberState): void {
    const { leader } = state;
    const isLeader = state.role.kind === 'leader';
    this.exercised['leader-belief'].add();
    if (isLeader !== (leader === node))
      return this.reportWrongLeader(
        node,
        state,
        isLeader ? 'itself' : 'another node or none: it does not lead',
      );
    const known = leader < 0 ? leader : this.leaderOf.getOrInsert(state.durable.term, leader);
    if (known !== leader) this.reportWrongLeader(node, state, this.name(known));
  }

  checkResponse(node: number, to: number, { term, sentAt }: AppendResponse): void {
    if (sentAt < 0) return;
    this.exercised['answers-its-leader'].add();
    const known = this.leaderOf.get(term) ?? to;
    if (known === to) return;
    this.violate('answers-its-leader', node, {
      message: `${this.name(node)} echoes in term ${term} a request that ${this.name(to)} sent in another term: if ${this.name(to)} is elected in term ${term} later, it will count this as quorum contact.`,
      expected: `an echo only to ${this.name(known)}, the leader of term ${term}`,
      seen: `an echo to ${this.name(to)}`,
      others: [to],
    });
  }

  private reportWrongLeader(node: number, state: MemberState, expected: string): void {
    const { leader } = state;
    const seen = leader < 0 ? 'no leader' : leader === node ? 'itself' : this.name(leader);
    this.violate('leader-belief', node, {
      message: `${this.name(node)}, a ${state.role.kind} in term ${state.durable.term}, knows the wrong leader.`,
      expected,
      seen,
      others: leader < 0 ? [] : [leader],
    });
  }
}
