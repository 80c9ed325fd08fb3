import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import type { Finding } from '../../sim/index.ts';
import { gapId, obligationId } from '../../sim/checks/property/claim-id.ts';
import { openObligations } from '../campaign/obligation-effects.ts';
import { SERVED_REQUESTS } from '../../sim/checks/property/obligations.ts';
import { UNUSED_CONFIGURATION } from '../../sim/runs/results/finding.ts';
import type { RemarkKind } from '../campaign/attention-tally.ts';
import { resultOf, verdictOf } from './verdict.ts';
import type { Claim, Outcome, Verdict, VerdictEvidence } from './verdict.ts';
import { neverSucceeded } from '../campaign/never-succeeded.ts';
import { NOTHING_TESTED, mayBeChance, neverRuns, nothingTested } from '../campaign/nothing-tested.ts';

/** What the verdict of a campaign depends on. */
export interface JudgedCampaign extends Pick<CampaignSummary, 'properties' | 'vacuous' | 'end' | 'isShard'> {
  readonly seeds: { readonly done: number };
  readonly evidence?: CampaignSummary['evidence'];
  /** Null or absent if the system has no option `accept`. */
  readonly accepted?: CampaignSummary['accepted'];
  readonly kinds: readonly { readonly property: string; readonly failures: number }[];
  readonly attention?: {
    readonly remarks?: readonly (Pick<Finding, 'kind' | 'text'> & Partial<RemarkKind>)[];
  };
  /** Whether this is one run, which may test nothing by chance. Default: false. */
  readonly isSingleRun?: boolean;
}

/** Converts runs to the record of evidence. A single run, a replay, a gate and a row of a comparison are campaigns too. */
export function campaignEvidence(campaign: JudgedCampaign): VerdictEvidence {
  const { properties, kinds, vacuous, end, seeds, isShard = false, isSingleRun = false } = campaign;
  const accept = campaign.accepted?.failures.map(({ failure }) => failure);
  const claims = [
    ...kinds.map(({ property, failures }) => violatedClaim(property, failures)),
    ...configurationClaims(campaign.attention?.remarks ?? []),
    ...properties.map((property) => claimOf(property, campaign)),
    ...failedStartClaims(campaign),
    ...obligationClaims(campaign),
    ...requestClaims(campaign),
  ];
  return {
    claims: accept === undefined ? claims.map(({ entry: _, ...claim }) => claim) : claims,
    ...(accept && { accept }),
    untested: seeds.done === 0 ? ['no run was made'] : vacuous,
    isCutShort: end !== 'ended',
    isSample: (isShard || isSingleRun) && seeds.done > 0 && !isHopeless(campaign),
  };
}

/** Whether the runs have tested nothing too often for chance, so that other seeds would do no better. */
function isHopeless({ vacuous, evidence }: JudgedCampaign): boolean {
  if (vacuous.length === 0 || evidence === undefined) return false;
  return nothingTested(evidence).length > 0 && !mayBeChance(evidence);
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
      entry: gapId(`the start of ${node}`),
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

/** Returns the claims of the requests that never succeeded. They may succeed in another shard, or after a violation is fixed. */
function requestClaims(campaign: JudgedCampaign): readonly Claim[] {
  const { evidence, isShard, kinds } = campaign;
  if (evidence === undefined || isShard === true || kinds.length > 0) return [];
  // The requests of a declared cluster can also be the subject of an obligation, which says more.
  const claimed = new Set(obligationClaims(campaign).map(({ id }) => id));
  return neverSucceeded(evidence)
    .filter(({ what }) => !claimed.has(what))
    .map(({ what }) => ({
      id: what,
      entry: gapId(what, 'which never succeeded'),
      held: 0,
      violated: 0,
      undecided: 1,
      isRequired: false,
      example: {
        reason: 'which never succeeded',
        // The name ends with a parenthesis for a call, and for a request that already has this field.
        ...(!what.endsWith(')') && {
          remedy: 'If a request is meant to be rejected, give it a field such as `expectedStatus: 404`.',
        }),
      },
    }));
}

/** If an obligation has left the property undecided, the claim of that obligation says so. */
function claimOf(property: CampaignProperty, { evidence }: JudgedCampaign): Claim {
  const { id, runs, undecidedRuns = 0, firstUndecided: example, required } = property;
  const claim = { id, held: runs, violated: 0, undecided: undecidedRuns, isRequired: required };
  if (example === undefined) return claim;
  if (evidence?.obligations?.some((each) => each.property === id && each.reason === example.reason) === true)
    return { ...claim, undecided: 0 };
  return { ...claim, example, entry: gapId(id, example.reason) };
}

/** The claim of a property that some runs have violated. */
function violatedClaim(id: string, runs: number): Claim {
  return { id, held: 0, violated: runs, undecided: 0, isRequired: false };
}

/** Returns the undecided claim of a configuration file that some runs have not used, if their findings say so. */
function configurationClaims(
  findings: readonly (Pick<Finding, 'kind' | 'text'> & { readonly runs?: number })[],
): readonly Claim[] {
  return findings
    .filter(({ kind }) => kind === UNUSED_CONFIGURATION)
    .map(({ text, runs = 1 }) => ({
      id: 'your configuration',
      held: 0,
      violated: 0,
      undecided: runs,
      isRequired: false,
      example: { reason: `because ${text}` },
    }));
}

/** Returns the claims of the obligations that no run has met. No entry accepts one without which nothing is tested. */
function obligationClaims(campaign: JudgedCampaign): readonly Claim[] {
  const { evidence, isShard = false, seeds, kinds, vacuous } = campaign;
  return openObligations(evidence?.obligations, { isShard, isWhole: seeds.done > 1 && kinds.length === 0 })
    .filter(({ id }) => id !== SERVED_REQUESTS || vacuous.length === 0)
    .map((obligation) => {
      const { id, reason, remedy, isRequired = false, isFailure = false } = obligation;
      return {
        id,
        held: 0,
        violated: Number(isFailure),
        undecided: Number(!isFailure),
        isRequired,
        example: { reason, ...(remedy !== undefined && { remedy }) },
        ...(!isRequired && { entry: obligationId(obligation) }),
      };
    });
}
