import { kindOfFailure, traceLine, withCause } from '../../sim/index.ts';
import type { ProcessTypes, RunResult, RunSpec, Violation } from '../../sim/index.ts';
import { expectRepeatable } from './same-run.ts';
import { GateEvidence } from '../gate-evidence.ts';
import { showNextRun } from '../../runner/debug/visible-run.ts';
import { watchedRun } from '../../runner/run/run-world.ts';
import { InputUse } from './input-use.ts';
import { propertiesOf, specObserver } from './spec-obligations.ts';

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
  /** Whether the gate names the properties that it must exercise. Default: false. */
  readonly hasExercise?: boolean;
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
 * Call `passes` with each input, and then `outcome`, whose best input may have another seed than the last candidate.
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
  /** Set once, at the first failure, which starts the shrinking. `best` is null exactly while this is. */
  private failure: { first: FailingTrial<D>; kind: string } | null = null;
  private best: FailingTrial<D> | null = null;
  private readonly inputUse = new InputUse();
  private attempts = 0;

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

  /** Runs an input, and returns false if it fails in the relevant way. */
  passes(input: D): boolean {
    if (this.failure === null) return this.firstPasses(input);
    try {
      return this.smallerPasses(input, this.failure.kind);
    } catch {
      // During shrinking, an error only means that this input does not fail in the same way.
      return true;
    }
  }

  /** Returns the result of shrinking, or null if nothing failed. */
  outcome(): ShrinkOutcome<D> | null {
    if (this.failure === null || this.best === null) return null;
    const { attempts, best } = this;
    return { first: this.failure.first, best, attempts, spent: this.isSpent };
  }

  private firstPasses(input: D): boolean {
    const spec = this.spec(input);
    const observer = specObserver(spec, this.limits.hasExercise === true);
    showNextRun();
    const result = watchedRun({ ...spec, watch: [spec.watch ?? [], observer.watches].flat() });
    this.hashes.push(result.hash);
    const { obligations = [] } = observer.findings(result);
    this.evidence.add(
      { result, obligations: [...obligations, ...this.inputUse.add(input, spec, result.hash)] },
      spec.seed,
      propertiesOf(spec),
      spec.plan.faults.length,
    );
    for (const { id, exercised } of result.properties) {
      this.exercised.set(id, (this.exercised.get(id) ?? 0) + exercised);
    }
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
