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

/** Makes each property undecided that depends on an obligation which no run has met. */
export function withUnmetObligations(
  properties: readonly CampaignProperty[],
  obligations: readonly ObligationResult[] = [],
): CampaignProperty[] {
  return properties.map((each) => {
    const unmet = obligations.find(({ isMet, property }) => !isMet && property === each.id);
    if (unmet === undefined || each.status !== 'held' || each.undecidedRuns !== undefined) return each;
    const { reason, remedy } = unmet;
    return {
      ...each,
      undecidedRuns: each.runs,
      firstUndecided: { reason, ...(remedy !== undefined && { remedy }) },
    };
  });
}
