import type { Robustness } from '../../reports/index.ts';
import { intervalsOf, prolonged, retimed, roundDuration, withIntervals } from '../../sim/index.ts';
import type { SystemInput } from '../../sim/index.ts';

/**
 * The number of seeds in each of the two measurements of how reliably a shrunk plan fails: with its own
 * timings, and with varied ones.
 */
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);

/**
 * One run of a robustness measurement. It uses the seed itself, or if `isRetimed`, the plan's intervals as
 * that seed varies them.
 */
interface RobustnessSample {
  readonly seed: number;
  readonly isRetimed: boolean;
}

const SAMPLES: readonly RobustnessSample[] = SEEDS.flatMap((seed) =>
  [false, true].map((isRetimed) => ({ seed, isRetimed })),
);

/**
 * The percentage by which intervals vary when robustness is measured. `SEARCHED_SPREAD` applies when better
 * intervals are searched for.
 */
const MEASURED_SPREAD = 5;
const SEARCHED_SPREAD = 25;

/** A plan that fails in at least this many of a measurement's 40 runs is left unchanged. */
const ROBUST = 36;

/** A plan that fails in fewer of them is too rare for its nearby runs to confirm a fix at a small cost. */
const FRAGILE = 4;

/** The number of additional failures that a plan needs to replace another. A smaller gain may be chance. */
const MIN_GAIN = 3;

/**
 * The factors by which a shrunk run is prolonged to make it fail more reliably: one for a failure that comes
 * later with other seeds, and one for a failure that depends on chance.
 */
const PROLONGED = [1.5, 4];

/**
 * The maximum number of times that a plan's intervals are adjusted to make it fail more reliably. Including
 * all measurements, the search takes at most 300 runs.
 */
const MAX_ROUNDS = 3;

/** Yields, for each input in order, whether its run fails in the same way as the shrunk run. */
type Fails = (inputs: readonly SystemInput[]) => AsyncIterable<boolean>;

/** A failing input, with a measure of how reliably its plan fails. */
export interface RobustPlan {
  readonly input: SystemInput;
  readonly robustness: Robustness;
}

interface MeasuredPlan extends RobustPlan {
  /** The samples in which the plan does not fail. */
  readonly passing: readonly RobustnessSample[];
}

/**
 * Yields a failing input with its robustness, then ever more robust ones with the same faults and requests at other times.
 *
 * Shrinking cuts every wait until the failure is about to vanish, so its result lies at the edge of the timings that fail. The
 * mean of the failing timings around it lies further inside.
 */
export async function* robustPlans(start: SystemInput, fails: Fails): AsyncGenerator<RobustPlan> {
  let best = await measurePlan(start, fails, null);
  if (best === null) return;
  yield best;
  for (const factor of PROLONGED) {
    if (failuresOf(best) >= ROBUST) return;
    const longer: MeasuredPlan | null = await measurePlan(prolonged(start, factor), fails, best);
    if (longer !== null) yield (best = longer);
  }
  let center = best.input;
  for (let round = 1; round <= MAX_ROUNDS && failuresOf(best) < ROBUST; round += 1) {
    center = await centerIntervals(center, fails, round);
    const moved: MeasuredPlan | null = await measurePlan(center, fails, best);
    if (moved !== null) yield (best = moved);
    // The failure does not depend on the times, so moving them further cannot help.
    else if (best.robustness.timings + MIN_GAIN > best.robustness.seeds) return;
  }
}

/** Returns whether a plan fails too rarely for the check of a fix. */
export function isFragile({ seeds, timings }: Robustness): boolean {
  return seeds + timings < FRAGILE;
}

/** Returns whether a plan is worth taking in place of a fragile one. */
export function isClearlyMoreRobust(
  plan: Pick<RobustPlan, 'robustness'>,
  fragile: Pick<RobustPlan, 'robustness'>,
): boolean {
  return failuresOf(plan) >= Math.max(FRAGILE, failuresOf(fragile) + MIN_GAIN);
}

function failuresOf({ robustness }: Pick<RobustPlan, 'robustness'>): number {
  return robustness.seeds + robustness.timings;
}

/**
 * Measures in how many runs a plan fails, and gives it a seed that fails. Returns null as soon as it cannot
 * fail clearly more often than `rival`, the best plan so far.
 */
async function measurePlan(
  input: SystemInput,
  fails: Fails,
  rival: MeasuredPlan | null,
): Promise<MeasuredPlan | null> {
  const maxPassing = rival === null ? SAMPLES.length : rival.passing.length - MIN_GAIN;
  // A plan that is no better mostly passes where its rival does, so a few runs rule it out.
  const samples = [...new Set([...(rival?.passing ?? []), ...SAMPLES])];
  const inputs = samples.map(({ seed, isRetimed }) =>
    isRetimed ? retimed(input, seed, MEASURED_SPREAD) : { ...input, seed },
  );
  const failed: boolean[] = [];
  for await (const isFailure of fails(inputs)) {
    failed.push(isFailure);
    if (failed.filter((each) => !each).length > maxPassing) return null;
  }
  const passing = samples.filter((_, index) => failed[index] === false);
  const failing = SAMPLES.filter((sample) => !passing.includes(sample));
  const seeds = failing.filter(({ isRetimed }) => !isRetimed).map(({ seed }) => seed);
  const seed = rival === null || seeds.some((each) => each === input.seed) ? input.seed : seeds[0];
  if (seed === undefined) return null;
  const timings = failing.length - seeds.length;
  const robustness = { runs: SEEDS.length, seeds: seeds.length, timings, percent: MEASURED_SPREAD };
  return { input: { ...input, seed }, robustness, passing };
}

/** Returns the input with the mean intervals of its failing variations, rounded for readability. */
async function centerIntervals(input: SystemInput, fails: Fails, round: number): Promise<SystemInput> {
  const varied = SEEDS.map((seed) => retimed(input, seed + round * SEEDS.length, SEARCHED_SPREAD));
  const failed: boolean[] = [];
  for await (const isFailure of fails(varied)) failed.push(isFailure);
  const failing = varied.filter((_, index) => failed[index] === true).map(intervalsOf);
  if (failing.length === 0) return input;
  const means = intervalsOf(input).map(
    (_, index) => failing.reduce((sum, intervals) => sum + (intervals[index] ?? 0), 0) / failing.length,
  );
  return withIntervals(input, means.map(roundDuration));
}
