// Property: work-gets-done, for a leader's work that needs other members.
import type { ControllerState, OperatorVerb } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asMember, isBlank } from '../../../nodes/raft-cluster/types.ts';
import { longestRoundTrip } from '../../bounds.ts';
import type { ClusterContext, ClusterLog, Member, MemberState, View } from '../../cluster.ts';
import { entryOf, isActiveAs, lastIndexOf } from '../../tracking/log-reading.ts';
import type { Leadership } from '../record/leadership.ts';
import { isFreeToChange } from '../../tracking/steps/step.ts';
import type { Deadlines } from './deadlines.ts';

/** The number of heartbeat intervals within which a leader proposes a status change again that is not committed. */
const BEATS_TO_PROPOSE_AGAIN = 5;

/** A leader at the time of a sample. */
export interface SampledLeader {
  readonly state: MemberState;
  readonly controller: ControllerState | undefined;
  readonly leadership: Leadership;
  /** The true time at which it was last unable to start a change of the membership. */
  readonly busyAt: Micros;
}

/** Checks that a leader makes progress with replication, with the members' statuses and with changes of the membership. */
export class LeaderWork {
  private readonly view: View;
  private readonly deadlines: Deadlines;
  /** The time until a heartbeat, which is sent after an interval at the latest, has been answered. */
  private readonly exchange: Micros;
  /** The time until a lost append has been noticed, sent again and acknowledged. */
  private readonly resend: Micros;

  constructor(context: ClusterContext, view: View, deadlines: Deadlines) {
    const { heartbeatInterval } = context.options;
    this.view = view;
    this.deadlines = deadlines;
    this.exchange = heartbeatInterval + longestRoundTrip(context);
    this.resend = 2 * heartbeatInterval + this.exchange + longestRoundTrip(context);
  }

  /** Checks a leader's work in its present state. */
  check(leader: SampledLeader): void {
    const { state, leadership } = leader;
    const { configuration, commit, durable, fixed } = state;
    const others = configuration.members.filter(({ id }) => id !== fixed.self);
    let isSettled = isFreeToChange(state);
    for (const member of others) {
      const stream = leadership.streams[member.id];
      const follows = stream !== undefined && this.follows(member, state);
      isSettled &&= follows && stream.acknowledged >= Math.max(configuration.index, leadership.firstIndex);
      // A member does not get an uncommitted configuration that takes its vote.
      const last =
        member.suffrage === 'learner' && configuration.index > commit ? commit : lastIndexOf(durable.log);
      if (!follows || stream.acknowledged >= last) continue;
      const progress = `${stream.acknowledged} ${stream.probed}`;
      const what = `replicated further entries to ${this.view.name(member.id)}`;
      this.expect(state, what, progress, [member.id], this.resend);
    }
    if (isSettled) this.checkChanges(leader, others);
    if (leader.controller !== undefined) this.checkStatuses(leader.controller);
  }

  /** Checks that a leader proposes a status change again if Raft has refused it, once Raft would accept it. */
  private checkStatuses({ raft, status, fixed }: ControllerState): void {
    const { role, replica, durable } = raft;
    if (status.view === null || role.kind !== 'leader' || role.transfer !== null) return;
    if (role.proposals.length >= raft.fixed.options.maxPending) return;
    for (const { id, incarnation } of raft.configuration.members) {
      const online = status.view.online[id];
      const record = replica.machine.status[id];
      if (online === undefined || (record?.incarnation === incarnation && record.online === online)) continue;
      if (hasStatusAfter(durable.log, replica.applied, id)) continue;
      const what = `proposed the new status of ${this.view.name(id)}`;
      const within = BEATS_TO_PROPOSE_AGAIN * fixed.settings.heartbeat.interval;
      this.expect(raft, what, `${online} ${status.proposed[id]?.at}`, [], within, 1);
    }
  }

  /** Checks the changes at a leader that is free to make them, and whose members are all running and have its configuration. */
  private checkChanges(
    { state, controller, leadership, busyAt }: SampledLeader,
    others: readonly Member[],
  ): void {
    const { configuration, fixed, replica } = state;
    const { heartbeatInterval, leaderLeaseTimeout, electionTimeout } = fixed.options;
    // With shorter timeouts, a leader rightly doubts that it would keep its majority after a change.
    if (Math.min(leaderLeaseTimeout - heartbeatInterval, electionTimeout) < this.exchange) return;
    const expect = (what: string, key: number | string, within: Micros, tolerance?: number): void => {
      const peers = others.map(({ id }) => id);
      this.expect(state, what, `${configuration.index} ${busyAt} ${key}`, peers, within, tolerance);
    };
    for (const { id, suffrage } of others)
      if (suffrage === 'staging' && (leadership.streams[id]?.acknowledged ?? 0) >= state.commit)
        expect(`promoted ${this.view.name(id)}`, id, this.resend + 2 * this.exchange);
    if (controller === undefined) return;
    const { join, operate } = controller.fixed.settings;
    const { joining, operating } = controller.membership;
    // A promotion waits for its member to catch up, so each entry that this acknowledges is progress.
    const progressOf = (operation: OperatorVerb): number => {
      const isPromotion = operation.verb === 'set-suffrage' && operation.suffrage === 'voter';
      const acknowledged = isPromotion ? (leadership.streams[operation.node]?.acknowledged ?? 0) : Infinity;
      return acknowledged < state.commit ? acknowledged : -1;
    };
    for (const { token, waiting, operation } of operating.serving.operations)
      if (!waiting)
        expect(
          "carried out an operator's request",
          `${token} ${progressOf(operation)}`,
          operate.retryInterval + this.resend + 2 * this.exchange,
        );
    const { job } = joining.leading;
    if (job?.step === 'entry') expect('added the node of a join', job.join, join.retryInterval, 2);
    if (replica.applied < lastIndexOf(state.durable.log)) return;
    const founders = controller.membership.bootstrap.durable.decided?.founders ?? [];
    for (const { id, incarnation } of others)
      if (
        replica.machine.bound[id]?.incarnation !== incarnation &&
        !founders.some((each) => each.node === id && each.incarnation === incarnation)
      )
        expect(`recorded that ${this.view.name(id)} has joined`, id, join.retryInterval + this.exchange);
  }

  /** Returns whether a member runs, and would accept the leader's messages. */
  private follows(member: Member, leader: MemberState): boolean {
    const node = this.view.state(member.id);
    const state = asMember(node);
    return isActiveAs(state, member) && !isBlank(node) && state.durable.term <= leader.durable.term;
  }

  /** Checks work whose state is `progress`. Any other state counts as progress. */
  private expect(
    leader: MemberState,
    what: string,
    progress: string,
    peers: readonly number[],
    within: Micros,
    tolerance?: number,
  ): void {
    const node = leader.fixed.self;
    const since = this.deadlines.unchangedSince(`${node} ${leader.durable.term} ${what} ${progress}`);
    this.deadlines.check({ node, peers, what, since, within, tolerance });
  }
}

/** Returns whether a log has a status change of a node after an index. */
function hasStatusAfter(log: ClusterLog, after: number, node: number): boolean {
  for (let index = lastIndexOf(log); index > after; index -= 1) {
    const entry = entryOf(log, index);
    if (entry?.kind === 'command' && entry.command.kind === 'status' && entry.command.node === node)
      return true;
  }
  return false;
}
