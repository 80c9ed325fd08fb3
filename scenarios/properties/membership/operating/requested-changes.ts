import type { OperatorOutcome } from '../../../../core/controller/index.ts';
import type { Configuration, Member, MemberState, Reporter, View } from '../../cluster.ts';
import { sameMembers } from '../../tracking/log-reading.ts';
import { isDefiniteRefusal } from '../../tracking/operator-requests.ts';
import type { MemberChange, OperatorRequest, OperatorRequests } from '../../tracking/operator-requests.ts';

/** A membership change that a leader has appended, with the requests that justify it. */
interface AppendedChange {
  readonly leader: number;
  readonly configuration: Configuration;
  readonly target: number;
  readonly change: MemberChange;
  readonly explainedBy: Set<number>;
  /** Whether every request that justified the change has been definitely refused. */
  isRefused: boolean;
  isCommitted: boolean;
}

/**
 * Checks suffrage-is-asked-for and refused-wish-changes-nothing by matching leaders' configuration changes
 * with operators' requests.
 */
export class RequestedChanges {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly requests: OperatorRequests;
  /** Every change that a request has justified. The list grows with the number of such changes. */
  private readonly changes: AppendedChange[] = [];
  /** The members, as `node/incarnation`, that a leader removes without a request. */
  private readonly automaticRemovals = new Set<string>();

  constructor(view: View, report: Reporter, requests: OperatorRequests) {
    this.view = view;
    this.report = report;
    this.requests = requests;
  }

  /** Records that a leader has logged that it removes this member without a request. */
  onAutomaticRemoval(node: number, incarnation: number): void {
    this.automaticRemovals.add(`${node}/${incarnation}`);
  }

  /** Matches the changes in a configuration that a leader has appended with the pending requests. */
  onAppend(leader: number, was: MemberState, now: MemberState): void {
    const { configuration } = now;
    // From now on, a leader could promote the learner without a request.
    if (configuration.members.some(({ suffrage }) => suffrage === 'learner'))
      this.report.exercise('suffrage-is-asked-for');
    for (const member of was.configuration.members) {
      const change = changeOf(member, configuration.members);
      if (change === undefined) continue;
      if (change === 'removed' && this.automaticRemovals.has(`${member.id}/${member.incarnation}`)) continue;
      const requests = this.requests.requestsFor(member.id, change, now.durable.term);
      if (change !== 'removed') this.checkRequested(leader, member, change, requests);
      if (requests.length === 0) continue;
      const explainedBy = new Set(requests.map(({ request }) => request));
      const { id: target } = member;
      this.changes.push({
        leader,
        configuration,
        target,
        change,
        explainedBy,
        isRefused: false,
        isCommitted: false,
      });
    }
  }

  private checkRequested(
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

  /** Checks the changes that a request has justified, if its outcome is a definite refusal. */
  onResponse(request: number, outcome: OperatorOutcome): void {
    const isRefused = isDefiniteRefusal(outcome);
    if (isRefused || this.changes.some(({ explainedBy }) => explainedBy.has(request)))
      this.report.exercise('refused-wish-changes-nothing');
    if (!isRefused) return;
    for (const each of this.changes) {
      // Another request may justify the change, whatever its outcome.
      if (!each.explainedBy.delete(request) || each.explainedBy.size > 0) continue;
      each.isRefused = true;
      if (each.isCommitted) this.violate(each);
    }
  }

  /** Checks that a committed configuration contains no change whose requests were all refused. */
  onCommit({ index, members }: Configuration): void {
    for (const each of this.changes) {
      const { configuration } = each;
      if (configuration.index !== index || !sameMembers(configuration.members, members)) continue;
      each.isCommitted = true;
      if (each.isRefused) this.violate(each);
    }
  }

  private violate({ leader, target, change, configuration }: AppendedChange): void {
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

/**
 * Returns how a configuration changes a member, or undefined if that needs no request. A staging member is
 * promoted automatically.
 */
function changeOf(member: Member, after: readonly Member[]): MemberChange | undefined {
  const now = after.find(({ id, incarnation }) => id === member.id && incarnation === member.incarnation);
  if (now === undefined) return 'removed';
  if (now.suffrage === member.suffrage) return undefined;
  if (now.suffrage === 'learner') return 'demoted';
  return member.suffrage === 'learner' ? 'promoted' : undefined;
}
