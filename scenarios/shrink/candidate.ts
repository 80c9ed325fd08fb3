import { SECOND, eachTried } from '../../sim/index.ts';
import type { Failing, Pass, Violation } from '../../sim/index.ts';
import { exactRange } from '../configuration/defaults.ts';
import type { Scenario } from '../file/scenario.ts';

/**
 * What a shrinker tries: a scenario in which nothing is left to the seed but the world's own draws (delays, timeouts, and
 * what services and strangers say), and a seed for these.
 */
export interface Candidate {
  readonly scenario: Scenario;
  readonly seed: number | string;
}

/** A candidate that fails as it should. */
export type FailingRun = Failing<Candidate, Violation>;

/** A way of making a candidate smaller. */
export type RunPass = Pass<Candidate, Violation>;

/** The same for equal candidates alone. */
export function keyOf({ scenario, seed }: Candidate): string {
  return JSON.stringify([seed, scenario]);
}

/** Tries scenarios with the draws of the one that is known to fail: see {@link eachTried}. */
export function scenariosTried(of: (from: FailingRun) => Iterable<Scenario>): RunPass {
  return eachTried(function* (from) {
    for (const scenario of of(from)) yield { scenario, seed: from.candidate.seed };
  });
}

/**
 * The same scenario with other draws: seeds that are short to write. At most so many, and the fewer the longer a run takes:
 * all of them together are so many seconds long for one member, or those of two are.
 */
export function otherDraws(
  most: number,
  memberSeconds: number,
): (candidate: Candidate) => Iterable<Candidate> {
  return ({ scenario, seed }) => {
    const count = Math.max(2, Math.min(most, Math.floor(memberSeconds / costOf(scenario))));
    return Array.from({ length: count }, (_, index) => index + 1)
      .filter((other) => other !== seed)
      .map((other) => ({ scenario, seed: other }));
  };
}

/** What a run of a frozen scenario costs, in member-seconds: its members times its virtual time, and at least 1. */
export function costOf({ cluster, duration, recovery = 0 }: Scenario): number {
  const members = (cluster?.nodes?.[0] ?? 1) + (cluster?.spares?.[0] ?? 0);
  return Math.max(1, (members * ((duration?.[1] ?? 0) + recovery)) / SECOND);
}

/**
 * The same draws in a run that is a quarter longer. A run is cut off at its failure, which comes later with half of all seeds.
 * Only for passes that remove something else than time.
 */
export function withRoom(
  draws: (candidate: Candidate) => Iterable<Candidate>,
): (candidate: Candidate) => Iterable<Candidate> {
  return (candidate) => {
    const { scenario, seed } = candidate;
    // A recovery is the room already, and a longer duration would delay it.
    if (scenario.recovery !== 0) return draws(candidate);
    return draws({
      scenario: { ...scenario, duration: exactRange(Math.ceil(1.25 * (scenario.duration?.[1] ?? 0))) },
      seed,
    });
  };
}
