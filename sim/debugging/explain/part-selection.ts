import { fewestNeeded } from '../witness/fewest-needed.ts';
import type { Disturbance } from './baseline.ts';
import type { Cause } from './cause.ts';
import { MIN_REPRODUCTIONS, REPRODUCED_FRACTION } from './experiments.ts';
import type { BranchPoint, Experiments, Part, TrialSearch } from './experiments.ts';

/** The numbers of the seeds ("draws") of the experiments that select parts by removing them. */
const SELECTION_DRAWS = [1, 2];
/** The independent draws which validate that the wait disappears without the selected parts. */
const VALIDATION_DRAWS = [21, 22, 23, 24];
/** The independent draws which validate that the selected parts reproduce the wait begin after this one. */
export const VALIDATION_OFFSET = 10;

/**
 * A set of faults and operator requests that suffices to reproduce a wait of clients, with the number of runs
 * in which it did.
 */
export type SufficientParts = Pick<Cause, 'parts' | 'again'>;

/**
 * Selects the faults and operator requests ("parts") that suffice for a disturbance, and those that it needs. A
 * selection is fitted to some seeds, and validated with others.
 */
export class PartSelection {
  private readonly experiments: Experiments;
  private readonly disturbance: Disturbance;
  private readonly before: readonly Part[];

  /** @param before the parts that were injected before the disturbance ended */
  constructor(experiments: Experiments, disturbance: Disturbance, before: readonly Part[]) {
    this.experiments = experiments;
    this.disturbance = disturbance;
    this.before = before;
  }

  /**
   * Measures the fraction of the clients' wait that remains if these faults and requests are never injected.
   * It is the mean of one run for each seed number in `draws`.
   */
  private *remainingWithout(parts: readonly Part[], draws: readonly number[]): TrialSearch<number> {
    const since = Math.min(this.disturbance.from, ...parts.map(({ at }) => at));
    const start = { since, after: this.experiments.eventBefore(since), byRole: false };
    const others = this.before.filter((part) => !parts.includes(part));
    return yield* this.experiments.remainingFraction(this.disturbance, others, start, draws);
  }

  /**
   * Measures the fraction of the clients' wait that remains without these faults and requests, both with new
   * seeds and with the original run's seed. Returns the larger fraction, or the first if that already counts
   * as a reproduction.
   */
  *validatedRemainingWithout(parts: readonly Part[]): TrialSearch<number> {
    const remaining = yield* this.remainingWithout(parts, VALIDATION_DRAWS);
    return remaining > REPRODUCED_FRACTION
      ? remaining
      : Math.max(remaining, yield* this.experiments.remainingInOriginal(this.disturbance, parts));
  }

  /**
   * Returns the fault or request whose removal, in addition to that of `parts`, shortens the clients' wait
   * most. Returns null if none makes a difference.
   */
  *nextContributingPart(parts: readonly Part[]): TrialSearch<Part | null> {
    let [best, minRemaining]: [Part | null, number] = [
      null,
      yield* this.remainingWithout(parts, SELECTION_DRAWS),
    ];
    for (const part of this.before) {
      if (parts.includes(part) || this.experiments.endOf(part) <= this.disturbance.from) continue;
      const remaining = yield* this.remainingWithout([...parts, part], SELECTION_DRAWS);
      if (remaining < minRemaining) [best, minRemaining] = [part, remaining];
    }
    return best;
  }

  /**
   * Finds a minimal subset of the faults and requests in `acting` that, together with those in `fixed`,
   * reproduces the clients' wait with most seeds. Returns null if there is none. `known` lists the seed
   * numbers with which the whole set reproduces it.
   */
  *findSufficientParts(
    acting: readonly Part[],
    start: BranchPoint,
    known: readonly number[],
    fixed: readonly Part[] = [],
  ): TrialSearch<SufficientParts | null> {
    const { experiments, disturbance } = this;
    // If the subset fails its validation, minimize again and require one more draw to reproduce the wait.
    for (let draws = 1; draws <= 3; draws += 1) {
      const search = fewestNeeded(acting);
      let round = search.next();
      while (round.done !== true)
        round = search.next(
          yield* experiments.reproduces(
            disturbance,
            [...round.value, ...fixed],
            start,
            known.slice(0, draws),
          ),
        );
      if (round.value.length === 0) return null;
      const parts = [...round.value, ...fixed].sort((a, b) => a.at - b.at);
      // The subset was fitted to the first draws, so it is validated with fresh ones, unless it is the whole
      // set.
      const check = yield* experiments.tryReproducing(
        disturbance,
        parts,
        start,
        round.value.length === acting.length ? 0 : VALIDATION_OFFSET,
      );
      if (check.draws.length >= MIN_REPRODUCTIONS)
        return { parts, again: { times: check.draws.length, of: check.of } };
    }
    return null;
  }
}
