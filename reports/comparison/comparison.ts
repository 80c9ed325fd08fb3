import type { AdjustedSetting, LimitedStatistic, Measure } from '../../sim/index.ts';
import type { ConfigurationReview } from '../../sim/system/definition/scenario-form.ts';
import type { AcceptedSummary } from '../campaign/accepted-tally.ts';
import type { AttentionSummary } from '../campaign/attention-tally.ts';
import type { CampaignFailure } from '../campaign/failure-list.ts';
import type { Rerun } from '../rerun.ts';
import type { Seed } from '../seed.ts';
import type { Outcome } from '../verdict/verdict.ts';

/** The result of running the same seeds with each combination of the values of some keys. */
export interface Comparison {
  readonly scenario: string;
  /** The varied keys, as the user wrote them. */
  readonly keys: readonly string[];
  /** Those of the keys whose values all gave the same runs, measures and verdicts. */
  readonly keysWithoutEffect: readonly string[];
  readonly seeds: { readonly from: number; readonly to: number };
  /**
   * `violated`: a property other than an objective was violated. `missed`: no valid row meets the objectives, and some
   * row misses one or is invalid. `vacuous`: no row has passed or failed. `incomplete`: some row is incomplete or vacuous.
   * `interrupted`: Ctrl-C came before the last run.
   */
  readonly verdict: Outcome | 'missed';
  /** The ids of the objectives' properties. */
  readonly objectives: readonly string[];
  readonly columns: readonly ComparedMeasure[];
  readonly rows: readonly ComparisonRow[];
  readonly realMs: number;
  /** The path of the HTML report, if one was requested. */
  readonly page?: string;
}

/** A statistic of a measure that is compared. */
export interface ComparedMeasure {
  readonly measure: string;
  readonly statistic: LimitedStatistic;
}

/** What a system knows about a combination of values without a run. Values with errors are never recommended. */
export interface KeyAdvice extends ConfigurationReview {
  /** The measures that show the effect of the keys. */
  readonly measures: readonly string[];
}

/** The results of one combination of values. */
export interface ComparisonRow {
  /** One value for each of the varied keys. */
  readonly values: readonly string[];
  /** The other settings that the runs have adjusted to these values. */
  readonly adjusted: readonly AdjustedSetting[];
  readonly advice: KeyAdvice;
  /** The warnings of the runs, as a campaign groups them. */
  readonly attention: AttentionSummary;
  /** Whether those are all expected effects of generated faults. */
  readonly isRoutine: boolean;
  /** The accepted failures of the runs. Absent if the system accepts none. */
  readonly accepted?: AcceptedSummary;
  /**
   * `missed`: some run missed an objective, and none violated another property. `vacuous`: no run failed, but
   * nothing was tested, or an objective was never exercised. Without objectives, any required property counts.
   */
  readonly verdict: Exclude<Outcome, 'interrupted'> | 'missed';
  readonly runs: number;
  /** The number of runs that have decided the least tested objective; all runs if there are no objectives. */
  readonly measuredRuns: number;
  /** Sentences that describe the undecided checks. */
  readonly undecided: readonly string[];
  /** The number of runs that missed an objective. */
  readonly missed: number;
  /** The number of runs that violated another property. */
  readonly violated: number;
  /** The first run that violated a property other than an objective, or else the first that missed an objective. */
  readonly failure?: Pick<CampaignFailure, 'seed' | 'violation' | 'files'>;
  /** The required properties that no run exercised, or the reasons why nothing was tested. */
  readonly untested: readonly string[];
  /** One for each of the comparison's columns. */
  readonly cells: readonly ComparisonCell[];
  /** All measures, pooled over the runs as a campaign does. */
  readonly measures: Readonly<Record<string, Measure>>;
  /** The hash of the campaign with these values. */
  readonly hash: string;
  /** The options that, together with a seed, repeat one of the runs. */
  readonly rerun: Rerun;
}

/** The statistic of a column in the worst run of a row, in the unit of the measure. */
export interface ComparisonCell {
  /** Null if no run has recorded the measure. */
  readonly value: number | null;
  /** The seed of the first run that has this value. */
  readonly seed?: Seed;
  /** The limit of an objective, if there is one. */
  readonly limit?: number;
  readonly isMissed: boolean;
}
