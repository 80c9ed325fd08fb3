import type { Measure } from '../../sim/index.ts';
import type { Checklist } from '../checklist/checklist.ts';
import type { Injected } from '../checklist/injected.ts';
import type { AttentionSummary } from './attention-tally.ts';
import type { Coverage, StatesSeen, CampaignProperty } from './campaign-coverage.ts';
import type { Evidence } from './evidence.ts';
import type { FailureKind, CampaignFailure } from './failure-list.ts';
import type { Histogram } from './histogram.ts';

/** How a campaign came to its end. Only one that `ended` has made all the runs that it was asked for. */
export type CampaignEnd = 'ended' | 'interrupted' | 'broken-off';

/** What a campaign has shown, so far or in the end. */
export interface CampaignSummary {
  readonly scenario: string;
  /** The scenario that ran under that name instead; absent: none. */
  readonly substitute?: string;
  readonly seeds: { readonly from: number; readonly to: number; readonly done: number };
  /** Whether all of `seeds` were wanted; false where time alone bounds the campaign. */
  readonly ranged: boolean;
  readonly end: CampaignEnd;
  /**
   * `vacuous`: nothing was violated, but a property that the scenario requires was never exercised, or nothing was tested at all. Only a campaign
   * that ended is judged so: one that did not might still have exercised it. `interrupted`: it was stopped before its
   * first run, so there is nothing to judge.
   */
  readonly verdict: 'passed' | 'violated' | 'vacuous' | 'interrupted';
  /** Why nothing was tested, in sentences; empty: something was. */
  readonly vacuous: readonly string[];
  /** What was tried in the runs, and what came of it. */
  readonly evidence: Evidence;
  readonly hash: string;
  readonly events: number;
  readonly virtualMs: number;
  /** Real time from first to last run, whatever else was done between them included. */
  readonly realMs: number;
  readonly eventsPerSecond: number;
  readonly virtualPerReal: number;
  readonly properties: readonly CampaignProperty[];
  readonly checklist: Checklist;
  /** Null if it includes runs of an older release, which did not count that. */
  readonly injected: Injected | null;
  readonly sentences: ReadonlyMap<string, string>;
  /** The first ten thousand, in order of seed. */
  readonly failures: readonly CampaignFailure[];
  /** How many there are in all. */
  readonly failed: number;
  /** How they fall into kinds, in the order in which these were first seen. */
  readonly kinds: readonly FailureKind[];
  readonly measures: Readonly<Record<string, Measure>>;
  /** By measure, for the rows of the checklist that have a measure and a limit. */
  readonly histograms: ReadonlyMap<string, Histogram>;
  /** Faults and requests of the scenario that could not happen, and the runs that had such. */
  readonly skipped: { readonly items: number; readonly runs: number };
  /** What operators would have to look at, by kind. */
  readonly attention: AttentionSummary;
  /** Whether all of that is an expected effect of faults that the seeds generated. */
  readonly isRoutine: boolean;
  readonly coverage: Coverage;
  /** Whether it was to end as soon as all was seen. */
  readonly untilCovered: boolean;
  /** Whether it was to end with the first run that fails: how often runs fail is not known then. Absent: it was not. */
  readonly untilFailure?: boolean;
  /** Path of its page; absent: none was asked for. */
  readonly page?: string;
}

/** The progress of a campaign. */
export interface CampaignProgress {
  readonly virtualMs: number;
  readonly failures: number;
  /** By property, in the order in which they failed first. */
  readonly failuresBy: readonly (readonly [property: string, failures: number])[];
  readonly statesSeen: StatesSeen;
}
