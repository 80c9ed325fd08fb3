import { descriptorOf } from '../../../../sim/index.ts';
import type { Fault } from '../../../../sim/index.ts';
import { Checker } from '../../checker.ts';
import type { Configuration, NodeState } from '../../cluster.ts';
import { hasMember } from '../../tracking/log-reading.ts';
import { appendedIn } from '../appended.ts';
import { LeaseTimes } from './lease-times.ts';

/** The minimum share of the time in which some leader must hold a lease while members are replaced one by one. */
const MIN_LEASE_SHARE = 0.97;

/**
 * Checks replacement-without-downtime: some leader holds a lease for 97 % of the time from the first lease until the
 * faults end (`leadershipShare`). A run is exempt if an initial member is left by then, or if it has any fault other
 * than a repair, such as a start, or the crash or wipe of a non-member.
 */
export class Replacement extends Checker {
  readonly stepsOf = ['raft'];
  private readonly leases = this.shared(LeaseTimes);
  private first: Configuration | undefined;
  /** The configuration that a leader has appended last, or else the first. */
  private latest: Configuration | undefined;
  private hasOtherFault = false;
  private hasEnded = false;

  onStep(_node: number, before: NodeState | undefined, after: NodeState): void {
    this.latest = appendedIn(before, after)?.is.configuration ?? this.latest;
  }

  onFault(fault: Fault, ended: boolean): void {
    if (ended) return;
    this.begin();
    if (fault.kind === 'crash' || fault.kind === 'diskWipe')
      this.hasOtherFault ||= this.latest?.members.some(({ id }) => this.name(id) === fault.node) === true;
    else if (descriptorOf(fault).isRepair !== true) this.hasOtherFault = true;
  }

  onConditions(): void {
    this.begin();
    if (this.view.now >= this.view.recoveryFrom) this.onEnd();
  }

  onEnd(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    const { right, n } = this.leases.totals();
    if (n > 0) this.report.share('leadershipShare', right, n);
    const { first, latest } = this;
    if (this.hasOtherFault || first === undefined || latest === undefined) return;
    if (first.members.some(({ id, incarnation }) => hasMember(latest, id, incarnation))) return;
    this.report.exercise('replacement-without-downtime');
    if (right >= MIN_LEASE_SHARE * n) return;
    this.violate('replacement-without-downtime', null, {
      message:
        'While all members were replaced one by one, the cluster spent too much time without a leader that held a lease.',
      expected: `a lease for ${100 * MIN_LEASE_SHARE} % of the time or more`,
      seen: `${right} of ${n} ms`,
    });
  }

  private begin(): void {
    for (let node = 0; node < this.view.nodeCount && this.first === undefined; node += 1) {
      const configuration = this.stateOf(node)?.configuration;
      if (configuration !== undefined && configuration.members.length > 0) this.first = configuration;
    }
    this.latest ??= this.first;
  }
}
