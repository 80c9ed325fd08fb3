import type { CampaignSummary, CampaignTally, PointTally, SlowSeed } from '../../reports/index.ts';
import type { InputCollector } from '../backend/external-inputs.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { CampaignRequest } from '../backend/run-request.ts';
import type { Progress } from '../host/progress.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { CampaignSetup, CompletedRun, SeedRange, WorkerPool } from './workers/worker-pool.ts';

/** The state of a running campaign, which a {@link RunSource} reads and updates. */
export interface RunningCampaign {
  readonly request: CampaignRequest;
  readonly scenario: OpenScenario;
  readonly setup: CampaignSetup;
  /** The seeds that were not counted yet. */
  readonly seeds: SeedRange;
  readonly tally: CampaignTally;
  readonly inputs: InputCollector;
  /** The hashes of the runs, if the campaign is a shard that will be merged. */
  readonly hashes?: string[];
  /** The code that the runs have reached. Absent without `--coverage`. */
  readonly pointTally?: PointTally;
  readonly progress: Progress;
  readonly host: Host;
  readonly interrupt: Interrupt;
  /** Returns the wall-clock time since the campaign began, including the time before an interruption. */
  readonly elapsed: () => number;
  /** Whether the runs counted so far meet the campaign's stop condition. */
  readonly isSatisfied: () => boolean;
  /** Executes runs in this thread, to compare them with those of other machines. */
  readonly here: Pick<WorkerPool, 'runs'>;
  /** Takes each run of this machine. That of the first seed is saved with the progress. */
  readonly noteRun: (run: CompletedRun) => void;
  /** Saves the progress if the save interval has passed. Returns whether it did. */
  readonly saveIfDue: () => boolean;
  /** Saves the progress for the last time. Runs that are counted later are not saved. */
  readonly close: () => void;
}

/**
 * Executes the runs of a campaign, either in local threads or on remote workers. Both give the same result.
 */
export interface RunSource {
  /**
   * Executes runs and counts them in seed order, until there are enough or Ctrl-C is pressed. Returns the
   * slowest seeds.
   *
   * @throws {CommandError} the error of a run that ended without a verdict
   */
  count(): Promise<readonly SlowSeed[]>;
  /** Adds the files and shrunk runs of the failures to a summary. This may take long. */
  explainFailures(summary: CampaignSummary): Promise<CampaignSummary>;
  /** Releases the source's resources. Call it at the end. */
  close(): Promise<void>;
}
