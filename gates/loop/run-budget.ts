import { durationValue } from '../../runner/host/option-values.ts';
import { shareDone, workStatus } from '../../runner/host/work-status.ts';

/** The limits on a gate's runs. */
export interface Bounds {
  /** The number of runs, or null for as many as the time allows. */
  readonly runs: number | null;
  /** The wall-clock budget in milliseconds, or null for no limit. */
  readonly budgetMs: number | null;
  /** The time in milliseconds after which the test itself times out, if it has a timeout. */
  readonly limitMs?: number | null;
}

/** The delay before the first progress report. The interval then grows up to a minute. */
const FIRST_PROGRESS_MS = 5_000;
const MAX_PROGRESS_INTERVAL_MS = 60_000;

/** The number of runs of a gate whose options give neither that nor a budget. */
const DEFAULT_RUNS = 100;

/** Returns the limits that follow from a gate's options. */
export function boundsOf(given: {
  readonly runs?: number | undefined;
  readonly budget?: string | undefined;
}): Bounds {
  const budgetMs = given.budget === undefined ? null : durationValue('budget', String(given.budget)) / 1000;
  return { runs: given.runs ?? (budgetMs === null ? DEFAULT_RUNS : null), budgetMs };
}

/** Parses a gate's option `shrinkFor`. Returns milliseconds, or null for the default budget. */
export function shrinkMsOf({ shrinkFor }: { readonly shrinkFor?: string }): number | null {
  return shrinkFor === undefined ? null : durationValue('shrinkFor', String(shrinkFor)) / 1000;
}

/** Decides whether a gate continues, and when it reports its progress. */
export class RunBudget {
  private readonly bounds: Bounds;
  private readonly clock: () => number;
  private readonly start: number;
  private nextProgressMs = FIRST_PROGRESS_MS;
  private slowestMs = 0;
  private lastMs = 0;
  private isCut = false;

  constructor(bounds: Bounds, clock: () => number = () => performance.now()) {
    this.bounds = bounds;
    this.clock = clock;
    this.start = clock();
  }

  /** Whether {@link Bounds.limitMs} stopped the gate before its planned end. */
  get wasCut(): boolean {
    return this.isCut;
  }

  /** Whether another run may begin after `done` runs. The first one always may. */
  allows(done: number): boolean {
    const { runs, budgetMs, limitMs = null } = this.bounds;
    const { elapsedMs } = this;
    this.slowestMs = Math.max(this.slowestMs, elapsedMs - this.lastMs);
    this.lastMs = elapsedMs;
    if (done === 0) return true;
    if ((runs !== null && done >= runs) || (budgetMs !== null && elapsedMs >= budgetMs)) return false;
    // The next run may take longer than any before.
    this.isCut = limitMs !== null && elapsedMs + 2 * this.slowestMs >= limitMs;
    return !this.isCut;
  }

  /** Returns a progress message after `done` runs, or null if it is too early for one. */
  progressMessage(done: number): string | null {
    const { elapsedMs } = this;
    if (elapsedMs < this.nextProgressMs) return null;
    this.nextProgressMs = elapsedMs + Math.min(elapsedMs, MAX_PROGRESS_INTERVAL_MS);
    const { runs: total, budgetMs: forMs } = this.bounds;
    const share = shareDone({ done, elapsedMs, total, forMs });
    if (share === 1) return null;
    return workStatus({ done, failures: 0, elapsedMs }, share, { total, what: 'runs', atMost: false });
  }

  get elapsedMs(): number {
    return this.clock() - this.start;
  }
}
