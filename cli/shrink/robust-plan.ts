import type { Robustness } from '../../reports/index.ts';
import { intervalsOf, prolonged, retimed, roundDuration, withIntervals } from '../../sim/index.ts';
import type { SystemInput } from '../../sim/index.ts';

/** Seeds that each figure of {@link Robustness} is measured with. */
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);

/** Percent by which intervals vary when robustness is measured, and when better ones are looked for. */
const MEASURED_SPREAD = 5;
const SEARCHED_SPREAD = 25;

/** Failures, of the 40 runs of a measurement, from which a plan is left as it is. */
const ROBUST = 36;

/** Failures that a plan must gain to replace another one: less may be chance. */
const MIN_GAIN = 3;

/** Factors by which the run is prolonged: for a failure that comes later with other seeds, and for one that is up to chance. */
const PROLONGED = [1.5, 4];

/** How often the intervals are moved at most. With all measurements, the search takes at most 300 runs. */
const MAX_ROUNDS = 3;

/** Whether the run of an input fails in the same way as the shrunk run. */
type Fails = (input: SystemInput) => Promise<boolean>;

/** An input that fails, and how reliably its plan does. */
export interface RobustPlan {
  readonly input: SystemInput;
  readonly robustness: Robustness;
}

/**
 * Yields a failing input with its robustness, then ever more robust ones with the same faults and requests at other times.
 *
 * Shrinking cuts every wait until the failure is about to vanish, so its result lies at the edge of the timings that fail. The
 * mean of the failing timings around it lies further inside.
 */
export async function* robustPlans(start: SystemInput, fails: Fails): AsyncGenerator<RobustPlan> {
  let best = await measured(start, fails, 0);
  if (best === null) return;
  yield best;
  for (const factor of PROLONGED) {
    if (failuresOf(best) >= ROBUST) return;
    const longer: RobustPlan | null = await measured(
      prolonged(start, factor),
      fails,
      failuresOf(best) + MIN_GAIN,
    );
    if (longer !== null) yield (best = longer);
  }
  let center = best.input;
  for (let round = 1; round <= MAX_ROUNDS && failuresOf(best) < ROBUST; round += 1) {
    center = await centered(center, fails, round);
    const moved: RobustPlan | null = await measured(center, fails, failuresOf(best) + MIN_GAIN);
    if (moved !== null) yield (best = moved);
    // The times are not what the failure depends on.
    else if (best.robustness.timings + MIN_GAIN > best.robustness.seeds) return;
  }
}

function failuresOf({ robustness }: RobustPlan): number {
  return robustness.seeds + robustness.timings;
}

/** Measures a plan, and gives it a seed that fails. Null as soon as it cannot reach `minFailures`. */
async function measured(input: SystemInput, fails: Fails, minFailures: number): Promise<RobustPlan | null> {
  const failingSeeds: number[] = [];
  let timings = 0;
  for (const [done, seed] of SEEDS.entries()) {
    if (failingSeeds.length + timings + 2 * (SEEDS.length - done) < minFailures) return null;
    if (await fails({ ...input, seed })) failingSeeds.push(seed);
    if (await fails(retimed(input, seed, MEASURED_SPREAD))) timings += 1;
  }
  const keepsSeed = minFailures === 0 || failingSeeds.some((seed) => seed === input.seed);
  const seed = keepsSeed ? input.seed : failingSeeds[0];
  if (seed === undefined || failingSeeds.length + timings < minFailures) return null;
  const robustness = { runs: SEEDS.length, seeds: failingSeeds.length, timings, percent: MEASURED_SPREAD };
  return { input: { ...input, seed }, robustness };
}

/** The input with the mean intervals of those of its variations that fail, rounded for the reader. */
async function centered(input: SystemInput, fails: Fails, round: number): Promise<SystemInput> {
  const failing: number[][] = [];
  for (const seed of SEEDS) {
    const varied = retimed(input, seed + round * SEEDS.length, SEARCHED_SPREAD);
    if (await fails(varied)) failing.push(intervalsOf(varied));
  }
  if (failing.length === 0) return input;
  const means = intervalsOf(input).map(
    (_, index) => failing.reduce((sum, intervals) => sum + (intervals[index] ?? 0), 0) / failing.length,
  );
  return withIntervals(input, means.map(roundDuration));
}
