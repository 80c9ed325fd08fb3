import { warning } from '../property/claim.ts';
import type { Claim } from '../property/claim.ts';
import type { InvariantGuard } from '../property/world-view.ts';

/** The guard costs more than most invariants, so it covers only the first evaluations of a run, and then some. */
const FIRST_GUARDED = 4;
const GUARDED_EVERY = 16;

const REMEDY = "Only the seed may decide a run: read world.now, or a node's own time with world.clock(name).";

/** Evaluates an invariant, and finds its calls of the real clock, of random numbers and of timers. */
export class GuardedEvaluation {
  private readonly guard: InvariantGuard | undefined;
  private evaluations = 0;
  private call: string | null = null;

  constructor(guard: InvariantGuard | undefined) {
    this.guard = guard;
  }

  run(evaluate: () => void): void {
    const { guard } = this;
    this.evaluations += 1;
    const isDue = this.evaluations <= FIRST_GUARDED || this.evaluations % GUARDED_EVERY === 0;
    if (guard === undefined || !isDue || this.call !== null) return evaluate();
    guard(evaluate, (call) => void (this.call ??= call));
  }

  /** It is a warning, because such a call need not affect the result, as in a line for a log. */
  claims(property: string): readonly Claim[] {
    return this.call === null ? [] : [warning(`the code of ${property}`, `calls ${this.call}`, REMEDY)];
  }
}
