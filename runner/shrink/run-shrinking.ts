import type { NearestPass, Robustness } from '../../reports/index.ts';
import { SpecError, createWorld } from '../../sim/index.ts';
import type { Failing, ProcessTypes, RunSpec, Shrinker, SystemInput, Violation } from '../../sim/index.ts';
import type { PreparedRun, ShrinkSearch, ShrunkRun } from '../backend/simulation-backend.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from '../run/run-world.ts';
import { nearestPass } from './nearest-pass.ts';
import { robustPlans } from './robust-plan.ts';

/** The operations that shrinking needs on its candidates, for any kind of system. */
interface Candidates<C, T extends ProcessTypes> {
  /**
   * Builds a candidate's run.
   *
   * @throws {SpecError} if the candidate is not a valid run
   */
  specOf(candidate: C): RunSpec<T>;
  /** Whether a violation is of the same kind as the one that the search began with. */
  isSame(violation: Violation): boolean;
  search(failing: Failing<C, Violation>): Shrinker<C, Violation>;
  /** The text of the candidate's file; null if it would not be read back as the same run. */
  fileOf(candidate: C): string | null;
  runOf(candidate: C): PreparedRun;
  inputOf(candidate: C): SystemInput;
  /**
   * Returns the candidate with the seed, plan and span of an input. If absent, the candidate's times are
   * never moved.
   */
  withPlanOf?(candidate: C, input: SystemInput): C;
}

/**
 * The number of shrinking candidates that passed and are remembered, to find the passing run that is most
 * similar to the failing one. The latest candidates are the closest to the smallest run.
 */
const PASSED_KEPT = 20;

/** The search for a smaller run that fails in the same way. */
export class RunShrinking<C, T extends ProcessTypes> implements ShrinkSearch {
  private readonly start: C;
  private readonly candidates: Candidates<C, T>;
  /** The shrinker. It is null until the original failure has been reproduced from its scenario alone. */
  private shrinker: Shrinker<C, Violation> | null = null;
  private isUnreproducible = false;
  /**
   * The more robust variant that replaces the shrinker's result, or null until robustness has been measured.
   */
  private robust: (Failing<C, Violation> & { readonly robustness: Robustness }) | null = null;
  /**
   * A cache for {@link RunShrinking.best}: the failure that it was last computed for, and the resulting run.
   */
  private bestRun: { readonly of: Failing<C, Violation>; readonly run: ShrunkRun } | null = null;
  /**
   * Whether any failing candidate so far could be written as a scenario file. From then on, shrinking accepts
   * only such candidates.
   */
  private isWritable = false;
  /** The last candidates that violated nothing. */
  private readonly passed: C[] = [];

  constructor(start: C, candidates: Candidates<C, T>) {
    this.start = start;
    this.candidates = candidates;
  }

  get attempts(): number {
    return this.shrinker?.attempts ?? 0;
  }

  get best(): ShrunkRun | null {
    const { shrinker } = this;
    if (shrinker === null || !this.isWritable) return null;
    const best = this.robust ?? shrinker.best;
    // Generating and printing a plan can take as long as a candidate's run, and this getter is called after
    // each one.
    if (this.bestRun?.of !== best) {
      const file = this.candidates.fileOf(best.candidate);
      if (file === null) return null;
      const run = { file, violation: best.failure, prepared: this.candidates.runOf(best.candidate) };
      this.bestRun = {
        of: best,
        run: this.robust === null ? run : { ...run, robustness: this.robust.robustness },
      };
    }
    return this.bestRun.run;
  }

  async step(yieldNow: YieldNow): Promise<boolean> {
    if (this.isUnreproducible) return false;
    if (this.shrinker === null) {
      const failure = await this.tryCandidate(this.start, yieldNow);
      if (failure === null) this.isUnreproducible = true;
      else this.shrinker = this.candidates.search({ candidate: this.start, failure });
      return failure !== null;
    }
    const { next } = this.shrinker;
    if (next === null) return false;
    this.shrinker.tell(await this.tryCandidate(next, yieldNow));
    return true;
  }

  async makeRobust(yieldNow: YieldNow): Promise<void> {
    const { candidates } = this;
    const shrunk = this.shrinker?.best;
    if (shrunk === undefined || !this.isWritable || candidates.withPlanOf === undefined) return;
    const start = candidates.inputOf(shrunk.candidate);
    if (start.order !== undefined) return;
    const candidateOf = candidates.withPlanOf.bind(candidates, shrunk.candidate);
    const fails = async (input: SystemInput): Promise<boolean> => {
      await yieldNow({ now: 0, events: 0 });
      const violation = await this.violationOf(candidateOf(input), yieldNow);
      return violation !== undefined && violation !== null && candidates.isSame(violation);
    };
    for await (const { input, robustness } of robustPlans(start, fails)) {
      const candidate = this.robust === null ? shrunk.candidate : candidateOf(input);
      const failure = this.robust === null ? shrunk.failure : await this.tryCandidate(candidate, yieldNow);
      if (failure === null) break;
      this.robust = { candidate, failure, robustness };
    }
    if (this.robust === null || this.robust.candidate === shrunk.candidate) return;
    // The passing runs so far have the old times, so they would differ from this one in that alone.
    this.passed.length = 0;
    for (const input of withoutOneItem(candidates.inputOf(this.robust.candidate))) {
      const candidate = candidateOf(input);
      if ((await this.violationOf(candidate, yieldNow)) === null) this.passed.push(candidate);
    }
  }

  async nearestPass(yieldNow: YieldNow): Promise<NearestPass | null> {
    const { best, candidates } = this;
    if (this.shrinker === null || best === null) return null;
    const passing = this.passed.map((candidate) => candidates.specOf(candidate));
    const failing = candidates.specOf((this.robust ?? this.shrinker.best).candidate);
    return nearestPass(failing, passing, best.prepared.vocabulary, yieldNow);
  }

  /**
   * Runs a candidate and returns its violation. Returns null if it passes, fails differently, or cannot be
   * written as a file. The last condition applies only once some candidate could be written, because a busy
   * run has too many requests for a file until it is shortened.
   */
  private async tryCandidate(candidate: C, yieldNow: YieldNow): Promise<Violation | null> {
    const failure = await this.violationOf(candidate, yieldNow);
    if (failure === null && this.passed.push(candidate) > PASSED_KEPT) this.passed.shift();
    if (failure === null || failure === undefined || !this.candidates.isSame(failure)) return null;
    const isWritable = this.candidates.fileOf(candidate) !== null;
    if (this.isWritable && !isWritable) return null;
    this.isWritable = isWritable;
    return failure;
  }

  /**
   * Returns the violation of a candidate's run: null if it passes, and undefined if the candidate is not a
   * valid run.
   */
  private async violationOf(candidate: C, yieldNow: YieldNow): Promise<Violation | null | undefined> {
    try {
      const world = createWorld(this.candidates.specOf(candidate));
      await inSlices(world, yieldNow);
      return world.result().violation;
    } catch (error) {
      if (error instanceof SpecError) return undefined;
      throw error;
    }
  }
}

/** Returns variants of the input, each without one of its last faults or requests. */
function withoutOneItem(input: SystemInput): SystemInput[] {
  const { plan } = input;
  const last = (items: readonly unknown[]): number[] => [...items.keys()].slice(-PASSED_KEPT / 2);
  return [
    ...last(plan.faults).map((index) => ({ ...plan, faults: plan.faults.toSpliced(index, 1) })),
    ...last(plan.requests).map((index) => ({ ...plan, requests: plan.requests.toSpliced(index, 1) })),
  ].map((smaller) => ({ ...input, plan: smaller }));
}
