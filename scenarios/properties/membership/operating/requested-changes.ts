import { Checker } from '../../checker.ts';
import type { Configuration, Member, NodeState, Response } from '../../cluster.ts';
import { memberOf, sameMembers } from '../../tracking/log-reading.ts';
import { OperatorRequests, isDefiniteRefusal } from '../../tracking/operator-requests.ts';
import type { MemberChange } from '../../tracking/operator-requests.ts';
import { AnnouncedRemovals, appendedIn } from '../appended.ts';
import { CommittedConfigurations } from './committed-configurations.ts';

/** A membership change that a leader has appended at an operator's request. */
interface RequestedChange {
  readonly leader: number;
  readonly configuration: Configuration;
  readonly target: number;
  readonly change: MemberChange;
  /** The requests that justify it, apart from those that have been definitely refused. */
  readonly requests: Set<number>;
}

/**
 * Matches the changes in leaders' configurations with operators' requests. A promotion or demotion needs one
 * (suffrage-is-asked-for), and no change is committed whose requests were all definitely refused
 * (refused-wish-changes-nothing). A removal that the leader has announced for a reason of its own is exempt.
 */
export class RequestedChanges extends Checker {
  readonly stepsOf = ['raft'];
  private readonly committed = this.shared(CommittedConfigurations).byIndex;
  private readonly requests = this.use(OperatorRequests.of(this.view));
  private readonly announced = this.use(new AnnouncedRemovals());
  private readonly changes: RequestedChange[] = [];
  /** The changes whose requests were all refused, and that have not been committed. */
  private readonly refused = new Set<RequestedChange>();

  onStep(leader: number, before: NodeState | undefined, after: NodeState): void {
    this.checkRefused();
    const appended = appendedIn(before, after);
    if (appended === null) return;
    const { configuration, durable } = appended.is;
    // A deposed leader can append at an index at which its successor has already committed an equal configuration.
    const isSuperseded =
      (this.committed.get(configuration.index) ?? configuration).members !== configuration.members;
    // From now on, a leader could promote the learner without a request.
    if (configuration.members.some(({ suffrage }) => suffrage === 'learner'))
      this.report.exercise('suffrage-is-asked-for');
    for (const member of appended.was.configuration.members) {
      const [target, change] = [member.id, changeOf(member, configuration)];
      if (change === undefined || (change === 'removed' && this.announced.has(member))) continue;
      const requests = new Set(
        this.requests.requestsFor(target, change, durable.term).map(({ request }) => request),
      );
      if (requests.size > 0 && !isSuperseded)
        this.changes.push({ leader, configuration, target, change, requests });
      if (change === 'removed') continue;
      this.report.exercise('suffrage-is-asked-for');
      if (requests.size > 0) continue;
      const name = this.name(target);
      const detail = { others: [target], expected: `${name} stays a ${member.suffrage}`, seen: change };
      this.blame(
        'suffrage-is-asked-for',
        leader,
        `changes the suffrage of ${name} without a request`,
        detail,
      );
    }
  }

  onRespond(_node: number, id: number, body: Response): void {
    if (body.kind !== 'operated') return;
    const isRefused = isDefiniteRefusal(body.outcome);
    if (isRefused || this.changes.some(({ requests }) => requests.has(id)))
      this.report.exercise('refused-wish-changes-nothing');
    if (!isRefused) return;
    // Another request may justify the change, whatever its outcome.
    for (const each of this.changes)
      if (each.requests.delete(id) && each.requests.size === 0) this.refused.add(each);
    this.checkRefused();
  }

  onNote(): void {
    this.checkRefused();
  }

  private checkRefused(): void {
    for (const each of this.refused) {
      const { leader, target, change, configuration } = each;
      if (!sameMembers(configuration.members, this.committed.get(configuration.index)?.members ?? []))
        continue;
      this.refused.delete(each);
      const name = this.name(target);
      this.violate('refused-wish-changes-nothing', leader, {
        others: target === leader ? [] : [target],
        message: `${name} is ${change} by an operator's request that was definitely refused.`,
        expected: 'an unchanged configuration, or a response that leaves the outcome open',
        seen: `${name} ${change} by the configuration at ${configuration.index}, which is committed`,
      });
    }
  }
}

/** Returns how a configuration changes a member, or undefined if that needs no request, as for a staging member's promotion. */
function changeOf(member: Member, after: Configuration): MemberChange | undefined {
  const now = memberOf(after, member.id);
  if (now?.incarnation !== member.incarnation) return 'removed';
  if (now.suffrage === member.suffrage) return undefined;
  if (now.suffrage === 'learner') return 'demoted';
  return member.suffrage === 'learner' ? 'promoted' : undefined;
}
