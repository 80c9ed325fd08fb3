import {
  CampaignTally,
  campaignVerdict,
  formatCount,
  gateSummary,
  plainPaint,
  printable,
  resultOf,
  withFixCheck,
} from '../../reports/index.ts';
import type { CampaignSettings, RecheckReport, Seed } from '../../reports/index.ts';
import { withAcceptedClaims } from '../../reports/campaign/accepted-tally.ts';
import { injectedIn } from '../../runner/fix/origin.ts';
import type { PropertyInfo } from '../../sim/index.ts';
import type { ObservedRun } from './subject.ts';

/** What a gate demands of its runs, and what else it knows about them. */
interface VerdictTerms extends Pick<CampaignSettings, 'required' | 'isPart'> {
  readonly requiresComplete: boolean | undefined;
  readonly isSingleRun: boolean;
  /** The check of the fix, if the gate runs a stored failure. */
  readonly recheck: RecheckReport | undefined;
}

/** Counts the runs of a gate as a campaign, so that it has the command's verdict and warnings. */
export class GateEvidence {
  readonly tally: CampaignTally;
  private readonly frame: CampaignSettings;
  /** The properties of all runs so far. Generated specs can differ in them. */
  private readonly infos = new Map<string, PropertyInfo>();

  constructor(name: string) {
    this.frame = { scenario: name, from: 1, to: null, properties: [], required: [] };
    this.tally = new CampaignTally(this.frame);
  }

  get properties(): readonly PropertyInfo[] {
    return [...this.infos.values()];
  }

  add(run: ObservedRun, seed: Seed, properties: readonly PropertyInfo[]): void {
    const faults = injectedIn(run.result.counts);
    this.tally.add({ ...run, seed, observations: new Map(), faults, skipped: 0, files: {} });
    for (const info of properties) this.infos.set(info.id, info);
  }

  /** Returns whether a gate without a violation fails, and its summary. */
  verdict({ requiresComplete, isSingleRun, recheck, ...terms }: VerdictTerms): {
    readonly fails: boolean;
    readonly text: string;
  } {
    const { tally, frame, properties } = this;
    const summary = CampaignTally.from({ ...frame, ...terms, properties }, tally.state()).summary(0);
    // A gate without runs is a shard that has got none, or has a doubt that says why.
    const campaign = withFixCheck(
      { ...summary, seeds: { done: Math.max(1, tally.runs) }, isSingleRun },
      recheck,
    );
    const verdict = campaignVerdict(campaign);
    const accepted = withAcceptedClaims(summary.accepted, verdict);
    const [head = '', ...details] = gateSummary({ ...summary, accepted }, verdict, plainPaint);
    // Shrinking has removed all that the failure does not need, so nobody can act on a warning about what its run lacks.
    const isQuiet = recheck !== undefined && isSingleRun && verdict.outcome === 'passed';
    const further =
      recheck === undefined
        ? ''
        : `; the failure is absent from ${formatCount(furtherRuns(recheck), 'further run')}`;
    const lines = [head + (verdict.outcome === 'passed' ? further : ''), ...(isQuiet ? [] : details)];
    return { fails: resultOf(verdict, requiresComplete) !== 'passed', text: printable(lines.join('\n')) };
  }
}

function furtherRuns({ runs, origin }: RecheckReport): number {
  if (origin === undefined) return runs;
  const { addedFault, largerClusters = 0, otherLengths = 0, variants, newPlans = 0 } = origin;
  return runs + 1 + addedFault + largerClusters + otherLengths + variants + newPlans;
}
