import { isOnline } from '../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../core/controller/index.ts';
import { asController } from '../../../raft-cluster/types.ts';
import type { Reporter, View, ClusterContext } from '../../cluster.ts';
import { AgreedRecords, formatStatus } from './agreed-records.ts';
import type { StatusTruth, TrueStatus } from './truth.ts';
import type { Micros } from '../../../../sim/index.ts';

/** The time within which a list must show the true status (requirement S1.6), in microseconds. */
const BOUND = 3_000_000;

/** The largest share of observations that may be wrong (requirement S1.6). */
const MAX_WRONG_SHARE = 0.001;
/** The number of observations below which a share of 0.1 % is not meaningful. */
const MIN_OBSERVATIONS = 10_000;

/** The monitor's record of one ordered pair: the status that an observer lists for a subject. */
interface PairRecord {
  readonly observer: number;
  readonly subject: number;
  /** The true status on which the other fields are based. Undefined if a node of the pair is not a member. */
  truth: TrueStatus | undefined;
  /**
   * The subject's true status before its latest change, or the current one once the observer's list has shown
   * that. Undefined while the pair is exempt from the check.
   */
  previousStatus: boolean | undefined;
  /** Whether the observer's list shows the true status. */
  isCorrect: boolean;
  /**
   * Whether the observer's list is wrong after the deadline, but excused because earlier slow messages have
   * raised an average delay, and with it the offline timeout.
   */
  isExcused: boolean;
  /** Whether the deadline for the current true status has passed and has been counted. */
  isDeadlineCounted: boolean;
  /**
   * Whether the observer has lost the leader whose view of the statuses it used, and its list has not been
   * correct since.
   */
  hasLostLeader: boolean;
  /** The true time up to which the pair's observations are included in `statusAccuracy`. */
  countedUntil: Micros;
}

/**
 * Checks converges-in-3s and lists-are-right by comparing each controller's list with the true statuses. The top of
 * status-convergence.ts states the rule and its exemptions. The class also drives the check of record-converges
 * ({@link AgreedRecords}).
 *
 * A pair's reference is the node whose links decide its true status: a reachable leader, or else the observer.
 * An exempt pair has no true status (truth.ts decides that), and is neither checked nor measured. An excused
 * pair has one, and counts in `statusAccuracy`, but violates nothing. The measures are:
 *
 * - `statusConvergenceMs`: the time from a change of the true status until a list shows it. A change that it has not
 *   shown after more than 3 s, when the status changes again, counts with the time until then.
 * - `checkedConvergenceMs`: the same time, for the changes to which the 3 s bound applies.
 * - `lostLeaderMs`: the same time, for changes to offline after the observer has lost its leader.
 * - `falselyOffline`: how often a list changed to offline for a peer that had been online for 3 s or more.
 * - `statusAccuracy`: the share of observations after the deadline in which the list was correct.
 * - `statusPromised`: the share of deadlines that were not excused by an inflated average delay.
 */
export class Convergence {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly truth: StatusTruth;
  /** Whether the 3 s bound applies to this run. Otherwise, convergence is only measured. */
  private readonly isBoundChecked: boolean;
  /** Whether lists-are-right applies to this run, which it does even with some message loss. */
  private readonly isAccuracyChecked: boolean;
  private readonly accuracy: AccuracyCounter;
  /** The maximum one-way latency of the network profile, in microseconds. */
  private readonly maxLatency: Micros;
  private readonly records: AgreedRecords;
  /** One record per ordered pair, at the index `observer * nodeCount + subject`. */
  private readonly pairs: PairRecord[] = [];
  /** The number of 3 s convergence deadlines that have passed since the measures were last reported. */
  private deadlines = 0;
  /**
   * The number of passed convergence deadlines that were not enforced, because earlier slow messages had
   * lengthened an offline timeout.
   */
  private excusedDeadlines = 0;
  /** The count for `falselyOffline`, or null as long as no peer's list has been checked past a deadline. */
  private falselyOffline: number | null = null;
  /** Whether converges-in-3s has been violated. Only the first violation is reported. */
  private hasFailed = false;

  constructor(
    context: ClusterContext,
    view: View,
    report: Reporter,
    truth: StatusTruth,
    isBoundChecked: boolean,
    isAccuracyChecked = false,
  ) {
    this.view = view;
    this.report = report;
    this.truth = truth;
    this.isBoundChecked = isBoundChecked;
    this.isAccuracyChecked = isAccuracyChecked;
    this.accuracy = new AccuracyCounter(report);
    this.records = new AgreedRecords(context, view, report, truth, isBoundChecked, BOUND);
    this.maxLatency = context.profile.network.latency[1];
    for (let observer = 0; observer < view.nodeCount; observer += 1) {
      for (let subject = 0; subject < view.nodeCount; subject += 1) {
        this.pairs.push({
          observer,
          subject,
          truth: undefined,
          previousStatus: undefined,
          isCorrect: false,
          isExcused: false,
          isDeadlineCounted: false,
          hasLostLeader: false,
          countedUntil: 0,
        });
      }
    }
  }

  /** Reports the measures `statusAccuracy` and `statusPromised` for the time since the last call. */
  flushMeasures(): void {
    for (const pair of this.pairs) this.countObservations(pair);
    this.accuracy.flush();
    if (this.deadlines > 0)
      this.report.share('statusPromised', this.deadlines - this.excusedDeadlines, this.deadlines);
    this.deadlines = 0;
    this.excusedDeadlines = 0;
  }

  /** Checks lists-are-right at the end of the run. */
  end(): void {
    for (const pair of this.pairs) this.measureUnseenChange(pair);
    this.flushMeasures();
    if (this.falselyOffline !== null) this.report.measure('falselyOffline', this.falselyOffline);
    const { correct, total } = this.accuracy.totals;
    if (!this.isAccuracyChecked || total < MIN_OBSERVATIONS) return;
    this.report.exercise('lists-are-right');
    if (total - correct <= total * MAX_WRONG_SHARE) return;
    this.report.violate('lists-are-right', {
      node: null,
      message: `Too many statuses in the controllers' lists are still wrong 3 s or more after the last change.`,
      expected: `at least 99.9 % of ${total} observations correct`,
      seen: `${correct}`,
    });
  }

  /**
   * Restarts the 3 s deadline of each (observer, subject) pair whose true status, or one of its inputs, has
   * changed. `truth.of` returns a new object exactly then. After such a change, call this before `check`.
   */
  onTruthChange(): void {
    const { view } = this;
    // On a link that preserves order, delayed messages can put the start of a deadline in the future.
    const starts = [view.now];
    for (const pair of this.pairs) {
      const { observer, subject, truth: previous } = pair;
      const truth = this.truth.of(observer, subject);
      if (truth === previous) continue;
      this.measureUnseenChange(pair);
      this.countObservations(pair);
      const hasLeftLeader =
        previous !== undefined && previous.reference !== observer && previous.reference !== truth?.reference;
      pair.hasLostLeader = hasLeftLeader || (pair.hasLostLeader && !pair.isCorrect);
      pair.truth = truth;
      pair.previousStatus = previous?.online;
      pair.isCorrect = false;
      pair.isExcused = false;
      pair.isDeadlineCounted = false;
      if (truth !== undefined && !starts.includes(truth.since)) starts.push(truth.since);
      if (subject === this.truth.leader.node) this.records.onLeaderLinkChange(observer, subject);
      this.check(observer, subject);
    }
    this.records.onTruthChange(starts);
    for (const start of starts) this.report.wakeAt(start + BOUND);
  }

  /** Compares the status that the observer lists for the subject with the true status, unless the pair is exempt. */
  check(observer: number, subject: number): void {
    const truth = this.truth.of(observer, subject);
    if (truth?.online === undefined) return;
    const state = asController(this.view.state(observer));
    const pair = this.pairs[observer * this.view.nodeCount + subject];
    if (state === undefined || pair === undefined) return;
    const isCorrect = isOnline(state.status, observer, subject) === truth.online;
    if (truth.online && observer !== subject && this.view.now - truth.since >= BOUND)
      this.falselyOffline = (this.falselyOffline ?? 0) + (pair.isCorrect && !isCorrect ? 1 : 0);
    if (isCorrect !== pair.isCorrect) {
      // The observations up to now belong to the previous state of the list.
      this.countObservations(pair);
      pair.isCorrect = isCorrect;
      if (isCorrect) this.onConverged(pair, truth);
    }
    if (!isCorrect && this.view.now - truth.since >= BOUND) this.onWrongAfterDeadline(pair, truth, state);
  }

  /** Checks the listed status of each pair of observer and subject whose 3 s deadline has just passed. */
  wake(): void {
    for (const pair of this.pairs) {
      const truth = this.truth.of(pair.observer, pair.subject);
      if (truth?.online === undefined) continue;
      if (pair.isDeadlineCounted || this.view.now - truth.since < BOUND) continue;
      pair.isDeadlineCounted = true;
      if (this.isBoundChecked) {
        this.deadlines += 1;
        if (this.isInflated(pair, truth)) this.excusedDeadlines += 1;
        else this.report.exercise('converges-in-3s');
      }
      this.check(pair.observer, pair.subject);
    }
    this.records.wake();
  }

  /** Records that a leader has started or ended a leadership transfer. */
  onTransfer(node: number, isTransferring: boolean): void {
    this.records.onTransfer(node, isTransferring);
  }

  /** Checks record-converges for a node that has applied a change of the status records. */
  onRecordsApplied(node: number): void {
    this.records.onRecordsApplied(node);
  }

  /** Measures the convergence time of a pair whose list has just become correct. */
  private onConverged(pair: PairRecord, truth: TrueStatus): void {
    const { observer, subject, previousStatus } = pair;
    if (!truth.online && this.isSlow(observer, subject)) this.records.onLateTimeout(observer, subject);
    // A change of the inputs that leaves the status as it was has no convergence time.
    const hasFlipped = previousStatus !== undefined && previousStatus !== truth.online;
    if (hasFlipped && !this.isInflated(pair, truth)) {
      const delayMs = Math.round(Math.max(0, this.view.now - truth.since) / 1000);
      this.report.measure('statusConvergenceMs', delayMs);
      if (this.isBoundChecked && !pair.isExcused) this.report.measure('checkedConvergenceMs', delayMs);
      if (pair.hasLostLeader && !truth.online) this.report.measure('lostLeaderMs', delayMs);
    }
    pair.isExcused = false;
    pair.hasLostLeader = false;
    pair.previousStatus = truth.online;
  }

  /**
   * Measures a change that is overtaken by the next one, or by the end of the run, before the list has shown it. If
   * that took longer than the bound, the time so far counts. Otherwise, a very long timeout would leave no measurement.
   */
  private measureUnseenChange(pair: PairRecord): void {
    const { truth, previousStatus, isCorrect } = pair;
    if (isCorrect || truth?.online === undefined || previousStatus !== !truth.online) return;
    const unseenFor = this.view.now - truth.since;
    if (unseenFor > BOUND && !pair.isExcused && !this.isInflated(pair, truth))
      this.report.measure('statusConvergenceMs', Math.round(unseenFor / 1000));
  }

  /** Adds a pair's observations up to now to the accuracy. It must be called before the pair's record changes. */
  private countObservations(pair: PairRecord): void {
    const deadline = pair.truth?.online === undefined ? Infinity : pair.truth.since + BOUND;
    this.accuracy.count(Math.max(deadline, pair.countedUntil), this.view.now, pair);
    pair.countedUntil = this.view.now;
  }

  /**
   * Returns whether an average delay on which the pair's status depends exceeds the profile's maximum latency. The
   * timeout grows with that average (dynamic-threshold), so the list may then need more than 3 s.
   */
  private isInflated({ observer, subject }: PairRecord, { reference }: TrueStatus): boolean {
    if (this.isSlow(observer, subject)) return true;
    if (reference !== observer && (this.isSlow(reference, subject) || this.isSlow(observer, reference)))
      return true;
    const update = asController(this.view.state(observer))?.status.leaderReport ?? null;
    return update !== null && this.isSlow(observer, update.from);
  }

  private isSlow(from: number, to: number): boolean {
    const peer = asController(this.view.state(from))?.status.peers[to];
    return peer !== undefined && peer.delay > this.maxLatency;
  }

  /** Reports a list that is wrong after its deadline, unless an exemption applies. */
  private onWrongAfterDeadline(pair: PairRecord, truth: TrueStatus, state: ControllerState): void {
    const { observer, subject } = pair;
    const isExcused = this.isInflated(pair, truth);
    if (isExcused !== pair.isExcused) this.countObservations(pair);
    pair.isExcused = isExcused;
    if (isExcused || this.hasFailed || !this.isBoundChecked) return;
    this.hasFailed = true;
    this.flushMeasures();
    const { view } = this;
    const reference =
      truth.reference === observer
        ? 'by its own evidence'
        : `with ${view.name(truth.reference)} as leader in reach`;
    const source =
      state.status.leaderReport === null
        ? 'without a status'
        : `by the status from ${view.name(state.status.leaderReport.from)}`;
    const peer = state.status.peers[subject];
    this.report.violate('converges-in-3s', {
      node: observer,
      others:
        truth.reference === observer || truth.reference === subject ? [subject] : [subject, truth.reference],
      message: `${view.name(observer)} lists ${view.name(subject)} wrongly, although nothing has changed for ${view.now - truth.since} µs.`,
      expected: `${formatStatus(truth.online === true)}, ${reference}`,
      seen: `${formatStatus(isOnline(state.status, observer, subject))} ${source}; its own evidence says ${formatStatus(peer?.online === true)}`,
      since: truth.since,
    });
  }
}

/** The interval between observations: one is counted whenever true time is a multiple of it. */
const OBSERVATION_INTERVAL: Micros = 100_000;

/**
 * Computes the measure `statusAccuracy`, the share of observations in which a listed status is correct. A list is
 * constant between two checks, so the observations are calculated from the elapsed time instead of being sampled.
 */
class AccuracyCounter {
  private readonly report: Reporter;
  /** The observations that have not been reported yet. */
  private pending = { correct: 0, total: 0 };
  /** The observations of the whole run, without those that were wrong but excused. */
  readonly totals = { correct: 0, total: 0 };

  constructor(report: Reporter) {
    this.report = report;
  }

  /** Counts a pair's observations from `start` until just before `end`, a period in which its record was constant. */
  count(start: Micros, end: Micros, { isCorrect, isExcused }: PairRecord): void {
    if (start >= end) return;
    const observations = Math.ceil(end / OBSERVATION_INTERVAL) - Math.ceil(start / OBSERVATION_INTERVAL);
    this.pending.total += observations;
    if (isCorrect || !isExcused) this.totals.total += observations;
    if (!isCorrect) return;
    this.pending.correct += observations;
    this.totals.correct += observations;
  }

  /** Reports the observations since the last call. */
  flush(): void {
    const { correct, total } = this.pending;
    if (total > 0) this.report.share('statusAccuracy', correct, total);
    this.pending = { correct: 0, total: 0 };
  }
}
