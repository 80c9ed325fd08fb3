import { SECOND } from '../../../sim/index.ts';
import type { Fault, Micros, ViolationDetail, WorldProfile } from '../../../sim/index.ts';
import { duration } from '../../../sim/format/text/number-format.ts';
import type { ClientOutcome } from '../../nodes/raft-cluster/client-state.ts';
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
import type { Configuration, Reporter, View, ClusterContext } from '../cluster.ts';
import { hasRunningMajority } from '../availability/majority.ts';
import { isActiveAs, votersIn } from '../tracking/log-reading.ts';
import { SLOW_CLOCK } from './unserved-operations.ts';
import { UndisturbedPeriod } from '../availability/undisturbed.ts';
import { declared, eventually } from '../declaration.ts';
import { OpenRequests, isReadOrWrite } from '../tracking/open-requests.ts';
import type { ClientRequest, RequestListener } from '../tracking/open-requests.ts';
import { Checker, familyOf } from '../checker.ts';

const SERVING = declared({ tier: 'guarantee', subject: 'cluster' }, [
  eventually(
    'serves',
    'While no fault is active, a cluster with a majority serves operations with any timeouts that the scenario states, provided that clients keep trying for longer than an election and one request to each member can take. Of 40 or more reads, or writes, it serves at least a quarter, unless timeouts or the session limit are drawn, or health checks use only TCP. A cluster that has served clients, and fails them after the faults, still has a running majority when the run is over.',
    ['C4', 'S0.7', 'S3.3'],
  ),
]);

/**
 * The minimum number of failed client operations for a violation, because fewer may be bad luck. A single
 * client starts this many operations after the faults.
 */
const MIN_FAILURES = 4;

/** The number of consecutive saves for which the elections in {@link leaderReturnsWithin} may have to wait. */
const SAVES_PER_ELECTION = 40;

/** The number of reads or writes below which a low share of served ones may be due to chance. */
const MIN_OPERATIONS = 40;

/** The share of served operations below which a cluster is out of service for its clients. */
const MIN_SHARE = 0.25;

/**
 * Checks serves at the end of the run. It makes three promises:
 *
 * - While no fault is active and a majority runs, waiting clients get an operation served within the bound. A violation
 *   needs four failed or pending operations. A session error counts as served, and a client that the balancer's
 *   settings keep from the leader is exempt.
 * - In those periods, a quarter of the reads and of the writes is served. This needs 40 operations of the kind and
 *   periods that add up to the bound. Drawn timeouts, a drawn session limit or TCP health checks exempt the run.
 * - If clients were served once and fail after the faults, a majority that could elect a leader still runs a bound
 *   later. No election is required. A cluster that was bootstrapped beside another is exempt.
 *
 * No stated setting exempts the first promise. Drawn timeouts that are too short for the network or its loss exempt the
 * first two, because swarm scenarios draw unworkable ones on purpose. The third holds even then, as no timeout loses a
 * disk.
 */
class ServingMonitor extends Checker implements RequestListener {
  private readonly undisturbed = new UndisturbedPeriod(this.context, this.view);
  private readonly requests: OpenRequests = this.use(OpenRequests.of(this.view, this));
  private readonly isChecked = isServiceExpected(this.context);
  private readonly bound = servedWithin(this.context, memberNodes(this.view).length);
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
  /** The reason of each operation that has failed since `restart` last reset `waited`. */
  private reasons: string[] = [];
  /** The outcomes of the operations that started and ended while the cluster was undisturbed: null, or why one has failed. */
  private readonly outcomes = { writes: [] as (string | null)[], reads: [] as (string | null)[] };
  /** Whether the last reset of `waited` was for an operation served by an undisturbed cluster. */
  private served = false;
  /** Whether any client has ever been served. */
  private everServed = false;
  /** The true time since which there has been neither a fault nor a missing majority, or Infinity. */
  private clearSince: Micros = Infinity;
  /** The total length of all such periods in the run. `restart` does not reset it. */
  private clearFor: Micros = 0;
  /** The number of operations that have failed since the recovery began. */
  private failedSince = 0;
  /** The number of elections won in the run, which is used only for hints. */
  private leaders = 0;
  /** The most voters of any configuration so far, and the latest configuration, whose members may lose their disks. */
  private maxVoters = 0;
  private latest: Configuration = { index: 0, members: [] };

  constructor(context: ClusterContext, view: View, report: Reporter) {
    super(context, view, report);
    if (this.isChecked) this.waits.every(SECOND, () => this.sample(), 0);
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
    const failure = 'reason' in body ? body.reason : null;
    // An operation that its overloaded client has refused at once says nothing about the cluster.
    if (request.at >= this.clearSince && !(failure === 'OVERLOADED' && request.at === this.view.now))
      this.outcomes[request.op === 'get' ? 'reads' : 'writes'].push(failure);
    // Session errors arise when a write is applied, so they come from a working cluster with too many clients.
    if (failure !== null && failure !== 'SESSION_EXPIRED' && failure !== 'STALE_SEQUENCE') {
      this.reasons.push(failure);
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
    this.recordConfigurations();
    if (this.canServe()) return;
    this.restart();
    this.clearSince = Math.max(this.undisturbed.from, this.view.now);
  }

  onEnd(): void {
    if (this.checkLostForGood() || !this.isChecked) return;
    this.accumulate();
    const failures = this.reasons.length + this.pending;
    const failed = this.waited >= this.bound && failures >= MIN_FAILURES && this.canServe();
    if (this.served || failed) this.report.exercise('serves');
    if (!failed) return this.checkShare();
    const reasons = [
      ...tally(this.reasons),
      ...(this.pending > 0 ? [`${this.pending} × no response yet`] : []),
    ];
    this.violateWithHints({
      message: `No client has been served for ${this.waited} µs of waiting, although no fault is active and a majority is running.`,
      expected: `an operation served within ${this.bound} µs of waiting`,
      seen: `${failures} failed operations: ${reasons.join(', ')}`,
      since: this.view.now - this.waited,
    });
  }

  private checkShare(): void {
    const { drawnTimeouts, drawnSessionLimit, balancer } = this.context;
    // TCP checks can send all clients to followers, which the run's report points out.
    if (drawnTimeouts === true || drawnSessionLimit === true || balancer?.check === 'tcp') return;
    // A short period is biased: operations that fail at once have ended, and served ones have not.
    if (this.clearFor < this.bound) return;
    for (const what of ['writes', 'reads'] as const) {
      const total = this.outcomes[what].length;
      const reasons = this.outcomes[what].filter((reason) => reason !== null);
      if (total < MIN_OPERATIONS || total - reasons.length >= MIN_SHARE * total) continue;
      if (!this.served) this.report.exercise('serves');
      return this.violateWithHints({
        message: `Only ${total - reasons.length} of ${total} ${what} were served while no fault was active and a majority ran.`,
        expected: 'at least one of four served',
        seen: `not served: ${tally(reasons).join(', ')}${what === 'writes' ? '; a write whose outcome is unknown may have taken effect' : ''}`,
      });
    }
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
    if (this.context.isLaterCluster === true || this.canServe()) return false;
    this.recordConfigurations();
    const lost = votersIn(this.latest.members, (voter) => !isActiveAs(this.stateOf(voter.id), voter));
    this.report.exercise('serves');
    this.violate('serves', null, {
      message:
        'The cluster can never serve again: the nodes that are left are not a majority of the voters in their configuration, so none of them can become leader.',
      expected: 'a majority of the voters, with their disks',
      seen: `${this.failedSince + this.pending} failed operations since everything was repaired`,
      since: view.recoveryFrom,
      // After losing half of its largest number of voters, no cluster of that size could continue.
      cause:
        2 * lost >= this.maxVoters
          ? 'Too many voters have lost their disks.'
          : 'After membership changes, too many of the remaining voters have lost their disks.',
    });
    return true;
  }

  private recordConfigurations(): void {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const configuration = this.stateOf(node)?.configuration;
      if (configuration === undefined || configuration.members.length === 0) continue;
      this.maxVoters = Math.max(this.maxVoters, votersIn(configuration.members));
      if (configuration.index >= this.latest.index) this.latest = configuration;
    }
  }

  private accumulate(): void {
    const { now } = this.view;
    if (now > this.clearSince) this.clearFor += now - Math.max(this.countedUntil, this.clearSince);
    const since = Math.max(this.countedUntil, this.undisturbed.from);
    if (now > since && this.isWaiting()) this.waited += now - since;
    this.countedUntil = now;
  }

  /** Returns whether a client is waiting, other than one that its load balancer's settings keep from the leader. */
  private isWaiting(): boolean {
    const waits = (each: ClientRequest): boolean =>
      isReadOrWrite(each) && !isKeptFromLeader(this.view, each.client);
    return this.requests.find(waits) !== undefined;
  }

  private violateWithHints(detail: Omit<ViolationDetail, 'node'>): void {
    const timeouts = insufficientTimeouts(this.context).join(' and ');
    this.violate('serves', null, {
      ...detail,
      message: detail.message + describeObstacles(this.context.profile, this.leaders, this.view.now),
      ...(timeouts !== '' && { remedy: `For this network and these disks, raise ${timeouts}.` }),
    });
  }

  private restart(): void {
    this.waited = 0;
    this.reasons = [];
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

function isServiceExpected(context: ClusterContext): boolean {
  if (context.clientAttemptTimeout === undefined) return false;
  return context.drawnTimeouts !== true || (areTimeoutsSufficient(context) && leaseAllowsForLoss(context));
}

/** Returns the waiting time without a served operation after which the property is violated. */
function servedWithin(context: ClusterContext, members: number): Micros {
  const elections = leaderReturnsWithin(context) + SAVES_PER_ELECTION * context.profile.disk.latency[1];
  const attempts = SLOW_CLOCK * (members + 1) * (context.clientAttemptTimeout ?? 0);
  // An operation needs four messages, each of which may be lost: the request, the append, and their responses.
  const arrives = 1 - context.profile.network.loss;
  return Math.ceil((elections + attempts) / (arrives * arrives * arrives * arrives));
}

/** Formats each distinct reason with its count, the most frequent first. */
function tally(reasons: readonly string[]): string[] {
  const groups = [...Map.groupBy(reasons, (reason) => reason)].sort((a, b) => b[1].length - a[1].length);
  return groups.map(([reason, { length }]) => `${length} × ${reason}`);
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

/** The family with the property that clients are served at all. */
export const serving = familyOf('serving', SERVING, ServingMonitor);
