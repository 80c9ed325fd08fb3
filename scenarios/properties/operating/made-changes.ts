import type { OperatorOutcome } from '../../../core/controller/index.ts';
import type { Configuration, Member, MemberState, Reporter, View } from '../cluster.ts';
import { sameMembers } from '../log-reading.ts';
import { isDefiniteRefusal } from '../operator-requests.ts';
import type { MemberChange, OperatorRequest, OperatorRequests } from '../operator-requests.ts';

/** A change that a leader has appended, and the requests that explain it. */
interface Made {
  readonly leader: number;
  readonly configuration: Configuration;
  readonly target: number;
  readonly change: MemberChange;
  readonly explainedBy: Set<number>;
  /** Every request that explained it was refused for certain. */
  blamed: boolean;
  committed: boolean;
}

/** suffrage-is-asked-for and refused-wish-changes-nothing: how leaders change the configuration, and for which requests. */
export class MadeChanges {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly requests: OperatorRequests;
  /** Every change that a request explains. Grows with the number of such changes. */
  private readonly made: Made[] = [];
  /** Members that a leader removes of its own accord, as `node/incarnation`. */
  private readonly givenUp = new Set<string>();

  constructor(view: View, report: Reporter, requests: OperatorRequests) {
    this.view = view;
    this.report = report;
    this.requests = requests;
  }

  /** A leader reports that it removes this member by itself. */
  leaderRemoves(node: number, incarnation: number): void {
    this.givenUp.add(`${node}/${incarnation}`);
  }

  /** A leader has appended a configuration. */
  appended(leader: number, was: MemberState, now: MemberState): void {
    const { configuration } = now;
    for (const member of was.configuration.members) {
      const change = changeOf(member, configuration.members);
      if (change === undefined) continue;
      if (change === 'removed' && this.givenUp.has(`${member.id}/${member.incarnation}`)) continue;
      const requests = this.requests.requestsFor(member.id, change, now.durable.term);
      if (change !== 'removed') this.isExplained(leader, member, change, requests);
      if (requests.length === 0) continue;
      const explainedBy = new Set(requests.map(({ request }) => request));
      const { id: target } = member;
      this.made.push({ leader, configuration, target, change, explainedBy, blamed: false, committed: false });
    }
  }

  private isExplained(
    leader: number,
    { id, suffrage }: Member,
    change: MemberChange,
    requests: readonly OperatorRequest[],
  ): void {
    this.report.exercise('suffrage-is-asked-for');
    if (requests.length > 0) return;
    const name = this.view.name(id);
    this.report.violate('suffrage-is-asked-for', {
      node: leader,
      others: id === leader ? [] : [id],
      message: `${this.view.name(leader)} changes the suffrage of ${name} without a request.`,
      expected: `${name} stays a ${suffrage}`,
      seen: change,
    });
  }

  /** An operator's request is answered. */
  answered(request: number, outcome: OperatorOutcome): void {
    if (!isDefiniteRefusal(outcome)) return;
    this.report.exercise('refused-wish-changes-nothing');
    for (const each of this.made) {
      // Another request may explain the change, whether its outcome is known or not.
      if (!each.explainedBy.delete(request) || each.explainedBy.size > 0) continue;
      each.blamed = true;
      if (each.committed) this.wrong(each);
    }
  }

  /** A configuration is committed. */
  committed({ index, members }: Configuration): void {
    for (const each of this.made) {
      const { configuration } = each;
      if (configuration.index !== index || !sameMembers(configuration.members, members)) continue;
      each.committed = true;
      if (each.blamed) this.wrong(each);
    }
  }

  private wrong({ leader, target, change, configuration }: Made): void {
    const name = this.view.name(target);
    this.report.violate('refused-wish-changes-nothing', {
      node: leader,
      others: target === leader ? [] : [target],
      message: `${name} is ${change} by an operator's request that was definitely refused.`,
      expected: 'an unchanged configuration, or a response that leaves the outcome open',
      seen: `${name} ${change} by the configuration at ${configuration.index}, which is committed`,
    });
  }
}

/** How a member has changed; undefined if that needs no request. A staging member becomes a voter by itself. */
function changeOf(member: Member, after: readonly Member[]): MemberChange | undefined {
  const now = after.find(({ id, incarnation }) => id === member.id && incarnation === member.incarnation);
  if (now === undefined) return 'removed';
  if (now.suffrage === member.suffrage) return undefined;
  if (now.suffrage === 'learner') return 'demoted';
  return member.suffrage === 'learner' ? 'promoted' : undefined;
}
