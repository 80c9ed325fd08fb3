import type { CampaignState, PointCounts, SlowSeed } from '../../../reports/index.ts';
import type { SampleRun } from '../sample-run.ts';
import type { ExternalInputs } from '../../../platform/external-inputs.ts';

/**
 * The tallied results of consecutive runs of a campaign: all runs so far, one shard, or one worker's range.
 */
export interface CountedRuns {
  readonly state: CampaignState;
  /** The hashes of the runs. Absent if no other part will be merged with this one. */
  readonly hashes?: readonly string[];
  /** The slowest runs, the slowest first, if they are still known. */
  readonly slowest?: readonly SlowSeed[];
  /** The external inputs that a user's system has read, if any are known. */
  readonly inputs?: ExternalInputs;
}

/** The saved progress of a campaign or a shard, which a later command reads. */
export interface CampaignProgressFile extends CountedRuns {
  /** Digest of the code that has made the runs. */
  readonly code: string;
  /** A digest of the scenario's content, including a user's configuration. */
  readonly scenario: string;
  /** The options that define the campaign, by flag. */
  readonly options: Readonly<Record<string, string>>;
  /** The wall-clock time that the campaign has taken so far, in milliseconds. */
  readonly elapsedMs: number;
  /** The run of the whole campaign's first seed. Absent if it is unknown, and in shards of the built-in system. */
  readonly sample?: SampleRun;
  /** The code that the runs have reached. Absent without `--coverage`. */
  readonly pointCounts?: PointCounts;
}
