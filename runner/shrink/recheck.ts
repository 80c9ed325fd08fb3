import type { RecheckReport } from '../../reports/index.ts';
import { SpecError } from '../../sim/index.ts';
import type { RunResult } from '../../sim/index.ts';
import type { NearbyOption } from '../backend/run-request.ts';
import type { StoredFailure } from '../backend/simulation-backend.ts';
import type { YieldNow } from '../host/slices.ts';
import { execute, rerunCommand } from '../run/execute.ts';
import type { ExecutedRun, Execution } from '../run/execute.ts';

/** The default number of nearby runs. */
export const NEARBY_RUNS = 60;

/**
 * The total number of events after which the default search starts no further run. A time limit would make the verdict
 * depend on the machine.
 */
const MAX_EVENTS = 500_000;

/** The result of a search in nearby runs. */
export interface Recheck {
  readonly report: RecheckReport;
  /** The nearby run that failed, with its files. Null if none did. */
  readonly failed: ExecutedRun | null;
}

/**
 * Searches the nearby runs of a stored failure whose own run passes, and writes the files of the first that fails. The
 * same request always finds the same run.
 */
export async function recheck(
  stored: StoredFailure,
  option: NearbyOption,
  execution: Execution,
): Promise<Recheck> {
  const report = await searchNearby(stored, option, (position) =>
    execution.yieldNow({ ...position, share: 0 }),
  );
  if (!hasFailed(report)) return { report, failed: null };
  const isDefault = option.nearbyRuns === undefined || execution.host.gate !== undefined;
  const command = rerunCommand(execution) + (isDefault ? '' : ` --nearby ${option.nearbyRuns}`);
  const failed = await execute(() => stored.nearby.prepare(report.runs), { ...execution, command });
  return { report, failed: { ...failed, report: { ...failed.report, recheck: report } } };
}

/** Makes the nearby runs 1, 2, 3 and so on, until one fails or the limit is reached. */
export async function searchNearby(
  { nearby, ...recorded }: StoredFailure,
  { nearbyRuns }: NearbyOption,
  yieldNow: YieldNow,
): Promise<RecheckReport> {
  const maxEvents = nearbyRuns === undefined ? MAX_EVENTS : Infinity;
  let runs = 0;
  let decided = 0;
  let events = 0;
  while (runs < (nearbyRuns ?? NEARBY_RUNS) && events < maxEvents) {
    runs += 1;
    const result = await resultOf(nearby, runs, yieldNow);
    const violated = result?.violation?.property;
    if (result !== null && decides(result, recorded.property)) decided += 1;
    if (violated === recorded.property) return { ...recorded, runs, decided, reproduced: true };
    if (violated !== undefined)
      return { ...recorded, runs, decided, reproduced: false, otherProperty: violated };
    events += result?.events ?? 0;
    await yieldNow({ now: 0, events });
  }
  return { ...recorded, runs, decided, reproduced: false };
}

/** Whether a run is evidence about a property. A node's start exercises `no-crash`, even if its program never comes up. */
function decides({ properties, neverStarted }: RunResult, property: string): boolean {
  return (
    neverStarted === undefined &&
    properties.some(({ id, status }) => id === property && status !== 'not-exercised')
  );
}

/** Whether a search has ended at a run that fails. */
export function hasFailed({ reproduced, otherProperty }: RecheckReport): boolean {
  return reproduced || otherProperty !== undefined;
}

/** Returns both versions, if a failure was stored with another Go. One that names none is from the time of Go 1.26. */
export function otherGo(stored: string | undefined, current: string | undefined): RecheckReport['go'] {
  const recorded = stored ?? 'go1.26';
  const isSame = stored === undefined ? current?.startsWith(recorded) : current === stored;
  return current === undefined || isSame === true ? undefined : { recorded, current };
}

/** Makes one nearby run. Returns null if the system rejects its plan. */
async function resultOf(
  nearby: StoredFailure['nearby'],
  number: number,
  yieldNow: YieldNow,
): Promise<RunResult | null> {
  try {
    return (await nearby.prepare(number, true).run(yieldNow)).result;
  } catch (error) {
    if (error instanceof SpecError) return null;
    throw error;
  }
}
