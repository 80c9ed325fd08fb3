import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { explainCommand, waitsOfPage, withWaits } from '../../reports/index.ts';
import type { Explanation, RunReport } from '../../reports/index.ts';
import { objectiveProperties } from '../../sim/index.ts';
import type { RunRequest } from '../backend/run-request.ts';
import { contentLike, writeFileWhole } from '../files/output-file.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { ExecutedRun } from '../run/execute.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { explainWithProgress, isDisturbed } from './explain-waits.ts';
import { maskShownJson } from '../../platform/secrets/secrets.ts';

/**
 * Runs with more events are not repeated unless the user asks. A time limit instead would make the summary
 * depend on the machine.
 */
const MAX_EVENTS = 50_000;

/** Adds the explanation of clients' waits to a run's HTML report. */
export function showOnPage(
  page: string,
  explanation: Explanation,
  { directory }: Pick<Host, 'directory'>,
): void {
  const path = resolve(directory, page);
  writeFileWhole(
    path,
    withWaits(readFileSync(path, 'utf8'), waitsOfPage(explanation), maskShownJson),
    contentLike(path, 'masked'),
  );
}

/**
 * Returns the fields of a run's report about clients' waits. If an explanation was requested, it finds their
 * causes. Otherwise it suggests the `explain` command if clients waited longer than without faults, in a run
 * that passes or misses an objective.
 */
export async function waitsAfterRun(
  { prepared, report, waits }: Pick<ExecutedRun, 'prepared' | 'report' | 'waits'>,
  request: RunRequest,
  host: Host,
  interrupt: Interrupt,
): Promise<Pick<RunReport, 'explanation' | 'explain'>> {
  const { explainMs: forMs, detail } = request;
  if (prepared.experiments === null || host.gate !== undefined) return {};
  if (forMs !== undefined) {
    const explanation = await explainWithProgress(prepared, forMs, host, interrupt);
    if (report.files.page !== undefined) showOnPage(report.files.page, explanation, host);
    return { explanation };
  }
  const { violation, events, virtualMicros: end } = report.result;
  const isOtherFailure =
    violation !== null && !objectiveProperties().some(({ id }) => id === violation.property);
  // Waits under generated faults are expected, and the runs to compare with cost as much as the run itself.
  const isExpected = report.isRoutine === true && violation === null && detail !== 'all-waits';
  const isWanted = detail === 'unexpected-waits' || detail === 'all-waits';
  if (!isWanted || isOtherFailure || isExpected || events > MAX_EVENTS) return {};
  const known = waits === undefined ? null : { waits, end, strikes: new Map() };
  const isBad = await isDisturbed(prepared, known, { host, interrupt, yieldNow: () => host.yieldNow() });
  return isBad
    ? { explain: explainCommand(prepared.seed, rerunOptions({ ...request, properties: null })) }
    : {};
}
