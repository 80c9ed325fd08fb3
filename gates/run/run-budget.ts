import { durationValue } from '../../runner/host/option-values.ts';
import { shareDone, workStatus } from '../../runner/host/work-status.ts';

/** How much a gate may try. */
export interface Bounds {
  /** Null: as many runs as the time allows. */
  readonly runs: number | null;
  /** Real time in milliseconds; null: as long as the runs take. */
  readonly budgetMs: number | null;
  /** What comes later than this fails, whatever it is; absent: nothing does. */
  readonly limitMs?: number | null;
}

/** Progress is reported after this many milliseconds, and then ever more rarely, up to once a minute. */
const FIRST_NEWS_MS = 5_000;
const RAREST_NEWS_MS = 60_000;

/** The bounds that follow from a gate's options. `runs` holds where there is neither a number of runs nor a budget. */
export function boundsOf(
  given: { readonly runs?: number | undefined; readonly budget?: string | undefined },
  runs: number,
): Bounds {
  const budgetMs = given.budget === undefined ? null : durationValue('budget', given.budget) / 1000;
  return { runs: given.runs ?? (budgetMs === null ? runs : null), budgetMs };
}

/** Decides whether a gate continues, and when it reports its progress. */
export class RunBudget {
  private readonly bounds: Bounds;
  private readonly clock: () => number;
  private readonly start: number;
  private nextNewsMs = FIRST_NEWS_MS;
  private slowestMs = 0;
  private lastMs = 0;
  private isCut = false;

  constructor(bounds: Bounds, clock: () => number = () => performance.now()) {
    this.bounds = bounds;
    this.clock = clock;
    this.start = clock();
  }

  /** Whether more runs would have been made, but for {@link Bounds.limitMs}. */
  get wasCut(): boolean {
    return this.isCut;
  }

  /** Whether another run may begin after `runs` of them; the first one always may. */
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

  /** The progress after `runs` runs; null if it is too early for a report. */
  news(done: number): string | null {
    const { elapsedMs } = this;
    if (elapsedMs < this.nextNewsMs) return null;
    this.nextNewsMs = elapsedMs + Math.min(elapsedMs, RAREST_NEWS_MS);
    const { runs: total, budgetMs: forMs } = this.bounds;
    const share = shareDone({ done, elapsedMs, total, forMs });
    if (share === 1) return null;
    return workStatus({ done, failures: 0, elapsedMs }, share, { total, what: 'runs', atMost: false });
  }

  private get elapsedMs(): number {
    return this.clock() - this.start;
  }
}
