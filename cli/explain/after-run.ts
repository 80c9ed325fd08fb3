import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { explainCommand, waitsOfPage, withWaits } from '../../reports/index.ts';
import type { Explanation, RunReport } from '../../reports/index.ts';
import { objectiveProperties } from '../../sim/index.ts';
import type { Host } from '../host.ts';
import type { Interrupt } from '../interrupt.ts';
import type { RunRequest } from '../options/command-request.ts';
import { writeFileWhole } from '../output/output-file.ts';
import type { ExecutedRun } from '../run/execute.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { runProgressOf } from '../run/run-progress.ts';
import { explainWaits, isDisturbed } from './explain-waits.ts';

/** Longer runs are not made again unasked. A bound on time would have the summary depend on the machine. */
const MAX_EVENTS = 50_000;

/** Adds why clients waited to the page of the run. */
export function showOnPage(
  page: string,
  explanation: Explanation,
  { directory }: Pick<Host, 'directory'>,
): void {
  const path = resolve(directory, page);
  writeFileWhole(path, withWaits(readFileSync(path, 'utf8'), waitsOfPage(explanation)));
}

/**
 * What the report of a run says of its waits: their causes, if these are asked for; otherwise, for people, the command that finds
 * them, if clients waited longer than without faults in a run that passes or misses an objective.
 */
export async function waitsAfterRun(
  { prepared, report, waits }: Pick<ExecutedRun, 'prepared' | 'report' | 'waits'>,
  request: RunRequest,
  host: Host,
  interrupt: Interrupt,
): Promise<Pick<RunReport, 'explanation' | 'explain'>> {
  const { explainMs: forMs, json, quiet } = request;
  if (prepared.experiments === undefined || host.gate !== undefined) return {};
  if (forMs !== undefined) {
    const progress = runProgressOf('explaining', () => host.yieldNow(), request, host);
    const course = { forMs, host, interrupt, yieldNow: progress.yieldNow };
    const explanation = await explainWaits(prepared, course).finally(progress.end);
    if (report.files.page !== undefined) showOnPage(report.files.page, explanation, host);
    return { explanation };
  }
  const { violation, events, virtualMicros: end } = report.result;
  const isOtherFailure =
    violation !== null && !objectiveProperties().some(({ id }) => id === violation.property);
  // Waits under generated faults are expected, and the runs to compare with cost as much as the run itself.
  const isExpected = report.isRoutine === true && violation === null && request.verbose !== true;
  if (isOtherFailure || isExpected || events > MAX_EVENTS || json || quiet) return {};
  const known = waits === undefined ? null : { waits, end, strikes: new Map() };
  const isBad = await isDisturbed(prepared, known, { host, interrupt, yieldNow: () => host.yieldNow() });
  return isBad
    ? { explain: explainCommand(prepared.seed, rerunOptions({ ...request, properties: null })) }
    : {};
}
