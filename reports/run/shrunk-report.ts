import type { Violation } from '../../sim/index.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { NearestPass } from '../failure/nearest-pass.ts';
import type { Seed } from '../seed.ts';

/** The result of shrinking: the smallest run that was found to fail in the same way as the original. */
export interface ShrunkReport {
  /** The seed with which {@link ShrunkReport.scenario} reproduces the run. */
  readonly seed: Seed;
  readonly violation: Violation;
  readonly before: RunSize;
  readonly after: RunSize;
  /** The number of runs that shrinking made. `realMs` is their wall-clock time. */
  readonly attempts: number;
  readonly realMs: number;
  /** Why shrinking stopped: nothing more could be removed, the time or the budget of simulated work ran out, or the user pressed Ctrl-C. */
  readonly ending: 'nothing-left' | 'out-of-time' | 'out-of-work' | 'interrupted';
  /** The content of the shrunk scenario file. */
  readonly text: string;
  /** The causal chain of the shrunk run. */
  readonly chain: readonly ChainStep[];
  /** The point at which the nearest passing run diverges from the shrunk one, if one is known. */
  readonly nearestPass?: NearestPass;
  /** How reliably the shrunk scenario fails. Absent if the budget ran out before that was measured. */
  readonly robustness?: Robustness;
  /** The command that runs the shrunk scenario. */
  readonly rerun: string;
  /** The command that replays the trace, if it is not the standard `replay` command. */
  readonly replay?: string;
  /** The path of the shrunk scenario file. `trace` and `report` are paths too. */
  readonly scenario: string;
  readonly trace: string;
  readonly report: string;
  /** The path of the HTML report, which shows the shrunk run together with the original. */
  readonly page?: string;
  /** The regression test that `--keep` has written. */
  readonly kept?: KeptTest;
}

/** A regression test that was written from a shrunk scenario. Paths start from the current directory. */
export interface KeptTest {
  readonly scenario: string;
  /** The test file that runs the scenario. */
  readonly test: string;
  /** The command that runs only this test. */
  readonly command: string;
  /** The command that installs a package which the test needs and the project lacks. */
  readonly install?: string;
}

/** How reliably a shrunk scenario fails in the same way. */
export interface Robustness {
  /**
   * The number of runs in each of the two measurements: with other seeds (`seeds`), and with other seeds and
   * varied timings (`timings`).
   */
  readonly runs: number;
  /** The number of failures among the seeds 1 to `runs`. */
  readonly seeds: number;
  /** The number of failures when each seed also scales every interval of the plan by up to ± `percent`. */
  readonly timings: number;
  readonly percent: number;
}

/** How large a run is. */
export interface RunSize {
  readonly faults: number;
  /** The number of requests by clients and operators. */
  readonly requests: number;
  /** The number of members, including spares. */
  readonly nodes: number;
  readonly clients: number;
  /** Virtual time up to the violation. */
  readonly virtualMs: number;
}
