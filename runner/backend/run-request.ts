import type { Seed } from '../../reports/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { QueueAddress } from './queue-address.ts';
import type { Shard } from './seed-share.ts';

/** What single runs and campaigns have in common. */
export interface RunOptions {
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
  /** Whether each shrunk failure is stored as a regression test. Default: false. */
  readonly keeps?: boolean;
}

/**
 * How much is observed beside the verdict: nothing; what operators would have seen; also whether clients waited longer than without
 * faults; and that even if the faults were generated, so that waits are expected.
 */
export type ReportDetail = 'verdict' | 'operators' | 'unexpected-waits' | 'all-waits';

/** One run. */
export interface RunRequest extends RunOptions {
  /** Null: one is drawn. */
  readonly seed: Seed | null;
  /** Write the trace even if nothing is violated. */
  readonly trace: boolean;
  /** Write a page that shows it, and the trace, even if nothing is violated; absent: no. */
  readonly page?: boolean;
  /** Real time that it may take to find out why clients waited, in milliseconds; absent: nobody asks. */
  readonly explainMs?: number;
  /** How much the report says about what operators and clients would have seen, which takes time to find out. */
  readonly detail: ReportDetail;
}

/** Many runs. */
export interface CampaignRequest extends RunOptions {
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

/** Where traces and reports go by default, as a path from the current directory. */
export const DEFAULT_OUT = 'reports/out';

/** The default time limit of shrinking, in milliseconds. */
export const DEFAULT_SHRINK_MS = 60_000;

/** Identifies a trace file, and the code that it is to be run with. */
export interface TraceRequest {
  /** The path of the trace, from the current directory. */
  readonly file: string;
  /** The known bug that the trace was written with, or null. */
  readonly mutant: string | null;
}

/** A time-limited analysis of the run in a trace. */
export interface TraceAnalysis extends TraceRequest {
  /** The limit on real time, in milliseconds. */
  readonly forMs: number;
  /** Whether an HTML report with the result is written beside the trace. */
  readonly page: boolean;
}
