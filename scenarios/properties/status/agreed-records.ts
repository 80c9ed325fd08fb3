import { isOnline } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';
import { isMajority } from '../availability/majority.ts';
import { hasSteadyLinks, longestRoundTrip } from '../bounds.ts';
import { Checker } from '../checker.ts';
import type { ClusterContext, MemberState, NodeState, Reporter, View } from '../cluster.ts';
import { formatStatus, isListedAs, rowOf } from '../documented/list-rows.ts';
import type { Connection } from '../documented/observation.ts';
import { StatusRows } from '../documented/status-rows.ts';
import { Observer } from '../observer/observer.ts';
import { ScopedView } from '../per-cluster/scoped-view.ts';
import { majorityOf } from '../tracking/log-reading.ts';

/** With fewer entries per batch, or a longer delay between applied batches, a record can queue behind clients' entries. */
const MIN_BATCH_SIZE = 16;
const MAX_APPLY_DELAY: Micros = 5_000;

/**
 * Checks record-converges: on every member that is connected to the leader, the agreed status record of each controller
 * equals the leader's view. It is due once one leader has had a lease and a majority, and its links to both controllers
 * and the members have been unchanged, for the limit of status convergence plus one commit. A transfer restarts that
 * time, and Raft's resends of lost entries postpone it. A controller whose connection to the leader is degraded is
 * exempt.
 *
 * A run is exempt if its delays are too long or too variable for proofs of life to pass through a leader well within
 * the timeout. So is one with any loss, a bandwidth limit, saves over 10 ms, batches below 16 or an apply delay over
 * 5 ms.
 *
 * A (`a`) holds the record, and B (`b`) is its subject. `deadlineOf` derives each deadline from the connections and the
 * times below, so a method that postpones one must also schedule a wake-up for it.
 */
export class AgreedRecords extends Checker {
  readonly stepsOf = ['raft'];
  private readonly world = Observer.of(this.context, this.view, this.report);
  private readonly rows = StatusRows.of(this.world);
  private readonly isChecked =
    this.world.limits.isPrompt &&
    hasSteadyLinks(this.context) &&
    this.context.options.maxAppendEntries >= MIN_BATCH_SIZE &&
    this.context.options.applyDelay <= MAX_APPLY_DELAY;
  /** The longest time to commit one entry and inform the members: two round trips, a heartbeat interval and four saves. */
  private readonly round =
    2 * longestRoundTrip(this.context) +
    this.context.options.heartbeatInterval +
    4 * this.context.profile.disk.latency[1];
  private readonly bound = this.world.limits.change + this.round;
  /** The node that holds the lease and is connected to a majority, or -1, and the true time since when. */
  private leader = { node: -1, since: 0 };
  /** By node: the connection to the leader for which `resentBy` was last read. */
  private readonly connections: Connection[] = [];
  /** By observer and subject: the start of the last period of constant true status whose deadline has been checked. */
  private readonly checkedPeriods: Micros[] = [];
  /** By node: the true time since which it has been able to write, or Infinity during a leadership transfer. */
  private readonly writesSince: Micros[] = [];
  /** By node: the true time by which the leader has resent the messages that were lost before it became reachable. */
  private readonly resentBy: Micros[] = [];
  /** The same for a majority. Newer entries cannot be committed before then. */
  private majorityResentBy = 0;
  private lastScheduled: Micros = -1;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    super(context, view, report);
    const { world } = this;
    // All clusters share the observer of the whole run, which the family of converges-in-3s has attached there.
    if (!(view instanceof ScopedView)) this.use(world);
    if (!this.isChecked) return;
    this.rows.listen({ onDisturbance: () => this.onDisturbance() });
    world.listen({
      onResponses: (node, before) => {
        if (before?.holdsLease !== true && world.responses(node)?.holdsLease === true) this.onLease(node);
      },
    });
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    const [was, is] = [asMember(before), asMember(after)];
    if (!this.isChecked || was === undefined || is === undefined) return;
    if (hasTransfer(was) !== hasTransfer(is)) this.setTransfer(node, hasTransfer(is));
    if (was.configuration !== is.configuration) this.refresh();
    if (was.replica.machine.status === is.replica.machine.status) return;
    for (const b of this.world.controllers)
      if (this.view.now >= this.deadlineOf(node, this.periodStartOf(node, b))) this.check(node, b);
  }

  onStop(node: number): void {
    if (this.isChecked) this.setTransfer(node, false);
  }

  /** A leader can commit only with its lease, which it gets some time after its election has changed the statuses. */
  private onLease(leader: number): void {
    for (const node of this.world.controllers) this.awaitResend(leader, node);
    this.refresh();
  }

  /** Finds the leader that can commit records, after a disturbance or a change of a configuration. */
  private refresh(): void {
    const { view, world } = this;
    const membersOf = (node: number): MemberState['configuration']['members'] =>
      this.stateOf(node)?.configuration.members ?? [];
    const canCommit = (node: number): boolean =>
      world.responses(node)?.holdsLease === true &&
      isMajority(view, membersOf(node), (peer) => world.connection(node, peer).condition === 'works');
    const leader = world.controllers.find(canCommit) ?? -1;
    if (leader !== this.leader.node) this.leader = { node: leader, since: view.now };
    this.checkAt(view.now + this.bound);
    const members = leader < 0 ? [] : membersOf(leader);
    const times = members
      .filter(
        ({ id, suffrage }) =>
          suffrage === 'voter' && (id === leader || world.connection(id, leader).condition !== 'broken'),
      )
      .map(({ id }) => this.resendTimeOf(leader, id));
    const by = times.sort((a, b) => a - b)[majorityOf(members) - 1] ?? 0;
    if (by === this.majorityResentBy) return;
    this.majorityResentBy = by;
    this.checkAt(Math.max(view.now, by + 2 * this.round));
  }

  private checkAt(time: Micros): void {
    if (time !== this.lastScheduled) this.report.wakeAt(time, () => this.checkDue());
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
    const by = this.resendTimeOf(leader, a);
    this.resentBy[a] = by;
    if (by + this.round > this.view.now + this.bound) this.checkAt(by + this.round);
  }

  private setTransfer(node: number, isTransferring: boolean): void {
    this.writesSince[node] = isTransferring ? Infinity : this.view.now;
    if (!isTransferring) this.checkAt(this.view.now + this.bound);
  }

  /** Checks each record whose deadline has just passed. */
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

  /**
   * Returns the true time by which a leader resends the messages now in flight to a member, or 0 if there are
   * none. A snapshot is resent at the first heartbeat after a heartbeat timeout, and entries at the response to
   * a heartbeat sent two intervals later. If they were lost, no new entry reaches the member before then, even
   * over a healthy link.
   */
  private resendTimeOf(leader: number, member: number): Micros {
    const role = this.stateOf(leader)?.role;
    const peer = role?.kind === 'leader' ? role.progress[member] : undefined;
    if (peer === undefined || (peer.mode !== 'snapshot' && peer.inflight.length === 0)) return 0;
    const { heartbeatInterval, heartbeatTimeout } = this.context.options;
    const resendDelay = peer.mode === 'snapshot' ? heartbeatTimeout : 2 * heartbeatInterval;
    return this.view.trueTimeOf(leader, peer.sentAt + resendDelay + heartbeatInterval);
  }

  private check(a: number, b: number): void {
    const leader = this.leader.node;
    const [state, leading] = [this.stateOf(a), asController(this.view.state(leader))];
    if (state === undefined || leading === undefined) return;
    this.report.exercise('record-converges');
    const record = state.replica.machine.status[b];
    const expected = isOnline(leading.status, leader, b);
    if ((record?.online === true) === expected) return;
    this.violate('record-converges', a, {
      others: [b, leader],
      message: `The record of ${this.name(b)} on ${this.name(a)} differs from the view of the leader ${this.name(leader)}, although nothing has changed for ${this.bound} µs.`,
      expected: formatStatus(expected),
      seen: record === undefined ? 'no record' : formatStatus(record.online),
      since: this.view.now - this.bound,
    });
  }
}

function hasTransfer({ role }: MemberState): boolean {
  return role.kind === 'leader' && role.transfer !== null;
}
