import { isOnline } from '../../../core/controller/index.ts';
import { asController, asMember } from '../../raft-cluster/types.ts';
import type { Reporter, View, ClusterContext } from '../cluster.ts';
import type { StatusTruth } from './truth.ts';
import type { RaftOptions } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { majorityOf } from '../log-reading.ts';

/** With fewer entries in a message than this, or with longer between batches that are applied, records wait for others. */
const FEW_ENTRIES = 16;
const SHORT_APPLYING = 5_000;

/**
 * record-converges: what is agreed of each controller is the leader's view, on every member that works both ways with the
 * leader. A record is an entry of the log: it comes after what was lost before, which Raft sends again in its own time.
 */
export class AgreedRecords {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly truth: StatusTruth;
  private readonly options: ClusterContext['options'];
  /** Whether the bound is promised: where many entries go at once, so that none waits for those of clients, and are applied at once. */
  private readonly promised: boolean;
  /** A commit round, and with it the bound. */
  private readonly round: number;
  private readonly bound: number;
  /** By pair: the beginning of the span whose record has been looked at. */
  private readonly seen: number[] = [];
  /** By node: true time since when it has not been handing leadership over, in which it may write nothing; Infinity while it is. */
  private readonly writesSince: number[] = [];
  /** By node: true time by which it has been sent again what was lost before the leader was in reach. */
  private readonly sentAgain: number[] = [];
  /** True time by which a majority has: what the leader writes until then is committed behind that. */
  private majoritySentAgain = 0;
  /** By node: true time at which a leader last listed it as offline after a raised timeout. */
  private readonly timedOutAt: number[] = [];
  /** The first violation alone is told. */
  private failed = false;

  /** `bound`: within which lists are right. */
  constructor(
    context: ClusterContext,
    view: View,
    report: Reporter,
    truth: StatusTruth,
    promised: boolean,
    bound: number,
  ) {
    this.view = view;
    this.report = report;
    this.truth = truth;
    this.options = context.options;
    const { maxAppendEntries, applyDelay, heartbeatInterval } = context.options;
    this.promised = promised && maxAppendEntries >= FEW_ENTRIES && applyDelay <= SHORT_APPLYING;
    const { network, disk } = context.profile;
    this.round = 2 * 2 * network.latency[1] + heartbeatInterval + 4 * disk.latency[1];
    this.bound = bound + this.round;
    for (let i = 0; i < view.nodeCount * view.nodeCount; i += 1) this.seen.push(-1);
    for (let node = 0; node < view.nodeCount; node += 1) this.writesSince.push(0);
  }

  /** The truth of some pairs is another, some of it from `latest` on: their bounds run anew. */
  changed(latest: number): void {
    const { view } = this;
    this.report.wakeAt(view.now + this.bound);
    if (latest > view.now) this.report.wakeAt(latest + this.bound);
    const leader = this.truth.leader.node;
    const by = leader < 0 ? 0 : majoritySentAgainBy(view, leader, this.options, (node) => this.follows(node));
    if (by === this.majoritySentAgain) return;
    this.majoritySentAgain = by;
    this.report.wakeAt(Math.max(view.now, by + 2 * this.round));
  }

  /** Another span of A and the leader begins: what was on its way to A may have been lost in the one before. */
  reached(a: number, leader: number): void {
    const by = sentAgainBy(this.view, leader, a, this.options);
    this.sentAgain[a] = by;
    if (by + this.round > this.view.now + this.bound) this.report.wakeAt(by + this.round);
  }

  /** A leader has begun to hand over, or is done with it. */
  handingOver(node: number, handing: boolean): void {
    this.writesSince[node] = handing ? Infinity : this.view.now;
    if (!handing) this.report.wakeAt(this.view.now + this.bound);
  }

  /**
   * A lists B as offline, after a timeout that delays beyond the profile have raised. That can use up the bound, and a leader
   * cannot propose the record earlier, so the bound starts again. One commit round alone is too short: an entry that overtakes
   * the one before it is rejected and sent again.
   */
  timedOutLate(a: number, b: number): void {
    if (a !== this.truth.leader.node) return;
    this.timedOutAt[b] = this.view.now;
    this.report.wakeAt(this.view.now + this.bound);
  }

  /** Some bounds may be over. */
  wake(): void {
    if (!this.promised) return;
    const { nodeCount, now } = this.view;
    for (let a = 0; a < nodeCount; a += 1) {
      for (let b = 0; b < nodeCount; b += 1) {
        const start = this.from(a, b);
        if (now < this.due(a, start) || this.seen[a * nodeCount + b] === start) continue;
        this.seen[a * nodeCount + b] = start;
        this.judge(a, b);
      }
    }
  }

  /** The records that A has applied may have changed. */
  recorded(a: number): void {
    if (!this.promised) return;
    for (let b = 0; b < this.view.nodeCount; b += 1) {
      if (this.view.now >= this.due(a, this.from(a, b))) this.judge(a, b);
    }
  }

  /** Since when A has worked both ways with one leader, and that leader has had reason to see B as it does; never if not. */
  private from(a: number, b: number): number {
    const truth = this.truth.of(a, b);
    const { leader } = this.truth;
    const ofLeader = leader.node < 0 ? undefined : this.truth.of(leader.node, b);
    if (truth?.online === undefined || truth.reference !== leader.node || ofLeader?.online === undefined) {
      return Infinity;
    }
    const viewSince = Math.max(ofLeader.since, this.timedOutAt[b] ?? 0);
    return Math.max(truth.since, viewSince, leader.since, this.writesSince[leader.node] ?? 0);
  }

  /**
   * When what A has applied is to agree with a view that nothing has changed since `start`. What a majority lacks is
   * committed first, and may itself be a record that has become wrong meanwhile: correcting it takes another round.
   */
  private due(a: number, start: number): number {
    const told = (this.sentAgain[a] ?? 0) + this.round;
    return Math.max(start + this.bound, told, this.majoritySentAgain + 2 * this.round);
  }

  /** Whether the node works both ways with the leader. */
  private follows(node: number): boolean {
    const leader = this.truth.leader.node;
    return this.truth.of(node, leader)?.reference === leader;
  }

  private judge(a: number, b: number): void {
    const leader = this.truth.leader.node;
    const state = asController(this.view.state(a));
    const leading = asController(this.view.state(leader));
    if (state === undefined || leading === undefined) return;
    this.report.exercise('record-converges');
    const record = state.raft.replica.machine.status[b];
    const expected = isOnline(leading.status, leader, b);
    if ((record?.online === true) === expected || this.failed) return;
    this.failed = true;
    const { view } = this;
    this.report.violate('record-converges', {
      node: a,
      others: [b, leader],
      message: `The record of ${view.name(b)} on ${view.name(a)} differs from the view of the leader ${view.name(leader)}, although nothing has changed for ${this.bound} µs.`,
      expected: word(expected),
      seen: record === undefined ? 'no record' : word(record.online),
      since: view.now - this.bound,
    });
  }
}

/** What a list says of a controller. */
export function word(online: boolean): string {
  return online ? 'online' : 'offline';
}

/**
 * True time by which a leader sends a member again what is on its way to it now and may be lost: a snapshot at the first
 * heartbeat after a heartbeat timeout, entries when a heartbeat sent two intervals later is answered. Until then nothing
 * that is agreed comes to the member, however well the link works again. 0 if nothing is on its way.
 */
function sentAgainBy(view: View, leader: number, member: number, options: RaftOptions): Micros {
  const role = asMember(view.state(leader))?.role;
  const peer = role?.kind === 'leader' ? role.progress[member] : undefined;
  if (peer === undefined || (peer.mode !== 'snapshot' && peer.inflight.length === 0)) return 0;
  const { heartbeatInterval, heartbeatTimeout } = options;
  const patience = peer.mode === 'snapshot' ? heartbeatTimeout : 2 * heartbeatInterval;
  return view.trueTimeOf(leader, peer.sentAt + patience + heartbeatInterval);
}

/** True time by which the leader and enough voters that `follow` it for a majority hold what may be lost now. */
function majoritySentAgainBy(
  view: View,
  leader: number,
  options: RaftOptions,
  follows: (node: number) => boolean,
): Micros {
  const members = asMember(view.state(leader))?.configuration.members ?? [];
  const times = members
    .filter(({ id, suffrage }) => suffrage === 'voter' && (id === leader || follows(id)))
    .map(({ id }) => sentAgainBy(view, leader, id, options))
    .sort((a, b) => a - b);
  return times[majorityOf(members) - 1] ?? 0;
}
