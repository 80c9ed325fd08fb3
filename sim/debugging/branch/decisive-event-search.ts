/**
 * The number of continuations that branched off after one event of a failing run, and how many of them failed
 * too.
 */
export interface FailureShare {
  /**
   * The number of the last event that the continuations share with the original run, or 0 if they share none.
   */
  readonly after: number;
  readonly runs: number;
  readonly failed: number;
}

/**
 * The number of continuations (reruns that branch off a failing run with other random draws) for each
 * bisection step. It is enough to distinguish a failure rate of 20 % from one of 60 %.
 */
const RUNS_TO_COMPARE = 30;

/**
 * The number of continuations (reruns that branch off the failing run) that start just before, and just
 * after, the event that made the failure likely. The report quotes their failure rates.
 */
const RUNS_TO_REPORT = 100;

/** If continuations from the very start fail at least at this rate, the run has no decisive event. */
const CERTAIN_FAILURE_RATE = 0.9;

/**
 * Finds the event that made a failure likely, by bisection. The caller runs continuations of the failing run,
 * and reports which of them fail. Each step keeps the half of the run in which the failure rate rises most,
 * until a single event is left.
 */
export class DecisiveEventSearch {
  /** The number of the event after which the failure was detected. Its failure rate is 1. */
  private readonly last: number;
  private readonly shares = new Map<number, FailureShare>();
  private low = 0;
  private high: number;

  constructor(last: number) {
    this.last = last;
    this.high = last;
  }

  /**
   * The number of the event after which the next continuation must branch off, or null if the search is
   * complete.
   */
  get next(): number | null {
    const { low, high, last } = this;
    if (this.countsAfter(0).runs < RUNS_TO_COMPARE) return 0;
    if (this.isCertain) return null;
    if (high - low > 1) return Math.floor((low + high) / 2);
    return [low, high].find((n) => n < last && this.countsAfter(n).runs < RUNS_TO_REPORT) ?? null;
  }

  /**
   * Records whether the continuation that branched off at {@link DecisiveEventSearch.next} failed like the
   * original run.
   */
  tell(failed: boolean): void {
    const at = this.next;
    if (at === null) throw new Error('the search is already complete');
    const { runs, failed: before } = this.countsAfter(at);
    this.shares.set(at, { after: at, runs: runs + 1, failed: before + (failed ? 1 : 0) });
    if (at <= this.low || at >= this.high || runs + 1 < RUNS_TO_COMPARE) return;
    const middle = (this.failureRateAfter(this.low) + this.failureRateAfter(this.high)) / 2;
    if (this.failureRateAfter(at) >= middle) this.high = at;
    else this.low = at;
  }

  /**
   * The number of continuations that have already been run from the branch point
   * {@link DecisiveEventSearch.next}.
   */
  get runsAfterNext(): number {
    return this.next === null ? 0 : this.countsAfter(this.next).runs;
  }

  /**
   * Whether at least 90 % of the continuations from the very start fail, so that no single event is decisive.
   */
  get isCertain(): boolean {
    return this.countsAfter(0).runs >= RUNS_TO_COMPARE && this.failureRateAfter(0) >= CERTAIN_FAILURE_RATE;
  }

  /**
   * The two measured failure rates, each at one branch point, between which the failure became likely. Their
   * events are adjacent once the search is complete.
   */
  get rise(): readonly [before: FailureShare, after: FailureShare] {
    return [this.countsAfter(this.low), this.countsAfter(this.high)];
  }

  /** All measured failure rates, in the order of their events. */
  get curve(): readonly FailureShare[] {
    return [...this.shares.values()].sort((a, b) => a.after - b.after);
  }

  private countsAfter(after: number): FailureShare {
    return this.shares.get(after) ?? { after, runs: 0, failed: 0 };
  }

  private failureRateAfter(after: number): number {
    const { runs, failed } = this.countsAfter(after);
    return after === this.last ? 1 : failed / runs;
  }
}
