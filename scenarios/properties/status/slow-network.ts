import { isOnline, isOnlineLocally } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import { isAwake } from '../availability/conditions.ts';
import { DOCUMENTED_LATENCY, hasSteadyLinks, longestRoundTrip, longestTransit } from '../bounds.ts';
import { Checker } from '../checker.ts';
import type { ClusterContext } from '../cluster.ts';
import { formatStatus } from '../documented/list-rows.ts';
import { StatusRows } from '../documented/status-rows.ts';
import { Observer } from '../observer/observer.ts';
import { DynamicThreshold } from './threshold.ts';

/** The maximum latency at which nobody-offline-when-slow applies. */
const MAX_SLOW_LATENCY: Micros = 1_500_000;
/** The time that controllers have to correct their statuses after faults have ended and every average delay is warm. */
const SETTLING_TIME: Micros = 10_000_000;
/** The minimum interval between periodic checks of a node. State changes are always checked at once. */
const RECHECK_INTERVAL: Micros = 1_000_000;
/** An upper bound on the drift between two clocks during one timeout. */
const MAX_DRIFT: Micros = 50_000;

/** Returns whether the network is slow but steady, and the heartbeat settings are at least as tolerant as the documented ones. */
function isSlow(context: ClusterContext, { heartbeat }: ControllerLayerSettings): boolean {
  const latency = longestTransit(context);
  const isTolerant =
    heartbeat.baseTimeout >= 2_000_000 && heartbeat.interval <= 250_000 && heartbeat.dynamicAdjustment;
  return latency > DOCUMENTED_LATENCY && latency <= MAX_SLOW_LATENCY && hasSteadyLinks(context) && isTolerant;
}

/**
 * Returns whether no proof of life can become as old as the timeout in this run, whatever the averages are.
 * When the next proof arrives, the previous one is at most two heartbeat intervals, one round trip and a few
 * saves old.
 */
export function isCalm(context: ClusterContext, { heartbeat }: ControllerLayerSettings): boolean {
  const oldest =
    2 * heartbeat.interval + longestRoundTrip(context) + 4 * context.profile.disk.latency[1] + MAX_DRIFT;
  return (
    longestTransit(context) <= DOCUMENTED_LATENCY && hasSteadyLinks(context) && oldest < heartbeat.baseTimeout
  );
}

/**
 * Checks that no controller considers another offline once all nodes and links have been free of faults for 10 s:
 *
 * - nobody-offline-when-slow applies with delays of over 200 ms and up to 1.5 s, and heartbeat settings at least as
 *   tolerant as the documented ones. Every average delay must have had 32 samples for 10 s. A wrong record counts too,
 *   once a leader has had 10 s to correct it.
 * - nobody-offline-when-calm applies with delays of up to 200 ms, if no proof of life can become as old as the timeout.
 *   Both members must have run among healthy links, and known of each other, for 10 s.
 *
 * A run is exempt from both if its profile has any loss, a bandwidth limit or saves over 10 ms.
 */
export class SlowNetwork extends Checker {
  readonly deliversOf = ['heartbeat'];
  private readonly isSlow = isSlow(this.context, this.controller);
  private readonly isCalm = isCalm(this.context, this.controller);
  private readonly threshold = this.shared(DynamicThreshold);
  private readonly rows = StatusRows.of(Observer.of(this.context, this.view, this.report));
  private readonly members = memberNodes(this.view);
  /** By node: the true time of its last check. */
  private readonly checkedAt: Micros[] = [];
  /** By node: its term, and the last true time at which it had no leader or a new one before the cluster settled. */
  private readonly leaderships: { readonly term: number; readonly since: Micros }[] = [];
  /** The true time since which all nodes have run and all links have delivered messages in time, or Infinity. */
  private healthySince: Micros = Infinity;
  /** The true time since which every controller's average delay for every peer has been warm, or Infinity. */
  private warmSince: Micros = Infinity;

  onConditions(): void {
    if (!this.isSlow && !this.isCalm) return;
    const { view, connectivity, members } = this;
    const isHealthy = (a: number): boolean =>
      isAwake(view, a) &&
      connectivity.hasAccurateClock(a) &&
      members.every((b) => a === b || connectivity.linkIsSteady(a, b));
    if (!members.every(isHealthy)) this.healthySince = Infinity;
    else if (this.healthySince === Infinity)
      this.healthySince = Math.max(
        ...members.flatMap((a) => members.map((b) => connectivity.inTimeFrom(a, b))),
      );
  }

  /** A node forgets its averages when it starts. */
  onStart(): void {
    this.onDeliver();
  }

  onDeliver(): void {
    const areWarm = this.threshold.warmPairs >= this.members.length * (this.members.length - 1);
    this.warmSince = areWarm ? Math.min(this.warmSince, this.view.now) : Infinity;
  }

  /** Checks a node whose state has not changed, at most once per second. */
  checkPeriodically(node: number): void {
    if (this.view.now >= (this.checkedAt[node] ?? -Infinity) + RECHECK_INTERVAL) this.check(node);
  }

  /** Checks the statuses that a controller sees, lists and has recorded. */
  check(node: number): void {
    const { now } = this.view;
    this.checkedAt[node] = now;
    const state = asController(this.view.state(node));
    if (state === undefined) return;
    if (this.isCalm && now >= this.healthySince + SETTLING_TIME) this.checkCalm(node, state);
    if (!this.isSlow) return;
    const mustBeRecorded = now >= this.ledSince(node, state) + SETTLING_TIME;
    if (now < Math.max(this.healthySince, this.warmSince) + SETTLING_TIME) return;
    this.report.exercise('nobody-offline-when-slow');
    for (const { id } of state.raft.configuration.members)
      this.checkOnline(
        'slow',
        state,
        id,
        mustBeRecorded && state.raft.replica.machine.status[id]?.online === false,
      );
  }

  /**
   * Returns the true time since which the node has had a leader, as only that corrects records. An election that faults caused
   * can outlast them, but later elections do not move this time.
   */
  private ledSince(node: number, { raft: { leader, durable } }: ControllerState): Micros {
    const { now } = this.view;
    const last = this.leaderships[node] ?? { term: -1, since: now };
    const isSettled = now >= Math.max(this.healthySince, last.since) + SETTLING_TIME;
    // A follower keeps naming a leader that has restarted or stepped down until its own timeout expires.
    const hasLeader = leader >= 0 && this.stateOf(leader)?.role.kind === 'leader';
    if (isSettled || (hasLeader && durable.term === last.term)) return last.since;
    this.leaderships[node] = { term: durable.term, since: now };
    return now;
  }

  private checkCalm(node: number, state: ControllerState): void {
    for (const id of this.members) {
      const expected = this.rows.expected(node, id);
      // This step may have removed the member, which the rows take in only at the end of the instant.
      if (id !== node && state.status.peers[id] === undefined) continue;
      if (expected?.rule !== 2 || this.view.now < expected.since + SETTLING_TIME) continue;
      this.report.exercise('nobody-offline-when-calm');
      this.checkOnline('calm', state, id, false);
    }
  }

  private checkOnline(
    network: 'slow' | 'calm',
    state: ControllerState,
    id: number,
    hasWrongRecord: boolean,
  ): void {
    const node = state.raft.fixed.self;
    const [seen, listed] = [isOnlineLocally(state.status, node, id), isOnline(state.status, node, id)];
    if (seen && listed && !hasWrongRecord) return;
    const deed = `considers ${this.name(id)} offline, although all controllers are running and the network is ${network} and loses no messages`;
    this.blame(`nobody-offline-when-${network}`, node, deed, {
      others: [id],
      expected: 'online',
      seen: `seen ${formatStatus(seen)}, listed ${formatStatus(listed)}${hasWrongRecord ? ', recorded offline' : ''}`,
    });
  }
}
