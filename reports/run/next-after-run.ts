import { evidenceOf } from '../campaign/evidence.ts';
import { mayBeChance, nothingTested } from '../campaign/nothing-tested.ts';
import { campaignCommand, pageCommand } from '../rerun.ts';
import type { Rerun } from '../rerun.ts';
import type { RunReport } from './run-report.ts';

/** Last seed of the campaign that is proposed. */
const NEXT_SEEDS = 200;

/**
 * The command to go on with after a run that violated nothing: a campaign, or the page of the run if it has tested nothing, for other
 * seeds would test as little. Undefined: there is a page already.
 */
export function nextAfterRun(report: RunReport, rerun: Rerun): string | undefined {
  const evidence = evidenceOf(report);
  if (nothingTested(evidence).length === 0 || mayBeChance(evidence))
    return campaignCommand(1, NEXT_SEEDS, rerun);
  return report.files.page === undefined ? (pageCommand(report.seed, rerun) ?? undefined) : undefined;
}
