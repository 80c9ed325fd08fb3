import { resolve } from 'node:path';
import type { Paint, RunReport, ShrunkReport } from '../../reports/index.ts';
import {
  campaignCommand,
  emptySuite,
  explanationReport,
  failureSummary,
  failureTables,
  nextAfterRun,
  plainPaint,
  replayCommand,
  runDocument,
  runSuite,
  runSuiteName,
  runSummary,
  runTables,
  shrunkFirstSummary,
  shrunkLine,
  shrunkSummary,
  shrunkTables,
  verdictLine,
} from '../../reports/index.ts';
import { isShrunk } from '../../sim/index.ts';
import { CommandError } from '../command-error.ts';
import { waitsAfterRun } from '../explain/after-run.ts';
import type { ExecutedRun, Execution } from './execute.ts';
import { rerunCommand } from './execute.ts';
import { executeRechecked } from './execute-rechecked.ts';
import type { ExitCode } from '../exit-code.ts';
import { EXIT } from '../exit-code.ts';
import { ProtectedFiles, inputsOfRun } from '../input/inputs.ts';
import { interruptible } from '../interrupt.ts';
import { expectWritable } from '../output/output-file.ts';
import { DEFAULT_OUT } from '../options/raw-options.ts';
import type { RunRequest } from '../options/command-request.ts';
import { chosenSeed } from './chosen-seed.ts';
import { rerunOptions } from './rerun-options.ts';
import { runProgressOf } from './run-progress.ts';
import type { Show } from '../output/show.ts';
import { isToBeShrunk, shrinkFailure } from '../shrink/shrink-failure.ts';
import type { Host } from '../host.ts';
import { addStepSummary } from '../output/step-summary.ts';
import type { SimulationBackend } from '../simulation-backend.ts';

/** One run of a scenario, with its report. */
export async function runOnce(
  request: RunRequest,
  show: Show,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<ExitCode> {
  const scenario = backend.open(request.scenario, request);
  show.notes(scenario.notes);
  // Most runs pass and write nothing: unless files are requested, a read-only folder will do.
  if (request.trace || request.page === true || request.out !== DEFAULT_OUT) {
    expectWritable(resolve(host.directory, request.out));
  }
  const { seeds = [] } = scenario;
  const seed = chosenSeed(request, scenario, show, host);
  if (request.seed === null && seeds.length > 1) {
    const others = campaignCommand(1, Number(seeds.at(-1)), rerunOptions(request));
    show.notes([`the scenario failed with a seed that its file does not record; to find it: ${others}`]);
  }
  if (/^\d+\.\.\d+$/.test(String(seed)))
    show.notes([`one run with the seed '${seed}'; for a campaign, write --seeds ${seed}`]);
  const rerun = rerunOptions(request);
  show.suiteSoFar(() => emptySuite(runSuiteName(scenario.name, seed)));
  return interruptible(host, async (interrupt) => {
    const what = `${scenario.name}, seed ${seed}`;
    const progress = runProgressOf(what, interrupt.yieldNow, request, host);
    const execution: Execution = {
      host,
      inputs: new ProtectedFiles(inputsOfRun(request), host.directory),
      out: request.out,
      trace: request.trace || request.page === true,
      page: request.page === true,
      watched: !show.quiet,
      yieldNow: progress.yieldNow,
      wantsFiles: () => true,
      scenario: scenario.name,
      seed,
      rerun,
    };
    const found = await executeRechecked(scenario, execution, show).finally(progress.end);
    const { violation } = found.report.result;
    show.suiteSoFar(() => runSuite(found.report, found.context));
    if (violation !== null && found.context === null) {
      const message = `interrupted before the report of seed ${seed} of ${scenario.name} was written, which violated ${violation.property}: ${violation.message}`;
      throw new CommandError('interrupted', message, {
        notes: [`Run it again with: ${rerunCommand({ seed, rerun, host })}`],
      });
    }
    const waits = await waitsAfterRun(found, request, host, interrupt);
    const executed = { ...found, report: { ...found.report, ...waits } };
    show.suite(() => runSuite(executed.report, executed.context));
    // A stale file is shrunk again, so that there is one to replace it.
    const shrinksAgain = request.shrinksAgain === true || found.varied !== undefined;
    if (violation === null || !isToBeShrunk({ ...request, shrinksAgain }, scenario)) {
      const next = nextAfterRun(executed.report, rerun);
      const alreadyShrunk = request.shrinkMs > 0 && isShrunk(scenario.name);
      const report = {
        ...executed.report,
        required: scenario.required,
        ...(next !== undefined && { next }),
        alreadyShrunk,
      };
      showRun({ ...executed, report }, show);
      if (violation === null && report.result.neverStarted !== undefined) return EXIT.vacuous;
      if (executed.context === null)
        return waits.explanation?.ending === 'interrupted' ? EXIT.interrupted : EXIT.passed;
      addStepSummary(failureSummary(report, executed.context, plainPaint), host, inputsOfRun(request));
      return EXIT.violated;
    }
    // People at a terminal see the verdict at once; programs wait for the whole document, and a test for its message.
    const isWhole = show.json || request.showsShrunkFirst === true;
    if (!isWhole) showRun(executed, show);
    const failed = { prepared: executed.prepared, violation };
    const shrunk = await shrinkFailure(failed, found.varied ?? scenario, request, host, interrupt);
    const report = { ...executed.report, ...given(shrunk) };
    show.suite(() => runSuite(report, executed.context));
    if (show.json || (isWhole && shrunk === null)) showRun({ ...executed, report }, show);
    else if (shrunk !== null && isWhole) show.lines(shrunkFirstSummary(report, shrunk, show.paint));
    else if (shrunk !== null) showShrunk(shrunk, show, host);
    const told =
      shrunk !== null
        ? shrunkFirstSummary(report, shrunk, plainPaint)
        : executed.context === null
          ? []
          : failureSummary(report, executed.context, plainPaint);
    addStepSummary(told, host, inputsOfRun(request));
    return EXIT.violated;
  });
}

function given(shrunk: ShrunkReport | null): Pick<RunReport, 'shrunk'> {
  return shrunk === null ? {} : { shrunk };
}

function showShrunk(shrunk: ShrunkReport, show: Show, { mutant }: Host): void {
  if (show.quiet) show.lines([shrunkLine(shrunk), shrunk.rerun]);
  else {
    const { paint } = show;
    show.lines(['']);
    show.result(shrunkSummary(shrunk, mutant ?? undefined, paint), () => shrunkTables(shrunk, paint));
  }
}

/** Shows a run in the form that was asked for. */
export function showRun({ report, context }: Pick<ExecutedRun, 'report' | 'context'>, show: Show): void {
  if (show.json) show.document(runDocument(report));
  else if (show.quiet) show.lines(quietLines(report, show.paint));
  else if (context === null) show.result(runSummary(report, show.paint), () => runTables(report, show.paint));
  else {
    const { paint } = show;
    show.result(failureSummary(report, context, paint), () => failureTables(report, context, paint));
  }
  const { explanation } = report;
  if (explanation !== undefined && !show.json)
    show.lines(show.quiet ? [] : ['', ...explanationReport(explanation, show.paint)]);
}

/** The verdict, and where to look if it is a bad one. */
function quietLines(report: RunReport, paint: Paint): string[] {
  const { trace } = report.files;
  const verdict = verdictLine(report, paint);
  if (report.result.verdict === 'passed' || trace === undefined) return [verdict];
  return [verdict, report.replay ?? replayCommand(trace, report.mutant)];
}
