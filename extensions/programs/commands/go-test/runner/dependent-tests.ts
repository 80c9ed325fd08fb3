import type { TestFailureKind, TestRun } from '../../../go/test-reports/test-results.ts';
import type { Seed } from '../../../../../reports/index.ts';

/** The seeds that tell a test which lacks something from one that is flaky, whichever seeds were asked for. */
const SEEDS = Array.from({ length: 10 }, (_, at) => at + 1);

/** The seeds with which a dependent test must pass among the others, and how many it may fail: it may also be flaky. */
const TOGETHER = { seeds: SEEDS.slice(0, 5), maxFailures: 1 };

/** The failures that the lack of another test's setup can cause. Other tests would only hide a leak. */
const SETUP_FAILURES: readonly TestFailureKind[] = ['check', 'panic', 'deadlock', 'exit'];

/** The ways to run a test again. */
export interface Reruns<T> {
  passesAlone(test: T, seed: number): Promise<boolean>;
  /** Runs the whole package, and returns those of `tests` that pass. */
  passingTogether(tests: readonly T[], seed: number): Promise<readonly T[]>;
}

/**
 * Finds the tests that fail whenever they run alone, and pass among the others. `go test` runs a package's tests in one
 * process, so one may rely on what another has set up.
 *
 * @param firstRuns for each test, a run in which it was alone
 */
export async function dependentTests<T>(
  firstRuns: ReadonlyMap<T, Pick<TestRun, 'seed' | 'outcome' | 'lacks'>>,
  reruns: Reruns<T>,
): Promise<readonly T[]> {
  const failures = new Map<T, number>();
  for (const [test, { seed, outcome, lacks }] of firstRuns) {
    if (outcome.kind !== 'failed' || !SETUP_FAILURES.includes(outcome.failure) || lacks.length > 0) continue;
    if (!(await passesSometimes([seed], (other) => reruns.passesAlone(test, other)))) failures.set(test, 0);
  }
  for (const seed of TOGETHER.seeds) {
    if (failures.size === 0) break;
    const passing = await reruns.passingTogether([...failures.keys()], seed);
    for (const [test, count] of failures) {
      if (passing.includes(test)) continue;
      if (count < TOGETHER.maxFailures) failures.set(test, count + 1);
      else failures.delete(test);
    }
  }
  return [...failures.keys()];
}

/** Whether a test that has failed with some seeds passes with another. */
export async function passesSometimes(
  failedSeeds: readonly Seed[],
  passes: (seed: number) => Promise<boolean>,
): Promise<boolean> {
  for (const seed of SEEDS) if (!failedSeeds.includes(seed) && (await passes(seed))) return true;
  return false;
}
