import {
  CampaignTally,
  campaignVerdict,
  formatCount,
  formatUndecided,
  resultOf,
  withFixCheck,
} from '../reports/index.ts';
import type { CampaignSettings, RecheckReport, RunEvidence, Seed } from '../reports/index.ts';
import type { PropertyInfo, RunResult } from '../sim/index.ts';

/** The result of a run, with the observations that show whether it tested anything. */
export interface ObservedRun extends RunEvidence {
  readonly result: RunResult;
}

/** What a gate demands of its runs, and what else it knows about them. */
interface GateTerms extends Pick<CampaignSettings, 'required' | 'isPart'> {
  readonly requiresComplete: boolean | undefined;
  /** Whether the gate has one run, which may test nothing by chance. */
  readonly isSingleRun: boolean;
  /** The check of the fix, if the gate runs a stored failure. */
  readonly recheck?: RecheckReport | undefined;
}

/** The verdict of a gate without a violation. */
export interface GateVerdict {
  readonly fails: boolean;
  /** What evidence is missing; empty if none is. */
  readonly lines: readonly string[];
}

const NO_FRAME: CampaignSettings = { scenario: '', from: 1, to: null, properties: [], required: [] };

/** Counts the runs of a gate as a campaign, and words its verdict for a test. */
export class GateEvidence {
  readonly tally = new CampaignTally(NO_FRAME);
  /** The properties of all runs so far. Generated specs can differ in them. */
  private readonly infos = new Map<string, PropertyInfo>();

  get properties(): readonly PropertyInfo[] {
    return [...this.infos.values()];
  }

  add(run: ObservedRun, seed: Seed, properties: readonly PropertyInfo[], faults = 0): void {
    this.tally.add({ ...run, seed, observations: new Map(), faults, skipped: 0, files: {} });
    for (const info of properties) this.infos.set(info.id, info);
  }

  verdict({ requiresComplete, isSingleRun, recheck, ...terms }: GateTerms): GateVerdict {
    const { tally, properties } = this;
    const summary = CampaignTally.from({ ...NO_FRAME, ...terms, properties }, tally.state()).summary(0);
    // A gate without runs is a shard that has got none, or has a doubt that says why.
    const campaign = withFixCheck(
      { ...summary, seeds: { done: Math.max(1, tally.runs) }, isSingleRun },
      recheck,
    );
    const verdict = campaignVerdict(campaign);
    const idle =
      campaign.vacuous.length > 0 ? [] : verdict.unproven.filter(({ undecided }) => undecided === 0);
    const section = (title: string, lines: readonly string[]): readonly string[] =>
      lines.length === 0
        ? []
        : [
            `Nothing was violated in ${formatCount(tally.runs, 'run')}, ${title}:`,
            ...lines.map((line) => `  ${line}`),
          ];
    return {
      fails: resultOf(verdict, requiresComplete) !== 'passed',
      lines: [
        ...section('and nothing was tested', campaign.vacuous),
        ...section(
          'but these properties were never exercised',
          idle.map(({ id }) => `${id}: ${summary.sentences.get(id) ?? 'There is no such property.'}`),
        ),
        ...section(
          `but the result is ${verdict.outcome.toUpperCase()}, because of undecided checks`,
          formatUndecided(verdict),
        ),
      ],
    };
  }
}
