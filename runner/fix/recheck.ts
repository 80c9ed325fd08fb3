import type { RecheckReport } from '../../reports/index.ts';
import type { NearbyOption } from '../backend/run-request.ts';
import type { OpenScenario, StoredFailure } from '../backend/simulation-backend.ts';
import { execute, rerunCommand } from '../run/execute.ts';
import type { ExecutedRun, Execution } from '../run/execute.ts';
import { checkFix } from './check-fix.ts';

/** The result of checking a fix, with files. */
export interface Recheck<Runs = unknown> {
  readonly report: RecheckReport;
  /** The run that failed, with its files, and the series that it is from. Null if none did. */
  readonly failed: (ExecutedRun & { readonly nearby: Runs }) | null;
}

/** Checks the fix of a stored failure whose own run passes, and writes the files of the first run that fails. */
export async function recheck<Runs extends Pick<OpenScenario, 'prepare'>>(
  stored: StoredFailure<Runs>,
  option: NearbyOption,
  execution: Execution,
): Promise<Recheck<Runs>> {
  const { report, failing } = await checkFix(stored, option, (position) =>
    execution.yieldNow({ ...position, share: 0 }),
  );
  if (failing === null) return { report, failed: null };
  const isDefault = option.nearbyRuns === undefined || execution.host.gate !== undefined;
  const command = rerunCommand(execution) + (isDefault ? '' : ` --nearby ${option.nearbyRuns}`);
  const failed = await execute(() => failing.series.prepare(failing.number), { ...execution, command });
  return {
    report,
    failed: { ...failed, nearby: failing.series, report: { ...failed.report, recheck: report } },
  };
}

/** Returns both versions, if a failure was stored with another Go. One that names none is from the time of Go 1.26. */
export function otherGo(stored: string | undefined, current: string | undefined): RecheckReport['go'] {
  const recorded = stored ?? 'go1.26';
  const isSame = stored === undefined ? current?.startsWith(recorded) : current === stored;
  return current === undefined || isSame === true ? undefined : { recorded, current };
}
