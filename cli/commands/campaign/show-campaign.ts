import {
  campaignDocument,
  campaignSummary,
  campaignTables,
  campaignVerdictLine,
  verboseCampaignSummary,
} from '../../../reports/index.ts';
import type { CampaignSummary, Rerun } from '../../../reports/index.ts';
import type { CoverageResult } from '../../../runner/coverage/coverage-result.ts';
import type { Printer } from '../../output/printer.ts';
import { showCoverage } from '../../output/show-coverage.ts';

/**
 * Prints a campaign as JSON, as one line or as a summary, according to the options. `rerun` has the options
 * that, together with a seed, repeat one of its runs.
 */
export function showCampaign(
  summary: CampaignSummary,
  rerun: Rerun,
  show: Printer,
  coverage?: CoverageResult,
): void {
  if (show.json)
    show.document({ ...campaignDocument(summary, show.requiresComplete), ...(coverage && { coverage }) });
  else if (show.quiet) show.lines([campaignVerdictLine(summary, show.paint)]);
  else {
    const { paint } = show;
    const format = show.verbose ? verboseCampaignSummary : campaignSummary;
    show.result(format(summary, rerun, paint, show.linesAbove), () => campaignTables(summary, rerun, paint));
  }
  showCoverage(coverage, show);
}
