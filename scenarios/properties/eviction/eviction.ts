import { leaseUntil } from '../../../core/raft/index.ts';
import type { Disk, Fault, Micros, PropertyInfo } from '../../../sim/index.ts';
import { asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Member,
  MemberState,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { votersIn } from '../log-reading.ts';
import { OperatorRequests } from '../operator-requests.ts';
import { MembershipTimes, Quota } from './departure.ts';
import type { Departure } from './departure.ts';
import { Hearing } from './hearing.ts';
import { Overdue } from './overdue.ts';
import { Replacement } from './replacement.ts';
import { LeaseTimes } from './lease-times.ts';

/** What {@link eviction} checks. */
const EVICTION: readonly PropertyInfo[] = [
  {
    id: 'eviction-keeps-quorum',
    sentence:
      'A member that no operator removed leaves the configuration only through a leader with a lease that has not heard from it for the eviction time; in any such period at most ⌊(voters − 1)/2⌋ members are evicted, and the configured minimum of voters remains.',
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
];

/** Which members are removed, and whether there is a reason (S0.3, S0.4, S0.8). */
export function eviction(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'eviction',
    properties: EVICTION,
    monitor: (view, report) => new EvictionWatch(context, controller, view, report),
  };
}

/** The rule in force, as the properties hold it against what happens. */
interface Rule {
  /** The eviction time by a leader's clock, and the least that this may be in truth. */
  readonly after: Micros;
  readonly least: Micros;
  readonly minimumVoters: number;
  readonly quota: Quota;
  readonly overdue: Overdue;
}

class EvictionWatch implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  readonly stepsOf = ['raft', 'contact', 'progress'];
  /** Contact between nodes matters only where members are evicted. */
  readonly onDeliver?: NonNullable<ClusterMonitor['onDeliver']>;
  readonly onTimer?: NonNullable<ClusterMonitor['onTimer']>;
  private readonly view: View;
  private readonly report: Reporter;
  private readonly rule: Rule | null;
  private readonly hearing: Hearing;
  private readonly leaseTimes: LeaseTimes;
  private readonly replacement: Replacement;
  private readonly requests: OperatorRequests;
  private readonly membershipTimes = new MembershipTimes();
  /** By node: its own clock, and true time, when its present step began. */
  private readonly local: Micros[] = [];
  private readonly at: Micros[] = [];

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    const { after, minimumVoters } = controller.eviction;
    this.view = view;
    this.report = report;
    this.requests = OperatorRequests.of(view);
    this.parts = [this.requests];
    this.hearing = new Hearing(view);
    this.leaseTimes = new LeaseTimes(view);
    this.replacement = new Replacement(view, report, this.leaseTimes);
    if (after === null) {
      this.rule = null;
      return;
    }
    const least = Math.floor(after * (1 - (2 * context.options.clockDriftPpm) / 1_000_000));
    const overdue = new Overdue(context, view, report, { after, minimumVoters });
    this.rule = { after, least, minimumVoters, quota: new Quota(least), overdue };
    this.parts = [this.requests, overdue.connectivity];
    this.onDeliver = (from, to, _payload, sentAt) => {
      this.hearing.delivered(from, to, sentAt);
      this.begins(to);
    };
    this.onTimer = (node) => {
      this.begins(node);
    };
  }

  onStart(node: number, disk: Disk<ClusterTypes>): void {
    this.begins(node);
    this.hearing.started(node, disk.kind !== 'durable');
    this.rule?.overdue.begin();
  }

  onStop(node: number): void {
    this.leaseTimes.stopped(node);
  }

  /** A leader evicts a member: that must not be as new as one whose join may still come to nothing. */
  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'evicted' || this.rule === null) return;
    const known = asMember(this.view.state(node))?.configuration.members;
    const member = known?.find(({ id, incarnation }) => id === note.node && incarnation === note.incarnation);
    if (member === undefined) return;
    this.report.exercise('eviction-keeps-quorum');
    this.expectSilence(this.rule, node, member, this.at[node] ?? this.view.now);
  }

  onRequest(node: number): void {
    this.begins(node);
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const state = asMember(after);
    if (state === undefined) return;
    const was = asMember(before);
    if (was?.durable.incarnation !== state.durable.incarnation)
      this.hearing.is(node, state.durable.incarnation);
    if (was?.role !== state.role) this.leaseTimes.stepped(node, state);
    if (was === undefined) return;
    if (was.configuration !== state.configuration) this.configured(node, was, state);
    this.rule?.overdue.stepped(node, was, state);
  }

  onFault(fault: Fault, ended: boolean): void {
    if (!ended) this.replacement.struck(fault);
  }

  onConditions(): void {
    // A clock that runs faster or slower now ends a lease at another time.
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asMember(this.view.state(node));
      if (state !== undefined) this.leaseTimes.stepped(node, state);
    }
    this.replacement.look();
  }

  onWake(): void {
    if (this.rule === null) return;
    const late = this.rule.overdue.wake(this.hearing, this.leaseTimes, this.membershipTimes, this.rule.quota);
    if (late === null) return;
    const { leader, member, silentFor } = late;
    this.report.violate('evicts', {
      node: leader,
      others: [member.id],
      message: `${this.view.name(leader)} leads with a lease and has not removed ${this.view.name(member.id)}, from which it has heard nothing for ${String(silentFor)} µs.`,
      expected: `a removal within ${String(this.rule.after)} µs and the bound`,
      seen: 'a configuration with that member',
    });
  }

  onEnd(): void {
    this.replacement.end();
  }

  private begins(node: number): void {
    this.local[node] = this.view.localClock(node);
    this.at[node] = this.view.now;
  }

  /** A member's configuration is another. Where it leads, it has made it itself. */
  private configured(node: number, was: MemberState, state: MemberState): void {
    const { members } = state.configuration;
    const now = this.at[node] ?? this.view.now;
    const leads =
      was.role.kind === 'leader' && state.role.kind === 'leader' && was.durable.term === state.durable.term;
    if (!leads) return;
    const before = was.configuration.members;
    for (const member of before) {
      // A leader changes a configuration only once that is committed; a promotion that is not may come to nothing.
      this.membershipTimes.isCommitted(member, state.durable.term);
      const kept = members.find(({ id }) => id === member.id);
      if (kept?.incarnation === member.incarnation) {
        if (kept.suffrage !== member.suffrage) this.report.exercise('removed-for-a-reason');
        continue;
      }
      const local = this.local[node] ?? this.view.localClock(node);
      this.departed({ leader: node, member, voters: votersIn(before), at: now, local }, state);
    }
    for (const member of members) this.membershipTimes.isMember(member, now);
    this.replacement.configured(members);
  }

  private departed(departure: Departure, state: MemberState): void {
    const { member } = departure;
    this.report.exercise('removed-for-a-reason');
    if (this.requests.requestsFor(member.id, 'removed', state.durable.term).length > 0) return;
    if (member.suffrage !== 'voter' && (!this.hearing.tookPart(member) || this.isJoining(member, state)))
      return;
    if (this.rule === null) {
      const seen = 'no request for it, and no evictions';
      this.violate('removed-for-a-reason', departure, 'removes', 'an operator that wanted it removed', seen);
      return;
    }
    this.judge(departure, state, this.rule);
  }

  /** Whether its join is not settled: it has never voted, and the leader's log does not say that it is bound. */
  private isJoining(member: Member, { durable, replica }: MemberState): boolean {
    const bound = replica.machine.bound[member.id]?.incarnation === member.incarnation;
    return !bound && !this.membershipTimes.hasVoted(member, durable.term);
  }

  private judge(departure: Departure, state: MemberState, rule: Rule): void {
    const { leader, member, voters, at, local } = departure;
    this.report.exercise('eviction-keeps-quorum');
    const { taken, allowed } = rule.quota.take(departure);
    const heard = this.hearing.localOf(leader, member);
    const until = leaseUntil(state);
    if (taken > allowed) {
      const most = `at most ${String(allowed)} in ${String(rule.after)} µs`;
      this.violate('eviction-keeps-quorum', departure, 'evicts', most, String(taken));
    } else if (member.suffrage === 'voter' && voters - 1 < rule.minimumVoters) {
      const least = `at least ${String(rule.minimumVoters)} voters left`;
      this.violate('eviction-keeps-quorum', departure, 'evicts', least, `${String(voters)} before it`);
    } else if (until < 0 || local >= until) {
      this.violate('eviction-keeps-quorum', departure, 'evicts', 'a valid lease', 'none');
    } else if (heard >= 0 && local - heard < rule.after) {
      const silent = `${String(local - heard)} µs since its last message`;
      this.violate(
        'eviction-keeps-quorum',
        departure,
        'evicts',
        `${String(rule.after)} µs of silence`,
        silent,
      );
    } else if (this.expectSilence(rule, leader, member, at)) {
      this.report.exercise('evicts');
      const since = Math.max(this.hearing.timeOf(leader, member), this.leaseTimes.sinceOf(leader), 0);
      this.report.measure('evictionMs', Math.round((at - since) / 1000));
    }
  }

  /** Whether it has been a member for long enough to be evicted; a violation if not. */
  private expectSilence(rule: Rule, leader: number, member: Member, at: Micros): boolean {
    const age = at - this.membershipTimes.sinceOf(member);
    if (age >= rule.least) return true;
    const silence = `${String(rule.after)} µs of silence`;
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
      message: `${this.view.name(leader)} ${what} ${this.view.name(member.id)}, a ${member.suffrage === 'staging' ? 'staging member' : member.suffrage}.`,
      expected,
      seen,
    });
  }
}
