import type { SeedRange } from '../workers/worker-pool.ts';

/**
 * The target time that a worker needs for one range of seeds, in milliseconds. It is long compared with the
 * millisecond that a range costs the coordinator, and short enough that little is lost if the worker dies.
 */
const RANGE_MS = 5_000;

/** The minimum duration of a range, so that the coordinator can keep up with a thousand workers. */
const MIN_MS = 1_500;

/** The maximum number of seeds in a range, because its result is kept in memory. */
const MAX_SEEDS = 4_000;

/** The number of seeds in a range until the duration of a run is known. */
const FIRST_SEEDS = 8;

/** Ranges are sized for at least this many workers, because more may join at any time. */
const MIN_WORKERS = 64;

/** Decides how many seeds a range has, by how long runs take. Ranges become smaller towards the end, so that all workers finish together. */
export class SeedRanges {
  private readonly last: number;
  private runs = 0;
  private runsMs = 0;

  /** `last` is the last seed of the campaign. */
  constructor(last: number) {
    this.last = last;
  }

  /** Records that `runs` runs took `ms` milliseconds. */
  recordDuration(runs: number, ms: number): void {
    this.runs += runs;
    this.runsMs += ms;
  }

  /**
   * Returns the next range, which begins at `from`. `inProgress` is the number of ranges that workers are
   * running.
   */
  rangeFrom(from: number, inProgress: number): SeedRange {
    const left = this.last - from + 1;
    const share = left / Math.max(inProgress, MIN_WORKERS);
    const perMs = this.runs / Math.max(this.runsMs, 1);
    const size =
      this.runs === 0
        ? Math.min(share, FIRST_SEEDS)
        : Math.min(Math.max(share, MIN_MS * perMs), RANGE_MS * perMs, MAX_SEEDS);
    return { from, to: from + Math.min(Math.ceil(size), left) - 1 };
  }
}
