import { SECOND } from '../../../../sim/index.ts';
import { leaseUntil } from '../../../../core/raft/index.ts';
import type { Disk, Fault, Micros } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../../nodes/raft-cluster/system.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Member,
  MemberState,
  Reporter,
  View,
  ClusterContext,
} from '../../cluster.ts';
import { votersIn } from '../../tracking/log-reading.ts';
import { OperatorRequests } from '../../tracking/operator-requests.ts';
import { MembershipTimes, EvictionQuota } from './departure.ts';
import type { Departure } from './departure.ts';
import { ContactTimes } from './contact-times.ts';
import { EvictionDeadline } from './eviction-deadline.ts';
import { Replacement } from './replacement.ts';
import { LeaseTimes } from './lease-times.ts';
import { TIMERS } from '../../steps/step.ts';
import { declared } from '../../declaration.ts';
import { Waits } from '../../time/waits.ts';

/** The properties that {@link eviction} checks. */
const EVICTION = declared({ tier: 'guarantee', subject: 'membership-changes' }, [
  {
    id: 'eviction-keeps-quorum',
    sentence:
      'Without an operator’s request, a member is removed only by a leader that holds a lease and has not heard from it for the eviction time; in any such period at most ⌊(voters − 1)/2⌋ members are evicted, and the configured minimum of voters remains.',
    requirements: ['S0.4'],
    kind: 'always',
  },
  {
    id: 'evicts',
    sentence:
      'If the rules allow it, a member that a leader has not heard from for the eviction time, under one lease, is removed within the bound.',
    requirements: ['S0.4'],
    kind: 'eventually',
  },
  {
    id: 'removed-for-a-reason',
    subject: 'join-validation',
    sentence:
      'A member leaves the configuration only if an operator requested its removal, if it never took part, or if it is evicted where eviction is configured; a change of suffrage never includes a removal.',
    requirements: ['S0.3', 'S0.4'],
    kind: 'always',
  },
  {
    id: 'replacement-without-downtime',
    sentence:
      'When every initial member has been replaced, and no other fault has occurred, leaders have held a lease for at least the stated share of the time.',
    requirements: ['S0.3', 'S0.8'],
    kind: 'eventually',
  },
]);

/**
 * Returns the family of properties about which members are removed, and why (requirements S0.3, S0.4 and
 * S0.8).
 */
export function eviction(context: ClusterContext, controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'eviction',
    properties: EVICTION,
    monitor: (view, report) => new EvictionMonitor(context, controller, view, report),
  };
}

/** The eviction settings of a run, with the trackers that check them. */
interface EvictionPolicy {
  /**
   * The eviction time by a leader's clock. `minAfter` is the shortest true time to which it can correspond.
   */
  readonly after: Micros;
  readonly minAfter: Micros;
  readonly minimumVoters: number;
  readonly quota: EvictionQuota;
  readonly overdue: EvictionDeadline;
}

/**
 * Checks that every removal has a reason, and that evictions follow the eviction rules and happen in time.
 */
class EvictionMonitor implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  readonly stepsOf = ['raft', 'contact', 'progress'];
  /**
   * Records the delivery of a message as a contact. The hook is set only if eviction is enabled, as is the
   * one for timers.
   */
  readonly onDeliver?: NonNullable<ClusterMonitor['onDeliver']>;
  readonly onTimer?: NonNullable<ClusterMonitor['onTimer']>;
  private readonly view: View;
  private readonly report: Reporter;
  private readonly policy: EvictionPolicy | null;
  private readonly contacts: ContactTimes;
  private readonly leaseTimes: LeaseTimes;
  private readonly replacement: Replacement;
  private readonly requests: OperatorRequests;
  private readonly membershipTimes = new MembershipTimes();
  /** By node: the local time at which its current step began. `at` holds the same moment in true time. */
  private readonly local: Micros[] = [];
  private readonly at: Micros[] = [];
  /** By node: the member whose eviction it has logged last, and the true time of that step. */
  private readonly evicted: { readonly id: number; readonly at: Micros }[] = [];

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    const { after, minimumVoters } = controller.eviction;
    this.view = view;
    this.report = report;
    this.requests = OperatorRequests.of(view);
    this.parts = [this.requests];
    this.contacts = new ContactTimes(view);
    this.leaseTimes = new LeaseTimes(view);
    this.replacement = new Replacement(view, report, this.leaseTimes);
    if (after === null) {
      this.policy = null;
      return;
    }
    const minAfter = Math.floor(after * (1 - (2 * context.options.clockDriftPpm) / 1_000_000));
    const overdue = new EvictionDeadline(context, view, { after, minimumVoters });
    this.policy = { after, minAfter, minimumVoters, quota: new EvictionQuota(minAfter), overdue };
    this.parts = [this.requests, overdue.connectivity];
    new Waits(view, report, overdue.connectivity).every(SECOND, () => this.checkOverdue());
    this.onDeliver = (from, to, _payload, sentAt) => {
      this.contacts.onDeliver(from, to, sentAt);
      this.onStepStart(to);
    };
    this.onTimer = (node, timer) => {
      // The leader decides in this step whether to evict a member.
      if (TIMERS[timer] === 'eviction') report.exercise('eviction-keeps-quorum');
      this.onStepStart(node);
    };
  }

  onStart(node: number, disk: Disk<ClusterTypes>): void {
    this.onStepStart(node);
    this.contacts.onStart(node, disk.kind !== 'durable');
  }

  onStop(node: number): void {
    this.leaseTimes.onStop(node);
  }

  /** Checks that an evicted member has been a member for the whole eviction time. */
  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'evicted' || this.policy === null) return;
    const known = asMember(this.view.state(node))?.configuration.members;
    const member = known?.find(({ id, incarnation }) => id === note.node && incarnation === note.incarnation);
    if (member === undefined) return;
    this.report.exercise('eviction-keeps-quorum');
    const at = this.at[node] ?? this.view.now;
    this.evicted[node] = { id: member.id, at };
    this.checkMembershipAge(this.policy, node, member, at);
  }

  onRequest(node: number): void {
    this.onStepStart(node);
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const state = asMember(after);
    if (state === undefined) return;
    const was = asMember(before);
    if (was?.durable.incarnation !== state.durable.incarnation)
      this.contacts.onIncarnation(node, state.durable.incarnation);
    if (was?.role !== state.role) this.leaseTimes.update(node, state);
    if (was === undefined) return;
    if (was.configuration !== state.configuration) this.onConfiguration(node, was, state);
    this.policy?.overdue.onStep(node, was, state);
  }

  onFault(fault: Fault, ended: boolean): void {
    if (!ended) this.replacement.onFault(fault);
  }

  onConditions(): void {
    // A change of a clock's rate moves the true time at which a lease ends.
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asMember(this.view.state(node));
      if (state !== undefined) this.leaseTimes.update(node, state);
    }
    this.replacement.onConditions();
  }

  private checkOverdue(): void {
    if (this.policy === null) return;
    const late = this.policy.overdue.find(
      this.contacts,
      this.leaseTimes,
      this.membershipTimes,
      this.policy.quota,
    );
    if (late === null) return;
    const { leader, member, silentFor } = late;
    this.report.violate('evicts', {
      node: leader,
      others: [member.id],
      message: `${this.view.name(leader)} leads with a lease but has not removed ${this.view.name(member.id)}, from which it has heard nothing for ${String(silentFor)} µs.`,
      expected: `a removal within ${String(this.policy.after)} µs and the bound`,
      seen: 'a configuration with that member',
      since: this.view.now - silentFor,
    });
  }

  onEnd(): void {
    this.replacement.end();
  }

  private onStepStart(node: number): void {
    this.local[node] = this.view.localClock(node);
    this.at[node] = this.view.now;
  }

  /** Checks the removals in a configuration that a leader has appended. Changes at followers are ignored. */
  private onConfiguration(node: number, was: MemberState, state: MemberState): void {
    const { members } = state.configuration;
    const now = this.at[node] ?? this.view.now;
    const leads =
      was.role.kind === 'leader' && state.role.kind === 'leader' && was.durable.term === state.durable.term;
    if (!leads) return;
    this.report.exercise('removed-for-a-reason');
    const before = was.configuration.members;
    for (const member of before) {
      // A leader replaces a configuration only once it is committed, so only now do its promotions count.
      this.membershipTimes.recordCommitted(member, state.durable.term);
      const kept = members.find(({ id }) => id === member.id);
      if (kept?.incarnation === member.incarnation) continue;
      const local = this.local[node] ?? this.view.localClock(node);
      this.checkRemoval({ leader: node, member, voters: votersIn(before), at: now, local }, state);
    }
    for (const member of members) this.membershipTimes.recordMember(member, now);
    this.replacement.onConfiguration(members);
  }

  private checkRemoval(departure: Departure, state: MemberState): void {
    const { leader, member, at } = departure;
    // An eviction uses up the quota, even if the member could have been removed for another reason.
    const evicted = this.evicted[leader];
    const isEviction = evicted?.id === member.id && evicted.at === at;
    if (!isEviction && this.hasOtherReason(member, state)) return;
    if (this.policy === null) {
      const seen = 'no request for it, and no evictions';
      this.violate(
        'removed-for-a-reason',
        departure,
        'removes',
        'a request of an operator for the removal',
        seen,
      );
      return;
    }
    this.checkEviction(departure, state, this.policy);
  }

  /** Returns whether an operator has requested the member's removal, or its join has failed. */
  private hasOtherReason(member: Member, state: MemberState): boolean {
    if (this.requests.requestsFor(member.id, 'removed', state.durable.term).length > 0) return true;
    return member.suffrage !== 'voter' && (!this.contacts.tookPart(member) || this.isJoining(member, state));
  }

  /**
   * Returns whether a member's join is incomplete: it has never been a voter, and the leader has no record
   * that its node has started Raft.
   */
  private isJoining(member: Member, { durable, replica }: MemberState): boolean {
    const bound = replica.machine.bound[member.id]?.incarnation === member.incarnation;
    return !bound && !this.membershipTimes.hasVoted(member, durable.term);
  }

  /**
   * Checks an eviction against the limit on evictions per period, the minimum number of voters, the leader's
   * lease, and the time for which the member was silent.
   */
  private checkEviction(departure: Departure, state: MemberState, policy: EvictionPolicy): void {
    const { leader, member, voters, at, local } = departure;
    this.report.exercise('eviction-keeps-quorum');
    const { taken, allowed } = policy.quota.record(departure);
    const heard = this.contacts.localOf(leader, member);
    const until = leaseUntil(state);
    if (taken > allowed) {
      const limit = `at most ${String(allowed)} in ${String(policy.after)} µs`;
      this.violate('eviction-keeps-quorum', departure, 'evicts', limit, String(taken));
    } else if (member.suffrage === 'voter' && voters - 1 < policy.minimumVoters) {
      const least = `at least ${String(policy.minimumVoters)} voters left`;
      this.violate('eviction-keeps-quorum', departure, 'evicts', least, `${String(voters)} before it`);
    } else if (until < 0 || local >= until) {
      this.violate('eviction-keeps-quorum', departure, 'evicts', 'a valid lease', 'none');
    } else if (heard >= 0 && local - heard < policy.after) {
      const silent = `${String(local - heard)} µs since its last message`;
      this.violate(
        'eviction-keeps-quorum',
        departure,
        'evicts',
        `${String(policy.after)} µs of silence`,
        silent,
      );
    } else if (this.checkMembershipAge(policy, leader, member, at)) {
      this.report.exercise('evicts');
      const since = Math.max(this.contacts.timeOf(leader, member), this.leaseTimes.sinceOf(leader), 0);
      this.report.measure('evictionMs', Math.round((at - since) / 1000));
    }
  }

  /** Returns whether a member has been one for long enough to be evicted, and reports a violation if not. */
  private checkMembershipAge(policy: EvictionPolicy, leader: number, member: Member, at: Micros): boolean {
    const age = at - this.membershipTimes.sinceOf(member);
    if (age >= policy.minAfter) return true;
    const silence = `${String(policy.after)} µs of silence`;
    this.violate(
      'eviction-keeps-quorum',
      { leader, member },
      'evicts',
      silence,
      `a member for ${String(age)} µs`,
    );
    return false;
  }

  private violate(
    property: string,
    { leader, member }: { readonly leader: number; readonly member: Member },
    what: string,
    expected: string,
    seen: string,
  ): void {
    this.report.violate(property, {
      node: leader,
      others: [member.id],
      message: `${this.view.name(leader)} ${what} ${this.view.name(member.id)}, a ${member.suffrage === 'staging' ? 'staging member' : member.suffrage}, ${property === 'removed-for-a-reason' ? 'without a reason' : 'although the eviction rules do not allow it'}.`,
      expected,
      seen,
    });
  }
}
