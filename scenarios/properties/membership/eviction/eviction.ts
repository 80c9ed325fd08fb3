import { leaseUntil } from '../../../../core/raft/index.ts';
import { SECOND, measureTime } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import { Checker, familyOf } from '../../checker.ts';
import type { ClusterContext, Member, MemberState, NodeState, Note, Reporter, View } from '../../cluster.ts';
import { always, declared, eventually } from '../../declaration.ts';
import { TIMERS } from '../../steps/step.ts';
import { memberOf, votersIn } from '../../tracking/log-reading.ts';
import { OperatorRequests } from '../../tracking/operator-requests.ts';
import { appendedIn } from '../appended.ts';
import type { Appended } from '../appended.ts';
import { ContactTimes } from './contact-times.ts';
import { EvictionQuota, MembershipTimes } from './departure.ts';
import { LeaseTimes } from './lease-times.ts';
import { Replacement } from './replacement.ts';

const EVICTION = declared({ tier: 'guarantee', subject: 'membership-changes' }, [
  always(
    'eviction-keeps-quorum',
    'Without an operator’s request, a member is removed only by a leader that holds a lease and has not heard from it for the eviction time; in any such period at most ⌊(voters − 1)/2⌋ members are evicted, and the configured minimum of voters remains.',
    ['S0.4'],
  ),
  eventually(
    'evicts',
    'If the rules allow it, a member that a leader has not heard from for the eviction time, under one lease, is removed within the bound.',
    ['S0.4'],
  ),
  {
    id: 'removed-for-a-reason',
    subject: 'join-validation',
    sentence:
      'A member leaves the configuration only if an operator requested its removal, if it never took part, or if it is evicted where eviction is configured; a change of suffrage never includes a removal.',
    requirements: ['S0.3', 'S0.4'],
    kind: 'always',
  },
  eventually(
    'replacement-without-downtime',
    'When every initial member has been replaced, and no other fault has occurred, leaders have held a lease for at least the stated share of the time.',
    ['S0.3', 'S0.8'],
  ),
]);

/**
 * The time within which a leader must evict a member once the member has been silent for the eviction time. The leader checks
 * about once a second, and may have to wait for its previous change.
 */
const BOUND: Micros = 5_000_000;

/**
 * Checks who is removed, and when. No fault exempts the first two properties.
 *
 * - removed-for-a-reason: a removal was requested, or undoes a join, or else is an eviction.
 * - eviction-keeps-quorum: a leader evicts only with a lease, after the eviction time of silence, and within the quota
 *   and the minimum of voters.
 * - evicts: a member that has been silent for the eviction time, all of it under one lease, is removed within {@link
 *   BOUND}. The leader is exempt while it is paused or has a slow disk or a faulty clock, or while the quota, the
 *   minimum of voters, another change, a transfer or a full queue prevents that.
 */
export class EvictionMonitor extends Checker {
  readonly stepsOf = ['raft', 'contact', 'progress'];
  private readonly requests = this.use(OperatorRequests.of(this.view));
  private readonly contacts = this.shared(ContactTimes);
  private readonly leases = this.shared(LeaseTimes);
  private readonly members = new MembershipTimes();
  /** The eviction time by a leader's clock, or Infinity, and the shortest and longest true time that it can take. */
  private readonly after = this.controller.eviction.after ?? Infinity;
  private readonly minAfter = Math.floor(this.after * (1 - (2 * this.context.options.clockDriftPpm) / 1e6));
  private readonly maxAfter = Math.ceil(this.after * (1 + (2 * this.context.options.clockDriftPpm) / 1e6));
  private readonly quota = new EvictionQuota(this.minAfter);
  /** By node: the local and the true time at which its current step began. */
  private readonly local: Micros[] = [];
  private readonly at: Micros[] = [];
  /** By node: the member whose eviction it has logged last, and the true time of that step. */
  private readonly evicted: { readonly id: number; readonly at: Micros }[] = [];
  /** By node: the last true time at which another change, a transfer or a full queue kept it from evicting. */
  private readonly blockedAt: Micros[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    super(context, view, report);
    if (this.after === Infinity) return;
    this.waits.every(SECOND, () => {
      for (let node = 0; node < view.nodeCount; node += 1) this.checkOverdue(node);
    });
    this.use({
      onStart: (node) => this.onInput(node),
      onRequest: (node) => this.onInput(node),
      onDeliver: (from, to, _payload, sentAt) => {
        this.contacts.recordDelivery(from, to, sentAt);
        this.onInput(to);
      },
      onTimer: (node, timer) => {
        // The leader decides in this step whether to evict a member.
        if (TIMERS[timer] === 'eviction') report.exercise('eviction-keeps-quorum');
        this.onInput(node);
      },
    });
  }

  onNote(node: number, note: Note): void {
    if (note.kind !== 'evicted' || this.after === Infinity) return;
    const state = this.stateOf(node);
    const member = state && memberOf(state.configuration, note.node);
    if (member?.incarnation !== note.incarnation) return;
    this.report.exercise('eviction-keeps-quorum');
    this.evicted[node] = { id: member.id, at: this.stepStartOf(node) };
    this.checkAge(node, member);
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const [was, is] = [asMember(before), asMember(after)];
    if (is === undefined) return;
    const { incarnation } = is.durable;
    if (was?.durable.incarnation !== incarnation) this.contacts.recordIncarnation(node, incarnation);
    if (was?.role !== is.role) this.leases.update(node, is);
    if (was === undefined || is.role.kind !== 'leader') return;
    const appended = appendedIn(before, after);
    if (appended !== null) this.checkRemovals(node, appended);
    const isBlocked =
      was.configuration !== is.configuration ||
      was.role.kind !== 'leader' ||
      was.role.transfer !== is.role.transfer ||
      is.role.proposals.length >= is.fixed.options.maxPending ||
      is.commit < is.configuration.index ||
      was.commit < was.configuration.index;
    if (isBlocked) this.blockedAt[node] = this.view.now;
  }

  private onInput(node: number): void {
    this.local[node] = this.view.localClock(node);
    this.at[node] = this.view.now;
  }

  private stepStartOf(node: number): Micros {
    return this.at[node] ?? this.view.now;
  }

  private checkRemovals(leader: number, { was, is, removed }: Appended): void {
    this.report.exercise('removed-for-a-reason');
    const at = this.stepStartOf(leader);
    // A leader replaces a configuration only once it is committed, so only now do its promotions count.
    for (const member of was.configuration.members) this.members.recordCommitted(member, is.durable.term);
    for (const member of removed) {
      // An eviction uses up the quota, even if the member could have been removed for another reason.
      const isEviction = this.evicted[leader]?.id === member.id && this.evicted[leader].at === at;
      if (!isEviction && this.hasOtherReason(member, is)) continue;
      if (this.after < Infinity) this.checkEviction(leader, member, votersIn(was.configuration.members), is);
      else
        this.blame('removed-for-a-reason', leader, `removes ${this.describe(member)}, without a reason`, {
          others: [member.id],
          expected: 'a request of an operator for the removal',
          seen: 'no request for it, and no evictions',
        });
    }
    for (const member of is.configuration.members) this.members.recordMember(member, at);
  }

  /** Returns whether an operator has requested the removal, or the member's join is incomplete. */
  private hasOtherReason(member: Member, { durable: { term }, replica }: MemberState): boolean {
    if (this.requests.requestsFor(member.id, 'removed', term).length > 0) return true;
    const isRecorded = replica.machine.bound[member.id]?.incarnation === member.incarnation;
    const hasJoined = this.contacts.tookPart(member) && (isRecorded || this.members.hasVoted(member, term));
    return member.suffrage !== 'voter' && !hasJoined;
  }

  /** `voters` is the number before the eviction. */
  private checkEviction(leader: number, member: Member, voters: number, state: MemberState): void {
    this.report.exercise('eviction-keeps-quorum');
    const { minimumVoters } = this.controller.eviction;
    const [at, local = 0] = [this.stepStartOf(leader), this.local[leader]];
    const { taken, allowed } = this.quota.record(at, voters);
    const heard = this.contacts.of(leader, member);
    const silence = local - (heard?.local ?? -Infinity);
    if (taken > allowed) this.fail(leader, member, `at most ${allowed} in ${this.after} µs`, `${taken}`);
    else if (member.suffrage === 'voter' && voters <= minimumVoters)
      this.fail(leader, member, `at least ${minimumVoters} voters left`, `${voters} before it`);
    else if (local >= leaseUntil(state)) this.fail(leader, member, 'a valid lease', 'none');
    else if (silence < this.after)
      this.fail(leader, member, `${this.after} µs of silence`, `${silence} µs since its last message`);
    else if (this.checkAge(leader, member)) {
      this.report.exercise('evicts');
      const since = Math.max(heard?.at ?? 0, this.leases.sinceOf(leader));
      measureTime(this.report, 'evictionMs', { at: since }, { at, event: this.view.currentEvent });
    }
  }

  /** Returns whether a member has been one for long enough to be evicted, and reports a violation if not. */
  private checkAge(leader: number, member: Member): boolean {
    const age = this.stepStartOf(leader) - this.members.sinceOf(member);
    if (age < this.minAfter)
      this.fail(leader, member, `${this.after} µs of silence`, `a member for ${age} µs`);
    return age >= this.minAfter;
  }

  private checkOverdue(leader: number): void {
    const { now } = this.view;
    const [state, leasedSince] = [this.stateOf(leader), this.leases.sinceOf(leader)];
    if (state?.role.kind !== 'leader' || leasedSince < 0 || now - leasedSince <= this.maxAfter + BOUND)
      return;
    const { members } = state.configuration;
    const voters = votersIn(members);
    if (now < Math.max(this.quota.freeFrom(voters, now), this.blockedAt[leader] ?? 0) + BOUND) return;
    if (!this.connectivity.heldSince('works', leader, leader, now - BOUND)) return;
    const keepsVoters = voters <= this.controller.eviction.minimumVoters;
    for (const member of members) {
      if (member.id === leader || (member.suffrage === 'voter' && keepsVoters)) continue;
      // A new member's silence counts only from the time when it joined.
      const heardAt = this.contacts.of(leader, member)?.at ?? 0;
      const since = Math.max(heardAt, leasedSince, this.members.sinceOf(member));
      if (now < since + this.maxAfter + BOUND) continue;
      const deed = `leads with a lease but has not removed ${this.name(member.id)}, from which it has heard nothing for ${now - since} µs`;
      const expected = `a removal within ${this.after} µs and the bound`;
      const seen = 'a configuration with that member';
      return this.blame('evicts', leader, deed, { others: [member.id], expected, seen, since });
    }
  }

  private fail(leader: number, member: Member, expected: string, seen: string): void {
    const deed = `evicts ${this.describe(member)}, although the eviction rules do not allow it`;
    this.blame('eviction-keeps-quorum', leader, deed, { others: [member.id], expected, seen });
  }

  private describe({ id, suffrage }: Member): string {
    return `${this.name(id)}, a ${suffrage === 'staging' ? 'staging member' : suffrage}`;
  }
}

/** The properties about which members are removed, and why (requirements S0.3, S0.4 and S0.8). */
export const eviction = familyOf('eviction', EVICTION, EvictionMonitor, Replacement);
