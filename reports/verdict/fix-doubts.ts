import type { Claim } from '../../sim/index.ts';
import { gap } from '../../sim/checks/property/claim.ts';
import { seedsToConfirm } from '../campaign/confirming-seeds.ts';
import type { RecheckReport } from '../run/recheck-report.ts';
import type { JudgedCampaign } from './campaign-verdict.ts';

/** The subject of these doubts in reports. */
export const THE_FIX = 'the fix';

const RETIRE =
  'If the fix is meant to remove this situation, run new seeds, and delete the regression test. To renew it instead, put the bug back, and run a failing seed with --keep.';

/** Returns the reason why a check without a failing run does not confirm a fix. The list is empty if it does. */
export function fixDoubts(report: RecheckReport): readonly Claim[] {
  const { property, runs, withFaults, origin, obstacle, failedIn, before } = report;
  const because = (reason: string, remedy = RETIRE): Claim[] => [gap(THE_FIX, `because ${reason}`, remedy)];
  const decided = report.decided + (origin?.decided ?? 0);
  if (failedIn !== undefined) return [];
  if (report.accepted !== undefined)
    return because(
      `an accepted failure of ${property} still occurs`,
      'To check its fix, remove it from accept.',
    );
  if (runs === 0) return because('its check is turned off', 'Omit --nearby 0, or nearbyRuns: 0 in a gate.');
  if (obstacle !== undefined) return because(`the run that it was shrunk from cannot be made: ${obstacle}`);
  if (origin?.isServing === false) return because('the original requests are not served');
  if (decided === 0) return because(`no nearby run decided ${property}`);
  // The faults took effect at least in the runs that failed.
  const expected = before === undefined ? 0 : (runs * before.failures) / before.runs;
  if (withFaults <= expected / 4) return because('the stored faults no longer take effect');
  if (before === undefined) return [];
  if (before.failures === 0) return because('no nearby run failed before it either', 'Run new seeds.');
  const [needed, counted] = [seedsToConfirm(before.failures, before.runs), Math.min(decided, runs)];
  if (counted >= needed) return [];
  const remedy = `Use --nearby ${Math.ceil((needed * runs) / counted)}, or nearbyRuns in a gate.`;
  return because(`too few runs decided ${property} for so rare a failure`, remedy);
}

/**
 * Adds the check of a fix to the runs of a stored failure. It replaces what a single run has missed, whose situation
 * a right fix may prevent.
 */
export function withFixCheck(campaign: JudgedCampaign, report: RecheckReport | undefined): JudgedCampaign {
  if (report === undefined) return campaign;
  const { claims, properties, isSingleRun = false } = campaign;
  const kept = claims.filter(
    ({ scope, severity }) => !isSingleRun || scope === undefined || severity === 'failure',
  );
  const checked = { ...campaign, claims: [...kept, ...fixDoubts(report)] };
  if (!isSingleRun) return checked;
  // The original run shows whether the system still works, which the few requests of a shrunk run need not.
  const hasOrigin = report.origin !== undefined;
  return {
    ...checked,
    ...(hasOrigin && { vacuous: [] }),
    properties: properties
      .filter(({ id }) => !hasOrigin || id !== report.property)
      .map((each) => ({ ...each, required: false })),
  };
}
