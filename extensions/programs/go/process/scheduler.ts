import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros, Stream } from '../../../../sim/index.ts';

/**
 * How one process switches its goroutines. It can do so at each *point*: an operation on a channel, a lock or an atomic
 * value, a `select` and a `go`.
 */
export interface Strategy {
  /** The mean number of points between two random switches at first, or 0 to run the goroutine of the highest priority. */
  readonly switchPeriod: number;
  /** Whether a random switch only gives its goroutine a new random priority, so that it may wait for long. */
  readonly redraws: boolean;
  /** Whether a few goroutines stall, as on a busy machine. */
  readonly stalls: boolean;
}

/** What happens at a point, and until the next decision. */
export interface Decision {
  /** The number of points until the next decision. */
  readonly points: number;
  readonly switchPeriod: number;
  /** Whether the goroutine at this point gets the lowest priority. */
  readonly demotes: boolean;
  /** How long that goroutine pauses; 0 if it continues. */
  readonly pause: Micros;
  /** The part of the pause that is a stall. The rest is the time that computing takes. */
  readonly stall: Micros;
}

const SWITCH_PERIODS = [0, 0, 0, 1, 3, 10];

/**
 * A test has far fewer points in which to meet a race, so it switches more often. Redrawn priorities already delay
 * goroutines, and stalls would cancel those delays out.
 */
const TEST_STRATEGIES: readonly Strategy[] = [
  ...[0, 1, 2].map((switchPeriod) => ({ switchPeriod, redraws: false, stalls: true })),
  ...[1, 2, 3].map((switchPeriod) => ({ switchPeriod, redraws: true, stalls: false })),
];

/** The longest stall. */
export const MAX_STALL = 8 * MILLISECOND;

/** A switch is slow, so its period grows by its first value for each `points`, up to `max` times that value. */
const THINNING = { points: 10_000, max: 32 };

/** The points at the start of a process that have no stall, so that a small server listens as soon as it has started. */
const STARTUP_POINTS = 5000;

/** The points by which the gap before a test's first stall may be longer than the shortest. */
const FIRST_STALL_SPREAD = 32;

/** The bounds of the longest gap between two stalls, or between two demotions. */
const GAP = { min: 16, max: 100_000 };

/** The most points between two decisions. */
const MAX_GRANT = 1024;

/** A period of switches that is too long for any to happen. */
const NO_SWITCHES = 2 ** 30;

/**
 * The cost of computing. A process that passes `slice` points without being idle pauses the goroutine at the last one
 * for `nanos` each, so that time passes while goroutines spin. The cost rises with the square of the number of `level`s
 * since it was idle: a million points take 50 ms, and a spin of ten minutes ends after some 50 million.
 */
const COMPUTING = { slice: 4096, nanos: 50, level: 2_000_000 };

/** Describes a strategy for reports. */
export function formatStrategy({ switchPeriod, redraws, stalls }: Strategy): string {
  const random = redraws ? 'switches by changing priorities' : 'random switches';
  const switches = switchPeriod === 0 ? 'switches by priorities' : random;
  return stalls
    ? `${switches}, and stalls of up to ${MAX_STALL / MILLISECOND} ms`
    : `${switches}, and no stalls`;
}

/**
 * Decides when the goroutines of one process switch and pause. `overlay/runtime/schedule.go` carries that out.
 *
 * Priorities follow Burckhardt et al., "A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs" (2010).
 * That algorithm demotes a goroutine at a few points of a run whose length is known. Here it is not, so the gaps
 * between demotions grow with the points so far, and so do those between stalls. Redrawn priorities follow the
 * basic algorithm of Yuan et al., "Partial Order Aware Concurrency Sampling" (2018).
 */
export class Scheduler {
  strategy: Strategy;
  /** While this is false, a goroutine runs until it blocks or has computed for a while, as on one idle processor. */
  preempts = true;
  private readonly random: Stream;
  /** The points since the start, or since `beginTest`. */
  private points = 0;
  private nextStall: number;
  private nextDemotion: number;
  /** The points since the process was last idle, and those of them that have taken no time yet. */
  private busy = 0;
  private unpaid = 0;

  constructor(random: Stream) {
    this.random = random;
    this.strategy = { switchPeriod: random.pick(SWITCH_PERIODS), redraws: false, stalls: random.chance(0.5) };
    this.nextStall = STARTUP_POINTS + this.nextAfter(this.strategy.stalls, STARTUP_POINTS);
    this.nextDemotion = this.nextAfter(this.strategy.switchPeriod === 0);
  }

  /** Draws the strategy of a test, and makes switches, demotions and stalls as frequent as they can be again. */
  beginTest(): void {
    this.strategy = this.random.pick(TEST_STRATEGIES);
    this.points = 0;
    this.nextStall = this.nextAfter(this.strategy.stalls, FIRST_STALL_SPREAD);
    this.nextDemotion = this.nextAfter(this.strategy.switchPeriod === 0);
  }

  /** Records that all goroutines have been waiting for something other than a pause. */
  wasIdle(): void {
    this.busy = 0;
    this.unpaid = 0;
  }

  /** Decides at a point. `passed` is the number of points since the last decision. */
  decide(passed: number): Decision {
    const computing = this.computingTime(passed);
    if (!this.preempts)
      return { points: MAX_GRANT, switchPeriod: NO_SWITCHES, demotes: false, pause: computing, stall: 0 };
    this.points += passed;
    const stall = this.stall();
    const { points } = this;
    const demotes = points >= this.nextDemotion;
    if (demotes) this.nextDemotion = this.nextAfter(true);
    const thinning = Math.min(THINNING.max, 1 + Math.floor(points / THINNING.points));
    return {
      points: Math.min(MAX_GRANT, this.nextStall - points, this.nextDemotion - points),
      switchPeriod: this.strategy.switchPeriod * thinning,
      demotes,
      pause: computing + stall,
      stall,
    };
  }

  private computingTime(passed: number): Micros {
    this.busy += passed;
    this.unpaid += passed;
    if (this.unpaid < COMPUTING.slice) return 0;
    const level = Math.floor(this.busy / COMPUTING.level);
    const nanos = this.unpaid * COMPUTING.nanos * (1 + level * level);
    this.unpaid = 0;
    return Math.round(nanos / 1000);
  }

  private stall(): Micros {
    if (this.points < this.nextStall) return 0;
    this.nextStall = this.nextAfter(true);
    return this.random.int(1, MAX_STALL >> this.random.int(0, 2));
  }

  /** Draws the point of the next stall or demotion; Infinity if the strategy has none. */
  private nextAfter(isOn: boolean, length = this.points): number {
    return isOn ? this.points + this.random.int(1, Math.min(GAP.max, GAP.min + length)) : Infinity;
  }
}
