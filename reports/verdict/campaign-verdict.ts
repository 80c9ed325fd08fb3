import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { violatedClaim } from './run-verdict.ts';
import { resultOf, verdictOf } from './verdict.ts';
import type { Claim, Outcome, Verdict, VerdictEvidence } from './verdict.ts';

/** What the verdict of a campaign depends on. */
export interface JudgedCampaign extends Pick<
  CampaignSummary,
  'properties' | 'kinds' | 'vacuous' | 'end' | 'isShard'
> {
  readonly seeds: { readonly done: number };
}

/** Converts the results of a campaign, a row of a comparison or a gate to the record of evidence. */
export function campaignEvidence(campaign: JudgedCampaign): VerdictEvidence {
  const { properties, kinds, vacuous, end, seeds, isShard = false } = campaign;
  return {
    claims: [
      ...kinds.map(({ property, failures }) => violatedClaim(property, failures)),
      ...properties.map(claimOf),
    ],
    untested: seeds.done === 0 ? ['no run was made'] : vacuous,
    isCutShort: end !== 'ended',
    isSample: isShard && seeds.done > 0,
  };
}

/** The verdict of a campaign. */
export function campaignVerdict(campaign: JudgedCampaign): Verdict {
  return verdictOf(campaignEvidence(campaign));
}

/** The JSON field `verdict` of a campaign. After an interruption, it describes the runs so far. */
export function campaignResult(campaign: JudgedCampaign, requiresComplete = false): Outcome {
  const result = resultOf(campaignVerdict(campaign), requiresComplete);
  return result === 'interrupted' && campaign.seeds.done > 0 && !requiresComplete ? 'passed' : result;
}

function claimOf({ id, runs, undecidedRuns = 0, firstUndecided, required }: CampaignProperty): Claim {
  return {
    id,
    held: runs,
    violated: 0,
    undecided: undecidedRuns,
    isRequired: required,
    ...(firstUndecided && { example: firstUndecided }),
  };
}
