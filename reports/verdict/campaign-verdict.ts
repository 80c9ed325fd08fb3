import { gap, missed, runsWith } from '../../sim/checks/property/claim.ts';
import { SERVED_REQUESTS } from '../../sim/checks/property/obligations.ts';
import type { Claim } from '../../sim/index.ts';
import { UNUSED_CONFIGURATION } from '../../sim/runs/results/finding.ts';
import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { neverSucceeded } from '../campaign/never-succeeded.ts';
import { NOTHING_TESTED, mayBeChance, neverRuns, nothingTested } from '../campaign/nothing-tested.ts';
import { claimsOf, resultOf, verdictOf } from './verdict.ts';
import type { Outcome, Verdict } from './verdict.ts';

/** What the verdict of a campaign depends on. A single run, a replay, a gate and a row of a comparison are campaigns too. */
export interface JudgedCampaign extends Pick<
  CampaignSummary,
  'properties' | 'preconditions' | 'claims' | 'evidence' | 'accepted' | 'vacuous' | 'end' | 'isShard'
> {
  readonly seeds: { readonly done: number };
  readonly kinds: readonly { readonly property: string }[];
  /** Whether this is one run, which may test nothing by chance. Default: false. */
  readonly isSingleRun?: boolean;
}

/** The verdict of a campaign. */
export function campaignVerdict(campaign: JudgedCampaign): Verdict {
  const { kinds, vacuous, evidence, end, seeds, isShard = false, isSingleRun = false } = campaign;
  const accept = campaign.accepted?.failures.map(({ failure }) => failure);
  const [reason, ...details] = seeds.done === 0 ? ['no run was made'] : vacuous;
  const open = openClaims(campaign).filter(({ key }) => key !== SERVED_REQUESTS || reason === undefined);
  const nothing = claimsOf('untested', reason === undefined ? [] : [reason]);
  const claims = [
    ...claimsOf(
      'failure',
      kinds.map(({ property }) => property),
    ),
    ...nothing.map((claim) => (details.length === 0 ? claim : { ...claim, remedy: details.join('\n') })),
    ...campaign.properties.flatMap((property) => propertyClaims(property, campaign)),
    ...open,
    ...evidenceClaims(campaign, open),
  ];
  // Runs that have tested nothing too often for chance would do no better with other seeds.
  const isHopeless = reason !== undefined && nothingTested(evidence).length > 0 && !mayBeChance(evidence);
  // A system without the option `accept` must not be offered entries.
  return verdictOf(accept ? claims : claims.map(({ id: _, ...claim }) => claim), {
    ...(accept && { accept }),
    isCutShort: end !== 'ended',
    isSample: (isShard || isSingleRun) && seeds.done > 0 && !isHopeless,
  });
}

/** The JSON field `verdict` of a campaign. After an interruption, it describes the runs so far. */
export function campaignResult(campaign: JudgedCampaign, requiresComplete = false): Outcome {
  const result = resultOf(campaignVerdict(campaign), requiresComplete);
  return result === 'interrupted' && campaign.seeds.done > 0 && !requiresComplete ? 'passed' : result;
}

type Extent = Pick<JudgedCampaign, 'claims' | 'seeds' | 'kinds' | 'isShard'>;

/** Returns the claims of the runs that no run has met, and whose scope these runs cover. A failure always counts. */
export function openClaims({ claims, seeds, kinds, isShard }: Extent): readonly Claim[] {
  const covers = {
    seeds: isShard !== true,
    campaign: isShard !== true && seeds.done > 1 && kinds.length === 0,
  };
  return claims.flatMap((claim) => {
    const { kind, text, severity, scope, isMet } = claim;
    if (kind === UNUSED_CONFIGURATION) return { ...claim, ...gap('your configuration', `because ${text}`) };
    if (isMet === true || severity === undefined) return [];
    return severity === 'failure' || scope === undefined || covers[scope] ? claim : [];
  });
}

/** Returns a violation for each run in which a property has one of the {@link openClaims} as a failure that is not accepted. */
export function observedViolations(
  extent: Extent & Pick<JudgedCampaign, 'accepted'>,
): { readonly property: string }[] {
  const accept = extent.accepted?.failures.map(({ failure }) => failure) ?? [];
  const { observed } = verdictOf(openClaims(extent), { accept });
  return [...Map.groupBy(observed, ({ property }) => property)].flatMap(([property, claims]) =>
    property === undefined ? [] : Array.from({ length: runsWith(claims) }, () => ({ property })),
  );
}

/** Makes each property violated or undecided that one of the {@link openClaims} is about. An accepted failure does neither. */
export function withOpenClaims(
  properties: readonly CampaignProperty[],
  extent: Extent & Pick<JudgedCampaign, 'accepted'>,
): CampaignProperty[] {
  const open = Map.groupBy(
    openClaims(extent).filter(({ severity }) => severity !== 'failure'),
    ({ property }) => property,
  );
  const violated = new Set(observedViolations(extent).map(({ property }) => property));
  return properties.map((each) => {
    if (violated.has(each.id)) return { ...each, status: 'violated' };
    const claims = open.get(each.id) ?? [];
    const { text: reason, remedy } = claims[0] ?? {};
    if (reason === undefined || each.status !== 'held' || each.undecidedRuns !== undefined) return each;
    return {
      ...each,
      undecidedRuns: runsWith(claims),
      firstUndecided: { reason, ...(remedy && { remedy }) },
    };
  });
}

function propertyClaims(
  property: CampaignProperty,
  { claims, preconditions }: JudgedCampaign,
): readonly Claim[] {
  const { id, runs, undecidedRuns, firstUndecided: first, required, exemption } = property;
  const reason =
    exemption === undefined
      ? (preconditions.get(id) ?? 'There is no such property.')
      : `It does not apply with ${exemption}.`;
  const text = `${id} was never ${first === undefined ? 'exercised' : 'decided'}, but is required`;
  const idle =
    required && runs === 0 ? [{ kind: 'required', severity: 'untested' as const, text, reason }] : [];
  // The claim that has left a property undecided says so itself.
  if (first === undefined || claims.some((each) => each.property === id && each.text === first.reason))
    return idle;
  const seed = first.seed !== undefined && { firstSeed: first.seed };
  return [...idle, { ...gap(id, first.reason, first.remedy), runs: undecidedRuns ?? 1, ...seed }];
}

function evidenceClaims(
  { evidence, claims, isShard, kinds }: JudgedCampaign,
  open: readonly Claim[],
): readonly Claim[] {
  // A run is given up if one of its programs never starts. If that happens only with some seeds, it looks like a bug.
  const { firstSeed } = claims.find(({ kind }) => kind === NOTHING_TESTED) ?? {};
  const starts = evidence.programs
    .filter((program) => program.neverStarted !== undefined && !neverRuns(program))
    .map(({ node, endedRuns }) => ({
      ...missed(`the start of ${node}`, 'which was given up before it had succeeded'),
      runs: endedRuns,
      ...(firstSeed !== undefined && { firstSeed }),
    }));
  // A request may succeed in another shard, or after a violation is fixed.
  if (isShard === true || kinds.length > 0) return starts;
  // The requests of a declared cluster can have a claim of their own, which says more.
  return [...starts, ...neverSucceeded(evidence).filter(({ key }) => !open.some((each) => each.key === key))];
}
