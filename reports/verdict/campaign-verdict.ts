import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { configurationClaims, violatedClaim } from './run-verdict.ts';
import { resultOf, verdictOf } from './verdict.ts';
import type { Claim, Outcome, Verdict, VerdictEvidence } from './verdict.ts';
import { NOTHING_TESTED, neverRuns } from '../campaign/nothing-tested.ts';

/** What the verdict of a campaign depends on. */
export interface JudgedCampaign extends Pick<
  CampaignSummary,
  'properties' | 'kinds' | 'vacuous' | 'end' | 'isShard'
> {
  readonly seeds: { readonly done: number };
  readonly evidence?: CampaignSummary['evidence'];
  readonly attention?: CampaignSummary['attention'];
}

/** Converts the results of a campaign, a row of a comparison or a gate to the record of evidence. */
export function campaignEvidence(campaign: JudgedCampaign): VerdictEvidence {
  const { properties, kinds, vacuous, end, seeds, isShard = false } = campaign;
  return {
    claims: [
      ...kinds.map(({ property, failures }) => violatedClaim(property, failures)),
      ...configurationClaims(campaign.attention?.remarks ?? []),
      ...properties.map(claimOf),
      ...failedStartClaims(campaign),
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

/** A run is given up if one of its programs never starts. If that happens only with some seeds, it looks like a bug. */
function failedStartClaims({ evidence, attention }: JudgedCampaign): readonly Claim[] {
  const { firstSeed } = attention?.remarks?.find(({ kind }) => kind === NOTHING_TESTED) ?? {};
  return (evidence?.programs ?? [])
    .filter((program) => program.neverStarted !== undefined && !neverRuns(program))
    .map(({ node, runs, endedRuns }) => ({
      id: `the start of ${node}`,
      held: runs - endedRuns,
      violated: 0,
      undecided: endedRuns,
      isRequired: false,
      example: {
        ...(firstSeed !== undefined && { seed: firstSeed }),
        reason: 'which was given up before it had succeeded',
      },
    }));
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
