import {
  campaignDocument,
  campaignSummary,
  campaignTables,
  campaignVerdictLine,
} from '../../../reports/index.ts';
import type { CampaignSummary, Rerun } from '../../../reports/index.ts';
import type { Show } from '../../output/show.ts';

/** Shows a campaign in the form that was asked for. `rerun`: what, beside the seed, makes one of its runs again. */
export function showCampaign(summary: CampaignSummary, rerun: Rerun, show: Show): void {
  if (show.json) show.document(campaignDocument(summary));
  else if (show.quiet) show.lines([campaignVerdictLine(summary, show.paint)]);
  else {
    const { paint } = show;
    show.result(campaignSummary(summary, rerun, paint), () => campaignTables(summary, rerun, paint));
  }
}
