import { recheckLines } from '../../reports/index.ts';
import type { Show } from '../output/show.ts';
import { isOwnSeed, recheck } from '../shrink/recheck.ts';
import type { OpenScenario } from '../simulation-backend.ts';
import { execute } from './execute.ts';
import type { ExecutedRun, Execution } from './execute.ts';

/** The run that gives the verdict. */
interface RecheckedRun extends ExecutedRun {
  /** Present if it is not the requested run: the scenario that it is a run of. */
  readonly varied?: OpenScenario;
}

/**
 * Executes the run of a seed. If that is a stale stored failure and passes, the verdict is that of the first variation that fails.
 * The same command finds that variation again.
 */
export async function executeRechecked(
  scenario: OpenScenario,
  execution: Execution,
  show: Pick<Show, 'notes'>,
): Promise<RecheckedRun> {
  const { seed } = execution;
  const own = await execute(() => scenario.prepare(seed), execution);
  const { stale } = scenario;
  if (stale === undefined || own.report.result.violation !== null || !isOwnSeed(scenario, seed)) return own;
  const report = await recheck(stale, (position) => execution.yieldNow({ ...position, share: 0 }));
  show.notes(recheckLines(report));
  if (!report.reproduced) return { ...own, report: { ...own.report, recheck: report } };
  const { varied } = stale;
  const failed = await execute(() => varied.prepare(report.runs), execution);
  return { ...failed, report: { ...failed.report, recheck: report }, varied };
}
