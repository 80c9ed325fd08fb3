import { Checker } from '../checker.ts';
import type { NodeState, Request } from '../cluster.ts';
import { AnnouncedRemovals, appendedIn } from '../membership/appended.ts';
import { OperatorRequests } from '../tracking/operator-requests.ts';

/**
 * Checks each configuration that a leader appends. No fault exempts it.
 *
 * - join-enters-as-learner: no new member is a voter at once.
 * - joins-as-asked: a new member has the suffrage of its settings, or one that an operator has ever requested for it.
 * - join-atomic: no member is removed without a request, or a log line that gives the reason.
 */
export class MemberChanges extends Checker {
  readonly stepsOf = ['raft'];
  private readonly requests = this.use(OperatorRequests.of(this.view));
  private readonly announced = this.use(new AnnouncedRemovals());
  /** The `node/suffrage` of each request to join. */
  private readonly requested = new Set<string>();

  onRequest(_node: number, _id: number, body: Request): void {
    if (body.kind === 'join') this.requested.add(`${body.node}/${body.suffrage}`);
  }

  onStep(leader: number, before: NodeState | undefined, after: NodeState): void {
    const appended = appendedIn(before, after);
    if (appended === null) return;
    for (const { id, suffrage } of appended.added) this.checkSuffrage(leader, id, suffrage);
    this.report.exercise('join-atomic');
    for (const member of appended.removed) {
      const requests = this.requests.requestsFor(member.id, 'removed', appended.is.durable.term);
      if (requests.length > 0 || this.announced.has(member)) continue;
      this.blame('join-atomic', leader, `removes ${this.name(member.id)} without a reason`, {
        expected: 'a change of suffrage that keeps the member, or a reason to remove it',
        seen: 'a configuration without it',
      });
    }
  }

  private checkSuffrage(leader: number, node: number, seen: string): void {
    const name = this.name(node);
    this.report.exercise('join-enters-as-learner');
    if (seen === 'voter') {
      const detail = { others: [node], expected: 'a learner or a staging member', seen };
      this.blame('join-enters-as-learner', leader, `adds ${name} directly as a voter`, detail);
    }
    this.report.exercise('joins-as-asked');
    // A staging member counts as a voter, because it is promoted automatically.
    const actual = seen === 'learner' ? 'learner' : 'voter';
    const configured = this.context.learners?.includes(node) === true ? 'learner' : this.controller.joinAs;
    if (actual === configured || this.requested.has(`${node}/${actual}`)) return;
    const message = `${name} joins as a ${actual}, which neither its settings nor an operator requested.`;
    const expected = `${name} joins as a ${configured}`;
    this.violate('joins-as-asked', leader, { others: [node], message, expected, seen });
  }
}
