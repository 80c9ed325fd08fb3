import type { RepeatedRun, SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import type { GateCommand, RunEvidence, Seed } from '../../reports/index.ts';
import type { PropertyInfo, RunResult } from '../../sim/index.ts';

/** How a run came out, and what was tried in it. */
export interface ObservedRun extends RunEvidence {
  readonly result: RunResult;
}

/** What a gate runs, by seed. */
export interface Subject {
  /** The properties that must be exercised, if the gate does not name them. */
  readonly required: readonly PropertyInfo[];
  /** The seeds that a scenario asks for itself; absent: none. */
  readonly seeds?: readonly Seed[];
  run(seed: Seed): Promise<ObservedRun>;
  /** Makes the run of a seed again. `first`: how it came out. */
  repeat(seed: Seed, first: RunResult): Promise<RepeatedRun>;
  /** Has the command run a seed that fails: it writes the files, and makes the failure smaller. Returns what it says. */
  report(seed: Seed, failed: RunResult): Promise<string>;
  /** The same for the command's campaigns. `seed`: the first one. */
  campaign(seed: number): Promise<CampaignSubject>;
  /**
   * Tries other timings of a scenario that another simulator has shrunk. Returns the report if one fails; otherwise it logs a
   * note. Null if none fails, or the scenario is no such one.
   */
  recheck?(): Promise<string | null>;
  /** Has the command replay a trace. */
  replay(trace: string): Promise<{ readonly violated: boolean; readonly text: string }>;
}

/** What a campaign within a test runs. */
export interface CampaignSubject extends Pick<SimulationBackend, 'open'> {
  /** What the command calls it: a name or a path. */
  readonly scenario: string;
  /** The test, where the command cannot make the runs on its own. */
  readonly gate?: GateCommand;
}

/** Lets vitest have a turn, or it takes the test for one that hangs. */
export function yieldNow(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
