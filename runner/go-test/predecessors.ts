import type { Seed } from '../../reports/index.ts';

/** The seeds that tell a test which lacks something from one that is flaky, whichever seeds were asked for. */
const SEEDS = Array.from({ length: 10 }, (_, at) => at + 1);

/** The fewest of those seeds that must pass after the predecessors. A dependent test may also be flaky. */
const MIN_PASSES = 8;

/** The most bytes of patterns in one run. A process has 8 KiB for its arguments and its environment. */
const MAX_BYTES = 4096;

/** A test that precedes another in its package. */
interface Earlier {
  /** The value of `-run` that selects it. */
  readonly pattern: string;
}

/**
 * Finds the earlier tests without which a test fails. `go test` runs a package's tests in one process, so one may rely on
 * what another has set up. Returns null if the test sometimes passes alone, or also fails after them.
 *
 * @param failedSeeds the seeds with which the test has already failed alone
 * @param passes runs the test in one process with some of the earlier ones
 */
export async function neededPredecessors<T extends Earlier>(
  earlier: readonly T[],
  failedSeeds: readonly Seed[],
  passes: (predecessors: readonly T[], seed: number) => Promise<boolean>,
): Promise<readonly T[] | null> {
  if (earlier.length === 0) return null;
  if (await passesSometimes(failedSeeds, (seed) => passes([], seed))) return null;
  const needed = await bisect(earlier, (some) => passes(some, 1));
  if (needed === null) return null;
  let count = 0;
  for (const seed of SEEDS) count += Number(await passes(needed, seed));
  return count >= MIN_PASSES ? needed : null;
}

/** Whether a test that has failed with some seeds passes with another. */
export async function passesSometimes(
  failedSeeds: readonly Seed[],
  passes: (seed: number) => Promise<boolean>,
): Promise<boolean> {
  for (const seed of SEEDS) if (!failedSeeds.includes(seed) && (await passes(seed))) return true;
  return false;
}

/** Halves a list for as long as one half is enough. Returns null if the whole list is not. */
async function bisect<T extends Earlier>(
  tests: readonly T[],
  isEnough: (tests: readonly T[]) => Promise<boolean>,
): Promise<readonly T[] | null> {
  const fits = Buffer.byteLength(patternOf(tests)) <= MAX_BYTES;
  if (fits && !(await isEnough(tests))) return null;
  const whole = fits ? tests : null;
  if (tests.length === 1) return whole;
  const middle = Math.ceil(tests.length / 2);
  return (
    (await bisect(tests.slice(0, middle), isEnough)) ?? (await bisect(tests.slice(middle), isEnough)) ?? whole
  );
}

/** The value of `-run` that selects some tests. */
export function patternOf(tests: readonly Earlier[]): string {
  return tests.map(({ pattern }) => pattern).join('|');
}
