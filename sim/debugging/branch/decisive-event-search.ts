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
 * The maximum number of continuations (reruns that branch off a failing run with other random draws) for each
 * bisection step. It is enough to distinguish a failure rate of 20 % from one of 60 %.
 */
const RUNS_TO_COMPARE = 30;

/**
 * A bisection step ends early once its results are this many times as likely with the failure rate at one end of the
 * range as with that at the other. This is Wald's sequential probability ratio test.
 */
const LIKELIHOOD_RATIO = 10_000;

/**
 * The maximum variance of the two failure rates that the report quotes, just before and just after the event that
 * made the failure likely. It takes 100 continuations at a rate of 50 %, and fewer near 0 and 100 %.
 */
const REPORTED_VARIANCE = 0.25 / 100;

/** The highest failure rate that a bisection step assumes. Continuations can pass until just before the violation. */
const MAX_RATE = 0.75;

/** If continuations from the very start fail at least at this rate, the run has no decisive event. */
const CERTAIN_FAILURE_RATE = 0.9;

/**
 * If this many continuations from the very start all pass, the bisection begins. A step that needs a more exact rate
 * there makes the others.
 */
const PASSES_AT_START = 10;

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
    const { runs, failed } = this.countsAfter(0);
    if (runs < (failed === 0 ? PASSES_AT_START : RUNS_TO_COMPARE)) return 0;
    if (this.isCertain) return null;
    if (high - low > 1) return this.unmeasured ?? null;
    return [low, high].find((n) => n < last && !isPrecise(this.countsAfter(n))) ?? null;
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
    if (this.high - this.low > 1) this.bisectIfDecided();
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

  private get middle(): number {
    return Math.floor((this.low + this.high) / 2);
  }

  /** The first branch point of the current bisection step that has not had all its continuations, if any. */
  private get unmeasured(): number | undefined {
    const { middle, low, high, last } = this;
    return [middle, low, high].find((n) => n < last && this.countsAfter(n).runs < RUNS_TO_COMPARE);
  }

  private bisectIfDecided(): void {
    const { middle } = this;
    const [low, high] = this.rise;
    const counts = this.countsAfter(middle);
    const highRate = high.after === this.last ? MAX_RATE : estimate(high);
    const ratio = likelihood(counts, highRate) / likelihood(counts, estimate(low));
    if (this.unmeasured !== undefined && Math.max(ratio, 1 / ratio) < LIKELIHOOD_RATIO) return;
    const mean = (this.failureRateAfter(this.low) + this.failureRateAfter(this.high)) / 2;
    if (this.failureRateAfter(middle) >= mean) this.high = middle;
    else this.low = middle;
  }

  private countsAfter(after: number): FailureShare {
    return this.shares.get(after) ?? { after, runs: 0, failed: 0 };
  }

  private failureRateAfter(after: number): number {
    const { runs, failed } = this.countsAfter(after);
    return after === this.last ? 1 : failed / runs;
  }
}

/** Estimates a failure rate as Agresti and Coull do, so that a few equal results are not taken for a certainty. */
function estimate({ runs, failed }: FailureShare): number {
  return (failed + 2) / (runs + 4);
}

function isPrecise(share: FailureShare): boolean {
  const rate = estimate(share);
  return (rate * (1 - rate)) / share.runs <= REPORTED_VARIANCE;
}

/** Returns the probability of a sequence of results at a failure rate. */
function likelihood({ runs, failed }: FailureShare, rate: number): number {
  let product = 1;
  for (let run = 0; run < runs; run += 1) product *= run < failed ? rate : 1 - rate;
  return product;
}
