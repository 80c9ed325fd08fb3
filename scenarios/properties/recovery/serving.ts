import { SECOND } from '../../../sim/index.ts';
import type { Fault, Micros, WorldProfile } from '../../../sim/index.ts';
import { duration } from '../../../sim/format/text/number-format.ts';
import type { ClientOutcome } from '../../nodes/raft-cluster/client-state.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import {
  SLOW_SAVE,
  leaderReturnsWithin,
  leaseAllowsForLoss,
  areTimeoutsSufficient,
  insufficientTimeouts,
} from '../bounds.ts';
import { isKeptFromLeader } from '../tracking/balancer-of.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Configuration,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { hasRunningMajority } from '../availability/majority.ts';
import { isActiveAs, votersIn } from '../tracking/log-reading.ts';
import { ServedShare } from './served-share.ts';
import { UndisturbedPeriod } from '../availability/undisturbed.ts';
import { declared } from '../declaration.ts';
import { OpenRequests, isReadOrWrite } from '../tracking/open-requests.ts';
import type { ClientRequest, RequestListener } from '../tracking/open-requests.ts';

/** The property that {@link serving} checks. */
const SERVING = declared({ tier: 'guarantee', subject: 'cluster' }, [
  {
    id: 'serves',
    sentence:
      'While no fault is active, a cluster with a majority serves operations under any settings, provided that clients keep trying for longer than an election and one request to each member can take. It serves at least a quarter of the reads and of the writes. A cluster that has served clients can still elect a leader when the run is over.',
    requirements: ['C4', 'S0.7', 'S3.3'],
    kind: 'eventually',
  },
]);

/**
 * Returns the family with the property that clients are served at all. Unlike the other liveness properties,
 * it applies to any settings that a scenario states. Only randomly drawn timeouts are exempt if they are too
 * short, because swarm scenarios draw unworkable ones on purpose to test safety.
 */
export function serving(context: ClusterContext): ClusterFamily {
  return {
    name: 'serving',
    properties: SERVING,
    monitor: (view, report) => new ServingMonitor(context, view, report),
  };
}

/**
 * The minimum number of failed client operations for a violation, because fewer may be bad luck. A single
 * client starts this many operations after the faults.
 */
const MIN_FAILURES = 4;

/**
 * The number of consecutive saves for which the elections in {@link leaderReturnsWithin} may have to wait.
 */
const SAVES_PER_ELECTION = 40;

/** The factor by which a slow clock can lengthen a client's timeouts. */
const SLOW_CLOCK = 1.1;

/**
 * Accumulates the time for which clients wait without being served by an undisturbed cluster, and checks it
 * at the end of the run.
 */
class ServingMonitor implements ClusterMonitor, RequestListener {
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly report: Reporter;
  private readonly undisturbed: UndisturbedPeriod;
  private readonly diagnosis: MajorityLossDiagnosis;
  private readonly isChecked: boolean;
  /** The waiting time without a served operation after which the property is violated. */
  private readonly bound: Micros;
  private readonly requests: OpenRequests;
  /**
   * The time for which clients have had pending operations since one was last served, or since the cluster
   * became able to serve.
   */
  private waited: Micros = 0;
  /**
   * The true time up to which `waited` and `clearFor` are counted. Call `accumulate` before changing `requests`,
   * `clearSince` or `undisturbed.from`, because it applies their values to all the time since then.
   */
  private countedUntil: Micros = 0;
  /** The number of operations that have failed since `restart` last reset `waited`, by reason. */
  private readonly reasons = new Map<string, number>();
  /** Whether the last reset of `waited` was for an operation served by an undisturbed cluster. */
  private served = false;
  /** Whether any client has ever been served. */
  private everServed = false;
  /**
   * The shares of served operations. Null with drawn timeouts, a drawn session limit or TCP health checks,
   * under which a low share is expected.
   */
  private readonly share: ServedShare | null;
  /** The true time since which there has been neither a fault nor a missing majority, or Infinity. */
  private clearSince: Micros = Infinity;
  /** The total length of all such periods in the run. `restart` does not reset it. */
  private clearFor: Micros = 0;
  /** The number of operations that have failed since the recovery began. */
  private failedSince = 0;
  /** The number of elections won in the run, which is used only for hints. */
  private leaders = 0;
  private readonly context: ClusterContext;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.context = context;
    this.undisturbed = new UndisturbedPeriod(context, view);
    this.requests = OpenRequests.of(view, this);
    this.parts = [this.requests];
    this.diagnosis = new MajorityLossDiagnosis(view);
    const members = memberNodes(view).length;
    const withoutLosses =
      leaderReturnsWithin(context) +
      SAVES_PER_ELECTION * context.profile.disk.latency[1] +
      SLOW_CLOCK * (members + 1) * (context.clientAttemptTimeout ?? 0);
    const arrives = 1 - context.profile.network.loss;
    // An operation needs four messages, each of which may be lost: the request, the append, and their
    // responses.
    this.bound = Math.ceil(withoutLosses / (arrives * arrives * arrives * arrives));
    const hopeless =
      context.drawnTimeouts === true && !(areTimeoutsSufficient(context) && leaseAllowsForLoss(context));
    this.isChecked = context.clientAttemptTimeout !== undefined && !hopeless;
    // TCP checks can send all clients to followers, which the run's report points out.
    this.share =
      context.drawnTimeouts === true ||
      context.drawnSessionLimit === true ||
      context.balancer?.check === 'tcp'
        ? null
        : new ServedShare();
    if (this.isChecked) report.wakeAt(0, () => this.sample());
  }

  /** The number of pending reads and writes. */
  private get pending(): number {
    return this.requests.all.filter(isReadOrWrite).length;
  }

  onOpen(request: ClientRequest): void {
    if (isReadOrWrite(request)) this.accumulate();
  }

  onClose(request: ClientRequest, body: ClientOutcome | null): void {
    if (!isReadOrWrite(request)) return;
    this.accumulate();
    if (body === null) return;
    this.share?.onOutcome(request, 'reason' in body ? body.reason : null, this.view.now, this.clearSince);
    const reason = reasonOf(body);
    if (reason !== null) {
      this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + 1);
      if (this.view.now >= this.view.recoveryFrom) this.failedSince += 1;
      return;
    }
    this.restart();
    // Another cluster has ended the operation, which says nothing about this one.
    if (body.status === 'done') return;
    this.everServed = true;
    this.served = this.view.now >= this.undisturbed.from;
  }

  onNote(_node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-gained') this.leaders += 1;
  }

  onFault(fault: Fault, ended: boolean): void {
    this.undisturbed.onFault(fault, ended);
  }

  onConditions(): void {
    this.accumulate();
    const { from } = this.undisturbed;
    this.undisturbed.refresh();
    if (this.undisturbed.from === from) return;
    this.restart();
    this.clearSince = this.undisturbed.from;
  }

  /**
   * Restarts the waiting time while no majority runs, because a bootstrap or the replacement of a majority
   * has no time limit.
   */
  private sample(): void {
    this.accumulate();
    this.diagnosis.sample();
    if (!this.canServe()) {
      this.restart();
      this.clearSince = Math.max(this.undisturbed.from, this.view.now);
    }
    this.report.wakeAt(this.view.now + SECOND, () => this.sample());
  }

  onEnd(): void {
    if (this.checkLostForGood()) return;
    if (!this.isChecked) return;
    this.accumulate();
    const failures = [...this.reasons.values()].reduce((sum, times) => sum + times, this.pending);
    const failed = this.waited >= this.bound && failures >= MIN_FAILURES && this.canServe();
    if (this.served || failed) this.report.exercise('serves');
    if (!failed) {
      this.checkShare();
      return;
    }
    const reasons = [...this.reasons].sort((a, b) => b[1] - a[1]).map(([why, times]) => `${times} × ${why}`);
    if (this.pending > 0) reasons.push(`${this.pending} × no response yet`);
    this.report.violate('serves', {
      node: null,
      message: `No client has been served for ${this.waited} µs of waiting, although no fault is active and a majority is running.${this.obstacleHints()}`,
      expected: `an operation served within ${this.bound} µs of waiting`,
      seen: `${failures} failed operations: ${reasons.join(', ')}`,
      since: this.view.now - this.waited,
      ...this.timeoutHint(),
    });
  }

  private checkShare(): void {
    const poor = this.share?.findPoorService() ?? null;
    // A short period is biased: operations that fail at once have ended, and served ones have not.
    if (poor === null || this.clearFor < this.bound) return;
    const { what, total, served, reasons } = poor;
    if (!this.served) this.report.exercise('serves');
    this.report.violate('serves', {
      node: null,
      message: `Only ${served} of ${total} ${what} were served while no fault was active and a majority ran.${this.obstacleHints()}`,
      expected: 'at least one of four served',
      seen: `not served: ${reasons.map(([why, times]) => `${times} × ${why}`).join(', ')}${what === 'writes' ? '; a write whose outcome is unknown may have taken effect' : ''}`,
      ...this.timeoutHint(),
    });
  }

  /**
   * Reports a violation and returns true if the cluster can never serve again. At the end of the recovery,
   * all nodes run, all links work, and no fault or operator request follows. A majority that is missing then,
   * after lost disks or a wrong removal, stays missing.
   */
  private checkLostForGood(): boolean {
    const { view } = this;
    const waits = this.failedSince + this.pending > 0;
    if (!this.everServed || !waits || view.now < view.recoveryFrom + this.bound) return false;
    if (this.context.isLaterCluster === true || hasRunningMajority(view, () => true)) return false;
    this.report.exercise('serves');
    this.report.violate('serves', {
      node: null,
      message:
        'The cluster can never serve again: the nodes that are left are not a majority of the voters in their configuration, so none of them can become leader.',
      expected: 'a majority of the voters, with their disks',
      seen: `${this.failedSince + this.pending} failed operations since everything was repaired`,
      since: view.recoveryFrom,
      cause: this.diagnosis.cause(),
    });
    return true;
  }

  /**
   * Accumulates the time since the last call in which clients were waiting and the cluster was undisturbed.
   */
  private accumulate(): void {
    const { now } = this.view;
    if (now > this.clearSince) this.clearFor += now - Math.max(this.countedUntil, this.clearSince);
    const since = Math.max(this.countedUntil, this.undisturbed.from);
    if (now > since && this.isWaiting()) this.waited += now - since;
    this.countedUntil = now;
  }

  /**
   * Returns whether a client is waiting, other than one that its load balancer's settings keep from the
   * leader.
   */
  private isWaiting(): boolean {
    const waits = (each: ClientRequest): boolean =>
      isReadOrWrite(each) && !isKeptFromLeader(this.view, each.client);
    return this.requests.find(waits) !== undefined;
  }

  private timeoutHint(): { readonly remedy?: string } {
    const timeouts = insufficientTimeouts(this.context);
    return timeouts.length === 0
      ? {}
      : { remedy: `For this network and these disks, raise ${timeouts.join(' and ')}.` };
  }

  private obstacleHints(): string {
    return describeObstacles(this.context.profile, this.leaders, this.view.now);
  }

  private restart(): void {
    this.waited = 0;
    this.reasons.clear();
    this.served = false;
  }

  /**
   * Returns whether a majority is running. A node that waits for its disk counts, because no save may outlast
   * the fault that slowed it.
   */
  private canServe(): boolean {
    return hasRunningMajority(this.view, () => true);
  }
}

/** Returns the reason why an operation was not served, or null if it was. */
function reasonOf(outcome: ClientOutcome): string | null {
  if (!('reason' in outcome)) return null;
  // Session errors arise when a write is applied, so they come from a working cluster with too many clients.
  const isSessionError = outcome.reason === 'SESSION_EXPIRED' || outcome.reason === 'STALE_SEQUENCE';
  return isSessionError ? null : outcome.reason;
}

/**
 * The highest number of leaders in a run that its first election and a few transfers can explain. More are
 * reported as a possible reason why clients are not served.
 */
const MANY_LEADERS = 5;

/**
 * Returns hints on what keeps a cluster without faults from serving, as far as the profile and the number of
 * leaders reveal it. Each sentence is preceded by a space.
 */
export function describeObstacles({ disk, network }: WorldProfile, leaders: number, now: Micros): string {
  const found: string[] = [];
  if (leaders > MANY_LEADERS) found.push(`There were ${leaders} leaders in ${duration(now / 1000)}.`);
  const save = disk.latency[1];
  if (save > SLOW_SAVE) {
    found.push(
      `A save takes up to ${duration(save / 1000)}, and each waits for the one before: use faster disks, or longer timeouts.`,
    );
  }
  if (network.bandwidth !== undefined) {
    found.push(`A link carries ${network.bandwidth} B/s, and messages wait where it is full.`);
  }
  return found.map((sentence) => ` ${sentence}`).join('');
}

/**
 * Explains why a cluster has lost its majority for good. If at least half of its largest number of voters
 * have lost their disks, no cluster of that size could continue. Otherwise, membership changes have
 * contributed.
 */
class MajorityLossDiagnosis {
  private readonly view: View;
  /** The largest number of voters in any member's configuration so far. */
  private maxVoters = 0;
  /**
   * The latest configuration so far. It is remembered because the members that have it may lose their disks.
   */
  private latest: Configuration = { index: 0, members: [] };

  constructor(view: View) {
    this.view = view;
  }

  sample(): void {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const { configuration } = asMember(this.view.state(node)) ?? {};
      if (configuration === undefined || configuration.members.length === 0) continue;
      this.maxVoters = Math.max(this.maxVoters, votersIn(configuration.members));
      if (configuration.index >= this.latest.index) this.latest = configuration;
    }
  }

  cause(): string {
    this.sample();
    const lost = this.latest.members.filter(
      (member) => member.suffrage === 'voter' && !isActiveAs(asMember(this.view.state(member.id)), member),
    );
    return 2 * lost.length >= this.maxVoters
      ? 'Too many voters have lost their disks.'
      : 'After membership changes, too many of the remaining voters have lost their disks.';
  }
}
