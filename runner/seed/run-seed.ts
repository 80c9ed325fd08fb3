import { resolve } from 'node:path';
import {
  adjustedNotes,
  PointTally,
  campaignCommand,
  failureSummary,
  nextAfterRun,
  plainPaint,
  shrunkFirstSummary,
} from '../../reports/index.ts';
import type { FailureContext, Paint, RunReport, Seed } from '../../reports/index.ts';
import { DEFAULT_OUT } from '../backend/run-request.ts';
import type { RunRequest } from '../backend/run-request.ts';
import type { OpenScenario, SimulationBackend } from '../backend/simulation-backend.ts';
import { pointsToMeasure, writeCoverage } from '../coverage/coverage-result.ts';
import type { CoverageResult } from '../coverage/coverage-result.ts';
import { waitsAfterRun } from '../explain/after-run.ts';
import { inputsOfRun } from '../files/inputs.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { expectWritable } from '../files/output-file.ts';
import { addStepSummary } from '../files/step-summary.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { listenForInterrupt } from '../host/interrupt.ts';
import { metered } from '../host/progress.ts';
import { keepFixed } from '../keep/keep-scenario.ts';
import { execute, rerunCommand, withFailureFiles } from '../run/execute.ts';
import type { ExecutedRun, Execution } from '../run/execute.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { isToBeShrunk, shrinkFailure } from '../shrink/shrink-failure.ts';
import { chooseSeed } from './choose-seed.ts';
import { recheckedRun } from './rechecked-run.ts';
import type { Interrupt } from '../host/interrupt.ts';

/**
 * The report of a run, which includes the shrunk run if there is one. `context` explains the violation, and
 * is null for a run that passes. Only `SeedListener.executed` can get a violation with a null `context`,
 * which means that Ctrl-C came before the report was written.
 */
export interface SeedResult extends Pick<ExecutedRun, 'report' | 'context'> {
  /** Absent unless it was requested. */
  readonly coverage?: CoverageResult;
}

/** Receives what is known of a run before {@link runSeed} returns or throws. */
export interface SeedListener {
  /** Called when the scenario is open and the seed is chosen. */
  started?(scenario: string, seed: Seed): void;
  /** Called as soon as the requested run has violated a property, before it is repeated for its files. */
  violated?(report: RunReport): void;
  /** Called when the run has a verdict and its files. */
  executed?(result: SeedResult): void;
  /** Called with the report of a failed run before it is shrunk, which can take a minute. */
  shrinking?(result: SeedResult, isBrief: boolean): void;
}

/** A request with its open scenario, its seed, and what the stages of {@link runSeed} share. */
interface SeedRun {
  readonly request: RunRequest;
  readonly scenario: OpenScenario;
  readonly seed: Seed;
  /** The options that repeat the run. */
  readonly rerun: readonly string[];
  readonly host: Host;
  readonly interrupt: Interrupt;
  readonly listener: SeedListener;
}

/** The requested run, or the nearby run that has failed in its place. */
type FoundRun = Awaited<ReturnType<typeof recheckedRun>>;

/**
 * Runs a scenario with one seed. If a property is violated, it writes the trace and the reports, and shrinks the run.
 * Explaining a long run costs more than shrinking it, so its reports are brief if a shrunk run is shown in its place.
 *
 * @throws {CommandError} if there is no verdict, the files cannot be written, or Ctrl-C prevents the report
 */
export async function runSeed(
  request: RunRequest,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  listener: SeedListener = {},
): Promise<SeedResult> {
  const scenario = backend.open(request.scenario, request);
  host.progress.notes([...(scenario.notes ?? []), ...adjustedNotes(scenario.adjusted)]);
  const points = pointsToMeasure(request, scenario);
  // Most runs pass and write nothing, so a read-only folder is fine unless files are requested.
  if (request.trace || request.page === true || points !== undefined || request.out !== DEFAULT_OUT) {
    expectWritable(resolve(host.directory, request.out));
  }
  const rerun = rerunOptions(request);
  const seed = chooseSeed(request, scenario, host);
  host.progress.notes(notesOnSeed(seed, request, scenario, rerun));
  listener.started?.(scenario.name, seed);

  const run = { request, scenario, seed, rerun, host, listener, interrupt: listenForInterrupt(host) };
  try {
    const found = await executed(run);
    const { report, context } = await finishedRun(found, run);
    if (context !== null)
      addStepSummary(failureMessage(report, context, plainPaint), host, inputsOfRun(request));
    return { report, context, ...coverageOf(found, points, run) };
  } finally {
    run.interrupt.stopListening();
  }
}

/** Whether the run's own failure is shrunk before it is explained. `--report` and `--verbose` ask for its details. */
function shrinksFirst({ request, scenario }: SeedRun): boolean {
  return isToBeShrunk(request, scenario) && request.page !== true && request.detail !== 'all-waits';
}

/** Returns the settings for executing the run, and the bar that shows its progress. */
function executionOf({ request, scenario, seed, rerun, host, interrupt }: SeedRun) {
  const meter = host.progress.run(`${scenario.name}, seed ${seed}`);
  const execution: Execution = {
    host,
    inputs: new ProtectedFiles(inputsOfRun(request), host.directory),
    out: request.out,
    trace: request.page === true || (request.trace && 'lines'),
    page: request.page === true,
    watched: request.detail !== 'verdict',
    yieldNow: metered(meter, interrupt.yieldNow),
    wantsFiles: () => true,
    scenario: scenario.name,
    seed,
    rerun,
    ...(request.rerunCommand !== undefined && { command: request.rerunCommand }),
  };
  return { execution, meter };
}

/** Makes the run. The failure of a shrunk scenario may now need other timings, so if it passes, nearby runs follow. */
async function executed(run: SeedRun): Promise<FoundRun> {
  const { request, scenario, seed, rerun, host, listener } = run;
  const { execution, meter } = executionOf(run);
  const violated = (report: RunReport): void => {
    meter.end();
    listener.violated?.(report);
  };
  const found = await execute(() => scenario.prepare(seed), {
    ...execution,
    ...(shrinksFirst(run) && { isBrief: true }),
    violated,
  })
    .then((own) => recheckedRun(own, scenario, request, execution))
    .finally(() => meter.end());
  listener.executed?.(found);
  const { violation } = found.report.result;
  if (violation === null || found.context !== null) return found;
  const message = `interrupted before the report of seed ${seed} of ${scenario.name} was written, which violated ${violation.property}: ${violation.message}`;
  throw new CommandError('interrupted', message, {
    notes: [`Run it again with: ${rerunCommand({ seed, rerun, host })}`],
  });
}

/** Completes a run's report with the waits of its clients, and with its shrunk run, which `--keep` stores. */
async function finishedRun(found: FoundRun, run: SeedRun): Promise<SeedResult> {
  const { request, scenario, host, interrupt, listener } = run;
  const { context, prepared, nearby } = found;
  const report = { ...found.report, ...(await waitsAfterRun(found, request, host, interrupt)) };
  const { violation } = report.result;
  // A file that fails only in a nearby run is shrunk again, so that there is one to replace it.
  const shrinksAgain = request.shrinksAgain === true || nearby !== undefined;
  if (violation === null || !isToBeShrunk({ ...request, shrinksAgain }, scenario))
    return { report: unshrunkReport(report, run), context };
  const isBrief = shrinksFirst(run) && nearby === undefined;
  listener.shrinking?.({ report, context }, isBrief);
  const shrunk = await shrinkFailure({ prepared, violation }, nearby ?? scenario, request, host, interrupt);
  if (shrunk !== null) return { report: { ...report, shrunk }, context };
  if (!isBrief) return { report, context };
  const { execution, meter } = executionOf(run);
  return withFailureFiles({ ...found, report }, execution).finally(() => meter.end());
}

/** Completes the report of a run that is not shrunk. If it passes, `--keep` stores the given shrunk scenario. */
function unshrunkReport(report: RunReport, { request, scenario, rerun, host }: SeedRun): RunReport {
  const next = nextAfterRun(report, rerun);
  const kept =
    request.keeps === true && report.result.violation === null ? keepFixed(request.scenario, host) : null;
  return {
    ...report,
    requiredOfCampaign: scenario.required,
    ...(next !== undefined && { next }),
    alreadyShrunk: request.shrinkMs !== 0 && scenario.isShrunk === true,
    ...(kept && { kept }),
  };
}

/** Writes the run's code coverage, if it was measured. */
function coverageOf(
  { reached }: FoundRun,
  points: ReturnType<typeof pointsToMeasure>,
  { request, scenario, host }: SeedRun,
): Pick<SeedResult, 'coverage'> {
  if (points === undefined || reached === undefined) return {};
  const tally = new PointTally(points);
  tally.add(reached);
  const output = { scenario: scenario.name, out: request.out, inputs: inputsOfRun(request) };
  return { coverage: writeCoverage(tally.coverage, output, host) };
}

/** Formats a failure as a whole, for a reader who has not seen it before shrinking: the shrunk run comes first if there is one. */
export function failureMessage(report: RunReport, context: FailureContext, paint: Paint): readonly string[] {
  return report.shrunk === undefined
    ? failureSummary(report, context, paint)
    : shrunkFirstSummary(report, report.shrunk, paint);
}

function notesOnSeed(
  seed: Seed,
  request: RunRequest,
  { seeds = [] }: OpenScenario,
  rerun: readonly string[],
): string[] {
  const notes: string[] = [];
  if (request.seed === null && seeds.length > 1) {
    const others = campaignCommand(1, Number(seeds.at(-1)), rerun);
    notes.push(`the scenario failed with a seed that its file does not record; to find it: ${others}`);
  }
  if (/^\d+\.\.\d+$/.test(String(seed)))
    notes.push(`one run with the seed '${seed}'; for a campaign, write --seeds ${seed}`);
  return notes;
}
