import type { ClientTerms } from '../service/client-waits.ts';
import { lengthOf } from '../service/client-waits.ts';
import type { SystemInput } from '../input/system-input.ts';
import {
  ZERO_BASELINE,
  baselineOf,
  baselineOutageIn,
  hasOutageLike,
  disturbancesIn,
  firstServed,
  harmIn,
  isFarBeyond,
} from './baseline.ts';
import type { Baseline, Disturbance } from './baseline.ts';
import { CauseSearch } from './cause-search.ts';
import type { Cause } from './cause-search.ts';
import { Experiments, HALF, keptOf, trialWithout } from './experiments.ts';
import type { Explained, Part, Search } from './experiments.ts';
import type { Trial, TrialOutcome } from './trial.ts';
import { descriptorOf } from '../faults/fault-table.ts';

/** Runs without a fault that show what is usual. */
const CALM_RUNS = 3;

/** So many disturbances are looked at, none of them shorter than this share of the longest. */
const MAX_DISTURBANCES = 5;
const MIN_SHARE = 0.2;

/** So many runs a search may make before another one has its turn. */
const RUNS_IN_TURN = 60;

/** Finds out by experiment why clients waited in a run. What it knows can be read at any time. */
export class Explainer {
  /** What clients wait for without faults. Null: not known yet. */
  usual: Baseline | null = null;
  /** The times that are to be explained, the longest first. */
  disturbances: readonly Disturbance[] = [];
  /** What is known of them so far. */
  readonly causes = new Map<Disturbance, Cause>();
  private readonly explained: Explained;
  private readonly terms: ClientTerms;

  constructor(explained: Explained, terms: ClientTerms) {
    this.explained = explained;
    this.terms = terms;
  }

  /** Finds the times in which clients waited longer than without faults, or long in any case, and why they did. */
  *search(): Search<void> {
    const { explained, causes } = this;
    const actual = yield { input: explained.input, branch: null };
    const parts = this.partsOf(actual);
    const calm: TrialOutcome[] = [];
    if (parts.length > 0) for (const trial of calmTrials(explained.input, parts)) calm.push(yield trial);
    const usual = (this.usual = calm.length === 0 ? null : baselineOf(calm));
    const outage = baselineOutageIn(actual, usual);
    this.disturbances = [
      ...(usual === null ? [] : longestIn(actual, usual)),
      ...(outage === undefined ? [] : [outage]),
    ].sort((a, b) => lengthOf(b) - lengthOf(a));
    const aboveUsual = new Experiments(explained, parts, actual, usual ?? ZERO_BASELINE);
    const inFull = new Experiments(explained, parts, actual, ZERO_BASELINE);
    const known: (readonly Part[])[] = [];
    const open = this.disturbances.map((time): OpenSearch => {
      const tell = (cause: Cause): void => {
        if (cause.because === 'parts' && !causes.has(time)) known.push(cause.parts);
        causes.set(time, cause);
      };
      const again = { times: calm.filter((each) => hasOutageLike(each, time)).length, of: calm.length };
      const search =
        time === outage
          ? new CauseSearch(inFull, time, parts).causeWithinBaseline(again, known, tell)
          : new CauseSearch(aboveUsual, time, parts).cause(known, tell);
      return { search, next: null };
    });
    // One that takes long must not keep the others waiting.
    for (let next = open.shift(); next !== undefined; next = open.shift())
      if (!(yield* inTurn(next))) open.push(next);
  }

  /**
   * Finds only whether faults made clients wait, with as few runs as that takes: nobody has asked for it. `known`: how the run itself
   * came out; null: it has to be made again.
   */
  *look(known: TrialOutcome | null): Search<boolean> {
    const { input } = this.explained;
    const actual = known ?? (yield { input, branch: null });
    const parts = this.partsOf(actual);
    if (parts.length === 0) return false;
    const without = yield trialWithout(input, parts);
    if (isFarBeyond(actual, baselineOf([without]))) return true;
    const calm: TrialOutcome[] = [];
    for (const trial of calmTrials(input, parts)) {
      calm.push(yield trial);
      // With further runs, only more is usual.
      if (disturbancesIn(actual, baselineOf(calm)).length === 0) return false;
    }
    const usual = baselineOf(calm);
    return longestIn(actual, usual).some(
      (time) => harmIn(without, time, usual) / harmIn(actual, time, usual) <= HALF,
    );
  }

  /** What may have disturbed clients, in its order. */
  private partsOf(actual: TrialOutcome): readonly Part[] {
    const served = firstServed(actual.waits);
    const { faults, requests } = this.explained.input.plan;
    const struck = faults.flatMap(({ at, fault }, position): Part[] =>
      descriptorOf(fault).isRepair === true ? [] : [{ kind: 'fault', position, at }],
    );
    // What is asked for before anybody is served sets the system up.
    const asked = requests.flatMap(({ at, body }, position): Part[] =>
      at < served || this.terms.asks(body) !== null ? [] : [{ kind: 'request', position, at }],
    );
    return [...struck, ...asked].sort((a, b) => a.at - b.at);
  }
}

/** The runs without a fault that show what is usual. */
function calmTrials(input: SystemInput, parts: readonly Part[]): readonly Trial[] {
  const kept = keptOf(input, parts, []);
  return Array.from({ length: CALM_RUNS }, (_, n) => ({
    input,
    branch: { after: 0, seed: `calm ${n + 1}`, until: Infinity, kept },
  }));
}

/** The disturbances that are looked at. */
function longestIn(actual: TrialOutcome, usual: Baseline): readonly Disturbance[] {
  const found = disturbancesIn(actual, usual);
  const least = MIN_SHARE * (found[0] === undefined ? 0 : lengthOf(found[0]));
  return found.filter((time) => lengthOf(time) >= least).slice(0, MAX_DISTURBANCES);
}

/** A search that others take turns with. */
interface OpenSearch {
  readonly search: Search<void>;
  /** The run that it waits for. Null: it has not begun. */
  next: IteratorResult<Trial, void> | null;
}

/** Goes on with a search for some runs. Returns whether it has come to its end. */
function* inTurn(open: OpenSearch): Search<boolean> {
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
