import { eventTimeOf } from '../../../sim/index.ts';
import { leaseUntil } from '../../../core/raft/index.ts';
import { isBlank } from '../../nodes/raft-cluster/types.ts';
import type { EventTime, Micros } from '../../../sim/index.ts';
import { entryWithin, leaderReturnsWithin } from '../bounds.ts';
import { inheritedBacklog, describeMembers, lastIndexOf, isActiveAs } from '../tracking/log-reading.ts';
import { hasWorkingMajority } from '../availability/majority.ts';
import type { Wait } from '../time/waits.ts';
import { Checker } from '../checker.ts';
import { leadersIn } from '../tracking/leaders.ts';
import type { RunningLeader } from '../tracking/leaders.ts';

/**
 * Checks leader-returns: within a bound after the last change of a link, a clock, a node or a configuration, some
 * leader holds a lease, has committed in its own term, and is known to all members that can exchange messages with it.
 * The bound is extended while a leader makes progress with entries of earlier terms.
 *
 * Nothing is due with more than nine voters, or without a majority that can elect one of its members and whose nodes
 * and links are free of faults, other than loss of up to 5 %. A run is exempt if its timeouts are too short for its
 * network and disks, or its profile has over 5 % loss, a bandwidth limit or saves over 100 ms.
 */
export class LeaderLiveness extends Checker {
  private readonly isChecked = this.checksLiveness('leader-returns');
  /** The start of the current period of constant conditions. It can be in the future. */
  private began: EventTime = { at: 0 };
  /** Whether that period has had a working leader, and whether a check in it has found none, so that the wait is worth measuring. */
  private hasLeader = false;
  private hasWaited = false;

  onConditions(): void {
    if (!this.isChecked) return;
    // Delayed messages on ordered links are part of the change, so the period starts after them.
    const { clearFrom } = this.connectivity;
    this.began = clearFrom > this.view.now ? { at: clearFrom } : eventTimeOf(this.view);
    this.hasLeader = false;
    this.hasWaited = false;
    this.waits.start(this.expectLeader(this.began.at), 0);
  }

  /** Looks for a working leader, unless the period has had one, and measures the wait for it. */
  check(): void {
    if (this.hasLeader || !this.isChecked || this.view.now < this.began.at) return;
    this.hasLeader = leadersIn(this.view).some((each) => this.hasLease(each) && this.isEstablished(each));
    if (!this.hasLeader) this.hasWaited = true;
    else if (this.hasWaited) this.measureSince('leaderReturnsMs', this.began);
  }

  private *expectLeader(since: Micros): Wait {
    // Check at the start too, because the monitor is not called for steps that change nothing relevant.
    yield since;
    this.check();
    const bound = leaderReturnsWithin(this.context);
    for (let time = bound, replicated = 0; time > 0;) {
      yield this.view.now + time;
      this.check();
      if (!hasWorkingMajority(this.view, this.connectivity, since)) return;
      const leader = leadersIn(this.view).find((each) => this.hasLease(each));
      const reached = leader && inheritedBacklog(leader.state);
      if (this.hasLeader || !reached || reached <= replicated) break;
      replicated = reached;
      time = Math.min(bound, (leader.role.firstIndex - reached) * entryWithin(this.context));
    }
    this.report.exercise('leader-returns');
    if (this.hasLeader) return;
    this.violate('leader-returns', null, {
      message: `There is no leader that commits, although nothing has changed for ${this.view.now - since} µs and a majority is connected.`,
      expected: 'a leader with a lease, known to all members connected to it, that commits',
      seen: this.describe(),
      since,
    });
  }

  private hasLease({ node, state }: RunningLeader): boolean {
    return this.view.localClock(node) < leaseUntil(state);
  }

  /** Returns whether a leader has committed in its term, and is known to all members that can exchange messages with it. */
  private isEstablished({ node, state, role }: RunningLeader): boolean {
    if (state.commit < role.firstIndex) return false;
    return state.configuration.members.every((member) => {
      if (member.id === node || !this.connectivity.heldSince('works', node, member.id, this.view.now))
        return true;
      const peer = this.stateOf(member.id);
      // An initial member that is still blank learns of the bootstrap later; its configuration then changes,
      // which restarts the bound.
      if (!isActiveAs(peer, member) || isBlank(this.view.state(member.id))) return true;
      return peer.leader === node && peer.durable.term === state.durable.term;
    });
  }

  private describe(): string {
    const { view } = this;
    const seen: string[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = this.stateOf(node);
      if (state === undefined) continue;
      const leader = state.leader < 0 ? 'no leader' : `leader ${this.name(state.leader)}`;
      const { durable, commit, configuration } = state;
      const place = `term ${durable.term}, commit ${commit} of ${lastIndexOf(durable.log)}`;
      const members = `{${describeMembers(configuration.members, this.view)}} set at ${configuration.index}`;
      seen.push(`${this.name(node)}: ${state.role.kind}, ${place}, ${leader}, ${members}`);
    }
    return seen.join('; ');
  }
}
