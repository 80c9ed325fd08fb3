/**
 * Each kind of work ends when this share of the budget is used. The number of routes is not known in advance, so the rest is
 * kept for those that the tests have yet to reach.
 */
export const SHARE = { firstRace: 1, interruption: 0.8, optional: 0.3 } as const;

/** The time and the experiments that a check may use. The time of the tests themselves does not count. */
export class Budget {
  experiments = 0;
  private readonly forMs: number;
  private readonly maxExperiments: number;
  private readonly clock: () => number;
  private spentMs = 0;
  private exemptMs = 0;
  private users = 0;
  private since = 0;

  constructor(forMs: number, maxExperiments: number | null, clock: () => number) {
    this.forMs = forMs;
    this.maxExperiments = maxExperiments ?? Infinity;
    this.clock = clock;
  }

  /** The total time during which at least one worker has been running experiments. */
  get elapsedMs(): number {
    return this.spentMs + (this.users > 0 ? this.clock() - this.since : 0);
  }

  /** Whether a larger share of the experiment limit than of the time limit has been used. */
  get isCounted(): boolean {
    return this.experiments / this.maxExperiments > this.elapsedMs / this.forMs;
  }

  allows(share: number): boolean {
    return (
      Math.max((this.elapsedMs - this.exemptMs) / this.forMs, this.experiments / this.maxExperiments) < share
    );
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
}
