import { recheckLines } from '../../reports/index.ts';
import type { Seed } from '../../reports/index.ts';
import type { NearbyOption } from '../backend/run-request.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { ExecutedRun, Execution } from '../run/execute.ts';
import { recheck } from '../fix/recheck.ts';

/** The run that decides the verdict of a scenario: the requested one, or a nearby one that fails. */
interface RecheckedRun extends ExecutedRun {
  /** The scenario of the nearby runs. Present only if this is one of them. */
  readonly nearby?: OpenScenario;
}

/** If `own` is the run of a shrunk scenario and passes, returns the first nearby run that fails, if there is one. */
export async function recheckedRun(
  own: ExecutedRun,
  scenario: OpenScenario,
  option: NearbyOption,
  execution: Execution,
): Promise<RecheckedRun> {
  const { stored } = scenario;
  if (stored === undefined) return own;
  if (own.report.result.violation !== null || !isOwnSeed(scenario, execution.seed)) return own;
  const { report, failed } = await recheck(stored, option, execution);
  execution.host.progress.notes(recheckLines(report));
  return failed ?? { ...own, report: { ...own.report, recheck: report } };
}

/** Whether a run with this seed is meant to repeat the stored failure: the file holds this seed, or none. */
function isOwnSeed({ seeds = [] }: OpenScenario, seed: Seed): boolean {
  return seeds.length !== 1 || seeds[0] === seed;
}
