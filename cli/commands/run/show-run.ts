import {
  explanationReport,
  failureSummary,
  failureTables,
  keptTestLines,
  replayCommand,
  runDocument,
  runSummary,
  runTables,
  shrunkLine,
  shrunkSummary,
  shrunkTables,
  verdictLine,
} from '../../../reports/index.ts';
import type { KeptTest, Paint, RunReport, ShrunkReport } from '../../../reports/index.ts';
import type { SeedResult } from '../../../runner/seed/run-seed.ts';
import type { CommandHost } from '../../command-host.ts';
import type { Printer } from '../../output/printer.ts';

/** Prints a run as JSON, as one line or as a summary, according to the options. */
export function showRun({ report, context, coverage }: SeedResult, show: Printer): void {
  if (show.json)
    show.document({ ...runDocument(report, show.requiresComplete), ...(coverage && { coverage }) });
  else if (show.quiet) show.lines(quietLines(report, show.paint));
  else if (context === null) show.result(runSummary(report, show.paint), () => runTables(report, show.paint));
  else {
    const { paint } = show;
    show.result(failureSummary(report, context, paint, show.linesAbove), () =>
      failureTables(report, context, paint),
    );
  }
  const { explanation } = report;
  if (explanation !== undefined && !show.json)
    show.lines(show.quiet ? [] : ['', ...explanationReport(explanation, show.paint)]);
}

/** Returns the output for `--quiet`: the verdict, and the replay command after a failure. */
function quietLines(report: RunReport, paint: Paint): string[] {
  const { trace } = report.files;
  const verdict = verdictLine(report, paint);
  if (report.result.verdict === 'passed' || trace === undefined) return [verdict];
  return [verdict, report.replay ?? replayCommand(trace, report.mutant)];
}

/** Shows the shrunk run below the report of the original one. */
export function showShrunk(shrunk: ShrunkReport, show: Printer, { mutant }: CommandHost): void {
  if (show.quiet) show.lines([shrunkLine(shrunk), shrunk.rerun]);
  else {
    const { paint } = show;
    show.lines(['']);
    show.result(shrunkSummary(shrunk, mutant ?? undefined, paint), () => shrunkTables(shrunk, paint));
  }
}

/** Shows the regression test that `--keep` has written, if any. A JSON document already contains it. */
export function showKept(kept: KeptTest | undefined, show: Printer): void {
  if (kept === undefined || show.json) return;
  show.lines(show.quiet ? [kept.test] : ['', ...keptTestLines(kept, show.paint)]);
}
