/** The share of the budget that further combinations may use. The rest is kept for routes that the tests have yet to reach. */
const OPTIONAL_SHARE = 0.5;

/** The time and the experiments that a check may use. The time of the tests themselves does not count. */
export class Budget {
  experiments = 0;
  private readonly forMs: number;
  private readonly maxExperiments: number;
  private readonly clock: () => number;
  private spentMs = 0;
  private users = 0;
  private since = 0;

  constructor(forMs: number, maxExperiments: number | null, clock: () => number) {
    this.forMs = forMs;
    this.maxExperiments = maxExperiments ?? Infinity;
    this.clock = clock;
  }

  /** The time in which any worker has been experimenting. */
  get elapsedMs(): number {
    return this.spentMs + (this.users > 0 ? this.clock() - this.since : 0);
  }

  /** Whether the experiments limit the check more than the time does. */
  get isCounted(): boolean {
    return this.experiments / this.maxExperiments > this.elapsedMs / this.forMs;
  }

  allows(isEssential: boolean): boolean {
    return (
      Math.max(this.elapsedMs / this.forMs, this.experiments / this.maxExperiments) <
      (isEssential ? 1 : OPTIONAL_SHARE)
    );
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
