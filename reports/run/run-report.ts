import type { FaultPlan, PropertyInfo, ReportText, RunAccount, RunResult } from '../../sim/index.ts';
import type { RunEvidence } from '../campaign/evidence.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { Seed } from '../seed.ts';
import type { Explanation } from './explanation.ts';
import type { RecheckReport } from './recheck-report.ts';
import type { KeptTest, ShrunkReport } from './shrunk-report.ts';

/** All data about one run from which its terminal, JSON, JUnit and HTML reports are produced. */
export interface RunReport extends RunEvidence {
  /** The scenario's name. */
  readonly scenario: string;
  /** The name of the scenario that ran in place of the requested one, if any. */
  readonly substitute?: string;
  readonly seed: Seed;
  /** The number of cluster members, including spares. */
  readonly nodes: number;
  /** The number of `nodes` that only send requests, which reports count as clients. Default: 0. */
  readonly clientNodes?: number;
  /** What a member is called, in the singular. Default: `node`. */
  readonly nodeNoun?: string;
  /** The number of clients, excluding operators and load balancers. */
  readonly clients: number;
  readonly plan: FaultPlan;
  /** The metadata of the checked properties. A property in `result` may be missing here. */
  readonly properties: readonly PropertyInfo[];
  readonly result: RunResult;
  /** The run's wall-clock time in milliseconds. */
  readonly realMs: number;
  /** The command that repeats the run, or null if it can only be replayed from its trace. */
  readonly rerun: string | null;
  /** The ids of the properties that the run must exercise. Default: none. */
  readonly required?: readonly string[];
  /** The ids of those that a campaign of this scenario must exercise, if known. */
  readonly requiredOfCampaign?: readonly string[];
  /** The command to suggest after a passing run, if any. */
  readonly next?: string;
  /** The explanation of clients' waits, if one was requested. */
  readonly explanation?: Explanation;
  /**
   * The command that explains clients' waits. Present if they are known to have waited longer than without
   * faults.
   */
  readonly explain?: string;
  /** The command that replays the trace, if it is not the standard `replay` command. */
  readonly replay?: string;
  /** The id of the known bug that was patched into the code, if any. */
  readonly mutant?: string;
  readonly files: RunFiles;
  /** The system's own section of the report, such as its operators' view. Absent if the run was not observed for it. */
  readonly operator?: ReportText;
  /**
   * Returns the system's own presentation of the run's findings. If absent, `findings` are listed as they
   * are.
   */
  readonly account?: () => RunAccount;
  /**
   * Whether the scenario is itself a result of shrinking, and was therefore not shrunk again. Default: false.
   */
  readonly alreadyShrunk?: boolean;
  /** The result of shrinking. Absent if shrinking was not requested or did not succeed. */
  readonly shrunk?: ShrunkReport;
  /**
   * The files of the regression test that `--keep` has written, if the run was of a shrunk scenario and
   * passed. For a failed run, they are in `shrunk`.
   */
  readonly kept?: KeptTest;
  /** The search in nearby runs. Present if a trace or a shrunk scenario has recorded a failure, and its run passed. */
  readonly recheck?: RecheckReport;
}

/** The files of a run that violated a property, with the causal chain. */
export interface FailureFiles extends RunFiles {
  readonly chain?: readonly ChainStep[];
}

/** Files about a run, as paths that a user can open from the current directory. */
export interface RunFiles {
  readonly trace?: string;
  readonly report?: string;
  /** The page that shows the run in a browser. */
  readonly page?: string;
}
