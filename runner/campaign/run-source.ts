import type { CampaignSummary, CampaignTally, SlowSeed } from '../../reports/index.ts';
import type { GatheredInputs } from '../backend/external-inputs.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import type { CampaignRequest } from '../backend/run-request.ts';
import type { Progress } from '../host/progress.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { CampaignSetup, SeedRange } from './workers/worker-pool.ts';

/** A campaign under way: what its runs follow from, and where that is counted which they show. */
export interface CampaignCourse {
  readonly request: CampaignRequest;
  readonly scenario: OpenScenario;
  readonly setup: CampaignSetup;
  /** The seeds that were not counted yet. */
  readonly seeds: SeedRange;
  readonly tally: CampaignTally;
  readonly inputs: GatheredInputs;
  /** Those of the runs, if the parts of the campaign are added up later. */
  readonly hashes?: string[];
  readonly progress: Progress;
  readonly host: Host;
  readonly interrupt: Interrupt;
  /** Real time since it began, that before it was stopped included. */
  readonly elapsed: () => number;
  /** Whether what was counted is all that is wanted. */
  readonly enough: () => boolean;
  /** Writes down how far it has come, if that is due. Returns whether it was. */
  readonly keep: () => boolean;
  /** Writes down how far it has come; what is counted from now on is not to be kept. */
  readonly close: () => void;
}

/** Who makes the runs of a campaign: threads of this machine, or workers on others. What comes of them is the same. */
export interface RunSource {
  /**
   * Has runs made, and counts them in the order of their seeds, until there are enough or Ctrl-C is pressed. Returns the slowest.
   *
   * @throws {CommandError} why a run came to no verdict
   */
  count(): Promise<readonly SlowSeed[]>;
  /** The campaign with what is found out about its failures; that may take long. */
  explained(made: CampaignSummary): Promise<CampaignSummary>;
  /** To be called at the end. */
  close(): Promise<void>;
}
