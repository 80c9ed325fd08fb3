import type { Seed } from '../../reports/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { QueueAddress } from '../campaign/queue/queue-address.ts';
import type { Shard } from '../campaign/shards/seed-share.ts';

/** How results are shown. */
export interface ShowOptions {
  readonly json: boolean;
  readonly quiet: boolean;
  /** Whether the tables come before the summary; absent: they do not. */
  readonly verbose?: boolean;
}

/** Of those whose results CI servers read. */
export interface JunitOptions {
  /** Path of the JUnit XML that is to be written; null: none. */
  readonly junit: string | null;
}

/** What single runs and campaigns have in common. */
export interface RunOptions extends ShowOptions, JunitOptions {
  /** Name of a scenario, path of its file, or path of a module that defines a system. */
  readonly scenario: string;
  /** Size of the cluster, instead of the scenario's. */
  readonly nodes: number | null;
  /** Length of the chaos, instead of the scenario's. */
  readonly durationMicros: Micros | null;
  /** Path of a controller's configuration that all nodes run with, instead of the scenario's. */
  readonly config: string | null;
  /** Ids of the properties to check, instead of the scenario's. */
  readonly properties: readonly string[] | null;
  /** The known bug that the code is to have in it, or null. */
  readonly mutant: string | null;
  /** The tag or commit of the project that the programs begin with; absent: they begin with the working tree. */
  readonly upgradeFrom?: string;
  /** Directory for traces and reports. */
  readonly out: string;
  /** Real time that the search for a smaller run of a failure may take, in milliseconds; 0: there is none. */
  readonly shrinkMs: number;
  /** Whether that goes for what shrinking has left, too; absent: it does not. */
  readonly shrinksAgain?: boolean;
}

/** One run. */
export interface RunRequest extends RunOptions {
  readonly command: 'run';
  /** Null: one is drawn. */
  readonly seed: Seed | null;
  /** Write the trace even if nothing is violated. */
  readonly trace: boolean;
  /** Write a page that shows it, and the trace, even if nothing is violated; absent: no. */
  readonly page?: boolean;
  /** Real time that it may take to find out why clients waited, in milliseconds; absent: nobody asks. */
  readonly explainMs?: number;
  /** Whether the report waits for shrinking, and begins with the smallest run; absent: the run as it was found comes at once. */
  readonly showsShrunkFirst?: boolean;
}

/** Many runs. */
export interface CampaignRequest extends RunOptions {
  readonly command: 'campaign';
  readonly from: number;
  /** Null where only time bounds the campaign. */
  readonly to: number | null;
  /** Bound on real time, or null. */
  readonly forMs: number | null;
  /** Runs at a time; null: as many as there are processors. */
  readonly jobs: number | null;
  /** Go on where a campaign with the same options was stopped. */
  readonly resume: boolean;
  /** End as soon as all has been seen that the campaign should see. */
  readonly untilCovered: boolean;
  /** End with the first run that fails; absent: no. */
  readonly untilFailure?: boolean;
  /** Write a page of the whole campaign; absent: no. */
  readonly page?: boolean;
  /** The part of a larger campaign that these seeds are; absent: they are all of it. */
  readonly shard?: Shard;
  /** Where workers on other machines take its seeds from; absent: this machine makes the runs. */
  readonly queue?: QueueAddress;
  /** The gate that makes the runs; absent: the command does. */
  readonly gate?: GateIdentity;
}

/** What distinguishes the gates of a project. */
export interface GateIdentity {
  /** Its file and the names of its suites and test: `ring.test.ts > has one token`. */
  readonly name: string;
  /** Two tests may have the same name: vitest's id of this one, which is the same on every machine. */
  readonly id: string;
}
