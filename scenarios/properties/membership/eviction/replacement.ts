import type { Fault } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import type { Member, Reporter, View } from '../../cluster.ts';
import { sameMembers } from '../../tracking/log-reading.ts';
import type { LeaseTimes } from './lease-times.ts';
import { descriptorOf } from '../../../../sim/index.ts';

/**
 * The minimum share of the time in which some leader must hold a lease while members are replaced one by one.
 */
const MIN_LEASE_SHARE = 0.97;

/**
 * Checks replacement-without-downtime, and reports the measure `leadershipShare`: the share of the time, from
 * the first lease until the faults end, in which some leader held a lease.
 */
export class Replacement {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly leaseTimes: LeaseTimes;
  private first: readonly Member[] | null = null;
  private latest: readonly Member[] = [];
  /** Whether a fault other than the replacement has occurred, which exempts the run. */
  private hasOtherFault = false;
  private hasEnded = false;

  constructor(view: View, report: Reporter, leaseTimes: LeaseTimes) {
    this.view = view;
    this.report = report;
    this.leaseTimes = leaseTimes;
  }

  /** Records the members of a configuration that a leader has appended. */
  onConfiguration(members: readonly Member[]): void {
    this.latest = members;
  }

  /**
   * Records an injected fault. Starting nodes, and stopping or wiping non-members, is part of a replacement;
   * any other fault exempts the run.
   */
  onFault(fault: Fault): void {
    this.begin();
    if (fault.kind === 'crash' || fault.kind === 'diskWipe')
      this.hasOtherFault ||= this.latest.some(({ id }) => this.view.name(id) === fault.node);
    else if (descriptorOf(fault).isRepair !== true) this.hasOtherFault = true;
  }

  /** Ends the measurement if the faults are over. */
  onConditions(): void {
    this.begin();
    if (this.view.now >= this.view.recoveryFrom) this.end();
  }

  end(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    const { right, n } = this.leaseTimes.takeTotals();
    if (n > 0) this.report.share('leadershipShare', right, n);
    const { first, latest } = this;
    if (this.hasOtherFault || first === null || sameMembers(first, latest)) return;
    const left = first.filter((one) => latest.some((other) => isSame(one, other)));
    if (left.length > 0) return;
    this.report.exercise('replacement-without-downtime');
    if (right >= MIN_LEASE_SHARE * n) return;
    this.report.violate('replacement-without-downtime', {
      node: null,
      message:
        'While all members were replaced one by one, the cluster spent too much time without a leader that held a lease.',
      expected: `a lease for ${String(100 * MIN_LEASE_SHARE)} % of the time or more`,
      seen: `${String(right)} of ${String(n)} ms`,
    });
  }

  /** Records the initial members, if that has not been done yet. */
  private begin(): void {
    if (this.first !== null) return;
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const members = asMember(this.view.state(node))?.configuration.members ?? [];
      if (members.length === 0) continue;
      this.first = members;
      if (this.latest.length === 0) this.latest = members;
      return;
    }
  }
}

function isSame(one: Member, other: Member): boolean {
  return one.id === other.id && one.incarnation === other.incarnation;
}
