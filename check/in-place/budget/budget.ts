import { OUT_OF_EXPERIMENTS, OUT_OF_TIME } from '../../check-report.ts';
import { Shares } from './shares.ts';
import type { ExpectedRoute, Work } from './shares.ts';

/**
 * For a route that was not known in advance, each tier ends when this part of the budget is used. The rest is kept for
 * the routes that may follow.
 */
const UNPLANNED_LIMIT = { first: 1, essential: 0.8, optional: 0.3 } as const;

/** The limits of a check. */
export interface Limits {
  /** The time limit; it may be infinite. */
  readonly forMs: number;
  readonly maxExperiments: number | null;
}

/** The time and the experiments that a check may use. The time of the tests themselves does not count. */
export class Budget {
  /** The number of experiments that have run. */
  experiments = 0;
  /** Which limit has last refused some work, as a reason for a report. */
  whyLeft = OUT_OF_TIME;
  readonly shares: Shares;
  private readonly forMs: number;
  private readonly maxExperiments: number;
  private readonly clock: () => number;
  private spentCost = 0;
  private spentMs = 0;
  private exemptMs = 0;
  private users = 0;
  private since = 0;

  constructor({ forMs, maxExperiments }: Limits, routes: readonly ExpectedRoute[], clock: () => number) {
    this.shares = new Shares(routes);
    this.forMs = forMs;
    this.maxExperiments = maxExperiments ?? Infinity;
    this.clock = clock;
  }

  /** The total time during which at least one worker has been running experiments. */
  get elapsedMs(): number {
    return this.spentMs + (this.users > 0 ? this.clock() - this.since : 0);
  }

  get hasTime(): boolean {
    return this.usedMs < this.forMs;
  }

  allows(work: Work): boolean {
    const reason = !this.fitsExperiments(work)
      ? OUT_OF_EXPERIMENTS
      : this.fitsTime(work)
        ? null
        : OUT_OF_TIME;
    this.whyLeft = reason ?? this.whyLeft;
    return reason === null;
  }

  charge(work: Work): void {
    this.spentCost += work.cost;
    this.shares.charge(work);
  }

  /** Runs work whose duration does not count against the time limit. */
  async exempt<T>(work: () => Promise<T>): Promise<T> {
    const began = this.clock();
    return work().finally(() => (this.exemptMs += this.clock() - began));
  }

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

  private fitsExperiments(work: Work): boolean {
    return this.shares.has(work.route)
      ? this.shares.fitsQuota(work, this.maxExperiments)
      : this.spentCost < UNPLANNED_LIMIT[work.tier] * this.maxExperiments;
  }

  private fitsTime(work: Work): boolean {
    const { usedMs, forMs, spentCost, shares } = this;
    if (!shares.has(work.route) && usedMs >= UNPLANNED_LIMIT[work.tier] * forMs) return false;
    // This much work fits into the time limit, at the speed so far.
    const total = (spentCost * forMs) / usedMs;
    if (work.tier === 'first' || !Number.isFinite(total)) return this.hasTime;
    return spentCost + work.cost + shares.reserveFor(work, total) <= total;
  }
}
