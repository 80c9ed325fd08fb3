import {
  explanationReport,
  failureHead,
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
  unshrunkSummary,
  verdictLine,
} from '../../../reports/index.ts';
import type { KeptTest, Paint, RunReport, ShrunkReport } from '../../../reports/index.ts';
import type { SeedResult } from '../../../runner/seed/run-seed.ts';
import type { CommandHost } from '../../command-host.ts';
import type { Printer } from '../../output/printer.ts';

/**
 * Prints the first lines of a failure's summary, as soon as there is a verdict, and returns their number. It prints
 * nothing where something else comes first: a JSON document is printed whole, and `--verbose` begins with tables.
 */
export function showVerdict(report: RunReport, show: Printer): number {
  if (show.json || show.verbose) return 0;
  const lines = show.quiet ? [verdictLine(report, show.paint)] : failureHead(report, show.paint);
  show.lines(lines);
  return lines.length;
}

/** Prints a run as JSON, as one line or as a summary, without the `linesShown` that {@link showVerdict} has printed. */
export function showRun({ report, context, coverage }: SeedResult, show: Printer, linesShown = 0): void {
  if (show.json)
    show.document({ ...runDocument(report, show.requiresComplete), ...(coverage && { coverage }) });
  else if (show.quiet) show.lines(quietLines(report, show.paint).slice(linesShown));
  else if (context === null) show.result(runSummary(report, show.paint), () => runTables(report, show.paint));
  else {
    const { paint } = show;
    show.result(failureSummary(report, context, paint, show.linesAbove).slice(linesShown), () =>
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

/** Shows the steps of the original run, which were left out in the hope of a shrunk one. */
export function showUnshrunk({ report, context }: SeedResult, show: Printer): void {
  if (context !== null && !show.quiet) show.lines(['', ...unshrunkSummary(report, context, show.paint)]);
}

/** Shows the regression test that `--keep` has written, if any. A JSON document already contains it. */
export function showKept(kept: KeptTest | undefined, show: Printer): void {
  if (kept === undefined || show.json) return;
  show.lines(show.quiet ? [kept.test] : ['', ...keptTestLines(kept, show.paint)]);
}
