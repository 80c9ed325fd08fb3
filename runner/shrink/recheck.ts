import { storedFailure } from '../../sim/format/scenario/shrunk-with.ts';
import type { RecheckReport, Seed } from '../../reports/index.ts';
import { SpecError, prolonged, retimed } from '../../sim/index.ts';
import type { CommonScenario, RunResult, SystemInput } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { StaleFailure, StaleScenario } from '../backend/simulation-backend.ts';

/** The maximum number of runs of a recheck. Their seeds are 1 to this number. */
const MAX_RUNS = 60;

/**
 * The total number of events after which a recheck starts no further run. A time limit would make the verdict
 * depend on the machine.
 */
const MAX_EVENTS = 500_000;

/** The percentages by which the plan's intervals vary. Successive seeds cycle through them. */
const SPREADS = [5, 20, 50];

/**
 * The factor by which a shrunk scenario's runs are prolonged when other timings are tried. The scenario ends
 * right after its original failure, which may now come later.
 */
const PROLONGED = 1.5;

/**
 * Returns the property and the simulator digests of a shrunk scenario that was written with another version of
 * the simulator or of Go, or null for any other scenario.
 */
export function stalenessOf(
  scenario: CommonScenario,
  simulatorDigest: () => string,
  currentGo?: string,
): Omit<StaleScenario, 'varied'> | null {
  const stored = storedFailure(scenario);
  if (stored === null) return null;
  const simulator = simulatorDigest();
  const go = otherGo(stored.go, currentGo);
  if (stored.simulator === simulator && go === undefined) return null;
  return { property: stored.property, recordedSimulator: stored.simulator, simulator, ...(go && { go }) };
}

/** Returns both versions, if a failure was stored with another Go. One that names none is from the time of Go 1.26. */
export function otherGo(stored: string | undefined, current: string | undefined): RecheckReport['go'] {
  const recorded = stored ?? 'go1.26';
  const isSame = stored === undefined ? current?.startsWith(recorded) : current === stored;
  return current === undefined || isSame === true ? undefined : { recorded, current };
}

/** Varies the times of an input's plan and prolongs its run, for {@link StaleScenario.varied}. */
export function variedInput(input: SystemInput): SystemInput {
  const spread = SPREADS[(Number(input.seed) - 1) % SPREADS.length] ?? 0;
  return prolonged(retimed(input, input.seed, spread), PROLONGED);
}

/** Whether a run with this seed is meant to repeat the stored failure: the file holds this seed, or none. */
export function isOwnSeed({ seeds = [] }: Pick<OpenScenario, 'seeds'>, seed: Seed): boolean {
  return seeds.length !== 1 || seeds[0] === seed;
}

/**
 * Runs a shrunk scenario with varied timings, for the seeds 1, 2, 3 and so on, until its property is violated
 * again or the limits are reached. After a violation, the report's `runs` is also the failing seed.
 */
export async function recheck(
  { varied, ...stale }: StaleFailure,
  yieldNow: YieldNow,
): Promise<RecheckReport> {
  let runs = 0;
  let events = 0;
  while (runs < MAX_RUNS && events < MAX_EVENTS) {
    runs += 1;
    const result = await resultOf(varied, runs, yieldNow);
    if (result?.violation?.property === stale.property) return { ...stale, runs, reproduced: true };
    events += result?.events ?? 0;
    await yieldNow({ now: 0, events });
  }
  return { ...stale, runs, reproduced: false };
}

/** Runs one seed of the varied scenario. Returns null if the system rejects the varied plan. */
async function resultOf(
  varied: StaleFailure['varied'],
  seed: number,
  yieldNow: YieldNow,
): Promise<RunResult | null> {
  try {
    return (await varied.prepare(seed, true).run(yieldNow)).result;
  } catch (error) {
    if (error instanceof SpecError) return null;
    throw error;
  }
}
