import { storedFailure } from '../../sim/format/scenario/shrunk-with.ts';
import type { RecheckReport, Seed } from '../../reports/index.ts';
import { SpecError, prolonged, retimed } from '../../sim/index.ts';
import type { CommonScenario, RunResult, SystemInput } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { StaleScenario } from '../backend/simulation-backend.ts';

/** Max runs of a recheck. Their seeds are 1 to this number. */
const MAX_RUNS = 60;

/** Events after which a recheck starts no further run. Not a time, so that the verdict is the same on every machine. */
const MAX_EVENTS = 500_000;

/** By how many percent the intervals of the plan vary, for one seed after the other. */
const SPREADS = [5, 20, 50];

/** Factor by which the runs last longer: a shrunk scenario ends right after its failure. */
const PROLONGED = 1.5;

/** What is stale about a scenario; null if it stores no failure, or this simulator wrote it. */
export function stalenessOf(
  scenario: CommonScenario,
  simulatorDigest: () => string,
): Omit<StaleScenario, 'varied'> | null {
  const stored = storedFailure(scenario);
  if (stored === null) return null;
  const simulator = simulatorDigest();
  if (stored.simulator === simulator) return null;
  return { property: stored.property, recordedSimulator: stored.simulator, simulator };
}

/** The input of a seed in {@link StaleScenario.varied}. */
export function variedInput(input: SystemInput): SystemInput {
  const spread = SPREADS[(Number(input.seed) - 1) % SPREADS.length] ?? 0;
  return prolonged(retimed(input, input.seed, spread), PROLONGED);
}

/** Whether a run with this seed is meant to repeat the stored failure: the file holds this seed, or none. */
export function isOwnSeed({ seeds = [] }: Pick<OpenScenario, 'seeds'>, seed: Seed): boolean {
  return seeds.length !== 1 || seeds[0] === seed;
}

/** Runs the varied scenario until its property is violated. Then `runs` of the report is the seed that fails. */
export async function recheck(
  { varied, ...stale }: StaleScenario,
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

/** Null if the system refuses the varied plan. */
async function resultOf(varied: OpenScenario, seed: number, yieldNow: YieldNow): Promise<RunResult | null> {
  try {
    return (await varied.prepare(seed, true).run(yieldNow)).result;
  } catch (error) {
    if (error instanceof SpecError) return null;
    throw error;
  }
}
