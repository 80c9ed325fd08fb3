import type { ObligationResult } from '../../sim/index.ts';
import { UNMET_OBLIGATION } from '../../sim/runs/results/finding.ts';
import type { AttentionSummary } from './attention-tally.ts';
import type { CampaignProperty } from './campaign-coverage.ts';

/** Removes the warnings of single runs about obligations that another run has met. */
export function withoutMetObligations(
  { remarks = [], ...others }: AttentionSummary,
  obligations: readonly ObligationResult[] = [],
): AttentionSummary {
  const met = new Set(obligations.flatMap(({ id, isMet }) => (isMet ? [id] : [])));
  const left = remarks.filter(({ kind, key = '' }) => kind !== UNMET_OBLIGATION || !met.has(key));
  return { ...others, ...(left.length > 0 && { remarks: left }) };
}

/** Which runs a verdict is about. `isWhole` is true for a campaign of several runs without a violation. */
interface Extent {
  readonly isShard: boolean;
  readonly isWhole: boolean;
}

/**
 * Returns the obligations that count against these runs. Other shards may meet what one has not. They may also refute a
 * suspicion that it has confirmed, which therefore only makes it incomplete.
 */
export function openObligations(
  obligations: readonly ObligationResult[] | undefined,
  { isShard, isWhole }: Extent,
): readonly ObligationResult[] {
  const open = (obligations ?? []).filter(({ isMet, isWarning, isFinal, isFailure, needsCampaign }) => {
    if (isMet || isWarning === true) return false;
    if (isFailure === true) return true;
    return (isFinal === true || !isShard) && (isWhole || needsCampaign !== true);
  });
  return open.map((each) => {
    const { isFailure: _, ...doubt } = each;
    return isShard && each.suspicion !== undefined ? doubt : each;
  });
}

/** Makes each property undecided that depends on one of the {@link openObligations}. */
export function withUnmetObligations(
  properties: readonly CampaignProperty[],
  open: readonly ObligationResult[],
): CampaignProperty[] {
  return properties.map((each) => {
    const unmet = open.find(({ property }) => property === each.id);
    if (unmet === undefined || each.status !== 'held' || each.undecidedRuns !== undefined) return each;
    const { reason, remedy } = unmet;
    return {
      ...each,
      undecidedRuns: each.runs,
      firstUndecided: { reason, ...(remedy !== undefined && { remedy }) },
    };
  });
}
