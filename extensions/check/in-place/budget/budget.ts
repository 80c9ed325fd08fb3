import { OUT_OF_EXPERIMENTS, OUT_OF_TIME } from '../../check-report.ts';
/**
 * Some experiments that ask for their part of the budget. The `first` race of a route is with itself. Interruptions,
 * and the same race for its other kinds of request, are `essential`. All other races are `optional`.
 */
export interface Work {
  readonly tier: 'first' | 'essential' | 'optional';
  readonly cost: number;
  /** In the final pass, work with a higher priority gets the budget first. */
  readonly priority: number;
}

/**
 * While the routes are unknown, each tier ends when this part of the budget is used. The rest is kept for the first races
 * of the routes that may follow, and for the final pass.
 */
const UNPLANNED_LIMITS = { first: 1, essential: 0.3, optional: 0.3 } as const;
const SINGLE_PASS_LIMITS = { ...UNPLANNED_LIMITS, essential: 0.8 } as const;
/** Once this part of the budget is used, the rest is not worth another run of the tests. */
const MAX_USED_TO_DIVIDE = 0.8;

/** The limits of a check. */
export interface Limits {
  /** The time limit; it may be infinite. */
  readonly forMs: number;
  readonly maxExperiments: number | null;
  /** Whether no final pass will follow. */
  readonly isSinglePass: boolean;
}

/**
 * The time and the experiments that a check may use. The time of the tests themselves does not count.
 *
 * A caller asks whether the budget `allows` some {@link Work}, `charge`s it, and runs it inside `spend`. The limit on
 * experiments applies to the charged costs, which are estimates, so that it allows the same work on every machine.
 */
export class Budget {
  /** The number of experiments that have really run. The explorer counts them for reports; no limit reads it. */
  experiments = 0;
  /** Which limit has last refused some work, as a reason for a report. */
  whyLeft = OUT_OF_TIME;
  /** Returns the work that has been put off. It is null until the final pass, and `unplannedLimits` apply instead. */
  private waiting: (() => readonly Work[]) | null = null;
  private readonly unplannedLimits: Readonly<Record<Work['tier'], number>>;
  private readonly forMs: number;
  private readonly maxExperiments: number;
  private readonly clock: () => number;
  /** The sum of the charged costs, over all passes, in estimated experiments. */
  private spentCost = 0;
  private spentMs = 0;
  private exemptMs = 0;
  /** The number of calls of `spend` in progress. While it is positive, the time from `since` on is not in `spentMs`. */
  private users = 0;
  private since = 0;

  constructor({ forMs, maxExperiments, isSinglePass }: Limits, clock: () => number) {
    this.unplannedLimits = isSinglePass ? SINGLE_PASS_LIMITS : UNPLANNED_LIMITS;
    this.forMs = forMs;
    this.maxExperiments = maxExperiments ?? Infinity;
    this.clock = clock;
  }

  /** The total time during which at least one worker has been running experiments. */
  get elapsedMs(): number {
    return this.spentMs + (this.users > 0 ? this.clock() - this.since : 0);
  }

  /** Whether enough of the budget is left for another run of the tests. */
  get isWorthDividing(): boolean {
    return Math.max(this.usedMs / this.forMs, this.spentCost / this.maxExperiments) < MAX_USED_TO_DIVIDE;
  }

  /** A route can be tried only while the tests are at one of its requests. So from now on, the cost of `waiting` work is kept for it. */
  divide(waiting: () => readonly Work[]): void {
    this.waiting = waiting;
  }

  /** Whether the work fits into both limits. A refusal is remembered in `whyLeft`. */
  allows({ tier, cost, priority }: Work): boolean {
    const { spentCost, usedMs, forMs, maxExperiments } = this;
    const waiting = tier === 'first' ? undefined : this.waiting?.();
    const needed = waiting?.reduce(
      (sum, other) => sum + (other.priority > priority ? other.cost : 0),
      spentCost + cost,
    );
    const part = this.unplannedLimits[tier];
    const fitsExperiments =
      needed === undefined ? spentCost < part * maxExperiments : needed <= maxExperiments;
    // The work must fit into the time limit at the speed so far.
    const fitsTime =
      needed === undefined ? usedMs < part * forMs : needed * usedMs <= Math.max(1, spentCost) * forMs;
    if (!fitsExperiments || !fitsTime) this.whyLeft = fitsExperiments ? OUT_OF_TIME : OUT_OF_EXPERIMENTS;
    return fitsExperiments && fitsTime;
  }

  /** Counts the cost of work that is about to run. */
  charge(cost: number): void {
    this.spentCost += cost;
  }

  /** Runs a part of some `spend` whose duration does not count against the time limit. Overlapping calls add up. */
  async exempt<T>(work: () => Promise<T>): Promise<T> {
    const began = this.clock();
    return work().finally(() => (this.exemptMs += this.clock() - began));
  }

  /** Runs work on the clock. Overlapping calls count once. */
  async spend(work: () => Promise<void>): Promise<void> {
    if (this.users === 0) this.since = this.clock();
    this.users += 1;
    try {
      await work();
    } finally {
      this.spentMs = this.elapsedMs;
      this.since = this.clock();
      this.users -= 1;
    }
  }

  private get usedMs(): number {
    return Math.max(0, this.elapsedMs - this.exemptMs);
  }
}
