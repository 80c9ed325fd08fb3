import { OUT_OF_EXPERIMENTS, OUT_OF_TIME } from '../../check-report.ts';
import { Shares } from './shares.ts';
import type { ExpectedRoute, Work } from './shares.ts';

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
  /** It has no routes until `divide`, before the final pass. Work without a share has `unplannedLimits`. */
  shares = new Shares([]);
  private readonly unplannedLimits: Readonly<Record<Work['tier'], number>>;
  private readonly charged: Work[] = [];
  private hasRefused = false;
  private readonly forMs: number;
  private readonly maxExperiments: number;
  private readonly clock: () => number;
  /** The sum of the costs in `charged`, over all passes, in estimated experiments. */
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

  /** Whether some work has been refused, although much of the budget is left. */
  get hasWorkToDivide(): boolean {
    const used = Math.max(this.usedMs / this.forMs, this.spentCost / this.maxExperiments);
    return this.hasRefused && used < MAX_USED_TO_DIVIDE;
  }

  /** Gives each route its share, against which its work so far counts. */
  divide(routes: readonly ExpectedRoute[]): void {
    this.shares = new Shares(routes);
    for (const work of this.charged) this.shares.charge(work);
  }

  /** Whether the work fits into both limits. A refusal is remembered in `whyLeft` and `hasWorkToDivide`. */
  allows(work: Work): boolean {
    const reason = !this.fitsExperiments(work)
      ? OUT_OF_EXPERIMENTS
      : this.fitsTime(work)
        ? null
        : OUT_OF_TIME;
    this.whyLeft = reason ?? this.whyLeft;
    this.hasRefused ||= reason !== null;
    return reason === null;
  }

  /** Counts the cost of work that is about to run. */
  charge(work: Work): void {
    this.spentCost += work.cost;
    this.charged.push(work);
    this.shares.charge(work);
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

  private hasShare({ route, tier }: Work): boolean {
    return tier !== 'first' && this.shares.has(route);
  }

  private fitsExperiments(work: Work): boolean {
    const { spentCost, maxExperiments } = this;
    if (!this.hasShare(work)) return spentCost < this.unplannedLimits[work.tier] * maxExperiments;
    return this.shares.fits(work, spentCost, maxExperiments);
  }

  private fitsTime(work: Work): boolean {
    const { usedMs, forMs, spentCost } = this;
    if (!this.hasShare(work)) return usedMs < this.unplannedLimits[work.tier] * forMs;
    // This much work fits into the time limit, at the speed so far. While that is unknown, everything fits.
    return this.shares.fits(work, spentCost, (spentCost * forMs) / usedMs);
  }
}
