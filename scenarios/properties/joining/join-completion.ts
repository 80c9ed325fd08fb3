import { SECOND } from '../../../sim/index.ts';
import type { Micros, ViolationDetail } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { isLivenessChecked, longestRoundTrip } from '../bounds.ts';
import type { Member, MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';
import { joinStateOf } from '../tracking/disk-state.ts';
import { lastIndexOf } from '../tracking/log-reading.ts';
import type { JoinAtomicity } from './join-atomicity.ts';
import { memberKey } from './committed-members.ts';
import type { CommittedMembers } from './committed-members.ts';
import { isMajority } from '../availability/majority.ts';
import { Leaders, currentLeader } from '../tracking/leaders.ts';

/** The number of round trips that the deadlines allow for. */
const ROUND_TRIPS = 5;

/** The true time between two checks of a join that is neither completed nor undone. */
const CHECK_INTERVAL = SECOND;

/** A reservation on a node's disk, with the true and the local time at which it was granted. */
interface HeldReservation {
  readonly ticket: number;
  readonly since: Micros;
  readonly sinceLocal: Micros;
}

/**
 * Checks join-settles: once the nodes concerned can communicate, a join that has begun is either completed or
 * undone within a bound.
 */
export class JoinCompletion {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly connectivity: Connectivity;
  private readonly committedMembers: CommittedMembers;
  private readonly atomicity: JoinAtomicity;
  /** Whether the settings allow liveness to be checked. The expiry of reservations is checked regardless. */
  private readonly isChecked: boolean;
  private readonly reservationTime: Micros;
  /**
   * The time, in microseconds, within which a leader must get a new member to start Raft, or else remove it
   * again.
   */
  private readonly bindBound: Micros;
  /**
   * The time, in microseconds, within which a removed learner must learn of its removal and become
   * uninitialized again.
   */
  private readonly leaveBound: Micros;
  /** The time within which a released reservation must be gone if no message is lost. */
  private readonly releaseBound: Micros;
  private readonly waits: Waits;
  private readonly held = new Map<number, HeldReservation>();
  /** The keys of the members that any configuration has had as voters. A node's own mark could be wrong. */
  private readonly voters = new Set<string>();
  private readonly leaders: Leaders;

  constructor(
    context: ClusterContext,
    controller: ControllerLayerSettings,
    view: View,
    report: Reporter,
    connectivity: Connectivity,
    committedMembers: CommittedMembers,
    atomicity: JoinAtomicity,
  ) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    this.committedMembers = committedMembers;
    this.atomicity = atomicity;
    this.leaders = Leaders.of(view);
    const { bindTimeout, standingInterval, reservationTime } = controller.join;
    const { electionTimeout } = context.options;
    const trips = ROUND_TRIPS * longestRoundTrip(context) + 10 * context.profile.disk.latency[1];
    this.isChecked = isLivenessChecked(context);
    this.reservationTime = reservationTime;
    this.bindBound = bindTimeout + 2 * electionTimeout + trips + 2 * SECOND;
    this.leaveBound = 2 * standingInterval + 3 * electionTimeout + trips + 2 * SECOND;
    this.releaseBound = trips + SECOND;
    this.waits = new Waits(view, report, connectivity);
  }

  /** Starts the deadlines for members whose addition or removal has been committed. */
  onCommit(cluster: number, added: readonly Member[], removed: readonly Member[]): void {
    if (!this.isChecked) return;
    for (const member of added)
      if (!this.atomicity.isBound(cluster, member.id, member.incarnation))
        this.waits.start(this.expectBinding(cluster, member));
    for (const member of removed) this.waits.start(this.expectLeaving(cluster, member));
  }

  /** Records the voters of a configuration in any node's log. */
  onConfiguration(cluster: number, members: readonly Member[]): void {
    for (const { id, incarnation, suffrage } of members)
      if (suffrage === 'voter') this.voters.add(memberKey(cluster, id, incarnation));
  }

  /** Records a reservation that has appeared on or disappeared from a node's disk. */
  onDurable(node: number): void {
    const reservation = joinStateOf(this.view.durable(node))?.reservation ?? null;
    const held = this.held.get(node);
    if (held !== undefined && held.ticket === reservation?.ticket) return;
    if (held !== undefined) {
      this.held.delete(node);
      this.report.exercise('join-settles');
    }
    if (reservation === null) return;
    const { ticket } = reservation;
    this.held.set(node, { ticket, since: this.view.now, sinceLocal: this.view.localClock(node) });
    this.onStart(node);
  }

  /** Starts the wait for the expiry of a node's reservation, which outlasts a restart. */
  onStart(node: number): void {
    const held = this.held.get(node);
    if (held !== undefined) this.waits.start(this.expectExpiry(node, held), node);
  }

  /** Starts the deadline for a reservation that a leader has released after refusing the join. */
  onRelease(leader: number, node: number, ticket: number): void {
    if (this.isChecked) this.waits.start(this.expectRelease(leader, node, ticket));
  }

  private isReserved(node: number, ticket: number): boolean {
    return joinStateOf(this.view.durable(node))?.reservation?.ticket === ticket;
  }

  private *expectExpiry(node: number, { ticket, since, sinceLocal }: HeldReservation): Wait {
    const left = sinceLocal + this.reservationTime - this.view.localClock(node);
    yield* this.waits.untilActed(node, Math.max(0, left));
    if (!this.isReserved(node, ticket)) return;
    this.violate(node, 'keeps a reservation beyond its timeout', {
      expected: `gone ${this.reservationTime} µs after it was given`,
      since,
      seen: `ticket ${ticket} still reserved`,
    });
  }

  private *expectRelease(leader: number, node: number, ticket: number): Wait {
    const since = this.view.now;
    yield since + this.releaseBound;
    if (!this.connectivity.heldSince('steady', leader, node, since)) return;
    this.report.exercise('join-settles');
    if (!this.isReserved(node, ticket)) return;
    this.violate(node, `is still reserved although ${this.view.name(leader)} has refused the join`, {
      expected: 'released',
      others: [leader],
      since,
      seen: `ticket ${ticket} still reserved`,
    });
  }

  /** An added member's join must be recorded as complete, or undone, once a leader has had a quorum and no backlog for all of `bindBound`. */
  private *expectBinding(cluster: number, { id: node, incarnation }: Member): Wait {
    const { view } = this;
    for (let since = view.now; ;) {
      yield view.now + CHECK_INTERVAL;
      const leader = currentLeader(view, cluster);
      const state = leader < 0 ? undefined : asController(view.state(leader));
      const bound = this.atomicity.isBound(cluster, node, incarnation);
      const member = this.committedMembers.members(cluster).find((each) => each.id === node);
      const recorded = state?.raft.replica.machine.bound[node]?.incarnation === incarnation;
      // A voter needs no record: it could not have caught up without being bound.
      if (member?.incarnation !== incarnation || (bound && (recorded || member.suffrage === 'voter')))
        return this.report.exercise('join-settles');
      if (state !== undefined && hasBacklog(state.raft)) since = view.now;
      const from = view.now - this.bindBound;
      if (since > from || !this.hasHadQuorum(cluster, leader, from)) continue;
      // An unbound node must be removed even if it is unreachable, but a bound one is recorded only if the
      // leader can reach it.
      if (bound && !this.connectivity.heldSince('works', leader, node, from)) continue;
      const what = `is a member of cluster ${cluster} without being ${bound ? 'recorded' : 'bound'}`;
      return this.violate(node, what, {
        expected: `bound and recorded, or removed, within ${this.bindBound} µs`,
        seen: `member ${incarnation}, ${bound ? 'bound' : 'not bound'}`,
        others: [leader],
        since,
      });
    }
  }

  /** A removed learner must have dropped its cluster's id once it has been connected to all members for all of `leaveBound`. */
  private *expectLeaving(cluster: number, { id: node, incarnation: ticket }: Member): Wait {
    const { view } = this;
    for (const since = view.now; ;) {
      yield view.now + CHECK_INTERVAL;
      const slice = joinStateOf(view.durable(node));
      if (slice?.cluster !== cluster || slice.ticket !== ticket) return;
      if (slice.voted && this.voters.has(memberKey(cluster, node, ticket))) return;
      const [leader, from] = [currentLeader(view, cluster), view.now - this.leaveBound];
      if (since > from || !this.hasHadQuorum(cluster, leader, from)) continue;
      const members = this.committedMembers.members(cluster);
      if (!members.every(({ id }) => this.connectivity.heldSince('works', id, node, from))) continue;
      return this.violate(node, `is still bound to cluster ${cluster}, which has removed it`, {
        expected: `blank again within ${this.leaveBound} µs, because it has never voted`,
        seen: `bound by ticket ${ticket}`,
        others: [leader],
        since,
      });
    }
  }

  /**
   * Returns whether the leader has led and has been connected to a majority of voters since the true time
   * `from`.
   */
  private hasHadQuorum(cluster: number, leader: number, from: Micros): boolean {
    if ((this.leaders.leadership(leader)?.since ?? Infinity) > from) return false;
    const works = (node: number): boolean => this.connectivity.heldSince('works', leader, node, from);
    return isMajority(this.view, this.committedMembers.members(cluster), works);
  }

  private violate(
    node: number,
    what: string,
    detail: Pick<ViolationDetail, 'expected' | 'seen' | 'since' | 'others'>,
  ): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('join-settles', { node, message, ...detail });
  }
}

/** Returns whether a leader's settings can delay a new entry behind its uncommitted ones for longer than the deadlines allow for. */
function hasBacklog({ durable, commit, fixed: { options } }: MemberState): boolean {
  return lastIndexOf(durable.log) - commit > ROUND_TRIPS * options.maxAppendEntries * options.maxInflight;
}
