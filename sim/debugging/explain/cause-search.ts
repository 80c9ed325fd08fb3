import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';
import { lengthOf } from '../../checks/service/client-waits.ts';
import type { Disturbance } from './baseline.ts';
import { MOST_PARTS } from './cause.ts';
import type { Cause } from './cause.ts';
import { MIN_REPRODUCTIONS, REPRODUCED_FRACTION } from './experiments.ts';
import type { Experiments, Part, TrialSearch, BranchPoint } from './experiments.ts';
import { PartSelection, VALIDATION_OFFSET } from './part-selection.ts';
import type { SufficientParts } from './part-selection.ts';

/**
 * Finds the smallest set of a plan's faults and operator requests ("parts") that causes a disturbance: a
 * period in which clients waited unusually long.
 *
 * Every experiment reruns a subset of the parts from a branch point, with other random delays. The search
 * first finds the latest time at which healing all faults would have prevented the wait. From there it
 * minimizes the parts that reproduce the wait, and checks that the wait disappears without them. It then
 * tries to reproduce the wait without any earlier fault, and finally looks for settings that would have
 * prevented it.
 */
export class CauseSearch {
  private readonly experiments: Experiments;
  private readonly disturbance: Disturbance;
  /**
   * The faults and operator requests that were injected before the disturbance ended. Only these can have
   * caused it.
   */
  private readonly before: readonly Part[];
  private readonly selection: PartSelection;

  constructor(experiments: Experiments, disturbance: Disturbance, parts: readonly Part[]) {
    this.experiments = experiments;
    this.disturbance = disturbance;
    this.before = parts.filter(({ at }) => at < disturbance.until);
    this.selection = new PartSelection(experiments, disturbance, this.before);
  }

  /**
   * Searches for the faults and operator requests that caused the disturbance. `known` lists the sets that
   * explained other disturbances, which are tried first. `report` is called with every improved result,
   * because the caller may stop the search at any time.
   */
  *cause(known: readonly (readonly Part[])[], report: (cause: Cause) => void): TrialSearch<void> {
    const { experiments, disturbance, before } = this;
    const found = yield* this.findCausingParts(known, report);
    if (found.because === 'parts') return;
    if ((yield* experiments.remainingInOriginal(disturbance, before)) > REPRODUCED_FRACTION)
      return report(this.causeWithoutParts('no-fault'));
    if (found.because === 'chance') {
      // Long faults may cause such a wait repeatedly, at random times.
      const orUntil = Math.max(
        ...before.filter(({ at }) => at <= disturbance.from).map((part) => experiments.endOf(part)),
      );
      const anyTime = new CauseSearch(experiments, { ...disturbance, orUntil }, before);
      if (orUntil > disturbance.until && (yield* anyTime.findCausingParts(known, report)).because === 'parts')
        return;
    }
    report(found);
  }

  /**
   * Searches for the cause of an outage that does not exceed the baseline, and is therefore probably due to
   * the settings. `again` counts the runs without faults that have a similarly long outage.
   */
  *causeWithinBaseline(
    again: Cause['again'],
    known: readonly (readonly Part[])[],
    report: (cause: Cause) => void,
  ): TrialSearch<void> {
    const { experiments, disturbance, before } = this;
    const isCommon = 2 * again.times > again.of;
    if (
      !isCommon &&
      before.length > 0 &&
      (yield* experiments.remainingInOriginal(disturbance, before)) <= REPRODUCED_FRACTION
    )
      return yield* this.cause(known, report);
    const cause = { ...this.causeWithoutParts('no-fault'), ...(isCommon && { again }) };
    report(cause);
    report({
      ...cause,
      remedies: yield* experiments.findPreventingVariations(disturbance, [], {
        since: 0,
        after: 0,
        byRole: false,
      }),
    });
  }

  /**
   * Searches for faults and operator requests that cause the disturbance, and returns the best result. Calls
   * `report` only if it finds such a set.
   */
  private *findCausingParts(
    known: readonly (readonly Part[])[],
    report: (cause: Cause) => void,
  ): TrialSearch<Cause> {
    const { experiments, disturbance, before } = this;
    const since = yield* this.lastPreventableAt();
    if (since === null) return this.causeWithoutParts('unknown');
    let best = this.causeWithoutParts('chance');
    for (const start of this.startsFrom(since)) {
      const acting = before.filter((part) => experiments.endOf(part) > start.since);
      const whole = yield* experiments.tryReproducing(disturbance, acting, start);
      if (whole.draws.length < MIN_REPRODUCTIONS) continue;
      let found: Cause | null = null;
      for (const parts of known) found ??= yield* this.tryKnownParts(parts, acting, start);
      found ??= yield* this.partsOf(acting, start, whole.draws);
      if (found.because === 'parts') {
        report(found);
        const cause = yield* this.withEarlier(found, start);
        report(cause);
        if (cause.since === null)
          report({
            ...cause,
            remedies: yield* experiments.findPreventingVariations(disturbance, cause.parts, start),
          });
        return cause;
      }
      if (best.because === 'chance' || found.left < best.left) best = found;
    }
    return best;
  }

  /** Returns a {@link Cause} that blames no fault or request, such as `chance` or `unknown`. */
  private causeWithoutParts(because: Cause['because']): Cause {
    const again = { times: 0, of: 0 };
    return { ...this.disturbance, because, parts: [], roles: [], since: null, again, left: 1, remedies: [] };
  }

  /**
   * Returns the faults and operator requests that were injected before the branch point, except for those in
   * `parts`.
   */
  private earlierParts(parts: readonly Part[], { since }: BranchPoint): readonly Part[] {
    return this.before.filter((part) => part.at < since && !parts.includes(part));
  }

  /**
   * Builds the {@link Cause} for faults and requests that reproduce the wait from the branch point `start`.
   * `left` is the fraction of the wait that remains without them.
   */
  private causeIn({ parts, again }: SufficientParts, start: BranchPoint, left: number): Cause {
    const because = left <= REPRODUCED_FRACTION && parts.length <= MOST_PARTS ? 'parts' : 'unknown';
    const since = this.earlierParts(parts, start).length === 0 ? null : start.since;
    const roles = parts.map((part) => this.experiments.rolesOf(part, start));
    return { ...this.disturbance, because, parts, roles, since, again, left, remedies: [] };
  }

  /**
   * Tries to extend a cause so that it reproduces the wait from the beginning of the run, without other
   * faults. A fault that has ended may have left state that the wait depends on, such as a blank disk or a
   * missing member. Such a fault is added to the parts.
   */
  private *withEarlier(found: Cause, start: BranchPoint): TrialSearch<Cause> {
    const { experiments, disturbance, before } = this;
    const earlierParts = this.earlierParts(found.parts, start);
    const since = before[0]?.at;
    if (earlierParts.length === 0 || since === undefined) return found;
    const starts = experiments
      .branchPointsAt(since)
      .toSorted((each) => (each.byRole === start.byRole ? -1 : 1));
    for (const first of starts) {
      const { draws, of } = yield* experiments.tryReproducing(
        disturbance,
        found.parts,
        first,
        VALIDATION_OFFSET,
      );
      const again = { times: draws.length, of };
      if (draws.length >= MIN_REPRODUCTIONS)
        return this.causeIn({ parts: found.parts, again }, first, found.left);
    }
    for (const first of found.parts.length < MOST_PARTS ? starts : []) {
      const { draws } = yield* experiments.tryReproducing(
        disturbance,
        [...earlierParts, ...found.parts],
        first,
      );
      if (draws.length < MIN_REPRODUCTIONS) continue;
      const more = yield* this.selection.findSufficientParts(earlierParts, first, draws, found.parts);
      if (more === null || more.parts.length > MOST_PARTS) break;
      const cause = this.causeIn(more, first, yield* this.selection.validatedRemainingWithout(more.parts));
      return cause.because === 'parts' ? cause : found;
    }
    return found;
  }

  /**
   * Returns the branch points to try, each with faults that target nodes by name and by role. A later branch
   * point leaves less to chance.
   */
  private startsFrom(since: Micros): readonly BranchPoint[] {
    const { disturbance, before } = this;
    const latest = disturbance.from + (REPRODUCED_FRACTION / 2) * lengthOf(disturbance);
    const later = before.reduce(
      (last, { at }) => (at <= latest ? Math.max(last, at) : last),
      disturbance.from,
    );
    const moments = disturbance.orUntil === undefined ? [since, disturbance.from, later] : [since];
    return [...new Set(moments)].flatMap((at) => this.experiments.branchPointsAt(at));
  }

  /**
   * Returns the latest time at which healing all faults would have prevented the disturbance, or null if
   * there is none.
   */
  private *lastPreventableAt(): TrialSearch<Micros | null> {
    const { experiments, disturbance } = this;
    const moments = [...new Set(this.before.map(({ at }) => at))].sort((a, b) => b - a);
    const isPreventableAt = function* (at: Micros): TrialSearch<boolean> {
      const start = { since: at, after: experiments.eventBefore(at), byRole: false };
      return (
        (yield* experiments.remainingFraction(disturbance, [], start, [1, 2])) <= REPRODUCED_FRACTION / 2
      );
    };
    // Binary search over the injection times, which are sorted latest first.
    let low = Math.max(
      0,
      moments.findIndex((at) => at <= disturbance.from),
    );
    const first = moments[low];
    if (first === undefined) return null;
    if (yield* isPreventableAt(first)) return first;
    let high = moments.length - 1;
    if (low === high || !(yield* isPreventableAt(moments[high] ?? missing('moment')))) return null;
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (yield* isPreventableAt(moments[middle] ?? missing('moment'))) high = middle;
      else low = middle;
    }
    return moments[high] ?? missing('moment');
  }

  /**
   * Checks whether the faults and requests that explained another disturbance of the run also explain this
   * one. Returns the cause, or null.
   */
  private *tryKnownParts(
    parts: readonly Part[],
    acting: readonly Part[],
    start: BranchPoint,
  ): TrialSearch<Cause | null> {
    const { experiments, disturbance } = this;
    if (!parts.every((part) => acting.includes(part))) return null;
    const { draws, of } = yield* experiments.tryReproducing(disturbance, parts, start);
    if (draws.length < MIN_REPRODUCTIONS) return null;
    const left = yield* this.selection.validatedRemainingWithout(parts);
    return left > REPRODUCED_FRACTION
      ? null
      : this.causeIn({ parts, again: { times: draws.length, of } }, start, left);
  }

  private *partsOf(
    acting: readonly Part[],
    start: BranchPoint,
    draws: readonly number[],
  ): TrialSearch<Cause> {
    const found = yield* this.selection.findSufficientParts(acting, start, draws);
    if (found === null) return this.causeWithoutParts('unknown');
    const { again } = found;
    let { parts } = found;
    let left = yield* this.selection.validatedRemainingWithout(parts);
    // If the wait remains without these parts, add the others that cause it: each of two faults can be
    // sufficient.
    while (left > REPRODUCED_FRACTION && parts.length < MOST_PARTS) {
      const next = yield* this.selection.nextContributingPart(parts);
      if (next === null) break;
      parts = [...parts, next];
      left = yield* this.selection.validatedRemainingWithout(parts);
    }
    return this.causeIn({ parts: parts.toSorted((a, b) => a.at - b.at), again }, start, left);
  }
}
