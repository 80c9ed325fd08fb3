import type { FailureFiles, Rerun, RunEvidence, Seed } from '../../../reports/index.ts';
import type { RunResult, Violation } from '../../../sim/index.ts';
import type { CommandError } from '../../host/command-error.ts';
import type { ExternalInputs } from '../../backend/external-inputs.ts';
import type { SmallestRun } from '../../shrink/shrink-result.ts';
import type { Outcome, ScenarioChanges } from '../../backend/simulation-backend.ts';

/** Seeds one after the other, both ends included. */
export interface SeedRange {
  readonly from: number;
  readonly to: number;
}

/** What all runs of a campaign have in common: plain data, which a thread can be given. */
export interface CampaignSetup {
  /** Name of the scenario, or path of its file, as given. */
  readonly scenario: string;
  readonly changes: ScenarioChanges;
  /** Digest of what the scenario said when the campaign began: each thread reads it for itself. */
  readonly digest: string;
  /** The known bug that a system of the user's own is loaded with. Absent: none, or it is in this program. */
  readonly mutant?: string;
  /** The release that its programs begin with. Absent: none, or the scenario names it. */
  readonly upgradeFrom?: string;
  /** Directory for traces and reports, as given. */
  readonly out: string;
  /** What, beside the seed, makes one of the runs again. */
  readonly rerun: Rerun;
}

/** What a campaign needs to know of a run: plain data, which a thread can give back. */
export interface CompletedRun extends RunEvidence {
  readonly seed: number;
  readonly result: RunResult;
  readonly observations: Outcome['observations'];
  /** Faults in its plan. */
  readonly faults: number;
  /** Faults and requests that could not happen in it. */
  readonly skipped: number;
  /** What the code of a user's system has read by the end of it; absent: nothing. */
  readonly inputs?: ExternalInputs;
  /** How long it took. */
  readonly realMs: number;
}

/** The runs of a range, up to the first that came to no verdict. */
export interface CompletedRange {
  readonly runs: readonly CompletedRun[];
  /** Why the next one came to none; null if all are there. */
  readonly fault: CommandError | null;
}

/** Runs from the start of a range that a thread has made and added up. */
export interface MadePart {
  /** How many there are. */
  readonly runs: number;
  /** Whether the next one came to no verdict. */
  readonly hasFault: boolean;
  /** All that is known of them: a packed `RangeResult`. */
  readonly text: string;
}

/** A failure that is to be made smaller. */
export interface ShrinkTask {
  readonly seed: Seed;
  readonly violation: Violation;
  /** Real time that the search may take, in milliseconds. */
  readonly shrinkMs: number;
  /** Where the file of the smallest run will be, as a path from the current directory. */
  readonly directory: string;
}

/** Executes the runs of a campaign. A run comes out the same with any number of workers. */
export interface WorkerPool {
  /** Tasks that can run at a time. */
  readonly size: number;
  /** Makes the runs of a range. Never throws. */
  runs(range: SeedRange): Promise<CompletedRange>;
  /**
   * Makes a run that violated a property once more, and writes its trace and its report.
   *
   * @throws {CommandError} as `execute` does
   */
  files(run: CompletedRun): Promise<FailureFiles>;
  /** Has whatever is under way end with an error of kind `interrupted`, soon. */
  stop(): void;
  /** To be called when there is nothing more to do. */
  close(): Promise<void>;
}

/** What threads can do besides, without telling the main thread of each run. */
export interface CampaignThreads extends WorkerPool {
  /**
   * Makes runs from the start of a range, for some seconds, and adds them up.
   *
   * @throws {CommandError} if that was interrupted, or the thread has ended
   */
  part(range: SeedRange): Promise<MadePart>;
  /**
   * Looks for the smallest run that fails in the same way. Null if it cannot be written as a scenario file.
   *
   * @throws {CommandError} if the system or the simulator has a fault
   */
  smallest(failure: ShrinkTask): Promise<SmallestRun | null>;
}
