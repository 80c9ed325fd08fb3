import { isMember } from '../../../core/raft/index.ts';
import { MILLISECOND, measureTime } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asImage } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import {
  everywhereWithin,
  leaderReturnsWithin,
  leadersAreSteady,
  isLivenessChecked,
  longestRoundTrip,
} from '../bounds.ts';
import type { ClusterFamily, Payload, Reporter, View, ClusterContext } from '../cluster.ts';
import { hasWorkingMajority } from '../availability/majority.ts';
import { UnservedOperations } from './unserved-operations.ts';
import { LogGrowth, reachabilityIn, whyUnsettled } from './settled.ts';
import type { Obstacle } from '../../../sim/checks/property/acceptance-result.ts';
import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { isUp } from '../../nodes/balancer/server-health.ts';
import { BALANCER } from '../../nodes/raft-cluster/system.ts';
import { lastIndexOf } from '../tracking/log-reading.ts';
import { balancerOf } from '../tracking/balancer-of.ts';
import { declared, eventually } from '../declaration.ts';
import { Checker } from '../checker.ts';

const RECOVERY = declared({ tier: 'guarantee', subject: 'cluster' }, [
  eventually(
    'recovers',
    'Within the bounds after the last fault, the reachable members know the same leader, no change is in flight, their logs and states are equal, every client has its response, a new write and a linearizable read are served to every client whose own settings and network permit that, the term no longer grows, and no backlog remains.',
    ['C4', 'S0.7', 'S3.3'],
  ),
]);

/** Returns the family with the property that the cluster recovers once the faults are over. */
export function recovery(context: ClusterContext): ClusterFamily {
  return {
    name: 'recovery',
    properties: RECOVERY,
    monitor(view, report) {
      // Without a quiet period before it, the acceptance phase alone decides the property.
      const hasQuietPeriod = context.acceptance === undefined || context.acceptance.from > view.recoveryFrom;
      return hasQuietPeriod && isLivenessChecked(context) ? new RecoveryMonitor(context, view, report) : {};
    },
  };
}

/** The shortest interval between checks, which limits the precision of `recoveryMs`. */
const MIN_CHECK_INTERVAL = 100 * MILLISECOND;

/**
 * The number of times that the monitor checks the cluster during the time allowed for recovery. There are
 * fewer checks if they would be closer than {@link MIN_CHECK_INTERVAL}.
 */
const CHECKS_PER_BOUND = 100;

/**
 * The factor by which checks become rarer once the cluster has one leader and equal members, until a client
 * starts an operation.
 */
const SETTLED_SLOWDOWN = 10;

/**
 * Checks recovers: once a leader is due after the last fault, and after the start of the last client operation, the
 * cluster is settled at least once. It then has one leader with a lease, nothing in flight, and reachable members that
 * equal the leader. Its term no longer grows, and each client's new reads and writes are served.
 *
 * - A run is exempt if its timeouts are too short for its network and disks, or its profile has over 5 % loss, a
 *   bandwidth limit or saves over 100 ms. So is one whose quiet period is too short, or that has no connected majority
 *   or more than nine voters.
 * - A member gets a round trip for each batch of entries that it lacks at the end of the faults, or when it joins
 *   later. If it still lags at the end, and that time has not passed, the run checks the others and is no evidence.
 * - The term may grow after a transfer, or if loss, saves over 10 ms or a short lease can depose a leader.
 * - A failed operation is exempt if its client has another read, or write, served. It is also exempt if random loss, a
 *   short client timeout, a queue left from the faults, a drawn session limit or the balancer's settings explain it.
 */
class RecoveryMonitor extends Checker {
  readonly sendsOf = ['timeout-now'];
  private readonly bound = leaderReturnsWithin(this.context);
  private readonly settlingTime = settlingTimeOf(this.context);
  private readonly checkInterval = Math.max(MIN_CHECK_INTERVAL, Math.ceil(this.bound / CHECKS_PER_BOUND));
  private readonly growth = new LogGrowth(everywhereWithin(this.context));
  private readonly time = new RecoveryTime(this.settlingTime + SETTLED_SLOWDOWN * this.checkInterval);
  private readonly unserved = this.use(new UnservedOperations(this.context, this.view, this.report));
  /** The last true time before the acceptance phase, or Infinity if the quiet period lasts until the run ends. */
  private readonly quietUntil = (this.context.acceptance?.from ?? Infinity) - 1;
  /** The true time from which everything works again. It can be postponed until `term` is set. */
  private from = this.view.recoveryFrom;
  /**
   * The highest term at the time by which a leader had to be back after the faults, or -1 before that time.
   */
  private term = -1;
  /**
   * Whether a leader has sent TimeoutNow, the only kind in `sendsOf`. Such a transfer excuses a higher term.
   * When `term` is set, it stays true only for a transfer that is still in progress.
   */
  private handedOver = false;
  /** The highest term in which a leader has sent TimeoutNow. */
  private handedOverIn = -1;
  /**
   * The true time of the first check from `due` on that found the cluster settled, or -1. If a client starts
   * an operation later, the next check decides again.
   */
  private settledAt = -1;
  /** Why the cluster was not settled. It is null exactly while `settledAt` is not -1. */
  private missing: Obstacle | null = { nodes: [], what: 'not checked yet' };
  /** The true time of the next check. */
  private nextCheckAt = Infinity;
  /** By node: its incarnation at the last check, and the true time by which that must have caught up. */
  private readonly catchUps: { readonly incarnation: number | undefined; readonly due: Micros }[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    super(context, view, report);
    this.unserved.due = this.due;
    this.checkBy(this.from);
  }

  /** The true time by which a leader must be back. */
  private get due(): Micros {
    return this.from + this.bound;
  }

  /** Checks soon after an operation, because with random message loss the cluster may be settled only briefly. */
  onRequest(_node: number, _id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'operation' && this.term >= 0) this.checkBy(this.view.now + this.checkInterval);
  }

  onSend(_from: number, _to: number, payload: Payload): void {
    this.handedOver = true;
    if (payload.kind === 'timeout-now') this.handedOverIn = Math.max(this.handedOverIn, payload.term);
  }

  onConditions(): void {
    if (this.view.now < this.view.recoveryFrom || this.term >= 0) return;
    const { clearFrom } = this.connectivity;
    if (clearFrom <= this.view.now || clearFrom <= this.from) return;
    // On ordered links, messages that were sent while they were slow have yet to arrive.
    this.from = clearFrom;
    this.unserved.due = this.due;
  }

  private sample(): void {
    const { now } = this.view;
    // An earlier check has replaced this wake-up.
    if (now < this.nextCheckAt) return;
    if (now >= this.quietUntil) {
      this.nextCheckAt = Infinity;
      if (now === this.quietUntil) this.conclude();
      return;
    }
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const image = asImage(this.view.durable(node));
      const [incarnation, known] = [image?.incarnation, this.catchUps[node]];
      if (known !== undefined && known.incarnation === incarnation) continue;
      const time = this.catchUpTime(image === undefined ? 0 : lastIndexOf(image.log));
      this.catchUps[node] = { incarnation, due: Math.max(now, this.due) + time };
    }
    const isPastBound = now >= this.due;
    if (isPastBound && this.term < 0) {
      this.term = this.highestTerm();
      this.handedOver = this.handedOverIn >= this.term;
    }
    const settled = this.checkSettled(isPastBound);
    const next = now + (settled ? SETTLED_SLOWDOWN * this.checkInterval : this.checkInterval);
    this.nextCheckAt = Infinity;
    this.checkBy(Math.min(next, isPastBound ? Infinity : this.due, this.quietUntil));
  }

  private checkBy(at: number): void {
    if (at >= this.nextCheckAt) return;
    this.nextCheckAt = at;
    this.report.wakeAt(at, () => this.sample());
  }

  onEnd(): void {
    if (this.quietUntil === Infinity) this.conclude();
  }

  private conclude(): void {
    const { view } = this;
    if (this.term < 0 || view.now < this.due + 2 * this.settlingTime) return;
    if (!hasWorkingMajority(view, this.connectivity, this.from)) return;
    this.checkSettled(true);
    const isWaiting = this.missing !== null;
    const all = reachabilityIn(view, this.connectivity);
    const mayLag = (leader: number, node: number): boolean =>
      view.now < (this.catchUps[node]?.due ?? 0) &&
      (this.stateOf(node)?.commit ?? 0) < (this.stateOf(leader)?.commit ?? 0);
    const reaches = (leader: number, node: number): boolean =>
      all.reaches(leader, node) && !mayLag(leader, node);
    const missing = isWaiting ? whyUnsettled(view, { ...all, reaches }, this.growth) : null;
    const reasons: Obstacle[] = [];
    if (missing !== null) reasons.push(missing);
    const grown = this.highestTerm();
    if (leadersAreSteady(this.context) && !this.handedOver && grown > this.term)
      reasons.push({
        nodes: [],
        what: `the term has grown from ${this.term} to ${grown} since a leader was due`,
      });
    reasons.push(...this.unserved.outstanding());
    if (reasons.length === 0 && isWaiting) return;
    this.report.exercise('recovers');
    if (reasons.length === 0) {
      const at = this.time.from;
      if (at >= 0) measureTime(this.report, 'recoveryMs', { at: view.recoveryFrom }, { at });
      return;
    }
    const balancer = describeIdleBalancer(view);
    if (balancer !== null) reasons.unshift({ nodes: [], what: balancer });
    this.violate('recovers', null, {
      message: `The cluster has not recovered ${view.now - view.recoveryFrom} µs after the last fault.`,
      expected: 'a settled cluster, and clients that are served',
      seen: reasons.map(({ what }) => what).join('; '),
      since: view.recoveryFrom,
      subject: reasons.flatMap(({ nodes }) => nodes.map((node) => this.name(node))),
      ...(reasons[0] === undefined ? {} : { cause: reasons[0].what }),
    });
  }

  /** Returns the time in which a log that ends at `last` can get all entries of the others, or a snapshot and the rest. */
  private catchUpTime(last: number): Micros {
    const { options, profile } = this.context;
    let lacking = 0;
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const log = asImage(this.view.durable(node))?.log;
      if (log !== undefined) lacking = Math.max(lacking, lastIndexOf(log) - Math.max(last, log.baseIndex));
    }
    const exchange = longestRoundTrip(this.context) + profile.disk.latency[1];
    return Math.ceil(lacking / options.maxAppendEntries) * exchange + this.settlingTime;
  }

  private checkSettled(isPastBound: boolean): boolean {
    const { now } = this.view;
    const missing = whyUnsettled(this.view, reachabilityIn(this.view, this.connectivity), this.growth);
    this.time.record(now, missing === null, this.highestTerm(), this.handedOver);
    if (isPastBound && (this.settledAt < 0 || this.unserved.lastStartedAt > this.settledAt)) {
      this.missing = missing;
      this.settledAt = missing === null ? now : -1;
    }
    return missing === null;
  }

  private highestTerm(): number {
    let highest = 0;
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = this.stateOf(node);
      if (state !== undefined && isMember(state)) highest = Math.max(highest, state.durable.term);
    }
    return highest;
  }
}

/** Returns the time that a cluster with a leader needs to settle. */
function settlingTimeOf(context: ClusterContext): Micros {
  const { heartbeatTimeout, heartbeatInterval } = context.options;
  const exchange = longestRoundTrip(context) + 4 * context.profile.disk.latency[1];
  return 2 * heartbeatTimeout + 8 * heartbeatInterval + 10 * exchange;
}

/** Describes a load balancer that has marked all servers down, so that it serves no client, or returns null. */
function describeIdleBalancer(view: View): string | null {
  const balancer = balancerOf(view);
  if (balancer === undefined) return null;
  const { settings } = balancer.fixed;
  const { inter, timeout = inter } = settings;
  if (balancer.backends.some(({ health }) => isUp(health, settings))) return null;
  return `${BALANCER} considers all servers down: their health checks fail, or take longer than ${durationOfMicros(timeout)}`;
}

/**
 * Determines from periodic checks when a cluster settled for good. Client operations unsettle it briefly all
 * the time, which is not a relapse; a new term or a lasting disturbance is one.
 */
export class RecoveryTime {
  /**
   * The longest time, in microseconds, for which members may differ because of ordinary client operations
   * before the recovery counts as starting again.
   */
  private readonly tolerance: Micros;
  /**
   * The true time since which the cluster counts as recovered: that of the first check that found it settled
   * after the last new term or lasting disturbance. It is -1 if there is none.
   */
  from: Micros = -1;
  /** The time of the last settled check. `term` is the highest term at that time. */
  private seen: Micros = -1;
  private term = -1;

  constructor(tolerance: Micros) {
    this.tolerance = tolerance;
  }

  /**
   * Records a check: whether the cluster was settled, its highest term, and whether a transfer may have
   * raised that term.
   */
  record(now: Micros, settled: boolean, term: number, handedOver: boolean): void {
    if (now - this.seen > this.tolerance || (term > this.term && !handedOver)) this.from = -1;
    if (!settled) return;
    if (this.from < 0) this.from = now;
    this.seen = now;
    this.term = term;
  }
}
