import type { RecheckReport, RunEvidence, Seed, Verdict } from '../../reports/index.ts';
import type { RepeatedRun } from '../../runner/backend/simulation-backend.ts';
import type { Claim, PropertyInfo, RunResult } from '../../sim/index.ts';
import type { Eventually } from './task.ts';

/** The result of a run, with the observations that show whether it tested anything. */
export interface ObservedRun extends RunEvidence {
  readonly result: RunResult;
  /** The simulator's seed, if it differs from the gate's. */
  readonly seed?: Seed;
  /** The run's properties, if they differ between runs. */
  readonly checked?: readonly PropertyInfo[];
}

/** The verdict and the report of a replayed trace. */
export interface GateReplay {
  readonly verdict: Pick<Verdict, 'outcome'>;
  readonly hash: string;
  readonly text: string;
}

/** What a gate tests, with the operations that its loop needs. Only these differ between the forms of gate. */
export interface GateSubject {
  readonly properties: readonly PropertyInfo[];
  /** The ids of the properties that must be exercised, if the gate does not name them. */
  readonly required: readonly string[];
  /** The reasons to doubt the result that belong to no run. */
  readonly doubts: readonly Claim[];
  /** The seeds that a scenario file asks for, if any. */
  readonly seeds?: readonly Seed[];
  run(seed: Seed): Eventually<ObservedRun>;
  /** Repeats the run of a seed to check determinism. `first` is its earlier result. */
  repeat(seed: Seed, first: RunResult): Eventually<RepeatedRun>;
  /** Shrinks a failing seed, writes its files, and returns the report. `position` is the sentence on which run it was. */
  report(seed: Seed, failed: RunResult, position: string): Eventually<string>;
  /** Checks the fix of a shrunk scenario. Returns the test's message if a run fails. Absent if there is no check. */
  recheck?(): Promise<string | RecheckReport>;
  replay(trace: string): Eventually<GateReplay>;
}
