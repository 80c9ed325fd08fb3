import type { SeedRange } from '../workers/worker-pool.ts';

/** How long a range should take: long beside the millisecond that it costs the start, short for what a lost worker takes along. */
const RANGE_MS = 5_000;

/** Not even the last ranges are shorter: the start has to keep up with a thousand workers. */
const MIN_MS = 1_500;

/** No range has more seeds, however short its runs are: its result is kept in memory. */
const MAX_SEEDS = 4_000;

/** So many seeds a range has while nobody knows how long a run takes. */
const FIRST_SEEDS = 8;

/** More workers may come at any time: ranges are cut for so many at least. */
const MIN_TAKERS = 64;

/** Decides how many seeds a range has, by how long runs take. Ranges become smaller towards the end, so that all workers finish together. */
export class SeedRanges {
  private readonly last: number;
  private runs = 0;
  private runsMs = 0;

  /** `last`: the last seed of the campaign. */
  constructor(last: number) {
    this.last = last;
  }

  /** So many runs have taken so long. */
  learn(runs: number, ms: number): void {
    this.runs += runs;
    this.runsMs += ms;
  }

  /** The range that begins with a seed. `underWay`: how many ranges workers have at present. */
  rangeFrom(from: number, underWay: number): SeedRange {
    const left = this.last - from + 1;
    const share = left / Math.max(underWay, MIN_TAKERS);
    const perMs = this.runs / Math.max(this.runsMs, 1);
    const size =
      this.runs === 0
        ? Math.min(share, FIRST_SEEDS)
        : Math.min(Math.max(share, MIN_MS * perMs), RANGE_MS * perMs, MAX_SEEDS);
    return { from, to: from + Math.min(Math.ceil(size), left) - 1 };
  }
}
