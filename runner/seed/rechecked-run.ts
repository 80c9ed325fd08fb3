import { recheckLines } from '../../reports/index.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import { execute } from '../run/execute.ts';
import type { ExecutedRun, Execution } from '../run/execute.ts';
import { isOwnSeed, recheck } from '../shrink/recheck.ts';

/** The run that decides the verdict of a scenario: the requested one, or a failing variation of it. */
interface RecheckedRun extends ExecutedRun {
  /** The varied scenario that this run belongs to. Present only if it is not the requested run. */
  readonly varied?: OpenScenario;
}

/**
 * If `own` is a passing run of a stale shrunk scenario, reruns it with varied timings and returns the first
 * variation that fails. The same command always finds the same variation.
 */
export async function recheckedRun(
  own: ExecutedRun,
  scenario: OpenScenario,
  execution: Execution,
): Promise<RecheckedRun> {
  const { seed } = execution;
  const { stale } = scenario;
  if (stale === undefined || own.report.result.violation !== null || !isOwnSeed(scenario, seed)) return own;
  const report = await recheck(stale, (position) => execution.yieldNow({ ...position, share: 0 }));
  execution.host.progress.notes(recheckLines(report));
  if (!report.reproduced) return { ...own, report: { ...own.report, recheck: report } };
  const { varied } = stale;
  const failed = await execute(() => varied.prepare(report.runs), execution);
  return { ...failed, report: { ...failed.report, recheck: report }, varied };
}
