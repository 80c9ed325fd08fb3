import type { FaultPlan, PropertyInfo, ReportText, RunAccount, RunResult } from '../../sim/index.ts';
import type { RunEvidence } from '../campaign/evidence.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { Seed } from '../seed.ts';
import type { Explanation } from './explanation.ts';
import type { RecheckReport } from './recheck-report.ts';
import type { KeptTest, ShrunkReport } from './shrunk-report.ts';

/** Everything that is reported of one run, in whatever form. */
export interface RunReport extends RunEvidence {
  /** The scenario's name. */
  readonly scenario: string;
  /** The scenario that ran under that name instead; absent: none. */
  readonly substitute?: string;
  readonly seed: Seed;
  /** Members of the cluster, spares included. */
  readonly nodes: number;
  /** How many of these do nothing but ask others: people count them among the clients. Absent: none. */
  readonly clientNodes?: number;
  /** What a member is called, in the singular. Default: `node`. */
  readonly nodeNoun?: string;
  /** Clients around it; operators and balancers are not among them. */
  readonly clients: number;
  readonly plan: FaultPlan;
  /** What is known of the properties checked; a result's property may be missing here. */
  readonly properties: readonly PropertyInfo[];
  readonly result: RunResult;
  /** Real time that the run took. */
  readonly realMs: number;
  /** The command that makes the same run again; null where replaying its trace is all there is. */
  readonly rerun: string | null;
  /** Ids of the properties that a campaign of its scenario must have exercised; absent: not known. */
  readonly required?: readonly string[];
  /** The command to go on with if nothing was violated; absent: none. */
  readonly next?: string;
  /** Why its clients waited; absent: nobody has asked. */
  readonly explanation?: Explanation;
  /** The command that finds out; absent: they did not wait longer than without faults, or it is not known. */
  readonly explain?: string;
  /** The command that replays its trace, where that is not the simulator's own. */
  readonly replay?: string;
  /** The known bug that was in the code; absent: none. */
  readonly mutant?: string;
  readonly files: RunFiles;
  /** The system's own part of the report, where the run was observed for one. */
  readonly operator?: ReportText;
  /** What the system says of the run in a form of its own; absent: its findings are all there is. */
  readonly account?: () => RunAccount;
  /** Whether its scenario is what shrinking has left, and was not shrunk again; absent: no. */
  readonly alreadyShrunk?: boolean;
  /** What shrinking has made of it; absent: it was not asked for, or has led to nothing. */
  readonly shrunk?: ShrunkReport;
  /** The regression test that `--keep` has written for a shrunk scenario that passes. That of a failure is part of `shrunk`. */
  readonly kept?: KeptTest;
  /** Present if its scenario was shrunk with another simulator, and the requested run passed. */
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
