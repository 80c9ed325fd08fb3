import type { Micros } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterContext, Member, MemberState, View } from '../../cluster.ts';
import { votersIn } from '../../tracking/log-reading.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import type { MembershipTimes, EvictionQuota } from './departure.ts';
import type { ContactTimes } from './contact-times.ts';
import type { LeaseTimes } from './lease-times.ts';

/**
 * The time, in microseconds, within which a leader must evict a member once the member has been silent for
 * the eviction time. The leader checks about once a second, and may have to wait for its previous change.
 */
const BOUND: Micros = 5_000_000;

/**
 * Checks the property `evicts`: a member from which a leader has not heard for the eviction time, all of it
 * under one lease, is removed within a bound. The leader is exempt while the quota, the minimum number of
 * voters or another change prevents that.
 */
export class EvictionDeadline {
  readonly connectivity: Connectivity;
  private readonly view: View;
  private readonly after: Micros;
  private readonly minimum: number;
  /** By node: the last true time at which something prevented it from changing the configuration. */
  private readonly blockedAt: Micros[] = [];

  constructor(
    context: ClusterContext,
    view: View,
    rule: { readonly after: Micros; readonly minimumVoters: number },
  ) {
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    // The leader's clock may run slow.
    this.after = Math.ceil(rule.after * (1 + (2 * context.options.clockDriftPpm) / 1_000_000));
    this.minimum = rule.minimumVoters;
  }

  /**
   * Records whether another change, a transfer or a full queue prevents a leader from evicting after a step.
   */
  onStep(node: number, before: MemberState, after: MemberState): void {
    if (after.role.kind !== 'leader') return;
    const isBlocked =
      before.configuration !== after.configuration ||
      before.role.kind !== 'leader' ||
      before.role.transfer !== after.role.transfer ||
      after.role.proposals.length >= after.fixed.options.maxPending ||
      after.commit < after.configuration.index ||
      before.commit < before.configuration.index;
    if (isBlocked) this.blockedAt[node] = this.view.now;
  }

  /** Returns a member that a leader should have removed by now, or null. */
  find(
    contacts: ContactTimes,
    leaseTimes: LeaseTimes,
    membershipTimes: MembershipTimes,
    quota: EvictionQuota,
  ): OverdueMember | null {
    const { view } = this;
    for (let node = 0; node < view.nodeCount; node += 1) {
      const since = leaseTimes.sinceOf(node);
      if (since < 0 || view.now - since <= this.after + BOUND) continue;
      const state = asMember(view.state(node));
      if (state?.role.kind !== 'leader') continue;
      const late = this.findOverdue(node, state, since, contacts, membershipTimes, quota);
      if (late !== null) return late;
    }
    return null;
  }

  private findOverdue(
    leader: number,
    { configuration: { members } }: MemberState,
    since: Micros,
    contacts: ContactTimes,
    membershipTimes: MembershipTimes,
    quota: EvictionQuota,
  ): OverdueMember | null {
    const { now } = this.view;
    const voters = votersIn(members);
    const free = Math.max(quota.freeFrom(voters, now), this.blockedAt[leader] ?? 0);
    if (now < free + BOUND) return null;
    if (!this.connectivity.heldSince('works', leader, leader, now - BOUND)) return null;
    for (const member of members) {
      if (member.id === leader || (member.suffrage === 'voter' && voters - 1 < this.minimum)) continue;
      // A new member's silence counts only from the time when it joined.
      const silentSince = Math.max(contacts.timeOf(leader, member), since, membershipTimes.sinceOf(member));
      if (now < silentSince + this.after + BOUND) continue;
      return { leader, member, silentFor: now - silentSince };
    }
    return null;
  }
}

/** A member that a leader should have evicted by now. */
export interface OverdueMember {
  readonly leader: number;
  readonly member: Member;
  readonly silentFor: Micros;
}
