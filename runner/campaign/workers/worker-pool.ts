import type { FailureFiles, Rerun, RunEvidence, Seed } from '../../../reports/index.ts';
import type { RunResult, Violation } from '../../../sim/index.ts';
import type { CommandError } from '../../host/command-error.ts';
import type { NotShrunk, SmallestRun } from '../../shrink/shrink-result.ts';
import type { Outcome, ScenarioChanges } from '../../backend/simulation-backend.ts';
import type { ExternalInputs } from '../../../platform/external-inputs.ts';

/** An inclusive range of consecutive seeds. */
export interface SeedRange {
  readonly from: number;
  readonly to: number;
  /** Set if the seeds have run before, so that they print nothing. */
  readonly isRerun?: true;
}

/** The settings that all runs of a campaign share, as plain data that can be sent to a thread. */
export interface CampaignSetup {
  /** Name of the scenario, or path of its file, as given. */
  readonly scenario: string;
  readonly changes: ScenarioChanges;
  /** The scenario's digest when the campaign began. Each thread reads the scenario itself, and compares. */
  readonly digest: string;
  /**
   * The known bug that a user's system is loaded with. Absent if there is none, or if it is bundled into this
   * program.
   */
  readonly mutant?: string;
  /** The release that the programs start with. Absent if there is none, or if the scenario names it. */
  readonly upgradeFrom?: string;
  /** Set if the system's code gets probes. */
  readonly coverage?: true;
  /** Directory for traces and reports, as given. */
  readonly out: string;
  /** The options that, together with a seed, repeat one of the runs. */
  readonly rerun: Rerun;
}

/** The result of one run of a campaign, as plain data that a thread can return. */
export interface CompletedRun extends RunEvidence {
  readonly seed: number;
  readonly result: RunResult;
  readonly observations: Outcome['observations'];
  readonly reached?: Outcome['reached'];
  /** Set if the result is that of a variant of the seed's own run. */
  readonly isVariant?: true;
  /** The number of faults in the run's plan. */
  readonly faults: number;
  /** The number of faults and requests that were skipped. */
  readonly skipped: number;
  /** The external inputs that a user's system had read by the end of the run, if any. */
  readonly inputs?: ExternalInputs;
  /** The run's wall-clock time in milliseconds. */
  readonly realMs: number;
}

/** The runs of a range, up to the first one that ended without a verdict. */
export interface CompletedRange {
  readonly runs: readonly CompletedRun[];
  /** The error of the run that ended without a verdict, or null if the range is complete. */
  readonly fault: CommandError | null;
}

/** The tallied result of the first runs of a range, which a thread has executed. */
export interface PartialRangeResult {
  /** The number of runs. */
  readonly runs: number;
  /** Whether the next run ended without a verdict. */
  readonly hasFault: boolean;
  /** The results, as a packed `RangeResult`. */
  readonly text: string;
}

/** A failure for a thread to shrink. */
export interface ShrinkTask {
  readonly seed: Seed;
  readonly violation: Violation;
  /** The time limit for shrinking in milliseconds, or null for the default budget. */
  readonly shrinkMs: number | null;
  /** The directory of the shrunk scenario, relative to the current directory. */
  readonly directory: string;
}

/** Executes the runs of a campaign. A run comes out the same with any number of workers. */
export interface WorkerPool {
  /** The number of tasks that can run in parallel. */
  readonly size: number;
  /** Executes the runs of a range. It never throws. */
  runs(range: SeedRange): Promise<CompletedRange>;
  /**
   * Repeats a failed run, and writes its trace and its report. A brief report takes no further run.
   *
   * @throws {CommandError} as `execute` does
   */
  files(run: CompletedRun, isBrief?: boolean): Promise<FailureFiles>;
  /** Makes all running tasks end soon with an error of kind `interrupted`. */
  stop(): void;
  /** Releases the workers. Call it when all tasks are done. */
  close(): Promise<void>;
}

/**
 * A pool of worker threads, which can also tally ranges and shrink failures without reporting each run to the
 * main thread.
 */
export interface CampaignThreads extends WorkerPool {
  /**
   * Executes runs from the start of a range for a few seconds, and tallies them.
   *
   * @throws {CommandError} if it was interrupted, or if the thread has ended
   */
  part(range: SeedRange): Promise<PartialRangeResult>;
  /**
   * Shrinks a failure.
   *
   * @throws {CommandError} if the system or the simulator throws an error
   */
  smallest(failure: ShrinkTask): Promise<SmallestRun | NotShrunk>;
}
