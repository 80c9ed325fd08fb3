import { isOnline, isOnlineLocally } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import type { Reporter, View, ClusterContext } from '../cluster.ts';
import { isAwake } from '../availability/conditions.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { DOCUMENTED_LATENCY } from '../bounds.ts';
import { formatStatus } from '../documented/list-rows.ts';
import type { StatusRows } from '../documented/status-rows.ts';

/** The maximum latency at which nobody-offline-when-slow applies, in microseconds. */
const MAX_SLOW_LATENCY = 1_500_000;
/**
 * The time, in microseconds, that controllers have to correct their statuses after faults have ended and
 * every average delay has enough samples.
 */
const SETTLING_TIME = 10_000_000;
/**
 * The minimum interval between periodic checks of a node, in microseconds. State changes are always checked
 * at once.
 */
const RECHECK_INTERVAL = 1_000_000;
/** An upper bound on the drift between two clocks during one timeout, in microseconds. */
const MAX_DRIFT = 50_000;

/**
 * Returns whether the run has a slow network without loss, and heartbeat settings at least as tolerant as the
 * documented ones.
 */
function isSlowAndHealthy({ profile }: ClusterContext, { heartbeat }: ControllerLayerSettings): boolean {
  const { network, disk } = profile;
  return (
    network.latency[1] > DOCUMENTED_LATENCY &&
    network.latency[1] <= MAX_SLOW_LATENCY &&
    network.loss === 0 &&
    network.bandwidth === undefined &&
    disk.latency[1] <= 10_000 &&
    heartbeat.baseTimeout >= 2_000_000 &&
    heartbeat.interval <= 250_000 &&
    heartbeat.dynamicAdjustment
  );
}

/**
 * Returns whether no proof of life can become as old as the timeout in this run, whatever the averages are.
 * When the next proof arrives, the previous one is at most two heartbeat intervals, one round trip and a few
 * saves old.
 */
export function isCalm({ profile }: ClusterContext, { heartbeat }: ControllerLayerSettings): boolean {
  const { network, disk } = profile;
  const oldest = 2 * heartbeat.interval + 2 * network.latency[1] + 4 * disk.latency[1] + MAX_DRIFT;
  return (
    network.latency[1] <= DOCUMENTED_LATENCY &&
    network.loss === 0 &&
    network.bandwidth === undefined &&
    disk.latency[1] <= 10_000 &&
    oldest < heartbeat.baseTimeout
  );
}

/**
 * Checks two properties that apply while all nodes run and all links work. nobody-offline-when-slow: once all
 * average delays have warmed up, no controller sees, lists or records another as offline.
 * nobody-offline-when-calm: with the documented delays, no controller sees or lists another as offline,
 * whatever the averages are.
 */
export class SlowNetwork {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly isSlowNetwork: boolean;
  private readonly isCalmNetwork: boolean;
  private readonly rows: StatusRows;
  private readonly connectivity: Connectivity;
  private readonly members: readonly number[];
  /** By node: the true time of its last check. */
  private readonly checkedAt: Micros[] = [];
  /**
   * By node: its term, and the last true time at which it had no leader or a new one before the cluster
   * settled. Only a leader corrects records.
   */
  private readonly leaderships: { readonly term: number; readonly since: Micros }[] = [];
  /**
   * The true time since which all nodes have run and all links have delivered messages in time, or Infinity.
   */
  private healthySince: Micros = Infinity;
  /**
   * The true time since which every controller's average delay for every peer has had enough samples to be
   * reliable (is warm), or Infinity.
   */
  private warmSince: Micros = Infinity;

  constructor(
    context: ClusterContext,
    controller: ControllerLayerSettings,
    view: View,
    report: Reporter,
    rows: StatusRows,
  ) {
    this.rows = rows;
    this.isCalmNetwork = isCalm(context, controller);
    this.view = view;
    this.report = report;
    this.isSlowNetwork = isSlowAndHealthy(context, controller);
    this.connectivity = Connectivity.of(context, view);
    this.members = memberNodes(view);
  }

  /**
   * Updates the time since which all nodes have run and all links have worked, after a link, a clock or a
   * node has changed.
   */
  refresh(): void {
    if (!this.isSlowNetwork && !this.isCalmNetwork) return;
    if (!this.isHealthy()) this.healthySince = Infinity;
    else if (this.healthySince === Infinity) this.healthySince = this.inTimeFrom();
  }

  /**
   * Updates the time since which all average delays have had enough samples, given the number of ordered
   * pairs of controllers for which that is true.
   */
  updateWarmPairs(pairs: number): void {
    if (pairs < this.members.length * (this.members.length - 1)) this.warmSince = Infinity;
    else if (this.warmSince === Infinity) this.warmSince = this.view.now;
  }

  /** Checks a node whose state has not changed, at most once per second. */
  checkPeriodically(node: number): void {
    if (this.view.now >= (this.checkedAt[node] ?? -Infinity) + RECHECK_INTERVAL) this.check(node);
  }

  /** Checks the statuses that a controller sees, lists and has recorded. */
  check(node: number): void {
    const { view } = this;
    this.checkedAt[node] = view.now;
    if (this.isCalmNetwork && view.now >= this.healthySince + SETTLING_TIME) this.checkCalm(node);
    const state = this.isSlowNetwork ? asController(view.state(node)) : undefined;
    if (state === undefined) return;
    const ledSince = this.ledSince(node, state);
    if (view.now < Math.max(this.healthySince, this.warmSince) + SETTLING_TIME) return;
    this.report.exercise('nobody-offline-when-slow');
    const records = state.raft.replica.machine.status;
    for (const { id } of state.raft.configuration.members) {
      const seen = isOnlineLocally(state.status, node, id);
      const listed = isOnline(state.status, node, id);
      const recorded = records[id]?.online !== false || view.now < ledSince + SETTLING_TIME;
      if (seen && listed && recorded) continue;
      this.report.violate('nobody-offline-when-slow', {
        node,
        others: [id],
        message: `${view.name(node)} considers ${view.name(id)} offline, although all controllers are running and the network is slow but loses no messages.`,
        expected: 'online: seen, listed and recorded',
        seen: `seen ${formatStatus(seen)}, listed ${formatStatus(listed)}, recorded ${formatStatus(recorded)}`,
      });
      return;
    }
  }

  /**
   * Returns the true time since which the node has had a leader that could correct records. An election that
   * faults caused can outlast them, but later elections do not move this time.
   */
  private ledSince(node: number, { raft: { leader, durable } }: ControllerState): Micros {
    const { now } = this.view;
    const last = this.leaderships[node] ?? { term: -1, since: now };
    const isSettled = now >= Math.max(this.healthySince, last.since) + SETTLING_TIME;
    // A follower keeps naming a leader that has restarted or stepped down until its own timeout expires.
    const hasLeader = leader >= 0 && asController(this.view.state(leader))?.raft.role.kind === 'leader';
    if (isSettled || (hasLeader && durable.term === last.term)) return last.since;
    this.leaderships[node] = { term: durable.term, since: now };
    return now;
  }

  /**
   * Checks nobody-offline-when-calm for the controllers that have run among healthy links for long enough.
   */
  private checkCalm(node: number): void {
    const { view } = this;
    const status = asController(view.state(node))?.status;
    if (status === undefined) return;
    for (let id = 0; id < view.nodeCount; id += 1) {
      const expected = this.rows.expected(node, id);
      // This step may have removed the member, which the rows take in only at the end of the instant.
      if (id !== node && status.peers[id] === undefined) continue;
      if (expected?.rule !== 2 || view.now < expected.since + SETTLING_TIME) continue;
      this.report.exercise('nobody-offline-when-calm');
      const seen = isOnlineLocally(status, node, id);
      const listed = isOnline(status, node, id);
      if (seen && listed) continue;
      this.report.violate('nobody-offline-when-calm', {
        node,
        others: id === node ? [] : [id],
        message: `${view.name(node)} considers ${view.name(id)} offline, although all controllers are running, no messages are lost, and delays are short.`,
        expected: 'online: seen and listed',
        seen: `seen ${formatStatus(seen)}, listed ${formatStatus(listed)}`,
      });
      return;
    }
  }

  /**
   * Returns the true time from which no message takes longer than the profile allows. On an ordered link, a
   * slow message holds up later ones.
   */
  private inTimeFrom(): Micros {
    const { connectivity, members } = this;
    let from = this.view.now;
    for (const a of members) for (const b of members) from = Math.max(from, connectivity.inTimeFrom(a, b));
    return from;
  }

  private isHealthy(): boolean {
    const { view, connectivity, members } = this;
    const runs = (a: number): boolean => isAwake(view, a) && connectivity.hasAccurateClock(a);
    return members.every((a) => runs(a) && members.every((b) => a === b || connectivity.linkIsSteady(a, b)));
  }
}
