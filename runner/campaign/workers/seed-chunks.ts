import type { SeedRange } from './worker-pool.ts';

/**
 * The target time for one chunk, a batch of seeds that is given to a thread, in milliseconds. It is long
 * compared with the cost of handing out a chunk, but short for the user.
 */
const CHUNK_MS = 200;

/** The maximum number of seeds in a chunk, because the estimate of a run's duration changes. */
const MAX_CHUNK_SEEDS = 256;

/**
 * Hands out a campaign's seeds in order, in chunks whose size follows from the duration of the runs. The size
 * does not affect any result. Chunks shrink towards the end, so that all workers finish at about the same
 * time.
 */
export class SeedChunks {
  private next: number;
  private last: number;
  private readonly workers: number;
  private runs = 0;
  private runsMs = 0;

  constructor({ from, to }: SeedRange, workers: number) {
    this.next = from;
    this.last = to;
    this.workers = workers;
  }

  /** The first seed that has not been handed out. */
  get upcoming(): number {
    return this.next;
  }

  /** The next chunk; null if there is nothing more. */
  take(): SeedRange | null {
    const left = this.last - this.next + 1;
    if (left <= 0) return null;
    const share = Math.ceil(left / (this.workers * 4));
    const size =
      this.workers === 1 ? 1 : Math.max(1, Math.min(this.seedsPerChunkTime(), share, MAX_CHUNK_SEEDS));
    const from = this.next;
    this.next += size;
    return { from, to: from + size - 1 };
  }

  /** Reports how long a number of runs took. */
  recordDuration(runs: number, ms: number): void {
    this.runs += runs;
    this.runsMs += ms;
  }

  /** Stops handing out seeds after this one. */
  endAt(seed: number): void {
    this.last = Math.min(this.last, seed);
  }

  private seedsPerChunkTime(): number {
    return this.runs === 0 ? 1 : Math.floor((CHUNK_MS * this.runs) / Math.max(this.runsMs, 0.001));
  }
}
