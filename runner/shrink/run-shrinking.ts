import type { NearestPass, Robustness } from '../../reports/index.ts';
import { SpecError, createWorld } from '../../sim/index.ts';
import type { Failing, ProcessTypes, RunSpec, Shrinker, SystemInput, Violation } from '../../sim/index.ts';
import type { PreparedRun, ShrinkSearch, ShrunkRun } from '../backend/simulation-backend.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from '../run/run-world.ts';
import { nearestPass } from './nearest-pass.ts';
import { robustPlans } from './robust-plan.ts';

/** What the search needs to know of its candidates, whatever system they are runs of. */
interface Candidates<C, T extends ProcessTypes> {
  /** @throws {SpecError} if there is no such run */
  specOf(candidate: C): RunSpec<T>;
  /** Whether a violation is of the same kind as the one that the search began with. */
  isSame(violation: Violation): boolean;
  search(failing: Failing<C, Violation>): Shrinker<C, Violation>;
  /** The text of the candidate's file; null if it would not be read back as the same run. */
  fileOf(candidate: C): string | null;
  runOf(candidate: C): PreparedRun;
  inputOf(candidate: C): SystemInput;
  /** The candidate with the seed, the plan and the span of an input. Absent: its times stay as they are. */
  withPlanOf?(candidate: C, input: SystemInput): C;
}

/** How many of the candidates that passed are kept: the last ones are the nearest to the smallest run. */
const PASSED_KEPT = 20;

/** The search for a smaller run that fails in the same way. */
export class RunShrinking<C, T extends ProcessTypes> implements ShrinkSearch {
  private readonly start: C;
  private readonly candidates: Candidates<C, T>;
  /** Null until the run has been shown to fail although nothing but its file is left of it. */
  private shrinker: Shrinker<C, Violation> | null = null;
  private hopeless = false;
  /** What has replaced the result of the shrinker; null until its robustness is known. */
  private robust: (Failing<C, Violation> & { readonly robustness: Robustness }) | null = null;
  /** The smallest failure for which {@link RunShrinking.best} was made, and what it is as a run. */
  private bestRun: { readonly of: Failing<C, Violation>; readonly run: ShrunkRun } | null = null;
  /** Whether a failing candidate could be written to a file. */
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
    // To draw and to print a plan takes as long as many a candidate's run, and it is asked for after each of them.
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
    if (this.hopeless) return false;
    if (this.shrinker === null) {
      const failure = await this.tried(this.start, yieldNow);
      if (failure === null) this.hopeless = true;
      else this.shrinker = this.candidates.search({ candidate: this.start, failure });
      return failure !== null;
    }
    const { next } = this.shrinker;
    if (next === null) return false;
    this.shrinker.tell(await this.tried(next, yieldNow));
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
      const failure = this.robust === null ? shrunk.failure : await this.tried(candidate, yieldNow);
      if (failure === null) break;
      this.robust = { candidate, failure, robustness };
    }
    if (this.robust === null || this.robust.candidate === shrunk.candidate) return;
    // The runs that passed have the old times: they would differ from this one in that alone.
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
   * How a candidate fails; null if it does not, or otherwise, or could not be written to a file. The last is no matter before
   * one has been found that could: the requests of a busy run fill more than a file may hold, until it has been cut short.
   */
  private async tried(candidate: C, yieldNow: YieldNow): Promise<Violation | null> {
    const failure = await this.violationOf(candidate, yieldNow);
    if (failure === null && this.passed.push(candidate) > PASSED_KEPT) this.passed.shift();
    if (failure === null || failure === undefined || !this.candidates.isSame(failure)) return null;
    const isWritable = this.candidates.fileOf(candidate) !== null;
    if (this.isWritable && !isWritable) return null;
    this.isWritable = isWritable;
    return failure;
  }

  /** The violation of a candidate's run; null if there is none, undefined if there is no such run. */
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

/** The input without one of its last faults or requests. */
function withoutOneItem(input: SystemInput): SystemInput[] {
  const { plan } = input;
  const last = (items: readonly unknown[]): number[] => [...items.keys()].slice(-PASSED_KEPT / 2);
  return [
    ...last(plan.faults).map((index) => ({ ...plan, faults: plan.faults.toSpliced(index, 1) })),
    ...last(plan.requests).map((index) => ({ ...plan, requests: plan.requests.toSpliced(index, 1) })),
  ].map((smaller) => ({ ...input, plan: smaller }));
}
