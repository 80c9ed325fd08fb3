import { isOnline, isOnlineLocally } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import { memberNodes } from '../../facts/members.ts';
import type { Reporter, View, ClusterContext } from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';
import type { StatusTruth } from './truth.ts';
import { word } from './agreed-records.ts';

/** Delays up to here are documented: converges-in-3s has more to say of them. Microseconds. */
const USUAL = 200_000;
/** Longer delays are not promised anything. */
const SLOWEST = 1_500_000;
/** What was thought while the averages were cold is put right within this. */
const AFTERWARDS = 10_000_000;
/** Every change is looked at; what only time makes wrong, no sooner than this after the last look. */
const AGAIN = 1_000_000;
/** More than clocks differ by within a timeout. */
const DRIFTED = 50_000;

/** Whether these conditions are slow but healthy, and the settings the documented ones. */
function isSlowAndHealthy({ profile }: ClusterContext, { heartbeat }: AboveRaft): boolean {
  const { network, disk } = profile;
  return (
    network.latency[1] > USUAL &&
    network.latency[1] <= SLOWEST &&
    network.loss === 0 &&
    network.bandwidth === undefined &&
    disk.latency[1] <= 10_000 &&
    heartbeat.baseTimeout >= 2_000_000 &&
    heartbeat.interval <= 250_000 &&
    heartbeat.dynamicAdjustment
  );
}

/**
 * Whether no proof can be as old as the timeout here, whatever the averages: one is up to two heartbeats and a round trip
 * old when the next arrives, and what a disk holds up comes on top of that.
 */
function isCalm({ profile }: ClusterContext, { heartbeat }: AboveRaft): boolean {
  const { network, disk } = profile;
  const oldest = 2 * heartbeat.interval + 2 * network.latency[1] + 4 * disk.latency[1] + DRIFTED;
  return (
    network.latency[1] <= USUAL &&
    network.loss === 0 &&
    network.bandwidth === undefined &&
    disk.latency[1] <= 10_000 &&
    oldest < heartbeat.baseTimeout
  );
}

/**
 * nobody-offline-when-slow: once all averages are warm, and as long as all nodes run and all links carry, no node sees,
 * lists or records another as offline. nobody-offline-when-calm: the same of what is seen and listed where delays are as
 * documented, whatever the averages.
 */
export class SlowNetwork {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly applies: boolean;
  private readonly calm: boolean;
  private readonly truth: StatusTruth;
  private readonly connectivity: Connectivity;
  private readonly members: readonly number[];
  /** By pair: when the second did not know yet that the first is a member, and so sent it no heartbeats. */
  private readonly strangerAt: Micros[] = [];
  /** By node. */
  private readonly lookedAt: Micros[] = [];
  /** By node: its term, and when it last had no leader or a new one before things had settled. Only a leader corrects records. */
  private readonly led: { readonly term: number; readonly since: Micros }[] = [];
  /**
   * True time since when all nodes have run and all links have carried messages in time, and since when every average
   * has been warm.
   */
  private healthySince: Micros = Infinity;
  private warmSince: Micros = Infinity;

  constructor(
    context: ClusterContext,
    controller: AboveRaft,
    view: View,
    report: Reporter,
    truth: StatusTruth,
  ) {
    this.truth = truth;
    this.calm = isCalm(context, controller);
    this.view = view;
    this.report = report;
    this.applies = isSlowAndHealthy(context, controller);
    this.connectivity = Connectivity.of(context, view);
    this.members = memberNodes(view);
  }

  /** The conditions have changed. */
  refresh(): void {
    if (!this.applies && !this.calm) return;
    if (!this.isHealthy()) this.healthySince = Infinity;
    else if (this.healthySince === Infinity) this.healthySince = this.inTimeFrom();
  }

  /** So many ordered pairs have a warm average now. */
  warmed(pairs: number): void {
    if (pairs < this.members.length * (this.members.length - 1)) this.warmSince = Infinity;
    else if (this.warmSince === Infinity) this.warmSince = this.view.now;
  }

  /** Time has passed, and nothing else. */
  lookAgain(node: number): void {
    if (this.view.now >= (this.lookedAt[node] ?? -Infinity) + AGAIN) this.look(node);
  }

  /** What a controller sees, lists or has applied may be another, or it is time to look. */
  look(node: number): void {
    const { view } = this;
    this.lookedAt[node] = view.now;
    if (this.calm && view.now >= this.healthySince + AFTERWARDS) this.lookCalmly(node);
    const state = this.applies ? asController(view.state(node)) : undefined;
    if (state === undefined) return;
    const ledSince = this.ledSince(node, state);
    if (view.now < Math.max(this.healthySince, this.warmSince) + AFTERWARDS) return;
    this.report.exercise('nobody-offline-when-slow');
    const records = state.raft.replica.machine.status;
    for (const { id } of state.raft.configuration.members) {
      const seen = isOnlineLocally(state.status, node, id);
      const listed = isOnline(state.status, node, id);
      const recorded = records[id]?.online !== false || view.now < ledSince + AFTERWARDS;
      if (seen && listed && recorded) continue;
      this.report.violate('nobody-offline-when-slow', {
        node,
        others: [id],
        message: `${view.name(node)} has ${view.name(id)} offline, although all controllers run and nothing is lost: the network is only slow.`,
        expected: 'online: seen, listed and recorded',
        seen: `seen ${word(seen)}, listed ${word(listed)}, recorded ${word(recorded)}`,
      });
      return;
    }
  }

  /** An election that faults have brought about can outlast them; later ones excuse nothing. */
  private ledSince(node: number, { raft: { leader, durable } }: ControllerState): Micros {
    const { now } = this.view;
    const last = this.led[node] ?? { term: -1, since: now };
    const isSettled = now >= Math.max(this.healthySince, last.since) + AFTERWARDS;
    // A follower names a leader that has restarted or stepped down until its election timeout.
    const hasLeader = leader >= 0 && asController(this.view.state(leader))?.raft.role.kind === 'leader';
    if (isSettled || (hasLeader && durable.term === last.term)) return last.since;
    this.led[node] = { term: durable.term, since: now };
    return now;
  }

  /** Whom the truth has had online for long, a calm network does not hide. */
  private lookCalmly(node: number): void {
    const { view } = this;
    const status = asController(view.state(node))?.status;
    if (status === undefined) return;
    for (let id = 0; id < view.nodeCount; id += 1) {
      const pair = node * view.nodeCount + id;
      if (!this.truth.knows(id, node)) this.strangerAt[pair] = view.now;
      const truth = this.truth.of(node, id);
      if (truth?.online !== true || view.now < truth.since + AFTERWARDS) continue;
      this.report.exercise('nobody-offline-when-calm');
      const stranger = view.now < (this.strangerAt[pair] ?? -Infinity) + AFTERWARDS;
      const seen = stranger || isOnlineLocally(status, node, id);
      const listed = isOnline(status, node, id);
      if (seen && listed) continue;
      this.report.violate('nobody-offline-when-calm', {
        node,
        others: id === node ? [] : [id],
        message: `${view.name(node)} has ${view.name(id)} offline, although all controllers run, nothing is lost and delays are short.`,
        expected: 'online: seen and listed',
        seen: `seen ${word(seen)}, listed ${word(listed)}`,
      });
      return;
    }
  }

  /** From when on nothing takes longer than the profile says: on a link that keeps order, what was slow holds up what follows. */
  private inTimeFrom(): Micros {
    const { connectivity, members } = this;
    let from = this.view.now;
    for (const a of members) for (const b of members) from = Math.max(from, connectivity.inTimeFrom(a, b));
    return from;
  }

  private isHealthy(): boolean {
    const { view, connectivity, members } = this;
    const runs = (a: number): boolean => view.isUp(a) && !view.isPaused(a) && connectivity.hasRightClock(a);
    const isClear = (a: number, b: number): boolean =>
      connectivity.carries(a, b) && view.link(a, b).loss === 0;
    return members.every((a) => runs(a) && members.every((b) => a === b || isClear(a, b)));
  }
}
