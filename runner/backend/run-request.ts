import type { Seed } from '../../reports/index.ts';
import type { Micros, Claim } from '../../sim/index.ts';
import type { QueueAddress } from './queue-address.ts';
import type { Shard } from './shard.ts';
import type { ScenarioChanges } from './simulation-backend.ts';
import type { KeyValue } from './key-value.ts';

/** The options that single runs and campaigns share. */
export interface RunOptions {
  /** Name of a scenario, path of its file, or path of a module that defines a system. */
  readonly scenario: string;
  /** Set if the user has named the default scenario beside `properties` or `mutant`, which then do not replace it. */
  readonly keepsScenario?: true;
  /** The cluster size that overrides the scenario's, or null. */
  readonly nodes: number | null;
  /** The length of the fault phase that overrides the scenario's, or null. */
  readonly durationMicros: Micros | null;
  /** The paths of the configuration files that override the scenario's settings, or null. */
  readonly config: readonly string[] | null;
  /** Values that override keys of the scenario and of the configuration. Absent if there are none. */
  readonly keys?: readonly KeyValue[];
  /** The ids of the properties to check instead of the scenario's, or null. */
  readonly properties: readonly string[] | null;
  /** The id of the known bug to patch into the code, or null. */
  readonly mutant: string | null;
  /** The tag or commit whose code the programs start with. If absent, they start with the working tree. */
  readonly upgradeFrom?: string;
  /** Directory for traces and reports. */
  readonly out: string;
  /** The time limit for shrinking a failure in milliseconds, or null for the default budget. 0 disables shrinking. */
  readonly shrinkMs: number | null;
  /** The number of parallel runs, in a campaign and while shrinking. Null or absent: one per processor. */
  readonly jobs?: number | null;
  /** Whether to shrink a scenario that is already a result of shrinking. Default: false. */
  readonly shrinksAgain?: boolean;
  /** Whether each shrunk failure is stored as a regression test. Default: false. */
  readonly keeps?: boolean;
  /** Whether to report the code that the runs have not reached. Default: false. */
  readonly coverage?: boolean;
}

/**
 * How much a run observes beyond its verdict. `verdict`: nothing. `operators`: what operators would have
 * seen. `unexpected-waits`: also whether clients waited longer than without faults. `all-waits`: the same
 * even under generated faults, where waits are expected.
 */
export type ReportDetail = 'verdict' | 'operators' | 'unexpected-waits' | 'all-waits';

/** The option of commands that search for a stored failure if its own run passes. */
export interface NearbyOption {
  /** Set for a kept test, which by default makes fewer runs than a user's check of a fix. */
  readonly isKept?: true;
  /** The number of nearby runs. 0 disables the search. Default: see `recheck`. */
  readonly nearbyRuns?: number;
}

/** A request for a single run. */
export interface RunRequest extends RunOptions, NearbyOption, Pick<ScenarioChanges, 'requiresComplete'> {
  /** The seed, or null for a random one. */
  readonly seed: Seed | null;
  /** The command that repeats the run, if its seed and options do not. */
  readonly rerunCommand?: string;
  /** Whether to write the trace even if nothing is violated. */
  readonly trace: boolean;
  /** Whether to write the HTML report and the trace even if nothing is violated. Default: false. */
  readonly page?: boolean;
  /**
   * The time limit for explaining why clients waited, in milliseconds. If absent, waits are not explained.
   */
  readonly explainMs?: number;
  /** How much the run observes beyond its verdict. More detail takes more time. */
  readonly detail: ReportDetail;
}

/** A request for a campaign: one run for each seed of a range. */
export interface CampaignRequest extends RunOptions {
  readonly from: number;
  /** The last seed, or null if only a time limit bounds the campaign. */
  readonly to: number | null;
  /** The wall-clock time limit in milliseconds, or null. */
  readonly forMs: number | null;
  readonly jobs: number | null;
  /** Whether to resume an interrupted campaign with the same options. */
  readonly resume: boolean;
  /** Whether to stop as soon as all coverage goals are reached. */
  readonly untilReached: boolean;
  /** Whether to stop at the first failed run. Default: false. */
  readonly untilFailure?: boolean;
  /** Whether to write an HTML report of the whole campaign. Default: false. */
  readonly page?: boolean;
  /** Whether the output names the files of only the first failure, so that no others are written. Default: false. */
  readonly namesOneFailure?: boolean;
  /** The shard of a larger campaign that these seeds form. Absent if they are the whole campaign. */
  readonly shard?: Shard;
  /**
   * The queue from which workers on other machines take the seeds. If absent, this machine executes the runs.
   */
  readonly queue?: QueueAddress;
  /** The test (gate) that runs the campaign. Absent if the command runs it. */
  readonly gate?: GateIdentity;
  /** The gate's reasons to doubt the result, whatever the runs show. */
  readonly doubts?: readonly Claim[];
}

/** A key of a scenario, with the values to compare. */
export interface VariedKey {
  readonly key: string;
  readonly values: readonly string[];
}

/** A request to compare settings: the same seeds for each combination of values. */
export interface ComparisonRequest extends RunOptions {
  readonly varied: readonly VariedKey[];
  readonly from: number;
  readonly to: number;
  /** Whether to write an HTML report of the comparison, and one of a failed run for each value. */
  readonly page: boolean;
}

/** A request to test a change of the code, with stored scenarios and these seeds. */
export interface ChangeRequest extends RunOptions {
  /** The commit to compare the working tree with. Null: the uncommitted work, or else the last commit. */
  readonly ref: string | null;
  readonly from: number;
  readonly to: number;
}

/** Identifies one gate among the tests of a project. */
export interface GateIdentity {
  /** The test's file, suites and name, such as `ring.test.ts > has one token`. */
  readonly name: string;
  /**
   * Vitest's id of the test, which is the same on every machine. It distinguishes tests with the same name.
   */
  readonly id: string;
}

/** Where traces and reports go by default, as a path from the current directory. */
export const DEFAULT_OUT = 'reports/out';

/** The scenario that runs if none is named. It is known here, so that options are parsed without loading a system. */
export const STANDARD_SCENARIO = 'chaos';

/** The default number of nearby runs. */
export const NEARBY_RUNS = 60;

/** Returns the options that override settings of the scenario. */
export function changesOf(options: RunOptions): ScenarioChanges {
  const { nodes, durationMicros, config, properties, keys, keepsScenario } = options;
  return {
    nodes,
    durationMicros,
    config,
    properties,
    ...(keys && { keys }),
    ...(keepsScenario && { keepsScenario }),
  };
}

/** Identifies a trace file, and the code that it is to be run with. */
export interface TraceRequest {
  /** The path of the trace, from the current directory. */
  readonly file: string;
  /** The known bug that the trace was written with, or null. */
  readonly mutant: string | null;
  /** Where a replay stops in a debugger. Default: nowhere. */
  readonly breakAt?: BreakTarget;
}

/** The number of an event, its virtual time, or the step of the violation. */
export type BreakTarget = number | { readonly at: Micros } | 'violation';

/** A request to replay a trace. */
export interface ReplayRequest extends TraceRequest, NearbyOption {
  /** The directory for the files of a nearby run that fails. */
  readonly out: string;
}

/** A time-limited analysis of the run in a trace. */
export interface TraceAnalysis extends TraceRequest {
  /** The limit on real time, in milliseconds. */
  readonly forMs: number;
  /** Whether an HTML report with the result is written beside the trace. */
  readonly page: boolean;
}
