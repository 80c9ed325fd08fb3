import { coverageFileLines, coverageReport } from '../../reports/index.ts';
import type { CoverageResult } from '../../runner/coverage/coverage-result.ts';
import type { Printer } from './printer.ts';

/** Prints the report of `--coverage` below a result. A JSON document already contains it. */
export function showCoverage(coverage: CoverageResult | undefined, show: Printer): void {
  if (coverage === undefined || show.json || show.quiet) return;
  const report = coverageReport(coverage, show.verbose ? 'full' : 'short', show.paint);
  show.lines(['', ...report, '', ...coverageFileLines(coverage.written, show.paint)]);
}
