import { SECOND, eachTried } from '../../../sim/index.ts';
import type { Failing, Pass, Stream, TimedFault, Violation } from '../../../sim/index.ts';
import { exactRange } from '../../input/configuration/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';

/**
 * A run that the shrinker tries. It consists of a frozen scenario, which lists every setting, fault and
 * request explicitly, and a seed for the remaining randomness (delays, timeouts, discovery responses and HTTP
 * requests).
 */
export interface Candidate {
  readonly scenario: Scenario;
  readonly seed: number | string;
}

/** A candidate that is known to fail in the original way. */
export type FailingRun = Failing<Candidate, Violation>;

/** A shrinking pass over candidates. */
export type RunPass = Pass<Candidate, Violation>;

/**
 * A way to draw short runs from the parts of a failing one. It gets the `original` run and the `smallest` so far, and returns
 * a function that draws a scenario with fewer faults than the smallest, or null if it has none to offer.
 */
export type RunSource = (original: FailingRun, smallest: FailingRun) => ((stream: Stream) => Scenario) | null;

/** Returns the faults of a scenario, without its operator actions. */
export function faultsOf({ faults = [] }: Scenario): readonly TimedFault[] {
  return faults.filter((action) => 'fault' in action);
}

const generatedRuns = new WeakMap<Candidate, GeneratedRun>();

/** Returns the run of a candidate. It is cached, because an accepted candidate needs it several times. */
export function runOf(candidate: Candidate): GeneratedRun {
  const run = generatedRuns.get(candidate) ?? generateRun(candidate.scenario, candidate.seed);
  generatedRuns.set(candidate, run);
  return run;
}

/** Returns a key that is equal for equal candidates, and only for those. */
export function keyOf({ scenario, seed }: Candidate): string {
  return JSON.stringify([seed, scenario]);
}

/**
 * Returns a pass that tries the proposed scenarios with the seed of the failing candidate: see
 * {@link eachTried}.
 */
export function tryScenarios(of: (from: FailingRun) => Iterable<Scenario>): RunPass {
  return eachTried(function* (from) {
    for (const scenario of of(from)) yield { scenario, seed: from.candidate.seed };
  });
}

/**
 * Returns a function that proposes the same scenario with other small seeds. It proposes at least 2 and at
 * most `max` seeds, and only as many as fit into the budget `memberSeconds`, in members times virtual
 * seconds.
 */
export function otherSeeds(
  max: number,
  memberSeconds: number,
): (candidate: Candidate) => Iterable<Candidate> {
  return ({ scenario, seed }) => {
    const count = Math.max(2, Math.min(max, Math.floor(memberSeconds / costOf(scenario))));
    return Array.from({ length: count }, (_, index) => index + 1)
      .filter((other) => other !== seed)
      .map((other) => ({ scenario, seed: other }));
  };
}

/** The usual duration of a step of the acceptance phase, and of its wait for the recovery. */
const TYPICAL_STEP = 5 * SECOND;

/**
 * Returns the cost of running a scenario in member-seconds: its number of members times its virtual duration
 * in seconds, and at least 1.
 */
export function costOf({ cluster, duration, recovery = 0, acceptance }: Scenario): number {
  const members = (cluster?.nodes?.[0] ?? 1) + (cluster?.spares?.[0] ?? 0);
  const steps = acceptance === undefined ? 0 : 1 + acceptance.length;
  return Math.max(1, (members * ((duration?.[1] ?? 0) + recovery + steps * TYPICAL_STEP)) / SECOND);
}

/**
 * Wraps a function that proposes other seeds, so that the proposed runs are a quarter longer. A failing run
 * has been truncated at its failure, and half of all other seeds fail later than that. Use it only for
 * shrinking passes that do not remove time.
 */
export function withExtraTime(
  draws: (candidate: Candidate) => Iterable<Candidate>,
): (candidate: Candidate) => Iterable<Candidate> {
  return (candidate) => {
    const { scenario, seed } = candidate;
    // A recovery already provides extra time, and a longer duration would delay it.
    if (scenario.recovery !== 0 || scenario.acceptance !== undefined) return draws(candidate);
    return draws({
      scenario: { ...scenario, duration: exactRange(Math.ceil(1.25 * (scenario.duration?.[1] ?? 0))) },
      seed,
    });
  };
}
