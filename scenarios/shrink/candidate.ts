import { SECOND, eachTried } from '../../sim/index.ts';
import type { Failing, Pass, Violation } from '../../sim/index.ts';
import { exactRange } from '../configuration/defaults.ts';
import type { Scenario } from '../file/scenario.ts';

/**
 * A candidate of the shrinker: a frozen scenario, and a seed for the remaining randomness (delays, timeouts,
 * discovery responses and HTTP visits).
 */
export interface Candidate {
  readonly scenario: Scenario;
  readonly seed: number | string;
}

/** A candidate that is known to fail in the original way. */
export type FailingRun = Failing<Candidate, Violation>;

/** A shrinking pass over candidates. */
export type RunPass = Pass<Candidate, Violation>;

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
 * Returns a function that proposes a candidate with other small seeds. It proposes at least 2 and at most
 * `max`, and only as many as fit into a budget of `memberSeconds`.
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

/**
 * Returns the cost of running a frozen scenario in member-seconds: its members times its virtual time, and at
 * least 1.
 */
export function costOf({ cluster, duration, recovery = 0 }: Scenario): number {
  const members = (cluster?.nodes?.[0] ?? 1) + (cluster?.spares?.[0] ?? 0);
  return Math.max(1, (members * ((duration?.[1] ?? 0) + recovery)) / SECOND);
}

/**
 * Wraps a seed proposer so that its runs are a quarter longer. A run is truncated at its failure, which comes
 * later with half of all seeds. Use it only for passes that do not remove time.
 */
export function withExtraTime(
  draws: (candidate: Candidate) => Iterable<Candidate>,
): (candidate: Candidate) => Iterable<Candidate> {
  return (candidate) => {
    const { scenario, seed } = candidate;
    // A recovery already provides extra time, and a longer duration would delay it.
    if (scenario.recovery !== 0) return draws(candidate);
    return draws({
      scenario: { ...scenario, duration: exactRange(Math.ceil(1.25 * (scenario.duration?.[1] ?? 0))) },
      seed,
    });
  };
}
