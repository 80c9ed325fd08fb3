import type { Micros } from '../../primitives/clock/micros.ts';
import { mapNodes, nodesOfFault } from '../../faults/map-nodes.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { KeptPlan } from '../../world/events/agenda.ts';
import { excessWaitIn } from './baseline.ts';
import type { Baseline, Disturbance } from './baseline.ts';
import type { Trial, TrialOutcome } from './trial.ts';
import type { Variation } from './variation.ts';

/**
 * A search by experiment: a generator that yields each trial to run, receives its outcome, and returns a
 * result of type `R`.
 */
export type TrialSearch<R> = Generator<Trial, R, TrialOutcome>;

/** A possible cause of a wait: a fault of the plan, or a request that does not come from a client. */
export interface Part {
  readonly kind: 'fault' | 'request';
  /** The index in the plan's list of faults or requests. */
  readonly position: number;
  /** The time at which it took place, or Infinity if it has waited for a state that never came. */
  readonly at: Micros;
  /** The item as it took place, if it has waited for a state. */
  readonly bound?: TimedFault | TimedRequest;
}

/** Maps the name of a node to the symbol of its role, such as `@leader`. */
export type Roles = Readonly<Record<string, string>>;

/** The point at which an experiment branches off from the original run. */
export interface BranchPoint {
  readonly since: Micros;
  /** The number of the last event before `since`. */
  readonly after: number;
  /** Whether faults target nodes by role, such as `@leader`, instead of by name. */
  readonly byRole: boolean;
}

/**
 * A wait counts as reproducible if it recurs in at least `MIN_REPRODUCTIONS` out of `DRAWS` runs with fresh
 * random draws.
 */
export const DRAWS = 5;
export const MIN_REPRODUCTIONS = 4;

/**
 * An experiment counts as reproducing a wait of clients if its own wait is at least this fraction of the
 * original one, both measured beyond the baseline.
 */
export const REPRODUCED_FRACTION = 0.5;

/** The input of the run to explain, and variations of it that each differ in one setting. */
export interface Explained {
  readonly input: SystemInput;
  readonly variations: readonly Variation[];
}

/**
 * Reruns a run with subsets of its faults and operator requests ("parts"), and measures which fraction of a
 * disturbance (an unusually long wait of clients) remains in each. A "draw" is the number of the seed that
 * supplies the random delays after an experiment's branch point.
 */
export class Experiments {
  private readonly input: SystemInput;
  private readonly parts: readonly Part[];
  private readonly actual: TrialOutcome;
  private readonly baseline: Baseline;

  private readonly variations: readonly Variation[];
  /**
   * Caches, for each experiment that was run, the fraction of the clients' wait that remained. The key
   * consists of the experiment's parameters.
   */
  private readonly cache = new Map<string, number>();
  /** The results of `byRole`, by setting and time. Trials share their start only if their input is the same object. */
  private readonly inputsByRole = new Map<string, SystemInput>();

  constructor(
    { input, variations }: Explained,
    parts: readonly Part[],
    actual: TrialOutcome,
    usual: Baseline,
  ) {
    this.input = input;
    this.variations = variations;
    this.parts = parts;
    this.actual = actual;
    this.baseline = usual;
  }

  /**
   * Measures the fraction of a disturbance that remains if only the faults and requests in `kept` continue
   * after the branch point. It is the mean of one run for each seed number in `draws`.
   */
  *remainingFraction(
    disturbance: Disturbance,
    kept: readonly Part[],
    start: BranchPoint,
    draws: readonly number[],
    from = this.input,
  ): TrialSearch<number> {
    const { baseline, cache } = this;
    const whole = excessWaitIn(this.actual, disturbance, baseline);
    const span =
      disturbance.orUntil === undefined
        ? disturbance
        : { ...disturbance, from: start.since, until: disturbance.orUntil };
    const acting = kept.filter((part) => this.endOf(part) > start.since);
    const setting = this.variations.findIndex((variation) => variation.input === from);
    const plan = keptOf(this.input, this.parts, acting);
    const byRole = start.byRole
      ? this.inputsByRole.getOrInsertComputed(`${setting},${start.since}`, () =>
          this.byRole(from, start.since),
        )
      : from;
    // If no fault of the experiment has a role, it is the same as the one by name.
    const hasRoles = byRole.plan.faults.some(
      (timed, position) => timed !== from.plan.faults[position] && plan.faults.has(position),
    );
    const input = hasRoles ? byRole : from;
    const among = acting.map(({ kind, position }) => `${kind} ${position}`).sort();
    const experiment = [
      setting,
      start.after,
      hasRoles,
      disturbance.from,
      span.until,
      disturbance.kind,
      ...among,
    ].join();
    let sum = 0;
    for (const draw of draws) {
      const key = `${draw},${experiment}`;
      let left = cache.get(key);
      if (left === undefined) {
        const branch = { after: start.after, seed: `draw ${draw}`, until: span.until, kept: plan };
        left = Math.min(1, excessWaitIn(yield { input, branch }, span, baseline) / whole);
        cache.set(key, left);
      }
      sum += left;
    }
    return sum / draws.length;
  }

  /**
   * Measures the fraction of a disturbance that remains in the original run, with its own seed, if the given
   * faults and requests are removed.
   */
  *remainingInOriginal(disturbance: Disturbance, parts: readonly Part[]): TrialSearch<number> {
    const { input, actual, baseline } = this;
    const outcome = yield trialWithout(input, parts);
    return Math.min(
      1,
      excessWaitIn(outcome, disturbance, baseline) / excessWaitIn(actual, disturbance, baseline),
    );
  }

  /**
   * Whether the faults and requests in `kept` reproduce the disturbance with every seed number in `draws`.
   */
  *reproduces(
    disturbance: Disturbance,
    kept: readonly Part[],
    start: BranchPoint,
    draws: readonly number[],
    from = this.input,
  ): TrialSearch<boolean> {
    for (const draw of draws)
      if ((yield* this.remainingFraction(disturbance, kept, start, [draw], from)) < REPRODUCED_FRACTION)
        return false;
    return true;
  }

  /**
   * Runs the faults and requests in `kept` with the `DRAWS` seed numbers after `first`, and returns the
   * numbers that reproduce the disturbance. Stops early once `MIN_REPRODUCTIONS` cannot be reached.
   */
  *tryReproducing(
    disturbance: Disturbance,
    kept: readonly Part[],
    start: BranchPoint,
    first = 0,
  ): TrialSearch<Reproductions> {
    const draws: number[] = [];
    for (let of = 1; of <= DRAWS; of += 1) {
      if (yield* this.reproduces(disturbance, kept, start, [first + of])) draws.push(first + of);
      else if (of - draws.length > DRAWS - MIN_REPRODUCTIONS) return { draws, of };
    }
    return { draws, of: DRAWS };
  }

  /**
   * Returns the changes of one setting with which the faults and requests in `kept` no longer reproduce the
   * disturbance. The list is empty unless they do reproduce it with the original settings.
   */
  *findPreventingVariations(
    disturbance: Disturbance,
    kept: readonly Part[],
    { byRole }: BranchPoint,
  ): TrialSearch<readonly Variation[]> {
    if (this.variations.length === 0) return [];
    const draws = [1, 2, 3];
    // A setting can matter from the first event on, and other nodes than in the original run may become
    // leader.
    let start = { since: 0, after: 0, byRole };
    if (!(yield* this.reproduces(disturbance, kept, start, draws))) {
      start = { ...start, byRole: !byRole };
      if (!(yield* this.reproduces(disturbance, kept, start, draws))) return [];
    }
    const found: Variation[] = [];
    for (const variation of this.variations) {
      let prevents = true;
      for (const draw of draws)
        prevents &&= !(yield* this.reproduces(disturbance, kept, start, [draw], variation.input));
      if (prevents) found.push(variation);
    }
    return found;
  }

  /**
   * Returns the branch points for a time: one with faults that target nodes by name and, if the system has
   * roles, one with faults that target roles.
   */
  branchPointsAt(since: Micros): readonly BranchPoint[] {
    const hasRoles = [...this.actual.strikes.values()].some(({ roles }) => roles.size > 0);
    const after = this.eventBefore(since);
    return (hasRoles ? [false, true] : [false]).map((byRole) => ({ since, after, byRole }));
  }

  /**
   * Returns the number of the last event before `at`, which must be the time of a planned fault or request,
   * or of a client's request.
   */
  eventBefore(at: Micros): number {
    const { strikes, waits } = this.actual;
    return strikes.get(at)?.after ?? waits.find(({ from }) => from === at)?.after ?? 0;
  }

  /**
   * Returns the time at which the effect of a fault or operator request is planned to end. All faults end
   * with the chaos phase at the latest.
   */
  endOf({ kind, position, at }: Part): Micros {
    const { plan, span } = this.input;
    const planned = kind === 'fault' ? plan.faults[position]?.fault : undefined;
    if (planned === undefined) return at + 1;
    if ('when' in planned && planned.when !== undefined) return span.chaos;
    const lasts = 'for' in planned && planned.for !== undefined ? Math.max(1, planned.for) : Infinity;
    return Math.min(span.chaos, at + lasts);
  }

  /**
   * Returns the role, such as `@leader`, by which an experiment from this branch point targets each node of a
   * fault, keyed by node name. It is empty if the experiment targets nodes by name.
   */
  rolesOf({ kind, position, at }: Part, { since, byRole }: BranchPoint): Roles {
    const fault =
      kind === 'fault' && byRole && at >= since ? this.input.plan.faults[position]?.fault : undefined;
    const named = fault === undefined ? [] : nodesOfFault(fault);
    const roles = [...(this.actual.strikes.get(at)?.roles ?? [])];
    return Object.fromEntries(roles.filter(([node]) => named.includes(node)));
  }

  /**
   * Returns the input with node names replaced by roles in all faults from `since` on. With other delays,
   * other nodes may hold these roles.
   */
  private byRole(input: SystemInput, since: Micros): SystemInput {
    const { plan } = input;
    const faults = plan.faults.map((timed, position) => {
      const { at } = this.actual.bound?.fault.get(position) ?? timed;
      const roles = this.actual.strikes.get(at)?.roles;
      if (at < since || roles === undefined || !nodesOfFault(timed.fault).some((node) => roles.has(node)))
        return timed;
      const fault = mapNodes(timed.fault, { node: (ref) => roles.get(ref) ?? ref });
      return fault === null ? timed : { ...timed, fault };
    });
    return { ...input, plan: { ...plan, faults } };
  }
}

/**
 * The seed numbers with which an experiment reproduced a wait of clients (`draws`), and how many seeds were
 * tried (`of`).
 */
export interface Reproductions {
  readonly draws: readonly number[];
  readonly of: number;
}

/**
 * Returns a trial that repeats the original run, with its own seed, but without the given faults and
 * requests.
 */
export function trialWithout(input: SystemInput, parts: readonly Part[]): Trial {
  const { plan } = input;
  const isKept = (kind: Part['kind'], at: number): boolean =>
    !parts.some((part) => part.kind === kind && part.position === at);
  const faults = plan.faults.filter((_, at) => isKept('fault', at));
  const requests = plan.requests.filter((_, at) => isKept('request', at));
  return { input: { ...input, plan: { ...plan, faults, requests } }, branch: null };
}

/**
 * Returns the indexes of the plan's faults and requests that an experiment keeps. Of the candidate causes in
 * `parts`, only those in `kept` stay. All other items, such as clients' requests, always stay.
 */
export function keptOf(
  { plan }: SystemInput,
  parts: readonly Part[],
  kept: readonly Part[],
): Required<KeptPlan> {
  const all = { faults: new Set(plan.faults.keys()), requests: new Set(plan.requests.keys()) };
  for (const part of parts)
    if (!kept.includes(part)) (part.kind === 'fault' ? all.faults : all.requests).delete(part.position);
  return all;
}
