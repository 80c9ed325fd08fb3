import type { SeedRange } from './worker-pool.ts';

/** Target duration of a chunk: long beside the cost of handing it out, short for the user. */
const CHUNK_MS = 200;

/** No chunk is longer, however short its runs are: what is known of them changes. */
const MAX_CHUNK_SEEDS = 256;

/**
 * Hands out the seeds of a campaign in chunks, in order. How large they are follows how long the runs take, and nothing
 * else follows from it: towards the end they become small, so that all are ready at about the same time.
 */
export class SeedChunks {
  private next: number;
  private last: number;
  private readonly workers: number;
  private runs = 0;
  private runsMs = 0;

  /** `workers`: the number of workers. */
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
    const size = this.workers === 1 ? 1 : Math.max(1, Math.min(this.timely(), share, MAX_CHUNK_SEEDS));
    const from = this.next;
    this.next += size;
    return { from, to: from + size - 1 };
  }

  /** Reports how long a number of runs took. */
  learn(runs: number, ms: number): void {
    this.runs += runs;
    this.runsMs += ms;
  }

  /** Nothing beyond this seed is wanted any more. */
  endAt(seed: number): void {
    this.last = Math.min(this.last, seed);
  }

  private timely(): number {
    return this.runs === 0 ? 1 : Math.floor((CHUNK_MS * this.runs) / Math.max(this.runsMs, 0.001));
  }
}
