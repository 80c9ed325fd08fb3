import { isOnline } from '../../../core/controller/index.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';
import { hasSteadyLinks } from '../bounds.ts';
import type { Reporter, View, ClusterContext } from '../cluster.ts';
import type { Connection, Observation } from '../documented/observation.ts';
import { formatStatus, isListedAs, rowOf } from '../documented/list-rows.ts';
import { StatusRows } from '../documented/status-rows.ts';
import type { RaftOptions } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { isActiveAs, majorityOf } from '../tracking/log-reading.ts';

/**
 * The smallest limit on entries per batch at which the deadline for replicated status records is checked.
 * With smaller batches, a record can queue behind clients' entries.
 */
const MIN_BATCH_SIZE = 16;
/**
 * The longest delay between applied batches, in microseconds, at which the deadline for replicated status
 * records is checked.
 */
const MAX_APPLY_DELAY = 5_000;

/**
 * Checks record-converges: on every member that can exchange messages with the leader, the agreed status
 * record of each controller equals the leader's view. A record is a log entry, so it can be committed only
 * after earlier lost entries, which Raft resends on its own schedule.
 *
 * A record is due once the leader, its links to both controllers and the members have been unchanged for the limit of
 * status convergence plus one commit, and after that leader's resends. A transfer restarts that time. Runs with loss, slow
 * disks, small batches or a long apply delay are not checked.
 *
 * A (`a`) is the observer, which holds the record, and B (`b`) is its subject. Deadlines are not stored:
 * `deadlineOf` derives them from the connections and the times below. A method that postpones one must therefore also
 * schedule a wake-up for it.
 */
export class AgreedRecords {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly world: Observation;
  private readonly rows: StatusRows;
  /** By node: the connection to the leader for which `resentBy` was last read. */
  private readonly connections: Connection[] = [];
  /** The node that holds the lease and is connected to a majority, or -1, and the true time since when. */
  private leader = { node: -1, since: 0 };
  private readonly options: ClusterContext['options'];
  /**
   * Whether the deadline for replicated status records is checked in this run. It requires large batches and
   * a short apply delay, so that no record waits for clients' entries.
   */
  private readonly isBoundChecked: boolean;
  /**
   * The longest time, in microseconds, to replicate and commit one entry and inform the members: two round
   * trips, a heartbeat interval and four saves.
   */
  private readonly round: number;
  /**
   * The time within which a replicated status record must be correct, in microseconds: the time allowed for a
   * controller's list, plus the time to commit one entry.
   */
  private readonly bound: number;
  /**
   * By observer and subject: the start of the last period of constant true status whose deadline has been
   * checked, or -1.
   */
  private readonly checkedPeriods: number[] = [];
  /**
   * By node: the true time since which it has been able to write, or Infinity during a leadership transfer.
   */
  private readonly writesSince: number[] = [];
  /**
   * By node: the true time by which the leader has resent the messages that were lost before it became
   * reachable.
   */
  private readonly resentBy: number[] = [];
  /**
   * The true time by which the leader has resent lost messages to a majority. Newer entries cannot be
   * committed before then.
   */
  private majorityResentBy = 0;
  private lastScheduled: Micros = -1;
  /** Whether the property has been violated. Only the first violation is reported. */
  private hasFailed = false;

  constructor(context: ClusterContext, view: View, report: Reporter, world: Observation) {
    this.view = view;
    this.report = report;
    this.world = world;
    this.rows = StatusRows.of(world);
    this.options = context.options;
    const { maxAppendEntries, applyDelay, heartbeatInterval } = context.options;
    const { network, disk } = context.profile;
    const isSteady = world.limits.isPrompt && hasSteadyLinks(context);
    this.isBoundChecked = isSteady && maxAppendEntries >= MIN_BATCH_SIZE && applyDelay <= MAX_APPLY_DELAY;
    this.round = 2 * 2 * network.latency[1] + heartbeatInterval + 4 * disk.latency[1];
    this.bound = world.limits.change + this.round;
    for (let i = 0; i < view.nodeCount * view.nodeCount; i += 1) this.checkedPeriods.push(-1);
    for (let node = 0; node < view.nodeCount; node += 1) this.writesSince.push(0);
    if (!this.isBoundChecked) return;
    this.rows.listen({ onDisturbance: () => this.onDisturbance() });
    world.listen({
      onResponses: (node, before) => {
        if (before?.holdsLease !== true && world.responses(node)?.holdsLease === true) this.onLease(node);
      },
    });
  }

  /** A leader can commit only with its lease, which it gets some time after its election has changed the statuses. */
  private onLease(leader: number): void {
    for (const node of this.world.controllers) this.awaitResend(leader, node);
    this.refresh();
  }

  /** Finds the leader that can commit records, after a disturbance or a change of a configuration. */
  refresh(): void {
    if (!this.isBoundChecked) return;
    const { view, world } = this;
    const leader =
      world.controllers.find(
        (node) => world.responses(node)?.holdsLease === true && this.reachesMajority(node),
      ) ?? -1;
    if (leader !== this.leader.node) this.leader = { node: leader, since: view.now };
    this.checkAt(view.now + this.bound);
    const by =
      leader < 0 ? 0 : majorityResendTimeOf(view, leader, this.options, (node) => this.follows(node));
    if (by === this.majorityResentBy) return;
    this.majorityResentBy = by;
    this.checkAt(Math.max(view.now, by + 2 * this.round));
  }

  private reachesMajority(leader: number): boolean {
    const members = asMember(this.view.state(leader))?.configuration.members ?? [];
    const reached = members.filter((member) => {
      // A voter's node with a new disk responds to the leader, but acknowledges no entries.
      const peer = asMember(this.view.state(member.id));
      const isMember = member.suffrage === 'voter' && peer !== undefined && isActiveAs(peer, member);
      return isMember && this.world.connection(leader, member.id).condition === 'works';
    });
    return reached.length >= majorityOf(members);
  }

  private checkAt(time: Micros): void {
    if (this.isBoundChecked && time !== this.lastScheduled) this.report.wakeAt(time, () => this.checkDue());
    this.lastScheduled = time;
  }

  /** Schedules the checks of the records, and notes what a link to the leader may have lost before it changed. */
  private onDisturbance(): void {
    this.refresh();
    const { world } = this;
    const leader = this.leader.node;
    if (leader < 0) return;
    for (const node of world.controllers) {
      const connection = world.connection(leader, node);
      if (connection !== this.connections[node] || this.rows.membersChangedAt === world.now)
        this.awaitResend(leader, node);
      this.connections[node] = connection;
      this.checkAt(Math.max(world.now, connection.since, world.extendedUntil(leader, node)) + this.bound);
    }
  }

  /** Records when a leader will resend the messages that are in flight to A, and possibly lost. */
  private awaitResend(leader: number, a: number): void {
    if (!this.view.isUp(a) || !this.view.isUp(leader)) return;
    const by = resendTimeOf(this.view, leader, a, this.options);
    this.resentBy[a] = by;
    if (by + this.round > this.view.now + this.bound) this.checkAt(by + this.round);
  }

  /** Records that a leader has started or ended a leadership transfer. */
  onTransfer(node: number, isTransferring: boolean): void {
    this.writesSince[node] = isTransferring ? Infinity : this.view.now;
    if (!isTransferring) this.checkAt(this.view.now + this.bound);
  }

  /**
   * Checks the replicated status record of each pair of observer and subject whose deadline has just passed.
   */
  private checkDue(): void {
    this.rows.refresh();
    const { nodeCount, now } = this.view;
    for (let a = 0; a < nodeCount; a += 1) {
      for (let b = 0; b < nodeCount; b += 1) {
        const start = this.periodStartOf(a, b);
        if (now < this.deadlineOf(a, start) || this.checkedPeriods[a * nodeCount + b] === start) continue;
        this.checkedPeriods[a * nodeCount + b] = start;
        this.check(a, b);
      }
    }
  }

  /** Checks the records of member A whose deadlines have passed, after A has applied a change. */
  onRecordsApplied(a: number): void {
    if (!this.isBoundChecked) return;
    for (let b = 0; b < this.view.nodeCount; b += 1) {
      if (this.view.now >= this.deadlineOf(a, this.periodStartOf(a, b))) this.check(a, b);
    }
  }

  /**
   * Returns the true time since which A has been connected to the same writable leader, and that leader's connection to
   * B and the members have been constant. Returns Infinity if that is not the case now.
   */
  private periodStartOf(a: number, b: number): number {
    const { world, rows } = this;
    const { node: leader, since } = this.leader;
    if (leader < 0 || rows.expected(leader, b) === undefined) return Infinity;
    const [toA, toB] = [world.connection(leader, a), world.connection(leader, b)];
    const isMember = [a, leader].every((node) => isListedAs(world.responses(node), a, world.disk(a)));
    const hasRow = [a, leader].every((node) => rowOf(world.responses(node), b) !== undefined);
    const isClear = toA.condition === 'works' && rows.expected(leader, a)?.online === true;
    if (!isClear || !isMember || !hasRow) return Infinity;
    const changes = [toA.since, toB.since, world.extendedUntil(leader, b), rows.membersChangedAt];
    return Math.max(...changes, since, this.writesSince[leader] ?? 0);
  }

  /**
   * Returns the true time by which A's records must equal a view that has been constant since `start`.
   * Entries that a majority lacks are committed first; one of them may be an outdated record, whose
   * correction takes another round.
   */
  private deadlineOf(a: number, start: number): number {
    const caughtUpAt = (this.resentBy[a] ?? 0) + this.round;
    return Math.max(start + this.bound, caughtUpAt, this.majorityResentBy + 2 * this.round);
  }

  /** Returns whether the node can exchange messages with the leader in both directions. */
  private follows(node: number): boolean {
    return this.world.connection(node, this.leader.node).condition !== 'broken';
  }

  private check(a: number, b: number): void {
    const leader = this.leader.node;
    const state = asController(this.view.state(a));
    const leading = asController(this.view.state(leader));
    if (state === undefined || leading === undefined) return;
    this.report.exercise('record-converges');
    const record = state.raft.replica.machine.status[b];
    const expected = isOnline(leading.status, leader, b);
    if ((record?.online === true) === expected || this.hasFailed) return;
    this.hasFailed = true;
    const { view } = this;
    this.report.violate('record-converges', {
      node: a,
      others: [b, leader],
      message: `The record of ${view.name(b)} on ${view.name(a)} differs from the view of the leader ${view.name(leader)}, although nothing has changed for ${this.bound} µs.`,
      expected: formatStatus(expected),
      seen: record === undefined ? 'no record' : formatStatus(record.online),
      since: view.now - this.bound,
    });
  }
}

/**
 * Returns the true time by which a leader resends the messages now in flight to a member, or 0 if there are
 * none. A snapshot is resent at the first heartbeat after a heartbeat timeout, and entries at the response to
 * a heartbeat sent two intervals later. If they were lost, no new entry reaches the member before then, even
 * over a healthy link.
 */
function resendTimeOf(view: View, leader: number, member: number, options: RaftOptions): Micros {
  const role = asMember(view.state(leader))?.role;
  const peer = role?.kind === 'leader' ? role.progress[member] : undefined;
  if (peer === undefined || (peer.mode !== 'snapshot' && peer.inflight.length === 0)) return 0;
  const { heartbeatInterval, heartbeatTimeout } = options;
  const resendDelay = peer.mode === 'snapshot' ? heartbeatTimeout : 2 * heartbeatInterval;
  return view.trueTimeOf(leader, peer.sentAt + resendDelay + heartbeatInterval);
}

/**
 * Returns the true time by which the leader resends the messages now in flight to a majority, among the
 * voters for which `follows` is true.
 */
function majorityResendTimeOf(
  view: View,
  leader: number,
  options: RaftOptions,
  follows: (node: number) => boolean,
): Micros {
  const members = asMember(view.state(leader))?.configuration.members ?? [];
  const times = members
    .filter(({ id, suffrage }) => suffrage === 'voter' && (id === leader || follows(id)))
    .map(({ id }) => resendTimeOf(view, leader, id, options))
    .sort((a, b) => a - b);
  return times[majorityOf(members) - 1] ?? 0;
}
