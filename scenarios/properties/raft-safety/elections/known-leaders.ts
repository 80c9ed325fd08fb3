// Properties: leader-belief, answers-its-leader.
import type { AppendResponse } from '../../../../core/raft/index.ts';
import type { MemberState } from '../../cluster.ts';
import type { Watch } from '../watch.ts';

/**
 * leader-belief, answers-its-leader: the leader that each node knows for a term. Redirects of clients
 * and the leaderless warning depend on it. An answer to the leader of another term must echo nothing that this leader
 * could take for contact in a later term.
 */
export class KnownLeaders {
  private readonly watch: Watch;
  /** By term, its leader as far as any node knows; -1 for none. Grows with the number of elections alone. */
  private readonly leaderOf: number[] = [];

  constructor(watch: Watch) {
    this.watch = watch;
  }

  /** A member's role, term or known leader is another. */
  believes(node: number, state: MemberState): void {
    const { leader } = state;
    const leads = state.role.kind === 'leader';
    this.watch.exercised['leader-belief'].add();
    if (leads !== (leader === node)) {
      const expected = leads ? 'itself' : 'another node or none: it does not lead';
      this.misled(node, state, expected);
      return;
    }
    if (leader < 0) return;
    const { term } = state.durable;
    while (this.leaderOf.length <= term) this.leaderOf.push(-1);
    const known = this.leaderOf[term] ?? -1;
    // A peer may hear of a leader before that one's own first save is done.
    if (known < 0) this.leaderOf[term] = leader;
    else if (known !== leader) this.misled(node, state, this.watch.name(known));
  }

  /** A member answers an append or a snapshot. */
  answered(node: number, to: number, { term, sentAt }: AppendResponse): void {
    if (sentAt < 0) return;
    this.watch.exercised['answers-its-leader'].add();
    const known = this.leaderOf[term] ?? -1;
    if (known < 0 || known === to) return;
    this.watch.violate(
      'answers-its-leader',
      node,
      `${this.watch.name(node)} echoes in term ${term} a request that ${this.watch.name(to)} sent in another term: if ${this.watch.name(to)} is elected in term ${term} later, it will count this as quorum contact.`,
      `an echo only to ${this.watch.name(known)}, the leader of term ${term}`,
      `an echo to ${this.watch.name(to)}`,
      to,
    );
  }

  private misled(node: number, state: MemberState, expected: string): void {
    const { leader } = state;
    const seen = leader < 0 ? 'no leader' : leader === node ? 'itself' : this.watch.name(leader);
    this.watch.violate(
      'leader-belief',
      node,
      `${this.watch.name(node)}, a ${state.role.kind} in term ${state.durable.term}, knows the wrong leader.`,
      expected,
      seen,
      leader,
    );
  }
}
