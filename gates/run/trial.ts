import * as fc from 'fast-check';
import { kindOfFailure, run, traceLine, withCause } from '../../sim/index.ts';
import type { ProcessTypes, RunResult, RunSpec } from '../../sim/index.ts';
import { expectRepeatable } from './same-run.ts';

/** A value that makes a run fail, and how. */
interface FailingTrial<D> {
  readonly input: D;
  readonly result: RunResult;
}

/** How a search for something smaller went. */
export interface Shrinkage<D> {
  /** The first value that failed. */
  readonly first: FailingTrial<D>;
  /** The smallest that failed in the same way. */
  readonly best: FailingTrial<D>;
  /** Runs made to that end. */
  readonly attempts: number;
  /** Whether the budget was used up. */
  readonly spent: boolean;
}

/** What shrinking may do. */
interface TrialLimits<D> {
  /** Most runs that are made to that end. */
  readonly budget: number;
  /** Whether a number `seed` among what was drawn may be replaced where less happens. */
  readonly redraws?: boolean;
  /** Whether the value of this number is to be run, before the first failure: another machine runs the others. Absent: all are. */
  isOurs?(number: number): boolean;
  /** Whether another run may begin after `runs` of them, before the first failure. Absent: it may. */
  allows?(runs: number): boolean;
  /** Whether a value can be written to a report: once one can, no other counts. Absent: all can. */
  canBeReported?(input: D): boolean;
}

/**
 * Runs values one by one, for fast-check. The first failure begins the shrinking, in which only failures of the same
 * kind count, and only as many runs are made as the budget allows. No value runs twice. A number `seed` in a value is
 * the world's: for a value with fewer faults or requests, other seeds are tried as well.
 */
export class Trials<D, T extends ProcessTypes> {
  /** How often each property was exercised in the runs before the first failure. */
  readonly exercised = new Map<string, number>();
  /** Hashes of these runs. */
  readonly hashes: string[] = [];
  private readonly spec: (input: D) => RunSpec<T>;
  private readonly limits: TrialLimits<D>;
  private readonly tried = new Set<string>();
  /** Values so far, before the first failure. */
  private drawn = 0;
  private failure: { first: FailingTrial<D>; kind: string } | null = null;
  private best: FailingTrial<D> | null = null;
  private attempts = 0;
  private isReportable = false;
  /** Requests in the plans of these runs, and requests that reached a node. */
  private readonly requests = { planned: 0, delivered: 0 };
  private error: { thrown: unknown } | null = null;

  constructor(spec: (input: D) => RunSpec<T>, limits: TrialLimits<D>) {
    this.spec = spec;
    this.limits = limits;
  }

  /** The smallest so far that is known to fail; null before the first. */
  get failing(): FailingTrial<D> | null {
    return this.best;
  }

  /** Whether no more runs may be made to shrink a failure. */
  get isSpent(): boolean {
    return this.attempts >= this.limits.budget;
  }

  /** Whether the plans of the runs have asked for something, and no node was reached. */
  get askedInVain(): boolean {
    return this.requests.planned > 0 && this.requests.delivered === 0;
  }

  /** Whether the value may pass. */
  readonly passes = (input: D): boolean => {
    if (this.error !== null) return true;
    const { failure } = this;
    if (failure === null && this.limits.isOurs?.((this.drawn += 1)) === false) return true;
    // Ends it all, and is no failure.
    if (failure === null && this.limits.allows?.(this.hashes.length) === false)
      throw new fc.PreconditionFailure(true);
    try {
      return failure === null ? this.firstPasses(input) : this.smallerPasses(input, failure.kind);
    } catch (thrown) {
      // No violation, but a run that cannot be. Among smaller ones it is only one that does not fail in the same way.
      if (failure === null) this.error = { thrown };
      return failure !== null;
    }
  };

  /**
   * What has come of it: null if nothing failed.
   *
   * @throws whatever a run has thrown
   */
  outcome(): Shrinkage<D> | null {
    if (this.failure === null || this.best === null) {
      if (this.error !== null) throw this.error.thrown;
      return null;
    }
    const { attempts, best } = this;
    return { first: this.failure.first, best, attempts, spent: this.isSpent };
  }

  private firstPasses(input: D): boolean {
    const spec = this.spec(input);
    const result = run(spec);
    this.hashes.push(result.hash);
    for (const { id, exercised } of result.properties) {
      this.exercised.set(id, (this.exercised.get(id) ?? 0) + exercised);
    }
    this.requests.planned += spec.plan.requests.length;
    this.requests.delivered += result.counts.requests;
    if (result.violation === null) {
      if (this.hashes.length === 1) expectRepeatable(() => this.spec(input), result);
      return true;
    }
    this.best = { input, result };
    this.failure = { first: this.best, kind: kindOfFailure(withCause(result.violation), spec) };
    this.tried.add(traceLine({ draw: input }));
    return false;
  }

  private smallerPasses(input: D, kind: string): boolean {
    // fast-check goes on to the end of its list; nothing is made of what it offers any more.
    if (this.isSpent) return true;
    for (const draw of this.drawsOf(input)) {
      const key = traceLine({ draw });
      if (this.tried.has(key)) continue;
      if (this.isSpent) break;
      this.tried.add(key);
      this.attempts += 1;
      const spec = this.spec(draw);
      const result = run(spec);
      if (result.violation === null || kindOfFailure(withCause(result.violation), spec) !== kind) continue;
      const isReportable = this.limits.canBeReported?.(draw) ?? true;
      if (this.isReportable && !isReportable) continue;
      this.isReportable = isReportable;
      this.best = { input: draw, result };
      return false;
    }
    return true;
  }

  /** With the seed that the best so far has; if less happens in it, with a few others, too. */
  private drawsOf(input: D): readonly D[] {
    if (this.limits.redraws !== true || this.best === null || !hasSeed(input) || !hasSeed(this.best.input))
      return [input];
    const kept = { ...input, seed: this.best.input.seed };
    if (sizeOf(this.spec(kept)) >= sizeOf(this.spec(this.best.input))) return [kept];
    return [kept, ...OTHER_SEEDS.map((seed) => ({ ...input, seed }))];
  }
}

/** What is smaller often fails just the same, only not with the delays that it happens to get. */
const OTHER_SEEDS = [1, 2, 3, 4];

function hasSeed(input: unknown): input is { readonly seed: number } {
  return typeof input === 'object' && input !== null && 'seed' in input && typeof input.seed === 'number';
}

function sizeOf<T extends ProcessTypes>({ plan }: RunSpec<T>): number {
  return plan.faults.length + plan.requests.length;
}
