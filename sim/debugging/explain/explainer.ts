import type { ClientTerms } from '../../checks/service/client-waits.ts';
import { lengthOf } from '../../checks/service/client-waits.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import {
  ZERO_BASELINE,
  baselineOf,
  baselineOutageIn,
  hasOutageLike,
  disturbancesIn,
  firstServedAt,
  excessWaitIn,
  isFarBeyond,
} from './baseline.ts';
import type { Baseline, Disturbance } from './baseline.ts';
import { CauseSearch } from './cause-search.ts';
import type { Cause } from './cause.ts';
import { Experiments, REPRODUCED_FRACTION, keptOf, trialWithout } from './experiments.ts';
import type { Explained, Part, TrialSearch } from './experiments.ts';
import type { Trial, TrialOutcome } from './trial.ts';
import { descriptorOf } from '../../faults/fault-table.ts';

/** The number of runs without faults that establish the baseline. */
const BASELINE_RUNS = 3;

/**
 * The maximum number of periods of unusual waiting that are explained for one run. Each must also be at least
 * `MIN_SHARE` times as long as the longest.
 */
const MAX_DISTURBANCES = 5;
const MIN_SHARE = 0.2;

/** The number of trials that the search for one disturbance may run before the next search gets its turn. */
const RUNS_IN_TURN = 60;

/**
 * Determines by experiment why clients waited in a run. Its partial results can be read at any time.
 *
 * It runs nothing itself: `search` and `look` yield trials, and the caller passes back each outcome. Only
 * `search` fills the public fields. A part is a fault or an operator's request, and a calm run has no parts.
 */
export class Explainer {
  /** The waiting times of clients without faults, or null if they have not been measured. */
  usual: Baseline | null = null;
  /** The disturbances to explain, the longest first. */
  disturbances: readonly Disturbance[] = [];
  /** The best explanation found so far for each disturbance. */
  readonly causes = new Map<Disturbance, Cause>();
  private readonly explained: Explained;
  private readonly terms: ClientTerms;

  constructor(explained: Explained, terms: ClientTerms) {
    this.explained = explained;
    this.terms = terms;
  }

  /**
   * Finds the periods in which clients waited longer than without faults, or long in absolute terms, and
   * searches for their causes.
   */
  *search(): TrialSearch<void> {
    const { explained, causes } = this;
    const actual = yield { input: explained.input, branch: null };
    const parts = this.partsOf(actual);
    const calm: TrialOutcome[] = [];
    if (parts.length > 0) for (const trial of baselineTrials(explained.input, parts)) calm.push(yield trial);
    const usual = (this.usual = calm.length === 0 ? null : baselineOf(calm));
    const outage = baselineOutageIn(actual, usual);
    this.disturbances = [
      ...(usual === null ? [] : longestIn(actual, usual)),
      ...(outage === undefined ? [] : [outage]),
    ].sort((a, b) => lengthOf(b) - lengthOf(a));
    const aboveUsual = new Experiments(explained, parts, actual, usual ?? ZERO_BASELINE);
    const inFull = new Experiments(explained, parts, actual, ZERO_BASELINE);
    const known: (readonly Part[])[] = [];
    const open = this.disturbances.map((disturbance): OpenSearch => {
      const report = (cause: Cause): void => {
        if (cause.because === 'parts' && !causes.has(disturbance)) known.push(cause.parts);
        causes.set(disturbance, cause);
      };
      const again = {
        times: calm.filter((each) => hasOutageLike(each, disturbance)).length,
        of: calm.length,
      };
      const search =
        disturbance === outage
          ? new CauseSearch(inFull, disturbance, parts).causeWithinBaseline(again, known, report)
          : new CauseSearch(aboveUsual, disturbance, parts).cause(known, report);
      return { search, next: null };
    });
    // Round robin, so that a long search does not starve the others.
    for (let next = open.shift(); next !== undefined; next = open.shift())
      if (!(yield* takeTurn(next))) open.push(next);
  }

  /**
   * Checks only whether faults made clients wait, with as few trials as possible, for runs whose explanation
   * the user did not request. `known` is the outcome of the original run, or null if it must be rerun.
   */
  *look(known: TrialOutcome | null): TrialSearch<boolean> {
    const { input } = this.explained;
    // Only its actual time shows whether a request that has waited belongs to the setup.
    const lacksTimes =
      known?.bound === undefined && input.plan.requests.some(({ after }) => after !== undefined);
    const actual = known === null || lacksTimes ? yield { input, branch: null } : known;
    const parts = this.partsOf(actual);
    if (parts.length === 0) return false;
    const without = yield trialWithout(input, parts);
    if (isFarBeyond(actual, baselineOf([without]))) return true;
    const calm: TrialOutcome[] = [];
    for (const trial of baselineTrials(input, parts)) {
      calm.push(yield trial);
      // Further runs can only raise the baseline.
      if (disturbancesIn(actual, baselineOf(calm)).length === 0) return false;
    }
    const usual = baselineOf(calm);
    return longestIn(actual, usual).some(
      (disturbance) =>
        excessWaitIn(without, disturbance, usual) / excessWaitIn(actual, disturbance, usual) <=
        REPRODUCED_FRACTION,
    );
  }

  /** Returns the faults and operator requests that may have disturbed clients, in the order of time. */
  private partsOf(actual: TrialOutcome): readonly Part[] {
    const served = firstServedAt(actual.waits);
    const { faults, requests } = this.explained.input.plan;
    const partOf = (kind: Part['kind'], position: number, { at, after }: TimedFault | TimedRequest): Part => {
      if (after === undefined) return { kind, position, at };
      const bound = actual.bound?.[kind].get(position);
      // An item whose state never came is no cause, but the runs without faults must not have it either.
      return bound === undefined ? { kind, position, at: Infinity } : { kind, position, at: bound.at, bound };
    };
    const faultParts = faults.flatMap((planned, position) =>
      descriptorOf(planned.fault).isRepair === true ? [] : [partOf('fault', position, planned)],
    );
    // Requests before the first client is served only set the system up.
    const requestParts = requests
      .flatMap((planned, position) =>
        this.terms.asks(planned.body) === null ? [partOf('request', position, planned)] : [],
      )
      .filter(({ at }) => at >= served);
    return [...faultParts, ...requestParts].sort((a, b) => a.at - b.at);
  }
}

/** Returns the trials without faults that establish the baseline. */
function baselineTrials(input: SystemInput, parts: readonly Part[]): readonly Trial[] {
  const kept = keptOf(input, parts, []);
  return Array.from({ length: BASELINE_RUNS }, (_, n) => ({
    input,
    branch: { after: 0, seed: `calm ${n + 1}`, until: Infinity, kept },
  }));
}

/** Returns the disturbances to explain: the few longest ones. */
function longestIn(actual: TrialOutcome, usual: Baseline): readonly Disturbance[] {
  const found = disturbancesIn(actual, usual);
  const minLength = MIN_SHARE * (found[0] === undefined ? 0 : lengthOf(found[0]));
  return found.filter((disturbance) => lengthOf(disturbance) >= minLength).slice(0, MAX_DISTURBANCES);
}

/**
 * A search for the cause of one disturbance that is still in progress. The searches of a run take turns in
 * running their trials.
 */
interface OpenSearch {
  readonly search: TrialSearch<void>;
  /** The trial that the search is waiting for, or null if it has not started. */
  next: IteratorResult<Trial, void> | null;
}

/** Continues a search for at most `RUNS_IN_TURN` trials. Returns whether it has finished. */
function* takeTurn(open: OpenSearch): TrialSearch<boolean> {
  let next = open.next ?? open.search.next();
  for (let runs = 0; next.done !== true; runs += 1) {
    if (runs === RUNS_IN_TURN) {
      open.next = next;
      return false;
    }
    next = open.search.next(yield next.value);
  }
  return true;
}
