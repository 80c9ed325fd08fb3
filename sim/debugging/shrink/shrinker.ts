import type { Failing, Pass, Search } from './shrink-search.ts';

/** The maximum number of tried candidates that are remembered to avoid repetition. */
const MAX_REMEMBERED = 100_000;

/**
 * Drives a search: hands out candidates one by one, receives their results, and keeps the best so far. It never hands
 * out the same candidate twice.
 */
export class Shrinker<C, F> {
  private readonly search: Search<C, F>;
  /**
   * `of` is declared as a method, so that TypeScript treats a shrinker of specific candidates as a shrinker
   * of unknown ones.
   */
  private readonly keys: { of(candidate: C): string };
  /** Starts the search again. */
  private readonly restart: () => Search<C, F>;
  /** Every result that the search has received, including those of skipped candidates. */
  private readonly results: (Failing<C, F> | null)[] = [];
  private readonly tried = new Set<string>();
  /**
   * The search's latest output. `skipTried` follows each advance, so that its candidate is not in `tried`.
   */
  private step: IteratorResult<C, Failing<C, F>>;
  private found: Failing<C, F>;
  private tries = 0;

  /** `keyOf` must return equal keys for equal candidates, and only for those. */
  constructor(start: Failing<C, F>, pass: Pass<C, F>, keyOf: (candidate: C) => string) {
    this.keys = { of: keyOf };
    this.found = start;
    this.tried.add(keyOf(start.candidate));
    this.restart = () => pass(start);
    this.search = this.restart();
    this.step = this.search.next();
    this.skipTried();
  }

  /** The smallest candidate that is known to fail. */
  get best(): Failing<C, F> {
    return this.found;
  }

  /** The number of candidates that have been tried. */
  get attempts(): number {
    return this.tries;
  }

  /** The next candidate to try, or null if the search is complete. */
  get next(): C | null {
    return this.step.done === true ? null : this.step.value;
  }

  /**
   * Yields the values that {@link Shrinker.next} takes from now on while no candidate fails, so that they can be tried
   * in parallel. The caller may record passing results meanwhile, but needs a new sequence after a failure.
   */
  *upcoming(): Generator<C> {
    let yielded = this.tries;
    // A caller that records each result before it takes the next candidate needs no copy of the search.
    for (; yielded === this.tries; yielded += 1) {
      if (this.step.done === true) return;
      yield this.step.value;
    }
    // A generator cannot be copied, but a pass is deterministic, so the same results lead to the same state.
    const copy = this.restart();
    let step = copy.next();
    for (const result of this.results) step = copy.next(result);
    const tried = new Set(this.tried);
    for (let isYielded = true; step.done !== true; step = copy.next(null), isYielded = false) {
      const key = this.keys.of(step.value);
      if (tried.has(key)) continue;
      if (tried.size < MAX_REMEMBERED) tried.add(key);
      if (!isYielded) yield step.value;
    }
  }

  /** Records the result of {@link Shrinker.next}: its failure, or null if it passed or failed differently. */
  tell(failure: F | null): void {
    if (this.step.done === true) throw new Error('there was nothing to try');
    const candidate = this.step.value;
    this.tries += 1;
    if (this.tried.size < MAX_REMEMBERED) this.tried.add(this.keys.of(candidate));
    const found = failure === null ? null : { candidate, failure };
    if (found !== null) this.found = found;
    this.advance(found);
    this.skipTried();
  }

  /**
   * Treats candidates that were already tried as passing. One that failed is an ancestor of the current best,
   * and returning to it would be a cycle.
   */
  private skipTried(): void {
    while (this.step.done !== true && this.tried.has(this.keys.of(this.step.value))) this.advance(null);
  }

  private advance(found: Failing<C, F> | null): void {
    this.results.push(found);
    this.step = this.search.next(found);
    if (this.step.done === true) this.found = this.step.value;
  }
}
