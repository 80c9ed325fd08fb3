import { isOnline } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { Reporter, View, ClusterContext } from '../cluster.ts';
import { AgreedRecords, word } from './agreed-records.ts';
import type { StatusTruth, Truth } from './truth.ts';
import type { Micros } from '../../../sim/index.ts';

/** The bound of requirement S1.6, in microseconds. */
const BOUND = 3_000_000;

/** Of all observations, that may be wrong (S1.6). Fewer than these say nothing of one in a thousand. */
const WRONG_AT_MOST = 0.001;
const MIN_OBSERVATIONS = 10_000;

/**
 * converges-in-3s, record-converges (see {@link AgreedRecords}) and the measures `statusConvergenceMs`, `checkedConvergenceMs` (those of its
 * observations that the bound applies to), `lostLeaderMs` (those that follow the loss of a leader),
 * `statusAccuracy` and `statusPromised`: what each controller lists, and what is agreed, against the truth, once that has
 * been constant for the bound. What a controller lists changes in its own steps alone, so it is looked at there, and
 * when a bound is over.
 */
export class Convergence {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly truth: StatusTruth;
  /** Whether the bounds are promised here; where they are not, it is measured only. */
  private readonly promised: boolean;
  /** Whether nearly all of what is listed must be right here, although something may be lost. */
  private readonly accurate: boolean;
  private readonly accuracy: Accuracy;
  /** The longest delay of the profile. */
  private readonly slowest: number;
  private readonly records: AgreedRecords;
  /** By pair: true time when the list last came to agree with the present truth, -1 while it does not. */
  private readonly agreedAt: number[] = [];
  /** By pair: the truth before the present one, where it was judged. */
  private readonly before: (boolean | undefined)[] = [];
  /** By pair: the present span's bounds have been looked at. */
  private readonly listDue: boolean[] = [];
  private readonly seen: (Truth | undefined)[] = [];
  /** By pair: the leader whose word counted is out of reach, and the list has not followed that yet. */
  private readonly lost: boolean[] = [];
  /** Bounds that were over since the last report, and those of them that were excused: see {@link isInflated}. */
  private due = 0;
  private excused = 0;
  /** By pair: its list is wrong at present for an accepted reason. */
  private readonly isExcused: boolean[] = [];
  /** The first violation alone is told. */
  private listFailed = false;

  constructor(
    context: ClusterContext,
    view: View,
    report: Reporter,
    truth: StatusTruth,
    promised: boolean,
    accurate = false,
  ) {
    this.accurate = accurate;
    this.view = view;
    this.report = report;
    this.truth = truth;
    this.promised = promised;
    this.accuracy = new Accuracy(report, view.nodeCount * view.nodeCount);
    this.records = new AgreedRecords(context, view, report, truth, promised, BOUND);
    this.slowest = context.profile.network.latency[1];
    for (let i = 0; i < view.nodeCount * view.nodeCount; i += 1) {
      this.agreedAt.push(-1);
      this.before.push(undefined);
      this.listDue.push(false);
      this.seen.push(undefined);
      this.lost.push(false);
      this.isExcused.push(false);
    }
  }

  tell(): void {
    for (let pair = 0; pair < this.seen.length; pair += 1) this.account(pair);
    this.accuracy.tell();
    if (this.due > 0) this.report.share('statusPromised', this.due - this.excused, this.due);
    this.due = 0;
    this.excused = 0;
  }

  /** The run is over: whether enough of what was listed was right, where that is promised. */
  end(): void {
    this.tell();
    const { right, n } = this.accuracy.whole;
    if (!this.accurate || n < MIN_OBSERVATIONS) return;
    this.report.exercise('lists-are-right');
    if (n - right <= n * WRONG_AT_MOST) return;
    this.report.violate('lists-are-right', {
      node: null,
      message: `Too many statuses in the lists of controllers are wrong, 3 s and more after the last change.`,
      expected: `at least 99.9 % of ${n} observations right`,
      seen: `${right}`,
    });
  }

  /** The truth of some pairs is another: their bounds run anew. */
  changed(): void {
    const { view } = this;
    // Where links keep order, what is held up may begin a span later.
    let latest = view.now;
    for (let a = 0; a < view.nodeCount; a += 1) {
      for (let b = 0; b < view.nodeCount; b += 1) {
        const truth = this.truth.of(a, b);
        const at = a * view.nodeCount + b;
        const earlier = this.seen[at];
        if (truth === earlier) continue;
        this.account(at);
        this.seen[at] = truth;
        this.isExcused[at] = false;
        this.before[at] = earlier?.online;
        this.listDue[at] = false;
        const left =
          earlier !== undefined && earlier.reference !== a && earlier.reference !== truth?.reference;
        this.lost[at] = left || (this.lost[at] === true && (this.agreedAt[at] ?? -1) < 0);
        this.agreedAt[at] = -1;
        latest = Math.max(latest, truth?.since ?? 0);
        if (b === this.truth.leader.node) this.records.reached(a, b);
        this.look(a, b);
      }
    }
    this.records.changed(latest);
    this.report.wakeAt(view.now + BOUND);
    if (latest > view.now) this.report.wakeAt(latest + BOUND);
  }

  /** What A lists of B may have changed. */
  look(a: number, b: number): void {
    const truth = this.truth.of(a, b);
    if (truth?.online === undefined) return;
    const state = asController(this.view.state(a));
    if (state === undefined) return;
    const at = a * this.view.nodeCount + b;
    if (isOnline(state.status, a, b) === truth.online) {
      if ((this.agreedAt[at] ?? -1) >= 0) return;
      this.account(at);
      this.agreedAt[at] = this.view.now;
      if (!truth.online && this.isSlow(a, b)) this.records.timedOutLate(a, b);
      const isChecked = this.promised && this.isExcused[at] !== true;
      this.isExcused[at] = false;
      const turned = this.before[at] !== undefined && this.before[at] !== truth.online;
      if (turned && !this.isInflated(a, b, truth)) {
        const delay = Math.max(0, this.view.now - truth.since);
        this.report.measure('statusConvergenceMs', Math.round(delay / 1000));
        if (isChecked) this.report.measure('checkedConvergenceMs', Math.round(delay / 1000));
        if (this.lost[at] === true && !truth.online) {
          this.report.measure('lostLeaderMs', Math.round(delay / 1000));
        }
      }
      this.lost[at] = false;
      this.before[at] = truth.online;
      return;
    }
    if ((this.agreedAt[at] ?? -1) >= 0) this.account(at);
    this.agreedAt[at] = -1;
    if (this.view.now - truth.since >= BOUND) this.wrongList(a, b, truth, state);
  }

  /** Some bounds may be over. */
  wake(): void {
    const { view } = this;
    for (let a = 0; a < view.nodeCount; a += 1) {
      for (let b = 0; b < view.nodeCount; b += 1) {
        const truth = this.truth.of(a, b);
        if (truth?.online === undefined) continue;
        const at = a * view.nodeCount + b;
        const age = view.now - truth.since;
        if (age >= BOUND && this.listDue[at] !== true) {
          this.listDue[at] = true;
          if (this.promised) {
            this.due += 1;
            if (this.isInflated(a, b, truth)) this.excused += 1;
            else this.report.exercise('converges-in-3s');
          }
          this.look(a, b);
        }
      }
    }
    this.records.wake();
  }

  /** A leader has begun to hand over, or is done with it. */
  handingOver(node: number, handing: boolean): void {
    this.records.handingOver(node, handing);
  }

  /** The records that A has applied may have changed. */
  recorded(a: number): void {
    this.records.recorded(a);
  }

  /** Counts the observations of a pair under the truth that was last looked at: a list stays as it is between two looks. */
  private account(pair: number): void {
    const truth = this.seen[pair];
    const from = truth?.online === undefined ? Infinity : truth.since + BOUND;
    const isRight = (this.agreedAt[pair] ?? -1) >= 0;
    this.accuracy.count(pair, from, this.view.now, isRight, this.isExcused[pair] === true);
  }

  /**
   * Whether delays beyond the profile are still in an average that decides here: the timeout, which follows it exactly
   * (dynamic-threshold), is longer than the bound allows for then.
   */
  private isInflated(a: number, b: number, { reference }: Truth): boolean {
    if (this.isSlow(a, b)) return true;
    if (reference !== a && (this.isSlow(reference, b) || this.isSlow(a, reference))) return true;
    const told = asController(this.view.state(a))?.status.told ?? null;
    return told !== null && this.isSlow(a, told.from);
  }

  private isSlow(from: number, to: number): boolean {
    const peer = asController(this.view.state(from))?.status.peers[to];
    return peer !== undefined && peer.delay > this.slowest;
  }

  private wrongList(a: number, b: number, truth: Truth, state: ControllerState): void {
    const at = a * this.view.nodeCount + b;
    const excused = this.isInflated(a, b, truth);
    if (excused !== this.isExcused[at]) this.account(at);
    this.isExcused[at] = excused;
    if (excused || this.listFailed || !this.promised) return;
    this.listFailed = true;
    this.tell();
    const { view } = this;
    const reference =
      truth.reference === a ? 'by its own evidence' : `with ${view.name(truth.reference)} as leader in reach`;
    const source =
      state.status.told === null
        ? 'without a status'
        : `by the status from ${view.name(state.status.told.from)}`;
    const peer = state.status.peers[b];
    this.report.violate('converges-in-3s', {
      node: a,
      others: truth.reference === a || truth.reference === b ? [b] : [b, truth.reference],
      message: `${view.name(a)} lists ${view.name(b)} wrongly, although nothing has changed for ${view.now - truth.since} µs.`,
      expected: `${word(truth.online === true)}, ${reference}`,
      seen: `${word(isOnline(state.status, a, b))} ${source}; its own evidence says ${word(peer?.online === true)}`,
      since: truth.since,
    });
  }
}

/** An observation is made whenever true time is a multiple of this. */
const EVERY: Micros = 100_000;

/**
 * The measure `statusAccuracy`: of the observations of what A lists of B, how many are right. Between two looks at a list
 * it stays as it is, so that the observations are counted, not made: that costs nothing at all.
 */
class Accuracy {
  private readonly report: Reporter;
  /** By pair: the first instant that has not been counted yet. */
  private readonly countedTo: Micros[] = [];
  private right = 0;
  private n = 0;
  /** Those that were wrong, and excused. */
  private excused = 0;
  /** What has been reported already. */
  private rightBefore = 0;
  private before = 0;

  constructor(report: Reporter, pairs: number) {
    this.report = report;
    for (let pair = 0; pair < pairs; pair += 1) this.countedTo.push(0);
  }

  /** Until just before `now`, from where it was counted to or `from` if that is later, the pair's list was right, or was not. */
  count(pair: number, from: Micros, now: Micros, right: boolean, excused = false): void {
    const start = Math.max(from, this.countedTo[pair] ?? 0);
    this.countedTo[pair] = now;
    if (start >= now) return;
    const n = Math.ceil(now / EVERY) - Math.ceil(start / EVERY);
    this.n += n;
    if (right) this.right += n;
    else if (excused) this.excused += n;
  }

  /** All observations so far that have been reported, but for those that were wrong and excused. */
  get whole(): { readonly right: number; readonly n: number } {
    return { right: this.rightBefore, n: this.before - this.excused };
  }

  tell(): void {
    if (this.n > 0) this.report.share('statusAccuracy', this.right, this.n);
    this.rightBefore += this.right;
    this.before += this.n;
    this.right = 0;
    this.n = 0;
  }
}
