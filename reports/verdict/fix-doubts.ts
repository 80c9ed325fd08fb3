import type { ObligationResult } from '../../sim/index.ts';
import { doubt } from '../../sim/property/obligations.ts';
import { seedsToConfirm } from '../campaign/confirming-seeds.ts';
import type { RecheckReport } from '../run/recheck-report.ts';
import type { JudgedCampaign } from './campaign-verdict.ts';

/** The subject of these doubts in reports. */
export const THE_FIX = 'the fix';

/** Returns the reason why a check without a failing run does not confirm a fix. The list is empty if it does. */
export function fixDoubts(report: RecheckReport): readonly ObligationResult[] {
  const { property, runs, decided, reproduced, otherProperty, before } = report;
  if (reproduced || otherProperty !== undefined) return [];
  if (decided === 0) return [doubt(THE_FIX, `because no nearby run decided ${property}`, 'Run new seeds.')];
  if (before === undefined) return [];
  if (before.failures === 0)
    return [doubt(THE_FIX, 'because no nearby run failed before it either', 'Run new seeds.')];
  const needed = seedsToConfirm(before.failures, before.runs);
  if (decided >= needed) return [];
  const remedy = `Use --nearby ${Math.ceil((needed * runs) / decided)}, or nearbyRuns in a gate.`;
  return [doubt(THE_FIX, 'because the failure was too rare for so few runs', remedy)];
}

/**
 * Adds the check of a fix to the runs of a stored failure. It replaces the obligations of a single run, whose situation
 * a right fix may prevent.
 */
export function withFixCheck(campaign: JudgedCampaign, report: RecheckReport | undefined): JudgedCampaign {
  if (report === undefined) return campaign;
  const { evidence = { attempts: [], programs: [] }, properties, isSingleRun = false } = campaign;
  const kept = (evidence.obligations ?? []).filter(({ isFinal }) => isFinal === true || !isSingleRun);
  return {
    ...campaign,
    evidence: { ...evidence, obligations: [...kept, ...fixDoubts(report)] },
    ...(isSingleRun && { properties: properties.map((each) => ({ ...each, required: false })) }),
  };
}
