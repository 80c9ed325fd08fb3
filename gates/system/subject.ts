import type { RunRequest } from '../../runner/backend/run-request.ts';
import type { RepeatedRun, SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import type { GateCommand, RecheckReport, Seed, Verdict } from '../../reports/index.ts';
import type { ObligationResult, PropertyInfo, RunResult, SystemInput } from '../../sim/index.ts';
import type { TestLocation } from '../test-location.ts';
import type { ObservedRun } from '../gate-evidence.ts';

/** The test that a gate is in, and the gate's options for failures. */
export interface GateTest {
  readonly location: TestLocation;
  readonly failure: Pick<RunRequest, 'shrinkMs' | 'nearbyRuns' | 'rerunCommand'>;
}

/** The system or scenario that a gate tests, with the operations that the gate needs. */
export interface GateSubject {
  readonly properties: readonly PropertyInfo[];
  /** The ids of the properties that must be exercised, if the gate does not name them. */
  readonly required: readonly string[];
  /** The seeds that a scenario file asks for, if any. */
  readonly seeds?: readonly Seed[];
  run(seed: Seed): Promise<ObservedRun>;
  /** Repeats the run of a seed to check determinism. `first` is its earlier result. */
  repeat(seed: Seed, first: RunResult): Promise<RepeatedRun>;
  /** Reruns a failing seed with the runner, which writes its files and shrinks it. Returns the report. */
  report(seed: Seed, failed: RunResult): Promise<string>;
  /** Prepares the subject for the runner's campaigns. `seed` is the first seed. */
  campaign(seed: number): Promise<CampaignSubject>;
  /** Checks the fix of a shrunk scenario. Returns the test's message if a run fails. Absent if there is no check. */
  recheck?(): Promise<string | RecheckReport>;
  /** Replays a trace with the runner, and returns its verdict and report. */
  replay(trace: string): Promise<{ readonly verdict: Verdict; readonly text: string }>;
}

/** The inputs of a gate in which fast-check draws a part of each run. */
export interface DrawnInputs {
  readonly inputOf: (seed: Seed) => SystemInput;
  /** The reasons to doubt that the arbitrary draws what its author has meant. */
  readonly doubts: readonly ObligationResult[];
  /** Shrinks what was drawn for a seed that fails, and returns the smallest input that fails in the same way. */
  shrink(seed: Seed, failed: RunResult, limitMs: number | null): Promise<SystemInput>;
}

/** The scenario of a campaign that runs inside a test. */
export interface CampaignSubject extends Pick<SimulationBackend, 'open'> {
  /** The scenario's name or path. */
  readonly scenario: string;
  /** The test to rerun, if the command cannot execute the runs on its own. */
  readonly gate?: GateCommand;
}

/** Yields to the event loop, so that vitest does not consider the test to be hanging. */
export function yieldNow(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
