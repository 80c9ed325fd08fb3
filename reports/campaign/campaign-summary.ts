import type { Claim, Measure } from '../../sim/index.ts';
import type { Checklist } from '../checklist/checklist.ts';
import type { Injected } from '../checklist/injected.ts';
import type { AcceptedSummary } from './accepted-tally.ts';
import type { AttentionSummary } from './attention-tally.ts';
import type { Coverage, StatesSeen, CampaignProperty } from './campaign-coverage.ts';
import type { Evidence } from './evidence.ts';
import type { FailureKind, CampaignFailure } from './failure-list.ts';
import type { Histogram } from './histogram.ts';
import type { RunTotals } from './run-totals.ts';
import type { Seed } from '../seed.ts';
import type { Outcome } from '../verdict/verdict.ts';

/** How a campaign stopped. Only a campaign that `ended` has completed all requested runs. */
export type CampaignEnd = 'ended' | 'interrupted' | 'broken-off';

/** The results of a campaign, either so far or final. */
export interface CampaignSummary {
  readonly scenario: string;
  /** The name of the scenario that ran in place of the requested one, if any. */
  readonly substitute?: string;
  readonly seeds: { readonly from: number; readonly to: number; readonly done: number };
  /**
   * Whether the user requested the whole range in `seeds`. It is false if only a time limit bounds the
   * campaign.
   */
  readonly ranged: boolean;
  readonly end: CampaignEnd;
  /** Set for a shard, which need not test everything by itself. */
  readonly isShard?: true;
  /** The JSON field `verdict` unless completeness is required. Reports for people show `campaignVerdict`. */
  readonly verdict: Outcome;
  /** Sentences that explain why the campaign tested nothing. Empty if it tested something. */
  readonly vacuous: readonly string[];
  /** The requests, connections and program starts that the runs attempted, with their outcomes. */
  readonly evidence: Evidence;
  /** What the runs have claimed and met, including their warnings. */
  readonly claims: readonly Claim[];
  readonly hash: string;
  readonly events: number;
  readonly virtualMs: number;
  /**
   * The wall-clock time from the first run to the last in milliseconds, including other work between the
   * runs.
   */
  readonly realMs: number;
  readonly eventsPerSecond: number;
  readonly virtualPerReal: number;
  readonly properties: readonly CampaignProperty[];
  readonly checklist: Checklist;
  /** The injected faults of all runs, or null if they were not counted. */
  readonly injected: Injected | null;
  readonly totals: RunTotals;
  readonly sentences: ReadonlyMap<string, string>;
  /** By id: the sentence of each property, with what a run needs in order to exercise it. */
  readonly preconditions: ReadonlyMap<string, string>;
  /** The first 10,000 failures, in seed order. */
  readonly failures: readonly CampaignFailure[];
  /** The total number of failed runs. */
  readonly failed: number;
  /** The failures grouped by kind, in order of first occurrence. */
  readonly kinds: readonly FailureKind[];
  /** The accepted failures. Null if the system has no option `accept`. */
  readonly accepted: AcceptedSummary | null;
  readonly measures: Readonly<Record<string, Measure>>;
  /** By measure: the first run that had its maximum. */
  readonly seedsOfMax: Readonly<Record<string, Seed>>;
  /**
   * The distribution of each measure that a property in the summary bounds, such as the failover time, keyed
   * by the measure's name.
   */
  readonly histograms: ReadonlyMap<string, Histogram>;
  /**
   * The number of the scenario's faults and requests that had to be skipped, and the number of runs that
   * skipped any.
   */
  readonly skipped: { readonly items: number; readonly runs: number };
  /** The warnings that an operator would have to investigate, grouped by kind. */
  readonly attention: AttentionSummary;
  /** Whether all warnings in `attention` are expected effects of generated faults. */
  readonly isRoutine: boolean;
  readonly coverage: Coverage;
  /** Whether the campaign was set to stop as soon as all coverage goals were reached. */
  readonly untilReached: boolean;
  /**
   * Whether the campaign was set to stop at the first failure, in which case the failure rate is unknown.
   * Default: false.
   */
  readonly untilFailure?: boolean;
  /** The path of the campaign's HTML report, if one was requested. */
  readonly page?: string;
}

/** The progress of a campaign. */
export interface CampaignProgress {
  readonly virtualMs: number;
  readonly failures: number;
  /** The number of failures of each property, in order of first failure. */
  readonly failuresBy: readonly (readonly [property: string, failures: number])[];
  readonly statesSeen: StatesSeen;
}
