import * as fc from 'fast-check';
import { kindOfFailure, traceLine, withCause } from '../../sim/index.ts';
import type { ProcessTypes, RunResult, RunSpec, Violation } from '../../sim/index.ts';
import { expectRepeatable } from './same-run.ts';
import { GateEvidence } from '../gate-evidence.ts';
import { showNextRun } from '../../runner/debug/visible-run.ts';
import { watchedRun } from '../../runner/run/run-world.ts';

/** A generated input whose run fails, with the run's result. */
interface FailingTrial<D> {
  readonly input: D;
  readonly result: RunResult;
}

/** The result of shrinking a failing input. */
export interface ShrinkOutcome<D> {
  /** The first value that failed. */
  readonly first: FailingTrial<D>;
  /** The smallest input that failed in the same way. */
  readonly best: FailingTrial<D>;
  /** The number of runs that shrinking made. */
  readonly attempts: number;
  /** Whether shrinking stopped at its limit of runs or of time. */
  readonly spent: boolean;
}

/** The limits and hooks that control a gate's runs and its shrinking. */
interface TrialLimits {
  /** The maximum number of runs for shrinking. */
  readonly budget: number;
  /** Whether shrinking may try other values for an input's numeric `seed` when the plan gets smaller. */
  readonly redraws?: boolean;
  /** Whether this shard runs the input with this number, before the first failure. Default: it runs all. */
  isOurs?(number: number): boolean;
  /** Whether another run may begin after `runs` runs, before the first failure. Default: always. */
  allows?(runs: number): boolean;
  /** Called with the first failure, before it is shrunk. */
  onFailure?(violation: Violation, seed: number | string): void;
  /** Whether there is still time for shrinking. Default: always. */
  hasTime?(): boolean;
}

/**
 * Runs fast-check's inputs one by one. After the first failure it shrinks: only failures of the same kind
 * count, the number of runs is limited, and no input runs twice. A numeric `seed` in an input is the
 * simulator's seed, so other seeds are also tried for an input with fewer faults or requests.
 *
 * One instance serves one `fc.check`: pass it `passes`, and then call `outcome`. Use that result instead of
 * fast-check's counterexample, whose seed may not be the one that failed.
 */
export class TrialRunner<D, T extends ProcessTypes> {
  /** How often each property was exercised in the runs before the first failure. */
  readonly exercised = new Map<string, number>();
  /** The checks of those runs. */
  readonly evidence = new GateEvidence();
  /** The hashes of the runs up to the first failure. */
  readonly hashes: string[] = [];
  private readonly spec: (input: D) => RunSpec<T>;
  private readonly limits: TrialLimits;
  /** The serialised inputs that shrinking has run, and the first failing one. */
  private readonly tried = new Set<string>();
  /** The number of inputs that were generated before the first failure. */
  private drawn = 0;
  /** Set once, at the first failure, which starts the shrinking. `best` is null exactly while this is. */
  private failure: { first: FailingTrial<D>; kind: string } | null = null;
  private best: FailingTrial<D> | null = null;
  private attempts = 0;
  /**
   * The number of requests in the plans of the runs before the first failure (`planned`), and how many of
   * them reached a node (`delivered`).
   */
  private readonly requests = { planned: 0, delivered: 0 };
  /** An error from before the first failure. No input runs after it, and `outcome` throws it. */
  private error: { thrown: unknown } | null = null;

  constructor(spec: (input: D) => RunSpec<T>, limits: TrialLimits) {
    this.spec = spec;
    this.limits = limits;
  }

  /** The smallest input that is known to fail, or null before the first failure. */
  get failing(): FailingTrial<D> | null {
    return this.best;
  }

  /** Whether the runs or the time for shrinking are used up. */
  get isSpent(): boolean {
    return this.attempts >= this.limits.budget || this.limits.hasTime?.() === false;
  }

  /** Whether the plans had requests, but none of them reached a node. */
  get deliveredNoRequest(): boolean {
    return this.requests.planned > 0 && this.requests.delivered === 0;
  }

  /** The predicate for fast-check: returns false if the input fails in the relevant way. */
  readonly passes = (input: D): boolean => {
    if (this.error !== null) return true;
    const { failure } = this;
    if (failure === null && this.limits.isOurs?.((this.drawn += 1)) === false) return true;
    // This stops fast-check without a failure.
    if (failure === null && this.limits.allows?.(this.hashes.length) === false)
      throw new fc.PreconditionFailure(true);
    try {
      return failure === null ? this.firstPasses(input) : this.smallerPasses(input, failure.kind);
    } catch (thrown) {
      // An error is not a violation. During shrinking, it only means that this input does not fail in the
      // same way.
      if (failure === null) this.error = { thrown };
      return failure !== null;
    }
  };

  /**
   * Returns the result of shrinking, or null if nothing failed.
   *
   * @throws the error that a run has thrown, if any
   */
  outcome(): ShrinkOutcome<D> | null {
    if (this.failure === null || this.best === null) {
      if (this.error !== null) throw this.error.thrown;
      return null;
    }
    const { attempts, best } = this;
    return { first: this.failure.first, best, attempts, spent: this.isSpent };
  }

  private firstPasses(input: D): boolean {
    const spec = this.spec(input);
    showNextRun();
    const result = watchedRun(spec);
    this.hashes.push(result.hash);
    this.evidence.add(result);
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
    this.limits.onFailure?.(result.violation, spec.seed);
    return false;
  }

  private smallerPasses(input: D, kind: string): boolean {
    // fast-check keeps offering candidates to the end of its list, but they are no longer run.
    if (this.isSpent) return true;
    for (const draw of this.drawsOf(input)) {
      const key = traceLine({ draw });
      if (this.tried.has(key)) continue;
      if (this.isSpent) break;
      this.tried.add(key);
      this.attempts += 1;
      const spec = this.spec(draw);
      const result = watchedRun(spec);
      if (result.violation === null || kindOfFailure(withCause(result.violation), spec) !== kind) continue;
      this.best = { input: draw, result };
      return false;
    }
    return true;
  }

  /**
   * Returns the variants of a candidate to try: with the best input's seed, and if its plan is smaller, with
   * a few other seeds too.
   */
  private drawsOf(input: D): readonly D[] {
    if (this.limits.redraws !== true || this.best === null || !hasSeed(input) || !hasSeed(this.best.input))
      return [input];
    const kept = { ...input, seed: this.best.input.seed };
    if (sizeOf(this.spec(kept)) >= sizeOf(this.spec(this.best.input))) return [kept];
    return [kept, ...OTHER_SEEDS.map((seed) => ({ ...input, seed }))];
  }
}

/** The extra seeds for a smaller input, which often has the same bug but needs other delays to show it. */
const OTHER_SEEDS = [1, 2, 3, 4];

function hasSeed(input: unknown): input is { readonly seed: number } {
  return typeof input === 'object' && input !== null && 'seed' in input && typeof input.seed === 'number';
}

function sizeOf<T extends ProcessTypes>({ plan }: RunSpec<T>): number {
  return plan.faults.length + plan.requests.length;
}
