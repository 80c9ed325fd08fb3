import { SECOND } from '../../../sim/index.ts';
import type { Micros, ViolationDetail } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { isLivenessChecked, longestRoundTrip } from '../bounds.ts';
import type { Member, MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import type { Connectivity } from '../availability/connectivity.ts';
import { wakeUpScheduler } from '../tracking/alarms.ts';
import { joinStateOf } from '../tracking/disk-state.ts';
import { lastIndexOf } from '../tracking/log-reading.ts';
import type { JoinAtomicity } from './join-atomicity.ts';
import { memberKey } from './committed-members.ts';
import type { CommittedMembers } from './committed-members.ts';
import { isMajority } from '../availability/majority.ts';
import { Leaders, currentLeader } from '../tracking/leaders.ts';

/** The number of round trips that the deadlines allow for. */
const ROUND_TRIPS = 5;

/** A committed member whose join is not complete yet. */
interface IncompleteJoin {
  readonly cluster: number;
  readonly node: number;
  readonly incarnation: number;
  /** The true time of its commit, or the last one at which the leader had a backlog. */
  readonly since: Micros;
}

/** A reservation on a node's disk, with the time by which it must be gone. */
interface HeldReservation {
  readonly node: number;
  readonly ticket: number;
  /** The true time at which the reservation was granted. */
  readonly since: Micros;
  /** The node's local time at which the reservation expires. */
  readonly deadline: Micros;
}

/** A reservation that a leader has released. */
interface ReleasedReservation {
  readonly leader: number;
  readonly node: number;
  readonly ticket: number;
  readonly since: Micros;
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
  private readonly incomplete = new Map<string, IncompleteJoin>();
  private readonly held = new Map<number, HeldReservation>();
  /** The releases that have not been checked yet, oldest first, which is the order of their deadlines. */
  private readonly releases: ReleasedReservation[] = [];
  /** By member key: the true time at which the removal was committed. */
  private readonly removedAt = new Map<string, Micros>();
  /** The keys of the members that any configuration has had as voters. A node's own mark could be wrong. */
  private readonly voters = new Set<string>();
  private readonly leaders: Leaders;
  /**
   * Whether `incomplete` and `removedAt` are checked every second, which lasts until both are empty.
   * Reservations and releases schedule their own wake-ups.
   */
  private isPolling = false;
  private readonly scheduleCheck: () => void;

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
    this.scheduleCheck = wakeUpScheduler(view, report, SECOND);
  }

  /** Starts the deadlines for members whose addition or removal has been committed. */
  onCommit(cluster: number, added: readonly Member[], removed: readonly Member[]): void {
    for (const { id, incarnation } of added) {
      if (this.atomicity.isBound(cluster, id, incarnation)) continue;
      const key = memberKey(cluster, id, incarnation);
      if (this.incomplete.has(key)) continue;
      this.incomplete.set(key, { cluster, node: id, incarnation, since: this.view.now });
    }
    for (const { id, incarnation } of removed) {
      this.removedAt.set(memberKey(cluster, id, incarnation), this.view.now);
    }
    if (this.incomplete.size > 0 || removed.length > 0) this.startPolling();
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
    const deadline = this.view.localClock(node) + this.reservationTime;
    this.held.set(node, { node, ticket: reservation.ticket, since: this.view.now, deadline });
    this.report.wakeAt(this.view.trueTimeOf(node, deadline) + SECOND);
  }

  /** Starts the deadline for a reservation that a leader has released after refusing the join. */
  onRelease(leader: number, node: number, ticket: number): void {
    if (!this.isChecked) return;
    this.releases.push({ leader, node, ticket, since: this.view.now });
    this.report.wakeAt(this.view.now + this.releaseBound);
  }

  /**
   * Reports each reservation, addition and removal that has missed its deadline. It runs at every wake-up of
   * the monitor, including those that other checkers have scheduled.
   */
  checkDeadlines(): void {
    this.checkReservations();
    this.checkReleases();
    if (this.isChecked) {
      this.checkAdditions();
      this.checkRemovals();
    }
    if (this.isPolling && this.incomplete.size === 0 && this.removedAt.size === 0) this.isPolling = false;
    if (this.isPolling) this.scheduleCheck();
  }

  private startPolling(): void {
    if (this.isPolling || !this.isChecked) return;
    this.isPolling = true;
    this.scheduleCheck();
  }

  private checkReservations(): void {
    const { view } = this;
    for (const { node, ticket, since, deadline } of this.held.values()) {
      if (joinStateOf(view.durable(node))?.reservation?.ticket !== ticket) {
        this.held.delete(node);
        continue;
      }
      if (view.localClock(node) < deadline) continue;
      if (!this.connectivity.isUpToDate(node, view.now - SECOND)) {
        // The node cannot have processed its timer yet, so check again later.
        this.scheduleCheck();
        continue;
      }
      this.held.delete(node);
      this.violate(node, 'keeps a reservation beyond its timeout', {
        expected: `gone ${this.reservationTime} µs after it was given`,
        since,
        seen: `ticket ${ticket} still reserved`,
      });
    }
  }

  private checkReleases(): void {
    const { view, releases } = this;
    while (releases[0] !== undefined && releases[0].since + this.releaseBound <= view.now) {
      const { leader, node, ticket, since } = releases[0];
      releases.shift();
      if (!this.connectivity.heldSince('steady', leader, node, since)) continue;
      this.report.exercise('join-settles');
      if (joinStateOf(view.durable(node))?.reservation?.ticket !== ticket) continue;
      this.violate(node, `is still reserved although ${view.name(leader)} has refused the join`, {
        expected: 'released',
        others: [leader],
        since,
        seen: `ticket ${ticket} still reserved`,
      });
    }
  }

  /**
   * Reports each added member whose join is neither recorded as complete nor undone, although a leader has
   * had a quorum and no backlog for all of `bindBound`.
   */
  private checkAdditions(): void {
    const { view } = this;
    for (const [key, { cluster, node, incarnation, since }] of this.incomplete) {
      const leader = currentLeader(view, cluster);
      const state = leader < 0 ? undefined : asController(view.state(leader));
      const bound = this.atomicity.isBound(cluster, node, incarnation);
      const member = this.committedMembers.members(cluster).find((each) => each.id === node);
      const isMember = member?.incarnation === incarnation;
      const recorded = state?.raft.replica.machine.bound[node]?.incarnation === incarnation;
      // A voter needs no record: it could not have caught up without being bound.
      if (!isMember || (bound && (recorded || member.suffrage === 'voter'))) {
        this.incomplete.delete(key);
        this.report.exercise('join-settles');
        continue;
      }
      if (state !== undefined && hasBacklog(state.raft)) {
        this.incomplete.set(key, { cluster, node, incarnation, since: view.now });
        continue;
      }
      const from = view.now - this.bindBound;
      if (since > from || !this.hasHadQuorum(cluster, leader, from)) continue;
      // An unbound node must be removed even if it is unreachable, but a bound one is recorded only if the
      // leader can reach it.
      if (bound && !this.connectivity.heldSince('works', leader, node, from)) continue;
      this.incomplete.delete(key);
      this.violate(
        node,
        `is a member of cluster ${cluster} without ${bound ? 'being recorded' : 'being bound'}`,
        {
          expected: `bound and recorded, or removed, within ${this.bindBound} µs`,
          seen: `member ${incarnation}, ${bound ? 'bound' : 'not bound'}`,
          others: [leader],
          since,
        },
      );
    }
  }

  /**
   * Reports each removed learner that still has its cluster's id, although it has been connected to all
   * members for all of `leaveBound`.
   */
  private checkRemovals(): void {
    const { view } = this;
    const from = view.now - this.leaveBound;
    for (const [key, since] of this.removedAt) {
      const [cluster = 0, node = 0, ticket = 0] = key.split('/').map(Number);
      const slice = joinStateOf(view.durable(node));
      if (slice?.cluster !== cluster || slice.ticket !== ticket || (slice.voted && this.voters.has(key))) {
        this.removedAt.delete(key);
        continue;
      }
      const leader = currentLeader(view, cluster);
      if (since > from || !this.hasHadQuorum(cluster, leader, from)) continue;
      const reached = this.committedMembers
        .members(cluster)
        .every(({ id }) => this.connectivity.heldSince('works', id, node, from));
      if (!reached) continue;
      this.removedAt.delete(key);
      this.violate(node, `is still bound to cluster ${cluster}, which has removed it`, {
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
