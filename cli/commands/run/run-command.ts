import { emptySuite, runSuite, runSuiteName, runVerdict } from '../../../reports/index.ts';
import { openSystemOf } from '../../../runner/backend/expect-mutants.ts';
import type { ReportDetail } from '../../../runner/backend/run-request.ts';
import type { SimulationBackend } from '../../../runner/backend/simulation-backend.ts';
import { inputsOfRun } from '../../../runner/files/inputs.ts';
import { showNextRun } from '../../../runner/debug/visible-run.ts';
import { runSeed } from '../../../runner/seed/run-seed.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT, exitCodeOfVerdict } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import type { RunCommand, ShowOptions } from '../../options/command-request.ts';
import type { Printer } from '../../output/printer.ts';
import { showCoverage } from '../../output/show-coverage.ts';
import type { Action } from '../../subcommand.ts';
import { showKept, showRun, showShrunk, showUnshrunk, showVerdict } from './show-run.ts';

/** Runs one seed, prints its report, and returns the exit code. */
export async function executeRun(
  request: RunCommand,
  show: Printer,
  host: CommandHost,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<ExitCode> {
  let linesShown = 0;
  let shown = 'nothing' as 'nothing' | 'without-steps' | 'whole';
  showNextRun(true);
  const result = await runSeed({ ...request, detail: detailOf(request) }, host, backend, {
    started: (scenario, seed) => show.suiteSoFar(() => emptySuite(runSuiteName(scenario, seed))),
    executed: ({ report, context }) => show.suiteSoFar(() => runSuite(report, context)),
    violated(report) {
      linesShown = showVerdict(report, show);
    },
    shrinking({ report, context }, isBrief) {
      show.suite(() => runSuite(report, context));
      // A program waits for the whole JSON document.
      if (show.json) return;
      showRun(
        { report, context: context && isBrief ? { ...context, chain: [] } : context },
        show,
        linesShown,
      );
      shown = isBrief ? 'without-steps' : 'whole';
    },
  });
  const { report, context } = result;
  show.suite(() => runSuite(report, context, show.requiresComplete));
  if (shown === 'nothing') showRun(result, show, linesShown);
  else if (report.shrunk !== undefined) showShrunk(report.shrunk, show, host);
  else if (shown === 'without-steps') showUnshrunk(result, show);
  showKept(report.shrunk?.kept ?? report.kept, show);
  showCoverage(result.coverage, show);
  const code = exitCodeOfVerdict(runVerdict(report), show.requiresComplete);
  return code === EXIT.passed && report.explanation?.ending === 'interrupted' ? EXIT.interrupted : code;
}

function detailOf({ quiet, json, verbose }: ShowOptions): ReportDetail {
  if (quiet) return 'verdict';
  if (json) return 'operators';
  return verbose === true ? 'all-waits' : 'unexpected-waits';
}

/** The action for a single run: `--seed`, or no subcommand and no range of seeds. */
export const RUN: Action<RunCommand> = {
  inputs: inputsOfRun,
  async execute(request, show, host, loadBackend) {
    const system = await openSystemOf(request, host, await loadBackend());
    return executeRun(request, show, system.host, system.backend);
  },
};
