import { evidenceOf } from '../campaign/evidence.ts';
import { mayBeChance, nothingTested } from '../campaign/nothing-tested.ts';
import { campaignCommand, pageCommand } from '../rerun.ts';
import type { Rerun } from '../rerun.ts';
import type { RunReport } from './run-report.ts';

/**
 * The last seed of the campaign that a passing run's summary suggests as the next command. That campaign
 * starts at seed 1.
 */
const NEXT_SEEDS = 200;

/**
 * Returns the command to suggest after a passing run: normally a campaign. If the run tested nothing, other
 * seeds would not help, so it suggests the run's HTML report, or returns undefined if that already exists.
 */
export function nextAfterRun(report: RunReport, rerun: Rerun): string | undefined {
  const evidence = evidenceOf(report);
  if (nothingTested(evidence).length === 0 || mayBeChance(evidence))
    return campaignCommand(1, NEXT_SEEDS, rerun);
  return report.files.page === undefined ? (pageCommand(report.seed, rerun) ?? undefined) : undefined;
}
